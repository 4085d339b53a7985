import * as z from "zod";
import type { Violation } from "../../violation.ts";
import type { Draft } from "../../yaml/draft.ts";
import { asciiJson } from "../charts/charts-text.ts";
import type { Section, SectionRule } from "../section.ts";
import { audit } from "./audit.ts";
import { extraArgs } from "./extra-args.ts";
import { issuers } from "./issuers.ts";

/** They share the metadata of a replica with its startup script, the add-ons and the charts. */
const mostKiB = 32;

const schema = z
  .strictObject({
    authentication: z
      .strictObject({ issuers: issuers.schema })
      .meta({ title: "Authentication", description: "User authentication, in addition to client certificates." })
      .prefault({}),
    audit: audit.schema,
    extraArgs: extraArgs.schema,
  })
  .meta({ title: "API server", description: "Options of the API servers. A change restarts them, one at a time." });

type Options = z.output<typeof schema>;

/**
 * The options as they are announced to replicas; undefined where there are none. Another text restarts API servers, so it leaves out
 * what is empty, and does not depend on the order of keys.
 */
export function apiServerText(options: Draft<Options> = {}): string | undefined {
  const announced = {
    issuers: options.authentication?.issuers?.map((each) => ({ ...each, requiredClaims: byKey(each?.requiredClaims) })),
    auditRules: options.audit?.rules,
    auditWebhook: options.audit?.webhook,
    extraArgs: byKey(options.extraArgs),
  };
  const parts = Object.entries(announced).filter(([, part = {}]) => Object.keys(part).length > 0);
  return parts.length === 0 ? undefined : asciiJson(Object.fromEntries(parts));
}

function byKey(record: object = {}): object {
  return Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));
}

const fitMetadata: SectionRule<Options> = (options) => {
  const size = Math.ceil((apiServerText(options) ?? "").length / 1024);
  if (size <= mostKiB) return [];
  const message = `The options take ${size} KiB of instance metadata; the limit is ${mostKiB} KiB`;
  return [{ path: [], problem: { code: "Q125", message, remedy: "List fewer certificates or audit rules" } }];
};

/** What rules find in a part, at paths that begin with these keys. */
export function below<Part>(keys: string[], rules: readonly ((part: Part) => Violation[])[], part?: Part): Violation[] {
  if (part === undefined) return [];
  return rules.flatMap((rule) => rule(part)).map(({ path, problem }) => ({ path: [...keys, ...path], problem }));
}

const ofParts: SectionRule<Options> = (options) => [
  ...below(["authentication", "issuers"], issuers.rules, options.authentication?.issuers),
  ...below(["audit"], audit.rules, options.audit),
  ...below(["extraArgs"], extraArgs.rules, options.extraArgs),
];

/** Options of the API servers, a part of the control plane. */
export const apiServer = { schema, rules: [ofParts, fitMetadata] } satisfies Section<typeof schema>;
