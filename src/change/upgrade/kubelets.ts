import { compareVersions } from "../../cluster/releases/releases.ts";
import type { Refusal } from "../../plan/refusal.ts";
import { changedAll, type Fleet, instancesOf } from "../../topology/fleet.ts";
import type { Instance } from "../../topology/topology.ts";
import { kubeletVersion, restartsStaticPods, withVersions } from "../../topology/upgrade/versions.ts";
import { drain, endpointSteps } from "../endpoint/endpoint-steps.ts";
import { isHealthy } from "../health.ts";
import { find, isSpareable, type Proposal, type Situation, stays } from "../situation.ts";
import { effect, refusalOfOutage, runsAgain } from "../voters/update-replica.ts";

/**
 * Gives the next instance the wanted kubelet. Replicas go first: the first one also updates kubeadm's configuration, kube-proxy and
 * CoreDNS. Upgrades come after all control planes (R15). Rollbacks come before them, as far as instances are healthy.
 */
export function updateKubelets(situation: Situation, which: "rollbacks" | "all"): Proposal | Refusal | undefined {
  const { current, target, health } = situation;
  // Replicas that are drained already save a drain.
  const rank = ({ fleet, instance }: { fleet: Fleet; instance: Instance }): number =>
    fleet.serves ? Number(which === "rollbacks" || endpointSteps(current).reaches(current.endpoint, instance)) : 2;
  for (const { fleet, instance } of instancesOf(current).toSorted((a, b) => rank(a) - rank(b))) {
    const wanted = find(target, fleet, instance.name);
    if (wanted === undefined || !stays(instance, wanted) || current.remove.includes(instance.name)) continue;
    const version = kubeletVersion(wanted);
    const order = compareVersions(version, kubeletVersion(instance));
    if (order === 0 || (which === "rollbacks" && (order > 0 || !isHealthy(health, instance.name, [instance]))))
      continue;
    const isFirst = fleet.serves && current.replicas.every((replica) => kubeletVersion(replica) !== version);
    const updated = withVersions(instance, fleet.serves ? instance : wanted, version);
    const step: Proposal = {
      kind: "update-kubelet",
      subject: instance.name,
      title: `Update ${isFirst ? "kube-proxy, CoreDNS and " : ""}the kubelet of ${instance.name} to ${version}`,
      before: current,
      after: changedAll(current, (each) => (each === instance ? updated : each)),
      endpoint: { interruption: "none", reason: "the API server and etcd keep running" },
    };
    return restartsStaticPods(instance, updated) ? asRestart(situation, fleet, instance, step) : step;
  }
  return undefined;
}

/** Returns the step under the rules of any restart (R12), or the drain that comes before it. */
function asRestart(situation: Situation, fleet: Fleet, instance: Instance, step: Proposal): Proposal | Refusal {
  const safe = isSpareable(situation, fleet, instance.name);
  return (
    (safe ? drain(situation, fleet, instance) : refusalOfOutage(situation, fleet, instance)) ?? {
      ...step,
      kind: `update-${fleet.instance}`,
      title: `${step.title}, which restarts its static pods`,
      endpoint: effect(situation, fleet, instance, safe, true),
      gates: runsAgain(situation, fleet, instance.name),
    }
  );
}
