import type { Problem } from "../problem.ts";
import { quote } from "../quote.ts";

/** A name or a value of Kubernetes: letters and digits first and last, at most 63 characters. */
const part = "[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?";
const domain = "[a-z0-9]([a-z0-9-]*[a-z0-9])?";
const key = `(${domain}(\\.${domain})*/)?${part}`;

/** A taint as `kubectl taint` and the kubelet take it. */
export const taintPattern = `^${key}(=(${part})?)?:(NoSchedule|PreferNoSchedule|NoExecute)$`;

/** Domains of which a kubelet may not give its own Node labels, but for two parts. */
const reserved = /(^|\.)(kubernetes\.io|k8s\.io)$/;
const granted = /(^|\.)(node|kubelet)\.kubernetes\.io$/;

/** What is wrong with a label that nodes of a pool would give themselves. */
export function labelProblem(name: string, value: string): Problem | undefined {
  const [domain] = name.includes("/") ? name.split("/") : [];
  const message = `A node cannot have the label ${quote(`${name}=${value}`)}`;
  if (!new RegExp(`^${key}$`).test(name) || !new RegExp(`^(${part})?$`).test(value)) {
    return {
      code: "Q100",
      message,
      remedy:
        "Use at most 63 letters, digits, hyphens, underscores and dots in the key and in the value, such as tier: batch",
    };
  }
  if (domain === "quorate.dev" || (domain !== undefined && reserved.test(domain) && !granted.test(domain))) {
    const owner = domain === "quorate.dev" ? "Quorate" : "Kubernetes";
    return {
      code: "Q100",
      message: `${message}: the prefix ${domain} is reserved for ${owner}`,
      remedy: "Use a label without a prefix, or with your own domain",
    };
  }
  return undefined;
}

/** What is wrong with a taint. */
export function taintProblem(taint: string): Problem | undefined {
  if (new RegExp(taintPattern).test(taint)) return undefined;
  return {
    code: "Q100",
    message: `${quote(taint)} is not a taint`,
    remedy:
      "Write KEY=VALUE:EFFECT, such as dedicated=batch:NoSchedule. The effects are NoSchedule, PreferNoSchedule and NoExecute",
  };
}
