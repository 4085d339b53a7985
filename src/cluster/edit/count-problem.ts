import type { ClusterSpec } from "../cluster-spec.ts";
import type { Problem } from "../problem.ts";

const most = 7;

/** R10, A12: what is wrong with the number of replicas that an edit would leave; undefined when nothing is. */
export function replicaCountProblem({ controlPlane, etcd }: ClusterSpec, count: number): Problem | undefined {
  if (count === 0) {
    const message = "No replica would be left";
    return { code: "Q040", message, remedy: "Keep one; to delete the whole cluster, run quorate delete" };
  }
  const vote = !("nodes" in etcd);
  if (count > most) {
    const message = `There would be ${count} replicas, which is too many${vote ? " for etcd" : ""}`;
    return { code: "Q042", message, remedy: `Keep at most ${most} replicas: remove one first` };
  }
  if (count !== 2 || !vote || controlPlane.acceptTwoReplicas) return undefined;
  const message = "There would be two replicas. etcd needs both, so the failure of either one stops the cluster";
  const together = twoAtOnce(count > controlPlane.replicas.length, "");
  return { code: "Q041", message, remedy: `${together}; or set acceptTwoReplicas: true in the file` };
}

/** The same of etcd nodes, whose number is always odd. */
export function nodeCountProblem({ etcd }: ClusterSpec, count: number): Problem | undefined {
  if ([1, 3, 5].includes(count)) return undefined;
  if (count === 0) return { code: "Q097", message: "No etcd node would be left", remedy: "Keep one" };
  const remedy = count > 5 ? "Remove one first" : twoAtOnce("nodes" in etcd && count > etcd.nodes.length, " --etcd");
  return { code: "Q097", message: `There would be ${count} etcd nodes, but etcd needs 1, 3 or 5`, remedy };
}

function twoAtOnce(grows: boolean, option: string): string {
  return grows
    ? `Add two at once: quorate add FILE ZONE ZONE${option}`
    : `Remove two at once: quorate remove FILE NAME NAME${option}`;
}
