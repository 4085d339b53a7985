import * as z from "zod";
import type { Code } from "../../codes.ts";
import { quote } from "../../quote.ts";
import { text } from "../fields.ts";
import type { Section, SectionRule } from "../section.ts";
import { chartsText } from "./charts-text.ts";
import { secretsIn } from "./secret-values.ts";

const mostCharts = 16;
/** GCE takes 512 KiB of metadata for an instance. The startup script and the other add-ons need the rest. */
const mostKiB = 96;

/** Text of one form. No form begins with a hyphen, so that Helm takes none for an option. */
function formed(pattern: RegExp, code: Code, what: string, remedy: string, meta: z.core.GlobalMeta) {
  const maxLength = 255;
  const fits = (value: string) => value.length <= maxLength && pattern.test(value);
  // The value is not repeated: an address may have a password in it.
  const problem = { code, message: `This is not ${what}`, remedy };
  return text((value) => (fits(value) ? undefined : problem), { pattern: pattern.source, maxLength, ...meta });
}

function label(longest: number, what: string, meta: z.core.GlobalMeta) {
  const remedy = `Write at most ${longest} lower-case letters, digits and hyphens, with a letter first and no hyphen last`;
  return formed(new RegExp(`^[a-z]([a-z0-9-]{0,${longest - 2}}[a-z0-9])?$`), "Q110", what, remedy, meta);
}

const chart = z
  .strictObject({
    name: label(53, "a valid Helm release name", {
      title: "Release name",
      description: "Helm release name. Changing it removes the release and installs a new one.",
      examples: ["cert-manager"],
    }),
    chart: formed(
      /^(oci|https):\/\/[a-z0-9][a-z0-9.-]*(:[0-9]{1,5})?(\/\w[\w.-]*)*\/\w[\w-]*(\.(?!tgz$)[a-z][\w-]*)*$/,
      "Q111",
      "a valid chart URL",
      "Write oci://HOST/PATH/NAME, or the repository's https:// address and /NAME; without a user, a version or .tgz",
      {
        title: "Chart",
        description: "Address of an OCI or HTTPS repository that needs no login, a slash, and the chart's name.",
        examples: ["oci://quay.io/cilium/charts/cilium", "https://charts.jetstack.io/cert-manager"],
      },
    ),
    version: formed(
      /^v?[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.-]+)?(\+[0-9A-Za-z.-]+)?$/,
      "Q112",
      "an exact chart version",
      "Write all three numbers, such as 1.20.1, and no range",
      { title: "Version", description: "Exact version of the chart.", examples: ["1.20.1"] },
    ),
    digest: formed(
      /^sha256:[0-9a-f]{64}$/,
      "Q112",
      "a digest",
      "Download the chart with `helm pull`; write sha256: followed by the archive's `sha256sum`",
      {
        title: "Digest",
        description: "`sha256:` and the checksum of the chart's archive (.tgz). No other archive is installed.",
      },
    ),
    namespace: label(63, "a valid namespace name", {
      title: "Namespace",
      description: "Created if it is missing. Changing it removes the release and installs a new one.",
      examples: ["cert-manager"],
    }),
    values: z
      .record(z.string(), z.unknown().meta({ title: "Value", description: "Any value that the chart accepts." }))
      .default({})
      .meta({
        title: "Values",
        description: "Helm values. They are not secret: plans and instance metadata show them.",
        examples: [{ replicaCount: 2 }],
      }),
  })
  .meta({ title: "Helm chart", description: "One release of a chart." });

/** The keys of a chart, for add-ons that are one. */
export const chartFields = chart.shape;

const schema = z.array(chart).default([]).meta({
  title: "Charts",
  description: "Helm charts that Quorate installs, upgrades and removes, as cluster-admin.",
  maxItems: mostCharts,
});

type Rule = SectionRule<z.output<typeof schema>>;

const namesDiffer: Rule = (all) =>
  all.flatMap((each, index) => {
    if (each?.name === undefined || all.findIndex((other) => other?.name === each.name) === index) return [];
    const message = `Another chart has the name ${quote(each.name)}`;
    return [{ path: [index, "name"], problem: { code: "Q110", message, remedy: "Give each chart its own name" } }];
  });

const fitMetadata: Rule = (all) => {
  if (all.length > mostCharts) {
    const message = `There are ${all.length} charts, and Quorate manages at most ${mostCharts}`;
    return [{ path: [], problem: { code: "Q113", message, remedy: "Install the others with Helm, Flux or Argo CD" } }];
  }
  const size = Math.ceil(chartsText(all.filter((each) => each !== undefined)).length / 1024);
  if (size <= mostKiB) return [];
  const message = `The charts take ${size} KiB of instance metadata; the limit is ${mostKiB} KiB`;
  const remedy = "Write only the values that differ from the chart's defaults";
  return [{ path: [], problem: { code: "Q113", message, remedy } }];
};

const haveNoSecrets: Rule = (all) =>
  all.slice(0, mostCharts).flatMap((each, index) => secretsIn(each?.values, [index, "values"]));

/** Helm charts, a part of the add-ons. */
export const charts = { schema, rules: [namesDiffer, fitMetadata, haveNoSecrets] } satisfies Section<typeof schema>;

/** Whether a chart is Cilium or Calico, from whichever repository. */
export function isNetworkChart(entry: { readonly chart?: string | undefined } | undefined): boolean {
  return /\/(cilium|tigera-operator)$/.test(entry?.chart ?? "");
}
