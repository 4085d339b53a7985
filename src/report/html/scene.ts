import { endpointPicture } from "../../topology/endpoint/endpoint.ts";
import type { Topology } from "../../topology/topology.ts";
import { poolMarks } from "../pool-mark.ts";
import type { Sign } from "../sign.ts";
import {
  endpointPhrase,
  markReplaced,
  orphanPhrases,
  type ReplicaMark,
  replicaRoles,
  zoneColumns,
  zoneNotes,
  zonesOf,
} from "../zone-column.ts";
import { html, type Markup } from "./markup.ts";

/** How a replica differs from the one in the topology beside it. */
const fates: Readonly<Partial<Record<Sign, { readonly level: string; readonly word: string }>>> = {
  "+": { level: "good", word: "new" },
  "-": { level: "danger", word: "removed" },
  "~": { level: "caution", word: "changed" },
};

/**
 * A cluster before and after a change: a box for each zone with its replicas, and where the endpoint leads. null stands for a
 * cluster that does not exist; `replaced` names replicas that are removed and created again.
 */
export function scenes(from: Topology | null, to: Topology | null, replaced: ReadonlySet<string> = new Set()): Markup {
  return html`<div class="scenes">
${scene("before", from, to, replaced)}
${scene("after", to, from, replaced)}
</div>`;
}

function scene(
  side: "before" | "after",
  topology: Topology | null,
  other: Topology | null,
  replaced: ReadonlySet<string>,
): Markup {
  const label = { before: "Before", after: "After" }[side];
  if (topology === null) return html`<figure><figcaption class="label">${label}</figcaption> no cluster</figure>`;
  const zones = zoneColumns(topology, zonesOf(topology, other), other, side).map(
    ({ zone, replicas }) =>
      html`<div class="zone"><span class="quiet">${zone}</span>${replicas.map((each) => replicaBox(markReplaced(each, side, replaced)))}</div>`,
  );
  const pools = poolMarks(topology, other, side).map(({ name, sign, nodes }) => box(name, sign, [nodes]));
  const { idle } = endpointPicture(topology);
  const absent = orphanPhrases(topology);
  const notes = [
    ...(idle ? [zoneNotes.idle] : []),
    ...(absent.length === 0 ? [] : [`${zoneNotes.orphans} ${absent.join(", ")}`]),
  ];
  return html`<figure><figcaption><span class="label">${label}</span>: endpoint → ${endpointPhrase(topology)}</figcaption>
<div class="zones">${zones}</div>${pools}
${notes.map((note) => html`<div class="caution">${note}</div>`)}</figure>`;
}

function replicaBox(replica: ReplicaMark): Markup {
  const roles = replicaRoles.map(([role, does]) => (replica[role] ? does : ""));
  return box(replica.name, replica.sign, roles);
}

function box(name: string, sign: Sign, facts: readonly string[]): Markup {
  const { level, word } = fates[sign] ?? { level: "", word: "" };
  const words = [word, ...facts].filter((each) => each !== "");
  return html`<div class="replica ${level}">${name}<span class="quiet">${words.join(" · ")}</span></div>`;
}
