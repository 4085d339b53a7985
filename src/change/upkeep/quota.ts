import { quotaText } from "../../cluster/file/monitoring/quota.ts";
import type { Gate } from "../../plan/gate.ts";
import { voting } from "../../topology/fleet.ts";
import type { Instance } from "../../topology/topology.ts";
import { healthyMembers, type Situation } from "../situation.ts";

/** Returns the quota that a restart gives an instance. One that is stopped starts as it was: the cluster may need it at once. */
export function restartedQuota(instance: Instance, { etcdQuota }: Instance): Pick<Instance, "etcdQuota"> {
  return instance.running && etcdQuota ? { etcdQuota } : {};
}

/** Returns the gates of a step that changes a member's quota. An interrupted run may have told others, which restart first. */
export function quotaGates(situation: Situation, was: Instance, is: Instance): Gate[] {
  if (was.etcdQuota === is.etcdQuota) return [];
  const { current } = situation;
  const ahead = voting(current)
    .of(current)
    .filter(({ name, etcdQuota }) => etcdQuota === is.etcdQuota && healthyMembers(situation).includes(name));
  return [
    ...ahead.map(({ name }): Gate => ({ when: "before", check: "quota-set", subject: name })),
    { when: "after", check: "quota-set", subject: is.name },
  ];
}

/** Returns the title of a step that changes a member's quota; undefined if it does not. */
export function quotaTitle(was: Instance, { name, etcdQuota }: Instance): string | undefined {
  if (etcdQuota === undefined || etcdQuota === was.etcdQuota) return undefined;
  return `Restart etcd on ${name} with a quota of ${quotaText(etcdQuota)}`;
}
