import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { balancerPrograms as ensurePrograms } from "../../../scripts/balancers/programs.ts";
import type { Balancer } from "../../../src/report/balancer/balancer.ts";
import { type BalancerProgramName, balancerPrograms } from "../../../src/report/balancer/programs.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";

const execute = promisify(execFile);

const balancer: Balancer = {
  cluster: "prod",
  host: "10.0.9.10",
  port: 6443,
  servers: [
    { name: "prod-b", host: "10.0.0.2" },
    { name: "prod-c", host: "10.0.0.3" },
  ],
};

/** How each program checks a file without running it. Caddy has a test of its own. */
const checks: Readonly<Record<Exclude<BalancerProgramName, "caddy">, readonly [program: string, ...args: string[]]>> = {
  haproxy: ["haproxy", "-c", "-f"],
  nginx: ["nginx", "-t", "-g", "pid /dev/null; error_log stderr;", "-c"],
  envoy: ["envoy", "--mode", "validate", "--log-level", "error", "--config-path"],
  bird: ["bird", "-p", "-c"],
  keepalived: ["keepalived", "--config-test", "--use-file"],
  lvs: ["keepalived", "--config-test", "--use-file"],
};

// Root, because only it may ask apt-get for packages.
(canMakeNamespaces ? describe : describe.skip)("B3: the configuration of each load balancer", () => {
  let programs: string;
  let folder: string;

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "quorate-balancers-"));
    programs = await ensurePrograms((line) => process.stderr.write(`${line}\n`));
  }, 600_000);
  afterAll(() => rm(folder, { recursive: true, force: true }));

  async function check(name: keyof typeof checks, text: string): Promise<string> {
    const [program, ...args] = checks[name];
    const path = join(folder, `${name}.${name === "envoy" ? "yaml" : "conf"}`);
    // Where the package would have put its module.
    const module = join(programs, "..", "usr/lib/nginx/modules/ngx_stream_module.so");
    await writeFile(path, text.replace("include /etc/nginx/modules-enabled/*.conf;", `load_module ${module};`));
    return execute(join(programs, program), [...args, path]).then(
      () => "fine",
      (error: { stdout: string; stderr: string }) => `${error.stdout}${error.stderr}`,
    );
  }

  test.each(Object.keys(checks) as (keyof typeof checks)[])(
    "%s accepts it, and would say if something were wrong",
    async (name) => {
      const text = balancerPrograms[name].configure(balancer);
      expect(await check(name, text)).toBe("fine");
      const wrong = text
        .replaceAll("6443", "no-port")
        .replaceAll("10.0.9.10", "no-address")
        .replace("area 0", "area none");
      expect(await check(name, wrong)).not.toBe("fine");
    },
  );
});
