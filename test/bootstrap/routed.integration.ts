import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { balancerPrograms } from "../../scripts/balancers/programs.ts";
import { ensurePackages } from "../../scripts/lab/packages.ts";
import { bird } from "../../src/report/balancer/bird.ts";
import { haproxy } from "../../src/report/balancer/haproxy.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { python } from "../kit/python.ts";

const log = (line: string) => void process.stderr.write(`${line}\n`);

(canMakeNamespaces ? describe : describe.skip)("B2d: an address that two machines announce by OSPF", () => {
  let programs: string;
  let folder: string;

  beforeAll(async () => {
    await ensurePackages(log);
    programs = await balancerPrograms(log);
    folder = await mkdtemp(join(tmpdir(), "quorate-routed-"));
  }, 600_000);
  afterAll(() => rm(folder, { recursive: true, force: true }));

  test("clients are divided among both; where one's balancer or line is gone, the other has all", async () => {
    const servers = [{ name: "prod-b", host: "10.132.0.2" }];
    const balancer = { cluster: "prod", host: "10.0.9.10", port: 6443, servers };
    const announced = bird(balancer);
    await writeFile(join(folder, "bird.conf"), announced);
    await writeFile(
      join(folder, "router.conf"),
      announced.replace('from "eth0"', "10.9.0.1").replace('"eth0"', '"first", "second"'),
    );
    // The API server of this test speaks no TLS.
    await writeFile(join(folder, "haproxy.cfg"), haproxy(balancer).replaceAll("check-ssl verify none ", ""));
    const seen = await python("routed.py", { folder }, { PATH: `${programs}:${process.env["PATH"]}` });
    expect(seen).toEqual({
      "both are used": true,
      "without the first": true,
      "both again": true,
      "without the second": true,
    });
  });
});
