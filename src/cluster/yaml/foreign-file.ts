import { type Document, isMap, isScalar } from "yaml";
import { nearest } from "../nearest.ts";
import { quote } from "../quote.ts";
import type { Finding } from "./finding.ts";
import { keyOf, pairsOf, resolved, startOf } from "./node.ts";

const keys = ["apiVersion", "kind", "metadata", "spec"];

/**
 * Why a document is no cluster at all, such as one of Flux's or Helm's in the same folder: its other keys are then no
 * mistakes. undefined if the document may be meant as a cluster.
 */
export function findForeign(document: Document): Finding | undefined {
  const { contents } = document;
  if (!isMap(contents)) return undefined;
  const offset = startOf(contents) ?? 0;
  const known = contents.items.some((pair) => nearest(keyOf(pair) ?? "", keys) !== undefined);
  if (!known) return foreign(offset, "This file has none of a cluster's keys");
  const textAt = (key: string) => {
    const node = resolved(pairsOf(contents.items, key)[0]?.value, document);
    return isScalar(node) && typeof node.value === "string" ? node.value : undefined;
  };
  const [apiVersion, kind] = [textAt("apiVersion"), textAt("kind")];
  if (apiVersion === undefined || isOurs(apiVersion)) return undefined;
  const isNamedCluster =
    kind === undefined ? pairsOf(contents.items, "spec").length > 0 : nearest(kind, ["Cluster"]) !== undefined;
  if (isNamedCluster && !apiVersion.includes(".")) return undefined;
  const what = kind === undefined ? "something" : quote(kind);
  return foreign(offset, `This file is ${what} of ${quote(apiVersion)}, not a Quorate cluster`);
}

function isOurs(apiVersion: string): boolean {
  return apiVersion.startsWith("quorate") || nearest(apiVersion, ["quorate.dev/v1"]) !== undefined;
}

function foreign(offset: number, message: string): Finding {
  const remedy = "Name only cluster files, with a pattern such as clusters/*/quorate.yaml, or move this one elsewhere";
  return { offset, problem: { code: "Q016", message, remedy } };
}
