import type { Problem } from "../problem.ts";
import { quote } from "../quote.ts";
import { etcdReleases, minors } from "../releases/releases.ts";

const number = "(0|[1-9][0-9]{0,5})";
const exact = new RegExp(`^${number}\\.${number}\\.${number}$`);

export const kubernetesPattern = `^1\\.(${minors.join("|")})\\.${number}$`;
export const etcdPattern = `^3\\.(${Object.keys(etcdReleases).join("|")})\\.${number}$`;
export const providerPattern = `^[567]\\.${number}\\.${number}$`;

/** What is wrong with a Kubernetes version; undefined when Quorate supports it. */
export function kubernetesVersionProblem(version: string): Problem | undefined {
  const parts = exact.exec(version);
  const remedy = `Write a version from 1.${minors[0]} to 1.${minors.at(-1)} in full, such as 1.${minors.at(-1)}.3`;
  if (parts === null) {
    return { code: "Q030", message: `${quote(version)} is not a Kubernetes version of the form x.y.z`, remedy };
  }
  if (parts[1] === "1" && minors.some((minor) => String(minor) === parts[2])) return undefined;
  return { code: "Q031", message: `Kubernetes ${parts[1]}.${parts[2]} is not supported`, remedy };
}

/** Returns what is wrong with the form of an emulated version; undefined if nothing is. */
export function emulatedVersionProblem(version: string): Problem | undefined {
  const problem = kubernetesVersionProblem(version);
  return (
    problem && { ...problem, remedy: "Write the full version that the cluster ran before the upgrade, such as 1.36.3" }
  );
}

/** What is wrong with a google provider version: a range, or a major version that Quorate does not know. */
export function providerVersionProblem(version: string): Problem | undefined {
  if (new RegExp(providerPattern).test(version)) return undefined;
  return {
    code: "Q032",
    message: `${quote(version)} is not an exact version of the google provider's major versions 5, 6 or 7`,
    remedy: "Write one version in full, such as 7.33.0, so that plan and apply run the same provider",
  };
}

/** Returns what is wrong with a version of etcd; undefined if Quorate supports it. */
export function etcdVersionProblem(version: string): Problem | undefined {
  const [, major, minor, patch] = exact.exec(version) ?? [];
  if (major === "3" && Number(patch) >= (etcdReleases[Number(minor)]?.oldest ?? Number.POSITIVE_INFINITY))
    return undefined;
  const accepted = Object.entries(etcdReleases).map(([each, { oldest }]) => `3.${each} from 3.${each}.${oldest}`);
  return {
    code: "Q181",
    message: `${quote(version)} is not a supported version of etcd`,
    remedy: `Write a version in full, without a v: ${accepted.join(", or ")}`,
  };
}
