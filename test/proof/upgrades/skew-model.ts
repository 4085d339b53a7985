import type { Step } from "../../../src/plan/step.ts";
import { allInstances } from "../../../src/topology/fleet.ts";
import type { Instance, Topology } from "../../../src/topology/topology.ts";

const minor = (version: string) => Number(version.split(".")[1]);
const versionsKey = ({ kubernetesVersion, emulatedVersion, kubeletVersion, etcdVersion }: Instance) =>
  [kubernetesVersion, emulatedVersion, kubeletVersion, etcdVersion].join();

const serves = ({ replicas }: Topology, name: string) => replicas.some((each) => each.name === name);

const kubeletMinor = (each: Instance | undefined) => minor(each?.kubeletVersion ?? each?.kubernetesVersion ?? "");

/** True if an instance must restart its API server or etcd to get the versions that it has in this topology. */
function restarts(old: Instance, topology: Topology): boolean {
  const is = allInstances(topology).find(({ name }) => name === old.name);
  const changesApi = old.kubernetesVersion !== is?.kubernetesVersion || old.emulatedVersion !== is.emulatedVersion;
  const restartsEtcd = old.etcdVersion !== is?.etcdVersion || kubeletMinor(old) !== kubeletMinor(is);
  return (serves(topology, old.name) && changesApi) || restartsEtcd;
}

/**
 * An oracle for R3, R12 and R15 that uses none of the planner's code. An instance that gets other versions may run the old or the new
 * ones, or be restarting, until a gate has seen the new ones.
 */
export class SkewModel {
  /** What each instance ran before the versions in its metadata, while no gate has shown that it is done. */
  readonly #pending = new Map<string, Instance>();
  /** The newest minor that all API servers and a kubelet have run together. Stored data may be of that minor. */
  #stored = 0;

  /** Takes a step, and returns the rules that it breaks. `interrupted`: its gates afterwards are never asked. */
  take({ id, title, before, after, gates }: Step, interrupted: boolean): string[] {
    if (before === null || after === null) return [];
    const pass = (when: string) => {
      for (const { check, subject } of gates.filter((gate) => gate.when === when)) {
        const [old, is] = [
          this.#pending.get(subject),
          allInstances(when === "before" ? before : after).find(({ name }) => name === subject),
        ];
        // A ready API server says nothing about its kubelet.
        if (check === "api-ready" && old && is)
          this.#pending.set(subject, { ...is, kubeletVersion: old.kubeletVersion ?? old.kubernetesVersion });
        if (check === "versions-run") this.#pending.delete(subject);
      }
    };
    pass("before");
    const broken: string[] = [];
    const now = allInstances(after);
    for (const name of this.#pending.keys()) if (!now.some((each) => each.name === name)) this.#pending.delete(name);
    for (const is of now) {
      const was = allInstances(before).find(({ name }) => name === is.name);
      if (was === undefined || versionsKey(was) === versionsKey(is)) continue;
      const restarting = [...this.#pending].filter(
        ([name, old]) => name !== is.name && serves(after, name) === serves(after, is.name) && restarts(old, after),
      );
      if (restarts(was, after) && restarting.length > 0)
        broken.push(`R12: ${restarting.map(([name]) => name)} may still be restarting`);
      const moves = !was.keepsLeadership && gates.some(({ check }) => check === "not-leader");
      const restartsEtcd = was.etcdVersion !== is.etcdVersion || kubeletMinor(was) !== kubeletMinor(is);
      const hasStandIn = before.replicas.length > 1 && serves(before, is.name);
      if (restartsEtcd && hasStandIn && before.members.length > 2 && before.members.includes(is.name) && !moves)
        broken.push(`R12: ${is.name} may still lead`);
      if (restarts(was, after) && hasStandIn && !gates.some(({ check }) => check === "drained"))
        broken.push(`R3: ${is.name} may still get traffic`);
      this.#pending.set(is.name, this.#pending.get(is.name) ?? was);
    }
    broken.push(...this.#skew(after));
    if (!interrupted) pass("after");
    return broken.map((rule) => `${rule} in step ${id}: ${title}`);
  }

  #skew({ replicas, pools = [] }: Topology): string[] {
    const possible = replicas.flatMap((each) => [each, this.#pending.get(each.name) ?? each]);
    const served = possible.map((each) => minor(each.emulatedVersion ?? each.kubernetesVersion));
    const binaries = possible.map((each) => minor(each.kubernetesVersion));
    const controllers = replicas.flatMap(({ addOns = "" }) =>
      [...addOns.matchAll(/controller-manager:v(\d+)/g)].map(([, each]) => Number(each)),
    );
    const clients = [
      ...possible.map((each) => minor(each.kubeletVersion ?? each.kubernetesVersion)),
      ...pools.map((each) => minor(each.kubernetesVersion)),
      ...controllers,
    ];
    const oldest = Math.min(...served);
    if (Math.max(...clients) === oldest) this.#stored = Math.max(this.#stored, oldest);
    return [
      ...(Math.max(...binaries) - oldest > 1 ? ["R15: API servers are more than one minor apart"] : []),
      ...(Math.max(...clients) > oldest ? ["R15: a kubelet or a controller is newer than an API server"] : []),
      ...(Math.max(...served) - Math.min(...clients) > 1 ? ["R15: a node is more than one minor behind"] : []),
      ...(oldest < this.#stored ? ["R15: an API server is older than the stored data"] : []),
    ];
  }
}
