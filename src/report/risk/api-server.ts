import { isDeepStrictEqual } from "node:util";
import * as z from "zod";
import type { Topology } from "../../topology/topology.ts";
import { decodeJson } from "../diff/value-text.ts";
import type { Stake } from "./kind.ts";

/** Whoever can change metadata may have written it. */
const word = z.string().regex(/^[\w.:/~-]+$/);
const optionsSchema = z
  .object({
    issuers: z.array(z.looseObject({ name: word, url: word })).default([]),
    auditRules: z.unknown().optional(),
    auditWebhook: z.looseObject({ url: word }).optional(),
  })
  .catch({ issuers: [] });
type Options = z.output<typeof optionsSchema>;

/** Changes of who may log in, and of what is recorded, on any replica: after an interrupted plan they differ. */
export function changedOptions(from: Topology | null, to: Topology): readonly Stake[] {
  const read = (text: string | undefined) => optionsSchema.parse(decodeJson(text) ?? {});
  const is = read(to.replicas[0]?.apiServer);
  const had = from?.replicas.length ? from.replicas.map(({ apiServer }) => apiServer) : [undefined];
  const stakes = (kind: Stake["kind"], texts: (was: Options, is: Options) => string[]) =>
    [...new Set(had.flatMap((was) => texts(read(was), is)))].map((text) => ({ kind, text }));
  return [...stakes("login", logins), ...stakes("audit", records)];
}

function logins({ issuers: had }: Options, { issuers: has }: Options): string[] {
  const changed = has.filter((issuer) => !had.some((other) => isDeepStrictEqual(other, issuer)));
  const lost = had.filter(({ url }) => !has.some((other) => other.url === url));
  return [
    ...changed.map(({ name, url }) =>
      had.some((other) => other.url === url)
        ? `Changes which users of ${url} may log in, or their user names and groups`
        : `Lets users of ${url} log in, with the prefix "${name}:"`,
    ),
    ...lost.map(({ url }) => `Locks out the users of ${url}`),
  ];
}

function records(was: Options, is: Options): string[] {
  const sink = is.auditWebhook
    ? `Sends the audit log to ${is.auditWebhook.url}`
    : `Stops sending the audit log to ${was.auditWebhook?.url}`;
  return [
    ...(isDeepStrictEqual(was.auditRules, is.auditRules) ? [] : ["Changes what the audit log records"]),
    ...(isDeepStrictEqual(was.auditWebhook, is.auditWebhook) ? [] : [sink]),
  ];
}
