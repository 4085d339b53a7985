import { isDeepStrictEqual } from "node:util";
import type { Gate } from "../plan/gate.ts";
import { hasLegacyAgent, withAgent } from "../topology/agent.ts";
import { byName } from "../topology/fleet.ts";
import { sorted } from "../topology/sorted.ts";
import type { Pool, Topology } from "../topology/topology.ts";
import { autoscaler } from "../topology/workloads/autoscaling.ts";
import {
  freeName,
  groupsOf,
  machinePhrase,
  nameInFile,
  sizeOf,
  sizePhrase,
  sizesOfGroups,
  taintsOf,
} from "../topology/workloads/pools.ts";
import { rolloutPhrase, rolloutsOf } from "../topology/workloads/rollout.ts";
import type { Proposal, Situation } from "./situation.ts";

/**
 * The next change of a pool, once the control plane is as it is wanted (R13): those that come, then those that change, and last
 * those that go, so that workloads have somewhere to go. Pods leave a group of nodes before it goes.
 */
export function changePools({ current, target }: Situation): Proposal | undefined {
  const [there, wanted] = [current.pools ?? [], target.pools ?? []];
  const existing = ({ name }: Pool) => there.find((pool) => pool.name === name);
  const back = (current.draining ?? []).filter((group) => !target.draining?.includes(group));
  const [first] = wanted.filter((pool) => groupsOf(pool).some((group) => back.includes(group)));
  if (first !== undefined)
    return drain(current, first, target.draining ?? [], [], `Uncordon the nodes of ${back.join(", ")}`);
  const added = wanted.find((pool) => existing(pool) === undefined);
  if (added !== undefined) return step(current, "add-pool", added, creating(added, there), ready("after", [added]));
  const changed = wanted.find((pool) => !isDeepStrictEqual(pool, existing(pool)));
  const before = changed && existing(changed);
  if (before) {
    // New nodes are ready before old ones go: those of another zone would go at once.
    const grown = withBoth(before, changed);
    const next = isDeepStrictEqual(grown, before) ? changed : grown;
    const gone = groupsOf(before).filter((group) => !groupsOf(next).includes(group));
    // A higher minimum of a group that exists is for the autoscaler to reach.
    const isOurs = ({ subject }: Gate) => !before.maxNodes || !groupsOf(before).includes(subject);
    const gates = [...gone.map(drained), ...ready("after", [changed]).filter(isOurs)];
    return emptying(current, before, gone, wanted) ?? step(current, "update-pool", next, resizing(before, next), gates);
  }
  const gone = there.find(({ name }) => !wanted.some((pool) => pool.name === name));
  if (gone === undefined) return undefined;
  const title = `Delete pool ${gone.name} with its ${sizePhrase(gone)}`;
  return (
    emptying(current, gone, groupsOf(gone), wanted) ??
    step(current, "delete-pool", gone, title, groupsOf(gone).map(drained))
  );
}

function step(
  current: Topology,
  kind: "add-pool" | "update-pool" | "delete-pool",
  pool: Pool,
  title: string,
  gates: readonly Gate[],
): Proposal {
  const { pools = [], ...others } = current;
  const left = pools.filter(({ name }) => name !== pool.name);
  const after = kind === "delete-pool" ? left : byName([...left, pool]);
  return proposal(current, { ...others, ...(after.length > 0 ? { pools: after } : {}) }, kind, pool, title, gates);
}

function proposal(
  before: Topology,
  after: Topology,
  kind: Proposal["kind"],
  { name: subject }: Pool,
  title: string,
  gates: readonly Gate[],
): Proposal {
  const endpoint = { interruption: "none", reason: "no replica or route changes" } as const;
  return { kind, subject, title, before, after, endpoint, gates };
}

/** Takes the pods from groups that are about to go, unless that has begun; their new places are ready before. */
function emptying(
  current: Topology,
  pool: Pool,
  groups: readonly string[],
  places: readonly Pool[],
): Proposal | undefined {
  const { pools = [], draining = [] } = current;
  const fresh = groups.filter((group) => !draining.includes(group));
  if (fresh.length === 0) return undefined;
  // Names of groups that are gone are forgotten only here: nobody needs a step for that.
  const there = pools.flatMap(groupsOf);
  const all = sorted([...draining.filter((group) => there.includes(group)), ...fresh]);
  const title = `Drain the nodes of ${fresh.join(", ")}, ${rolloutPhrase(rolloutsOf(current.replicas[0])[nameInFile(pool)])}`;
  return drain(current, pool, all, roomIn(places), title);
}

/** These pools can take pods. Nobody can wait for Spot VMs: there may be none for days. */
function roomIn(pools: readonly Pool[]): readonly Gate[] {
  const grows: Gate = { when: "before", check: "add-on-runs", subject: autoscaler };
  const certain = pools.filter(({ spot }) => spot !== true);
  return [...(pools.some(({ maxNodes }) => maxNodes) ? [grows] : []), ...ready("before", certain)];
}

