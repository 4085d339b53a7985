import { beforeAll, describe, expect, test } from "@jest/globals";
import { balancerPrograms } from "../../scripts/balancers/programs.ts";
import { ensurePackages } from "../../scripts/lab/packages.ts";
import { haproxy } from "../../src/report/balancer/haproxy.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { python } from "../kit/python.ts";

const log = (line: string) => void process.stderr.write(`${line}\n`);

(canMakeNamespaces ? describe : describe.skip)("B2, B4, R16: a replica behind a HAProxy that nobody commands", () => {
  let programs: string;

  beforeAll(async () => {
    await ensurePackages(log);
    programs = await balancerPrograms(log);
  }, 600_000);

  test("closed, it loses all clients to the other replica without one failed request; opened, it gets them back", async () => {
    const servers = [
      { name: "prod-b", host: "10.132.0.2" },
      { name: "prod-c", host: "10.132.0.3" },
    ];
    const configuration = haproxy({ cluster: "prod", host: "10.0.9.10", port: 6443, servers }).replace(
      "bind :",
      "bind 10.0.9.10:",
    );
    const seen = await python("unmanaged.py", configuration, {
      QUORATE_METADATA_URL: "http://127.0.0.1:8080",
      QUORATE_DRAINED_SECONDS: "3",
      QUORATE_DRAINING_SECONDS: "6",
      PATH: `${programs}:${process.env["PATH"]}`,
    });
    expect(seen).toEqual({
      reached: true,
      drained: true,
      "watches here": true,
      "answers while closed": ["10.132.0.3"],
      "answers the replica itself": "10.132.0.2",
      "reached again": true,
      failures: [],
    });
  });
});
