import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { type LockName, lockNames, type StoredCluster, unpack } from "../../test/compatibility/release.ts";
import { clusterText, project, type Wanted } from "../../test/kit/cluster/cluster-text.ts";
import type { ReleasedProgram } from "./released-program.ts";

const controlPlane: Wanted = { zones: "bcd" };
const workloads: Omit<Wanted, "zones"> = {
  podNetwork: "flannel",
  metricsServer: true,
  cloudAddOns: true,
  pools: { general: 3, batch: { autoscale: { min: 0, max: 3 } } },
};

/** Lets a release create a cluster and plan a change of it, and records what it has stored. Stops the cloud. */
export async function recordCluster(program: ReleasedProgram, hasWorkloads: boolean): Promise<StoredCluster> {
  const wanted: Wanted = { ...controlPlane, ...(hasWorkloads && workloads) };
  const changed: Wanted = {
    ...wanted,
    etcdDiskGb: 64,
    ...(hasWorkloads && { pools: { ...wanted.pools, general: 6 } }),
  };
  const files = { "cluster.yaml": clusterText(wanted), "changed.yaml": clusterText(changed) };
  await unpack(files, program.folder);
  const creation = program.expect(0, ["apply", "cluster.yaml", "--yes"]);
  const [locks] = await Promise.all([watchLocks(program, creation), creation]);
  const { stdout: plan } = await program.expect(2, ["plan", "changed.yaml", "--verify", "--format", "json"]);
  await program.expect(0, ["local", "stop"]);
  const cloud = await readFile(join(program.folder, ".quorate/local-cloud/state.json"), "utf8");
  return { files: { ...files, "plan.json": plan }, cloud, locks };
}

/** Reads the locks while an apply holds them. Throws if the apply ends before each was seen. */
async function watchLocks(program: ReleasedProgram, apply: Promise<unknown>): Promise<StoredCluster["locks"]> {
  const objects = `${program.environment["GOOGLE_STORAGE_CUSTOM_ENDPOINT"]}b/acme-quorate/o`;
  const read = async (name: LockName): Promise<string> => {
    const url = `${objects}/${encodeURIComponent(`quorate/${project}/life/${name}`)}?alt=media`;
    while (await Promise.race([apply.then(() => false), pause(100, true)])) {
      const response = await fetch(url, { headers: { authorization: "Bearer local" } });
      const text = await response.text();
      if (response.ok) return withoutMachine(text);
    }
    throw new Error(`The apply ended before it was seen to hold ${name}.`);
  };
  return Object.fromEntries(await Promise.all(lockNames.map(async (name) => [name, await read(name)])));
}

/** Replaces the user, the host and the boot of the recording machine, also in JSON that is inside a string. */
function withoutMachine(lock: string): string {
  return lock
    .replace(/([Ww]ho\\?":\\?")[^"\\]+/g, "$1runner@ci")
    .replace(/(host\\?":\\?")[^"\\]+/g, "$1ci")
    .replace(/(boot\\?":\\?")[^"\\]+/g, (_, key: string) => `${key}another-boot`);
}
