import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "@jest/globals";
import { ensureGoogleProvider, GOOGLE_PROVIDER_VERSION } from "../kit/google-provider.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { patience } from "./control-plane-lab.ts";

const root = join(import.meta.dirname, "../..");
const directory = mkdtempSync(join(tmpdir(), "quorate-rehearsal-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

// The suite runs the provider that was built here.
const example = (name: string) =>
  readFileSync(join(root, "examples", `${name}.yaml`), "utf8").replace(
    "  terraform:\n",
    `$&    googleProviderVersion: ${GOOGLE_PROVIDER_VERSION}\n`,
  );
const apart = example("external-etcd");
const demo = {
  name: "demo",
  change: "grows",
  before: example("demo/one-replica"),
  after: example("demo/three-replicas"),
};
/** The example without its second replica, and as it is. */
const withNodes = {
  name: "apart",
  change: "grows",
  before: apart.replace(/ {6}- zone: \S+\n(?= {2}endpoint)/, ""),
  after: apart,
};
const newer = demo.after.replace("kubernetesVersion: 1.36.3", "kubernetesVersion: 1.37.3\n  emulatedVersion: 1.36.3");

(canMakeNamespaces ? test : test.skip).each([
  { ...demo, fault: "kill-leader", during: 4, said: "is killed" },
  { ...demo, fault: "partition", during: 4, said: "is cut off from the network" },
  { ...withNodes, fault: "kill-leader", during: 1, said: "is killed" },
  {
    name: "demo",
    change: "is upgraded",
    before: demo.after,
    after: newer,
    fault: "kill-leader",
    during: 2,
    said: "is killed",
  },
])(
  "D11: $name $change, with $fault: reported step by step, and nothing acknowledged is lost",
  async ({ name, before, after, fault, during, said }) => {
    const provider = await ensureGoogleProvider({ log: (line) => process.stderr.write(`${line}\n`) });
    writeFileSync(join(directory, "before.yaml"), before);
    writeFileSync(join(directory, "after.yaml"), after);
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [
        ...[join(root, "src", "cli.ts"), "rehearse", "after.yaml", "--from", "before.yaml"],
        ...["--fault", fault, "--during", String(during), "--out", "report"],
      ],
      {
        cwd: directory,
        encoding: "utf8",
        maxBuffer: 64 * 1024 * 1024,
        env: {
          ...process.env,
          ...provider.environment,
        },
      },
    );
    expect({ status, said: status === 0 ? "" : stdout + stderr }).toEqual({ status: 0, said: "" });
    expect(stdout).toContain(`## Rehearsal of ${name}: passed`);
    expect(stdout.match(/^\| \d\. /gm)?.length).toBeGreaterThanOrEqual(during);
    expect(stdout).toMatch(new RegExp(`s: ${name}-\\S+, which leads etcd, ${said}`));
    expect(readFileSync(join(directory, "report", "report.md"), "utf8")).toContain(`Rehearsal of ${name}`);
    expect(readFileSync(join(directory, "report", "timeline.svg"), "utf8")).toContain("<svg");
  },
  patience,
);
