import { isDeepStrictEqual } from "node:util";
import { minorOf } from "../../cluster/releases/releases.ts";
import { metadataKey } from "../../topology/names.ts";
import type { StatusReport } from "../../topology/status-report.ts";
import { type Versions, versionsOf } from "../../topology/upgrade/versions.ts";
import type { Machine } from "../driver.ts";
import { roleOf } from "./machine-metadata.ts";
import type { World } from "./world.ts";

/** Patch releases from this number on count as never published, so that an upgrade can fail. */
const unpublished = 90;

/** Lets an instance take up the versions in its metadata: the download takes `ms`, and all but a kubelet's patch release restarts it. */
export function upgrade(world: World, machine: Machine, ms: number): void {
  const replica = world.replicas.get(machine.id);
  if (replica?.phase !== "running" || replica.agent?.hash === undefined) return;
  const wanted = announced(machine);
  const { versions = wanted, downloadingSince = world.now(), ...rest } = replica;
  const isDone = isDeepStrictEqual(versions, wanted);
  if (!isDone && (missing(wanted) !== undefined || world.now() - downloadingSince < ms)) {
    world.replicas.set(machine.id, { ...rest, versions, downloadingSince });
    return;
  }
  world.replicas.set(machine.id, { ...rest, versions: wanted });
  const takesMinor = minorOf(versions.kubelet) !== minorOf(wanted.kubelet);
  if (takesMinor || versions.controlPlane !== wanted.controlPlane || versions.etcd !== wanted.etcd)
    world.enter(machine, "restarting");
}

export function versionsReport(world: World, machine: Machine): Partial<StatusReport> {
  const { phase, versions, agent } = world.replicas.get(machine.id) ?? {};
  // A legacy agent knows nothing of upgrades.
  if (agent?.hash === undefined) return {};
  const absent = missing(announced(machine));
  return {
    versions: phase === "running" ? (versions ?? {}) : {},
    upgradeWaitsFor: absent === undefined ? null : `${absent} cannot be downloaded (a simulation)`,
    bootDiskFreeMiB: 15_000,
    obstacles: world.serves(machine) ? { apis: [], webhooks: [], budgets: [] } : null,
  };
}

function announced(machine: Machine): Versions {
  const optional = (["emulatedVersion", "kubeletVersion", "etcdVersion"] as const).flatMap((key) => {
    const value = machine.metadata[metadataKey[key]];
    return value === undefined ? [] : [[key, value]];
  });
  const kubernetesVersion = machine.metadata[metadataKey.kubernetesVersion] ?? "";
  return versionsOf({ kubernetesVersion, ...Object.fromEntries(optional) }, roleOf(machine)?.serves === true);
}

function missing(versions: Versions): string | undefined {
  return Object.values(versions).find((version) => Number.parseInt(version.split(".")[2] ?? "", 10) >= unpublished);
}
