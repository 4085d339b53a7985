import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "@jest/globals";
import { chartSpec } from "../../kit/cluster/chart-fixture.ts";
import { clusterText, type Wanted } from "../../kit/cluster/cluster-text.ts";
import { ensureGoogleProvider } from "../../kit/google-provider.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";
import { patience } from "../control-plane-lab.ts";

const program = join(import.meta.dirname, "../../../src/cli.ts");
const directory = mkdtempSync(join(tmpdir(), "quorate-rehearsal-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** The smallest cluster that can lose a zone, and then a node. */
const before: Wanted = { zones: "bcd", podNetwork: "flannel", pools: { general: 3 } };
const after: Wanted = { ...before, deletionProtection: false, cloudAddOns: true, charts: [chartSpec()] };

(canMakeNamespaces ? test : test.skip)(
  "D11: a zone is lost during a plan; without it, a deployment scales, rolls and heals, and its Service answers",
  async () => {
    const provider = await ensureGoogleProvider({ log: (line) => process.stderr.write(`${line}\n`) });
    writeFileSync(join(directory, "before.yaml"), clusterText(before));
    writeFileSync(join(directory, "after.yaml"), clusterText(after));
    const words = "rehearse after.yaml --from before.yaml --workloads --fault lose-zone --gate-timeout 400 --out .";
    const { status } = spawnSync(process.execPath, [program, ...words.split(" ")], {
      cwd: directory,
      env: { ...process.env, ...provider.environment },
      stdio: ["ignore", "inherit", "inherit"],
    });
    expect(status).toBe(0);
    const { incidents, exercises, service, leftOut } = JSON.parse(readFileSync(join(directory, "report.json"), "utf8"));
    const [lost, back] = incidents.filter(({ what }: { what: string }) => what.includes("zone"));
    const without = exercises.filter(({ from, to }: { from: number; to: number }) => from >= lost.at && to <= back.at);
    expect(new Set(without.map(({ title }: { title: string }) => title)).size).toBe(6);
    // Kubernetes sends requests to a dead node until it notices.
    expect(service.failed).toBeGreaterThan(0);
    expect(service.failed).toBeLessThan(service.requests);
    expect(leftOut).toHaveLength(3);
  },
  patience,
);
