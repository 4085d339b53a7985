import { createHash } from "node:crypto";
import type { Action, ResourceChange } from "../../plan/resource-change.ts";
import { driftLines } from "../../report/phrase/drift-phrase.ts";
import { pathChanges } from "../../terraform/path-change.ts";
import type { PlannedChange } from "../../terraform/plan-json.ts";
import { isRecord, type JsonRecord } from "../../terraform/record.ts";
import { metadataKey } from "../../topology/names.ts";
import { resourceTypes } from "../../topology/resource-types.ts";

/** What was changed outside Quorate. */
export interface Drift {
  /** The changes that set it back, each with the attributes that differ and no others. */
  readonly changes: readonly ResourceChange[];
  /** What no step can set back, with the reason and what to do: a line each. */
  readonly lasting: readonly string[];
}

/** In UTF-16 code units; longer texts are shown as their hash. */
const longText = 1024;
const announced = `metadata.${metadataKey.members}`;
const foreign = "(not shown)";

/**
 * Judges the changes by which Terraform would bring resources back to what Quorate has made. Before a `deletion` of the whole
 * cluster, a new resource need not be what the old one was, and an instance may restart.
 */
export function driftOf(planned: readonly PlannedChange[], deletion = false): Drift {
  const found = planned.map((change) => ({ change: changeBack(change), why: obstacle(change, deletion) }));
  return {
    changes: found.filter(({ why }) => why === undefined).map(({ change }) => change),
    lasting: found.flatMap(({ change, why }) => (why === undefined ? [] : [...driftLines(change), `  ${why}`])),
  };
}

/** Why no step may make this change; undefined where one may. */
function obstacle(planned: PlannedChange, deletion: boolean): string | undefined {
  const { type, name, actions, importing, deposed, previousAddress, ...change } = planned;
  const row = resourceTypes[type];
  const isOptional = row?.optional?.includes(name) === true;
  const isOdd = importing !== null || deposed !== null || previousAddress !== null || !row;
  if (isOdd || (actions.join() === "delete" && !isOptional))
    return "It differs from what Quorate would create: delete it, or remove it from the state with `terraform state rm`";
  if (deletion && actions.length === 1) return undefined;
  if (actions.includes("create") && row.replaceable !== true && !isOptional)
    return "Recreating it would not restore it: import it with Terraform if it still exists, or replace its replica with `quorate replace`";
  const stopping = rootsOf(change).filter((root) => row.changesLive?.includes(root) === false);
  if (stopping.length > 0)
    return `Reverting ${stopping.join(", ")} stops the instance: replace the replica with \`quorate replace\`, or change it back by hand`;
  return undefined;
}

function changeBack(planned: PlannedChange): ResourceChange {
  const { address, before, after } = planned;
  const actions = planned.actions.filter((action): action is Action => ["create", "update", "delete"].includes(action));
  const common = { address, actions, afterUnknown: {} };
  if (before === null || after === null) return { ...common, before, after: after && withoutEmpty(after) };
  const is: Record<string, unknown> = {};
  const should: Record<string, unknown> = {};
  for (const root of rootsOf(planned)) {
    const hidden = planned.sensitive?.includes(root) === true;
    [is[root], should[root]] = hidden
      ? ["(sensitive)", "(sensitive, as Quorate has set it)"]
      : differing(before[root], after[root]);
  }
  return { ...common, before: is, after: should };
}

/** The attributes that differ. What the provider derives from another one that differs is left out. */
function rootsOf({ before, after, afterUnknown }: Pick<PlannedChange, "before" | "after" | "afterUnknown">): string[] {
  const paths = pathChanges(before, after, afterUnknown).map(({ path }) => path);
  const roots = new Set(paths.filter((path) => path !== announced).map((path) => path.split(".", 1)[0] ?? path));
  return [...roots].filter(
    (root) => !roots.has(root.replace(/^(effective|terraform)_/, "")) || !/^(eff|terr)/.test(root),
  );
}

/**
 * The two values. Entries of maps that are not to be there are null, so that the plan's digest counts them. What they
 * hold is not shown: it may be anything. Entries that do not differ stay, or else the guard would take the whole map for changed.
 */
function differing(before: unknown, after: unknown): [is: unknown, should: unknown] {
  if (!isRecord(before) || !isRecord(after)) return [shown(before), shown(after) ?? null];
  const keys = [...new Set([...Object.keys(before), ...Object.keys(after)])].filter(
    (key) => key !== metadataKey.members,
  );
  const is = keys.filter((key) => before[key] !== undefined);
  return [
    Object.fromEntries(is.map((key) => [key, after[key] === undefined ? foreign : shown(before[key])])),
    Object.fromEntries(keys.map((key) => [key, shown(after[key]) ?? null])),
  ];
}

function shown(value: unknown): unknown {
  if (typeof value !== "string" || value.length <= longText) return value;
  const hash = createHash("sha256").update(value).digest("hex").slice(0, 12);
  return `sha256:${hash} (${Buffer.byteLength(value)} bytes)`;
}

function withoutEmpty(attributes: JsonRecord): JsonRecord {
  const isEmpty = (value: unknown) => value === null || value === "" || (Array.isArray(value) && value.length === 0);
  return Object.fromEntries(Object.entries(attributes).filter(([, value]) => !isEmpty(value)));
}
