import type { Check, Gate } from "../../plan/gate.ts";

/** What a gate asks for, in words: "prod-c votes in etcd". */
export function gatePhrase(gate: Pick<Gate, "check" | "subject">): string {
  return phrase(gate.check, [gate.subject]);
}

/**
 * The gates of one side of a step, joined, those that ask the same together: "every etcd voter is healthy; prod-b, prod-c
 * vote in etcd". Empty without gates.
 */
export function gatesPhrase(gates: readonly Gate[], when: Gate["when"]): string {
  const subjects = new Map<Check, string[]>();
  for (const { check, subject } of gates.filter((gate) => gate.when === when)) {
    subjects.set(check, [...(subjects.get(check) ?? []), subject]);
  }
  return [...subjects].map(([check, names]) => phrase(check, names)).join("; ");
}

function phrase(check: Check, subjects: readonly string[]): string {
  return phrases[check](subjects.join(", "), subjects.length === 1);
}

const phrases = {
  "etcd-healthy": () => "every etcd voter is healthy",
  "quorum-without": (names) => `etcd keeps quorum without ${names}`,
  "quorum-while-down": (names) => `etcd keeps quorum while ${names} is down`,
  "not-leader": (names) => `etcd's leader is not ${names}`,
  "member-votes": (names, one) => `${names} ${one ? "votes" : "vote"} in etcd`,
  "member-absent": (names) => `etcd does not list ${names}`,
  "api-ready": (names, one) => (one ? `the API server of ${names} is ready` : `the API servers of ${names} are ready`),
  "certificate-names": (names, one) =>
    `the ${one ? "certificate" : "certificates"} of ${names} ${one ? "has" : "have"} the required SANs`,
  "etcd-servers": (names, one) =>
    `the API ${one ? "server" : "servers"} of ${names} ${one ? "uses" : "use"} the current etcd endpoints`,
  "add-ons-ready": () => "the add-ons are ready",
  "nodes-ready": (names) => `the nodes of ${names} are ready`,
  "chart-ready": (names, one) =>
    one ? `chart ${names} is up to date and ready` : `charts ${names} are up to date and ready`,
  "add-on-runs": (names) => `${names} has its IAM permissions and is running`,
  "nodes-drained": (names) => `no pods are left on the nodes of ${names}`,
  reached: (names) => `your load balancer reaches ${names}`,
  drained: (names) => `no more traffic reaches ${names}`,
  "balancers-gone": () => "no Service has a load balancer",
  restored: (names, one) => `${names} ${one ? "has" : "have"} checked the restored data`,
  "hashes-agree": () => "all etcd members have the same data",
  defragmented: (names) => `etcd on ${names} is defragmented`,
  "quota-set": (names) => `etcd on ${names} has the new quota`,
  "none-defragmenting": () => "no etcd member is being defragmented",
  "agent-current": (names, one) => `${names} ${one ? "runs" : "run"} the new agent`,
  "versions-run": (names, one) => `${names} ${one ? "runs its" : "run their"} planned versions`,
  "backup-recent": () => "there is a recent backup",
} satisfies Record<Check, (names: string, one: boolean) => string>;
