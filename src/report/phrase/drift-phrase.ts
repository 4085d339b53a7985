import { isDeepStrictEqual } from "node:util";
import type { ResourceChange } from "../../plan/resource-change.ts";
import { isRecord, valueText } from "../diff/value-text.ts";

/** What was changed outside Quorate, from the change that sets it back: a line for each attribute, with is and should be. */
export function driftLines({ address, actions, before, after }: ResourceChange): string[] {
  if (before === null) return [`${address} is missing`];
  if (after === null) return [`${address} exists but should not`];
  const lines = attributeLines("", before, after).map((line) => `${address}: ${line}`);
  // What refers to another resource has no value before apply.
  return lines.length > 0 ? lines : [`${address} has changed${actions.length > 1 ? " and must be replaced" : ""}`];
}

function attributeLines(
  path: string,
  is: Readonly<Record<string, unknown>>,
  should: Readonly<Record<string, unknown>>,
): string[] {
  const names = [...new Set([...Object.keys(is), ...Object.keys(should)])].sort();
  return names.flatMap((name) => {
    const [now, wanted] = [is[name], should[name]];
    if (isDeepStrictEqual(now, wanted)) return [];
    const at = path === "" ? name : `${path}.${name}`;
    if (isRecord(now) && isRecord(wanted)) return attributeLines(at, now, wanted);
    return [`${at} is ${textOf(now)}, should be ${textOf(wanted)}`];
  });
}

function textOf(value: unknown): string {
  return value === undefined || value === null ? "not set" : valueText(value);
}
