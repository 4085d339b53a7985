import { expect, test } from "@jest/globals";
import type { ClusterSpec } from "../../../src/cluster/cluster-spec.ts";
import { compareSpecs } from "../../../src/propose/compare-specs.ts";
import { renderMarkdown } from "../../../src/report/markdown/markdown.ts";
import { poolSpec, specOf } from "../../kit/cluster/cluster-fixture.ts";

type Pools = ClusterSpec["workers"];
const web = poolSpec("web", { zones: ["europe-west1-b", "europe-west1-c"], size: 2, machineType: "e2-medium" });
const batch = { ...web, name: "batch" };
const two = "2 nodes (e2-medium) in b, c";

test.each<[string | undefined, Pools, Pools]>([
  [undefined, [], []],
  [`web: ${two}`, [web], [web]],
  [`web: none → ${two}`, [], [web]],
  [`web: ${two} → 4 nodes (e2-medium) in b, c`, [web], [{ ...web, size: 4 }]],
  [`web: ${two}, all new`, [web], [{ ...web, diskSizeGb: 77 }]],
  [`web: ${two} → none; batch: ${two}`, [batch, web], [batch]],
])("C2, D3: the comment has pools in one line: %s", (line, from, to) => {
  const spec = specOf("b c d");
  const comment = renderMarkdown(compareSpecs({ ...spec, workers: from }, { ...spec, workers: to }));
  expect(/\*\*Pools\*\*: (.*)/.exec(comment)?.[1]).toBe(line);
});