/** Tells replicas which groups of nodes have to be without pods. */
function drain(
  current: Topology,
  pool: Pool,
  groups: readonly string[],
  gates: readonly Gate[],
  title: string,
): Proposal {
  const { draining: _, ...others } = current;
  const after = { ...others, ...(groups.length > 0 ? { draining: groups } : {}) };
  return proposal(current, after, "drain-pool", pool, title, gates);
}

function ready(when: Gate["when"], pools: readonly Pool[]): readonly Gate[] {
  return pools.flatMap(sizesOfGroups).map(([subject]) => ({ when, check: "nodes-ready", subject }));
}

function drained(group: string): Gate {
  return { when: "before", check: "nodes-drained", subject: group };
}

/** The pool as it is wanted, with the nodes that it has besides. Other bounds take no nodes away. */
function withBoth(was: Pool, is: Pool): Pool {
  if (!is.maxNodes) return { ...is, nodes: most(was.nodes, is.nodes) };
  return { ...is, nodes: { ...was.nodes, ...is.nodes }, maxNodes: { ...was.maxNodes, ...is.maxNodes } };
}

/** For each zone the larger number of nodes. */
function most(was: Pool["nodes"], is: Pool["nodes"]): Pool["nodes"] {
  const zones = sorted([...Object.keys(was), ...Object.keys(is)]);
  return Object.fromEntries(zones.map((zone) => [zone, Math.max(was[zone] ?? 0, is[zone] ?? 0)]));
}

function creating(pool: Pool, there: readonly Pool[]): string {
  const earlier = there.filter((each) => nameInFile(each) === nameInFile(pool)).map(({ name }) => name);
  const place = earlier.length === 0 ? "" : ` in place of ${earlier.join(", ")}`;
  return `Create pool ${pool.name}${place}: ${nodes(pool)}`;
}

function resizing(before: Pool, after: Pool): string {
  if (after.maxNodes) return `Scale pool ${after.name} to ${sizePhrase(after)} in ${zones(after)}`;
  if (sizeOf(before) === sizeOf(after)) return `Change the zones of pool ${after.name} to ${zones(after)}`;
  return `Resize pool ${after.name} from ${sizeOf(before)} to ${sizePhrase(after)}`;
}

function nodes(pool: Pool): string {
  const account = pool.serviceAccount ? `, with the service account ${pool.serviceAccount}` : "";
  return `${sizePhrase(pool)} (${machinePhrase(pool)}) in ${zones(pool)}${account}`;
}

function zones(pool: Pool): string {
  return sorted(Object.keys(pool.nodes)).join(", ");
}

/**
 * The wanted pools as they can become. One that exists keeps for its life what its nodes were made from. Where that has to be
 * something else, a new pool takes its place, with the next number in its name.
 */
export function keptPools({ pools: there = [], restore }: Topology, wanted: readonly Pool[]): readonly Pool[] {
  return byName(
    wanted.map((pool) => {
      const usable = there.filter(({ name }) => !restore?.pools.includes(name));
      const fitting = usable.filter((each) => nameInFile(each) === pool.name && canTurnInto(each, pool));
      // An earlier release may have begun to replace a pool for another spelling of its taints.
      const same = fitting.find(({ taints }) => isDeepStrictEqual(taints, pool.taints)) ?? fitting[0];
      if (same === undefined) return { ...pool, name: freeName(pool.name, there) };
      return {
        ...withAgent(same, pool.startupScript),
        nodes: pool.nodes,
        ...(pool.maxNodes && { maxNodes: pool.maxNodes }),
      };
    }),
  );
}

/** Groups that pods have to leave although nobody wants them: those of these pools are wanted. */
export function keptDraining({ draining = [] }: Topology, pools: readonly Pool[]): Pick<Topology, "draining"> {
  const wanted = pools.flatMap(groupsOf);
  const left = draining.filter((group) => !wanted.includes(group));
  return left.length > 0 ? { draining: left } : {};
}

/**
 * Whether a pool can become what is wanted as it is. Not where it would move to more zones, and its nodes in one of them would become
 * fewer: Google chooses which of them go, and nobody could drain them before.
 */
function canTurnInto(there: Pool, wanted: Pool): boolean {
  if (hasLegacyAgent(there, wanted.startupScript)) return false;
  const moves = !isDeepStrictEqual(sorted(Object.keys(there.nodes)), sorted(Object.keys(wanted.nodes)));
  const thins = Object.entries(wanted.nodes).some(([zone, count]) => count > 0 && (there.nodes[zone] ?? 0) > count);
  return isDeepStrictEqual(chosen(there), chosen(wanted)) && !(moves && thins && !wanted.maxNodes);
}

/** What a file decides about a pool's nodes, and no node can become. */
function chosen(pool: Pool) {
  const { machineType, image, bootDisk, labels, spot, autoRepair, serviceAccount, maxNodes } = pool;
  const taints = taintsOf(pool);
  // The disk's type follows from the machine type, so a pool keeps the one that it was made with.
  return {
    machineType,
    image,
    diskSizeGb: bootDisk.sizeGb,
    labels,
    taints,
    spot,
    autoRepair,
    serviceAccount,
    mirrors: pool.mirrors,
    kubernetesVersion: pool.kubernetesVersion,
    isFixed: !maxNodes,
  };
}
