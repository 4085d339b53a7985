import { parseBackupSettings } from "../../cluster/file/backup.ts";
import { newRanges, rangeList } from "../../cluster/file/ranges.ts";
import { fleetsOf, instancesOf } from "../../topology/fleet.ts";
import type { OutdatedPart } from "../../topology/outdated-parts.ts";
import { type ClusterSettings, clientRanges, hasInternalAddress } from "../../topology/settings.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import { addOnChanges, noBalancers } from "../../topology/workloads/add-ons.ts";
import { admission, nameInFile } from "../../topology/workloads/pools.ts";
import { rolloutPhrase, rolloutsOf, withRollouts } from "../../topology/workloads/rollout.ts";
import { find } from "../situation.ts";
import { chartParts } from "./charts.ts";

/** What a step changes that restarts nothing, for people who read no further: "Let 198.51.100.0/24 reach the API". */
export function settingsTitle(before: Topology, after: Topology): string {
  const parts = [
    ...accessParts(before, after),
    ...namesPart(before.settings, after.settings),
    ...secondAddressPart(before.settings, after.settings),
    ...egressPart(before, after),
    ...addOnParts(before, after),
    ...rolloutParts(before, after),
    ...metricsParts(before, after),
    ...chartParts(before, after),
    ...backupPart(before, after),
    ...(changedNames(before, after, (was, is) => was.mirrors !== is.mirrors).length > 0 ? ["update the mirrors"] : []),
    ...protectionParts(before, after),
    ...diskParts(before, after),
    ...releasePart(before, after),
  ];
  const title = parts.length === 0 ? "update settings" : parts.join("; ");
  return `${title.charAt(0).toUpperCase()}${title.slice(1)}`;
}

function accessParts(before: Topology, after: Topology): string[] {
  const [was, is] = [clientRanges(before.settings), clientRanges(after.settings)];
  const [added, removed] = [newRanges(is, was), newRanges(was, is)];
  if (added.length + removed.length === 0) {
    return was.join() === is.join() ? [] : ["rewrite the API's allowed ranges without changing access"];
  }
  return [
    ...(added.length === 0 ? [] : [`let ${rangeList(added)} reach the API`]),
    ...(removed.length === 0 ? [] : [`no longer let ${rangeList(removed)} reach the API`]),
  ];
}

function namesPart({ endpoint: was }: ClusterSettings, { endpoint: is }: ClusterSettings): string[] {
  const added = is.extraSans.filter((name) => !was.extraSans.includes(name));
  const removed = was.extraSans.filter((name) => !is.extraSans.includes(name));
  return [
    ...(added.length === 0 ? [] : [`issue certificates for ${rangeList(added)}`]),
    ...(removed.length === 0 ? [] : [`issue certificates without ${rangeList(removed)}`]),
  ];
}

function secondAddressPart(was: ClusterSettings, is: ClusterSettings): string[] {
  if (hasInternalAddress(was) === hasInternalAddress(is)) return [];
  return [hasInternalAddress(is) ? "create an internal address for the API" : "delete the API's internal address"];
}

function egressPart({ settings: was }: Topology, { settings: is }: Topology): string[] {
  if (was.network.egress === is.network.egress) return [];
  return [is.network.egress === "managedNat" ? "create a NAT for the cluster" : "delete the cluster's own NAT"];
}

/** What the add-on is for, which nobody has asked for by its name. */
const inWords: Readonly<Record<string, string>> = {
  [`install ${admission}`]: "allow worker nodes to join",
  [`remove ${admission}`]: "stop new nodes from joining",
  [`update ${admission}`]: "update which nodes may join",
  [`remove ${noBalancers}`]: "let Services have load balancers again",
};

/** Each once, however many replicas get it. */
function addOnParts(before: Topology, after: Topology): string[] {
  const changes = instancesOf(after).flatMap(({ fleet, instance }) => {
    const was = find(before, fleet, instance.name);
    return was === undefined ? [] : addOnChanges(withRollouts(was, {}), withRollouts(instance, {}));
  });
  return [...new Set(changes)].map((change) => inWords[change] ?? change);
}

