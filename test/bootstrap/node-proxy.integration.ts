import { dirname } from "node:path";
import { beforeAll, describe, expect, test } from "@jest/globals";
import { balancerPrograms } from "../../scripts/balancers/programs.ts";
import { ensurePackages } from "../../scripts/lab/packages.ts";
import { nodeProxyPrograms } from "../../src/bootstrap/node-proxy.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { python } from "../kit/python.ts";
import { nobodyCut, nodeProxySettings } from "./node-proxy-settings.ts";

const log = (line: string) => void process.stderr.write(`${line}\n`);

(canMakeNamespaces ? describe : describe.skip)("B2e: a proxy on a node", () => {
  let programs: string;

  beforeAll(async () => {
    await ensurePackages(log);
    programs = await balancerPrograms(log);
  }, 600_000);

  test.each([
    ["haproxy", "SIGUSR2"],
    ["nginx", "SIGHUP"],
  ] as const)(
    "%s: when a replica comes, it is found, and none of a thousand connections is cut",
    async (program, reload) => {
      const settings = nodeProxySettings(program);
      const modules = `${dirname(programs)}/usr/lib/nginx/modules/ngx_stream_module.so`;
      const text = (settings["before"] ?? "").replace(
        "include /etc/nginx/modules-enabled/*.conf",
        `load_module ${modules}`,
      );
      const [, ...words] = nodeProxyPrograms[program].start.split(/ (?=(?:[^']*'[^']*')*[^']*$)/);
      // Where the package would have made a folder for logs.
      const log = program === "nginx" ? ["-e", "stderr"] : [];
      const start = [`${programs}/${program}`, ...log, ...words.map((word) => word.replaceAll("'", ""))];
      expect(nodeProxyPrograms[program].reload).toContain(reload.replace("SIG", "-"));
      const seen = await python("node_proxy.py", {
        settings: { ...settings, before: text },
        ...{ before: [], start, reload, connections: 1000 },
      });
      expect(seen).toEqual(nobodyCut);
    },
  );
});
