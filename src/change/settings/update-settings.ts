import { sameTopology } from "../../topology/equal.ts";
import { changedAll, instanceNames, serving } from "../../topology/fleet.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import { endpointSteps } from "../endpoint/endpoint-steps.ts";
import { yieldingLeadership } from "../endpoint/leadership.ts";
import { find, type Proposal, type Situation } from "../situation.ts";
import { accessAfter } from "./secret-access.ts";
import { settingsTitle } from "./settings-title.ts";

/** Changes everything that has no effect on a voter, in one step before all others. Disks grow online. */
export function updateSettings(situation: Situation): Proposal | undefined {
  const { current, target } = situation;
  const { outdated: _, ...upToDate } = current;
  const after: Topology = {
    ...changedAll(upToDate, (instance, fleet) => {
      const replica = backingUp(
        monitored(withMirrors(fleet.serves ? keeping(instance, target) : instance, target), target),
        fleet.of(target),
      );
      const wanted = find(target, fleet, replica.name);
      const goes = replica.markedForReplacement === true || current.remove.includes(replica.name);
      if (wanted === undefined || goes) return replica;
      const { deletionProtection } = wanted;
      const { lacks: _, ...announced } = replica;
      return { ...announced, deletionProtection, ...grown(replica.etcdDisk, wanted.etcdDisk) };
    }),
    settings: endpointSteps(current).settings?.(current, target.settings) ?? target.settings,
    ...(target.outdated && { outdated: target.outdated }),
  };
  if (sameTopology(current, after)) return undefined;
  return proposal(current, { ...after, secretAccess: accessAfter(situation) }, settingsTitle(current, after));
}

/** Grows the data disks, which any agent can follow. A full one must grow before its instance can restart. */
export function growDisks({ current, target }: Situation): Proposal | undefined {
  const after = changedAll(current, (instance, fleet) => ({
    ...instance,
    ...grown(instance.etcdDisk, find(target, fleet, instance.name)?.etcdDisk),
  }));
  return proposal(current, after, settingsTitle(current, after));
}

/** The replica with the add-ons that are wanted, also where it leaves: it may be the one that applies them until then. */
function keeping({ addOns: _, charts: __, ...replica }: Instance, target: Topology): Instance {
  const { addOns, charts } = serving(target).of(target)[0] ?? {};
  return { ...replica, ...(addOns === undefined ? {} : { addOns }), ...(charts === undefined ? {} : { charts }) };
}

/** Returns the instance with its fleet's wanted backups, also if it leaves: it may take them until then. */
function backingUp({ backup: _, ...instance }: Instance, [wanted]: readonly Instance[]): Instance {
  return wanted?.backup === undefined ? instance : { ...instance, backup: wanted.backup };
}

/** Returns the instance with the wanted mirrors. One that leaves gets them too: it may need an image until then. */
function withMirrors({ mirrors: _, ...instance }: Instance, target: Topology): Instance {
  const mirrors = target.replicas[0]?.mirrors;
  return mirrors === undefined ? instance : { ...instance, mirrors };
}

/** Returns the instance with the wanted monitoring, also if it leaves. */
function monitored({ monitoring: _, ...instance }: Instance, target: Topology): Instance {
  const monitoring = target.replicas[0]?.monitoring;
  return monitoring === undefined ? instance : { ...instance, monitoring };
}

/** The data disk, as big as it is wanted. It never shrinks, and never becomes one of another type. */
function grown(disk: Instance["etcdDisk"], wanted: Instance["etcdDisk"]): Pick<Instance, "etcdDisk"> {
  if (disk === undefined) return {};
  const sizeGb = disk.type === wanted?.type ? Math.max(disk.sizeGb, wanted.sizeGb) : disk.sizeGb;
  return { etcdDisk: { ...disk, sizeGb } };
}

/** Forgets what a plan that was interrupted has left behind: names that are removed and gone, what the endpoint needs no more. */
export function tidy(situation: Situation): Proposal | undefined {
  const { current, target } = situation;
  const secretAccess = accessAfter(situation);
  const after: Topology = {
    ...yieldingLeadership(current, instanceNames(current)),
    remove: current.remove.filter((name) => [...instanceNames(current), ...target.remove].includes(name)),
    endpoint: endpointSteps(current).shrink(current, target),
    secretAccess,
  };
  const title = sameTopology({ ...current, secretAccess }, after)
    ? "Remove the replicas' permission to read the cluster's secrets"
    : "Delete resources that are no longer needed";
  return proposal(current, after, title);
}

/** Lifts deletion protection from every replica, before the whole cluster is deleted on request (R7). */
export function unprotect(current: Topology): Proposal | undefined {
  const unprotected = changedAll(current, (instance) => ({ ...instance, deletionProtection: false }));
  return proposal(current, unprotected, "Turn off deletion protection for every replica");
}

function proposal(before: Topology, after: Topology, title: string): Proposal | undefined {
  if (sameTopology(before, after)) return undefined;
  return {
    kind: "update-settings",
    subject: before.settings.name,
    title,
    before,
    after,
    endpoint: { interruption: "none", reason: "no replica or route changes" },
  };
}