function rolloutParts(before: Topology, after: Topology): string[] {
  const is = rolloutsOf(after.replicas[0]);
  const changed = before.replicas
    .map(rolloutsOf)
    .flatMap((was) => Object.keys({ ...was, ...is }).filter((name) => was[name] !== is[name]));
  return [...new Set(changed)].map((name) =>
    is[name] !== undefined || after.pools?.some((pool) => nameInFile(pool) === name)
      ? `let nodes of pool ${name} drain ${rolloutPhrase(is[name])}`
      : `remove the rollout setting of pool ${name}`,
  );
}

function metricsParts(before: Topology, after: Topology): string[] {
  const [was, is] = [before.settings.metricsCidrs, after.settings.metricsCidrs];
  const isTold = changedNames(before, after, (old, now) => old.monitoring !== now.monitoring).length > 0;
  if (is === undefined) return was !== undefined || isTold ? ["close the metrics port"] : [];
  if (was?.join() === is.join()) return isTold ? ["update the pool sizes that alerts expect"] : [];
  const others = is.filter((range) => range !== after.settings.network.podCidr);
  return [
    `open the metrics port to ${others.length === 0 ? "the cluster only" : `the cluster and ${rangeList(others)}`}`,
  ];
}

function backupPart(before: Topology, after: Topology): string[] {
  if (changedNames(before, after, (was, is) => was.backup !== is.backup).length === 0) return [];
  const [settings] = instancesOf(after).flatMap(({ instance }) => parseBackupSettings(instance.backup) ?? []);
  if (settings === undefined) return ["turn off backups"];
  return [`back up etcd to gs://${settings.bucket} every ${settings.everySeconds / 60} min`];
}

function protectionParts(before: Topology, after: Topology): string[] {
  const turned = (on: boolean) =>
    changedNames(before, after, (was, is) => was.deletionProtection !== on && is.deletionProtection === on);
  const [off, on] = [turned(false), turned(true)];
  return [
    ...(off.length === 0 ? [] : [`turn off deletion protection${ofSome(off, after)}`]),
    ...(on.length === 0 ? [] : [`turn on deletion protection${ofSome(on, after)}`]),
  ];
}

function diskParts(before: Topology, after: Topology): string[] {
  const sizes = new Set(instancesOf(after).flatMap(({ instance }) => instance.etcdDisk?.sizeGb ?? []));
  return [...sizes].flatMap((size) => {
    const names = changedNames(before, after, (was, { etcdDisk }) => {
      return etcdDisk?.sizeGb === size && was.etcdDisk?.sizeGb !== size;
    });
    return names.length === 0 ? [] : [`enlarge the data disks${ofSome(names, after)} to ${size} GB`];
  });
}

const outdatedNames = {
  logWriter: "rights",
  metricWriter: "rights",
  wideNat: "NAT",
  fewPorts: "NAT",
  unlimitedPorts: "NAT",
  closedToNodes: "firewall",
  openToOthers: "firewall",
  uncheckedNodes: "health checks",
} satisfies Record<OutdatedPart, string>;

/** What another release of Quorate makes in another way, or what somebody has deleted. */
function releasePart(before: Topology, after: Topology): string[] {
  const outdated = before.outdated?.filter((part) => after.outdated?.includes(part) !== true) ?? [];
  const metadata = changedNames(before, after, (was, is) => was.lacks !== undefined && is.lacks === undefined);
  const names = [
    ...new Set(outdated.map((part) => outdatedNames[part])),
    ...(metadata.length === 0 ? [] : ["metadata"]),
  ];
  return names.length === 0 ? [] : [`bring ${names.join(", ")} up to this release of Quorate`];
}

function changedNames(
  before: Topology,
  after: Topology,
  isChanged: (was: Instance, is: Instance) => boolean,
): string[] {
  return fleetsOf(after).flatMap((fleet) =>
    fleet.of(after).flatMap((instance) => {
      const was = find(before, fleet, instance.name);
      return was !== undefined && isChanged(was, instance) ? [instance.name] : [];
    }),
  );
}

/** Whose, where it is not all. */
function ofSome(names: readonly string[], topology: Topology): string {
  return names.length === instancesOf(topology).length ? "" : ` of ${names.join(", ")}`;
}
