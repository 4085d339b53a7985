import { describe, expect, test } from "@jest/globals";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { validFile, validFileWith } from "../kit/cluster/valid-file.ts";
import { found } from "./found.ts";

const kustomization = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: apps, namespace: flux-system }
spec: { interval: 10m, path: ./apps, prune: true, sourceRef: { kind: GitRepository, name: flux\u00a0system } }
`;

describe("D1: a file of another kind is one finding, with the way out", () => {
  test.each([
    ["Flux's", kustomization],
    ["several of Kubernetes'", `apiVersion: v1\nkind: Namespace\n---\n${kustomization}`],
    ["a cluster of Cluster API's", "apiVersion: cluster.x-k8s.io/v1beta1\nkind: Cluster\nspec: { paused: true }\n"],
    ["a chart of Helm's", "apiVersion: v2\nname: prod\nversion: 1.0.0\n"],
    ["kustomize's, without a kind", "resources:\n  - apps.yaml\n"],
  ])("%s", (_, text) => {
    expect(found(text)).toEqual(["Q016 1:1"]);
    expect(parseClusterFile(text, "apps.yaml").diagnostics[0]?.remedy).toContain(
      "pattern such as clusters/*/quorate.yaml",
    );
  });

  test.each([
    ["another version of ours", "quorate.dev/v1", "quorate.dev/v2", "Q015 1:13"],
    ["a misspelt one", "quorate.dev/v1", "quorat.dev/v1", "Q015 1:13"],
    ["one of Kubernetes' for a cluster", "quorate.dev/v1", "v1", "Q015 1:13"],
    ["another kind of ours", "kind: Cluster", "kind: Pool", "Q016 2:7"],
  ])("but %s is a mistake among others", (_, piece, written, diagnostic) => {
    const text = validFileWith(piece, written).replace("acme-prod", "Acme");
    expect(found(text)).toEqual([diagnostic, "Q022 6:12"]);
  });
});

describe("D1: what Helm and kustomize put around a document is nothing", () => {
  test.each([
    ["a separator at the end", `${validFile}---\n`],
    ["separators at both ends, and a comment", `---\n---\n${validFile}---\n# the end\n---\n`],
    ["the end of the document", `${validFile}...\n`],
  ])("%s", (_, text) => {
    expect(found(text)).toEqual([]);
  });
});
