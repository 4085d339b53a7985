import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "@jest/globals";
import { caddy } from "../../../src/report/balancer/caddy.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";

/** The path of a Caddy that was built with caddy-l4. No package has that module. */
const program = process.env["QUORATE_CADDY"];
const servers = ["2", "3", "4"].map((last) => ({ name: `prod-${last}`, host: `127.0.0.${last}` }));

/** Starts two of the three servers and Caddy, then prints who answered each of 40 requests. */
const script = `ip link set lo up
for last in 2 3; do
  mkdir $last; echo $last > $last/index.html
  python3 -m http.server --bind 127.0.0.$last --directory $last 6443 &> /dev/null &
done
"$0" run --config Caddyfile &> log &
for last in 2 3 1; do curl -s --retry 60 --retry-delay 1 --retry-all-errors -o /dev/null 127.0.0.$last:6443 || cat log; done
for _ in $(seq 40); do curl -s --max-time 10 127.0.0.1:6443 || echo failed; done`;

(program && canMakeNamespaces ? test : test.skip)(
  "B3: Caddy spreads connections over the servers that are up, and none fails",
  async () => {
    const cwd = await mkdtemp(join(tmpdir(), "quorate-caddy-"));
    try {
      // The servers share Caddy's network here, so it cannot listen on every address.
      const text = caddy({ cluster: "prod", host: "127.0.0.1", port: 6443, servers }).replace("\t:", "\t127.0.0.1:");
      await writeFile(join(cwd, "Caddyfile"), text);
      const words = ["--net", "--pid", "--kill-child", "bash", "-c", script, program ?? ""];
      const env = { PATH: process.env["PATH"], HOME: cwd };
      const answers = (await promisify(execFile)("unshare", words, { cwd, env })).stdout.trim().split("\n");
      expect(new Set(answers)).toEqual(new Set(["2", "3"]));
    } finally {
      await rm(cwd, { recursive: true, force: true });
    }
  },
);
