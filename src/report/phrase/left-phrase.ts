import { balancerWords } from "../../topology/made/balancers.ts";
import type { Located } from "../../topology/made/located.ts";
import type { Made } from "../../topology/made/made.ts";

/** What gcloud calls the collections, where the API has another word. */
const groups: Readonly<Record<string, string>> = {
  backendServices: "backend-services",
  firewalls: "firewall-rules",
  forwardingRules: "forwarding-rules",
  healthChecks: "health-checks",
  httpHealthChecks: "http-health-checks",
  instanceGroups: "instance-groups unmanaged",
  targetPools: "target-pools",
};

/** What is left after a deletion, with the commands that delete it; no line where nothing is. */
export function leftLines({ volumes, balancers, strays, unlisted }: Made): readonly string[] {
  const section = (head: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [head, ...lines.map((line) => `  ${line}`)];
  return [
    ...section(
      "These volumes are kept and still incur charges. Delete them with --with-volumes, or one by one:",
      volumes.flatMap((volume) => [`# ${volume.words}`, deletion(volume)]),
    ),
    ...section(
      `Load balancers remain and still incur charges: ${balancerWords(balancers)}. Delete them in this order:`,
      balancers.map(deletion),
    ),
    ...section(
      `Unused IP addresses incur charges. These were reserved by this cluster or by another one, for ${balancerWords(strays)}:`,
      strays.map(deletion),
    ),
    ...section("More billable resources may remain. These could not be listed:", Object.values(unlisted).flat()),
  ];
}

function deletion({ project, place, collection, name }: Located): string {
  const global = collection === "healthChecks" ? " --global" : "";
  const where = place === undefined ? global : ` --${place.level}=${place.name}`;
  return `gcloud compute ${groups[collection] ?? collection} delete ${name} --project=${project}${where} --quiet`;
}
