import { quote } from "../quote.ts";
import { kubernetesReleases, type Minor, minorOf, minors, newestOf } from "../releases/releases.ts";
import type { Rule } from "./rule.ts";

/** Kubernetes maintains its newest three minors. */
const maintained = minors.slice(-3);

const isMaintained: Rule = ({ spec }) => {
  const minor = spec?.kubernetesVersion === undefined ? undefined : minorOf(spec.kubernetesVersion);
  if (minor === undefined || maintained.includes(minor)) return [];
  const message = `Kubernetes 1.${minor} has had no security fixes since ${kubernetesReleases[minor].endOfSupport}`;
  const remedy = `Upgrade it with \`quorate upgrade FILE ${newestOf((minor + 1) as Minor)}\``;
  return [{ path: ["spec", "kubernetesVersion"], problem: { code: "Q182", message, remedy } }];
};

const emulatesPreviousMinor: Rule = ({ spec }) => {
  const { kubernetesVersion, emulatedVersion } = spec ?? {};
  if (kubernetesVersion === undefined || emulatedVersion === undefined) return [];
  if (minorOf(emulatedVersion) + 1 === minorOf(kubernetesVersion)) return [];
  const message = `Kubernetes ${kubernetesVersion} can emulate only 1.${minorOf(kubernetesVersion) - 1}, not ${emulatedVersion}`;
  const remedy = "Write the version that the cluster ran before its upgrade to a new minor, or remove the key";
  return [{ path: ["spec", "emulatedVersion"], problem: { code: "Q180", message, remedy } }];
};

/** An API server exits if it gets an argument or a feature gate that it does not know. */
const argumentsExist: Rule = ({ spec }) => {
  const version = spec?.kubernetesVersion;
  if (version === undefined) return [];
  return Object.entries(spec?.controlPlane?.apiServer?.extraArgs ?? {}).flatMap(([name, value = ""]) => {
    const gates = name === "feature-gates" ? value.split(",").map((gate) => gate.replace(/^.*:|=.*$/g, "").trim()) : [];
    return [name, ...gates].flatMap((word) => {
      const since = minors.find((minor) => word !== "" && kubernetesReleases[minor].dropped.split(" ").includes(word));
      if (since === undefined || since > minorOf(version)) return [];
      const message = `Kubernetes 1.${since} has dropped ${quote(word)}, so the API server of ${version} would not start`;
      const problem = { code: "Q183", message, remedy: "Remove it" } as const;
      return [{ path: ["spec", "controlPlane", "apiServer", "extraArgs", name], problem }];
    });
  });
};

export const versionRules: readonly Rule[] = [isMaintained, emulatesPreviousMinor, argumentsExist];
