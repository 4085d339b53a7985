import type { Check, Gate } from "../plan/gate.ts";
import { allInstances, enrolled, serving } from "../topology/fleet.ts";
import type { Instance, Topology } from "../topology/topology.ts";
import { addOnRuns } from "./checks/add-on-runs.ts";
import { addOnsReady } from "./checks/add-ons-ready.ts";
import { agentCurrent } from "./checks/agent-current.ts";
import { apiReady } from "./checks/api-ready.ts";
import { balancersGone } from "./checks/balancers-gone.ts";
import { certificateNames } from "./checks/certificate-names.ts";
import { chartReady } from "./checks/chart-ready.ts";
import { drained } from "./checks/drained.ts";
import { etcdHealthy } from "./checks/etcd-healthy.ts";
import { etcdServers } from "./checks/etcd-servers.ts";
import { memberAbsent } from "./checks/member-absent.ts";
import { memberVotes } from "./checks/member-votes.ts";
import { nodesDrained } from "./checks/nodes-drained.ts";
import { nodesReady } from "./checks/nodes-ready.ts";
import { notLeader } from "./checks/not-leader.ts";
import { quorumWhileDown } from "./checks/quorum-while-down.ts";
import { quorumWithout } from "./checks/quorum-without.ts";
import { reached } from "./checks/reached.ts";
import { hashesAgree, restored } from "./checks/restored.ts";
import { defragmented, noneDefragmenting } from "./checks/upkeep/defragmented.ts";
import { quotaSet } from "./checks/upkeep/quota-set.ts";
import { backupRecent, versionsRun } from "./upgrade/checks.ts";
import type { Judge, View } from "./view.ts";

const judges = {
  "etcd-healthy": etcdHealthy,
  "quorum-without": quorumWithout,
  "quorum-while-down": quorumWhileDown,
  "not-leader": notLeader,
  "member-votes": memberVotes,
  "member-absent": memberAbsent,
  "api-ready": apiReady,
  "certificate-names": certificateNames,
  "etcd-servers": etcdServers,
  "add-ons-ready": addOnsReady,
  "nodes-ready": nodesReady,
  "chart-ready": chartReady,
  "nodes-drained": nodesDrained,
  "add-on-runs": addOnRuns,
  reached,
  drained,
  "balancers-gone": balancersGone,
  restored,
  "hashes-agree": hashesAgree,
  "agent-current": agentCurrent,
  "versions-run": versionsRun,
  "backup-recent": backupRecent,
  defragmented,
  "quota-set": quotaSet,
  "none-defragmenting": noneDefragmenting,
} satisfies Record<Check, Judge>;

/** Why a gate does not hold; undefined when it does. */
export function judge({ check, subject }: Gate, view: View): string | undefined {
  return judges[check](subject, view);
}

/** The instances whose reports these gates need. */
export function watched(topology: Topology, gates: readonly Gate[]): readonly Instance[] {
  // What is asked of nodes is known to those who serve.
  const servers = enrolled(topology, serving(topology));
  const named = [...topology.members, ...servers, ...gates.map(({ subject }) => subject)];
  return allInstances(topology).filter(({ name }) => named.includes(name));
}
