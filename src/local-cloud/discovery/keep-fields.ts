import { type Api, asSent, type Schema } from "./apis.ts";
import type { FoundMethod } from "./find-method.ts";
import { withoutProviderQuirks } from "./provider-quirks.ts";

/**
 * What Google takes of a client's body: without what only Google writes, and without null, which stands for no value. A change
 * keeps null in its first level, where it takes a field away.
 */
export function takenBy({ api, method }: FoundMethod, body: unknown): unknown {
  if (method.request === undefined || body === undefined) return body;
  const taken = without(
    api,
    { $ref: method.request },
    withoutProviderQuirks(body),
    (field, value) => value === null || field.readOnly === true,
  );
  if (method.httpMethod !== "PATCH" || !api.basePath.startsWith("/compute/")) return taken;
  const nulls = Object.entries(Object(body)).filter(([, value]) => value === null);
  return { ...Object(taken), ...Object.fromEntries(nulls) };
}

/** What Google gives back of an answer: without null, and what clients only send, such as the parameters of a new disk. */
export function givenBy({ api, method }: FoundMethod, body: Readonly<Record<string, unknown>>): typeof body {
  if (method.response === undefined) return body;
  return without(
    api,
    { $ref: method.response },
    body,
    (field, value) => value === null || field.writeOnly === true,
  ) as typeof body;
}

function without(api: Api, schema: Schema, value: unknown, given: (field: Schema, value: unknown) => boolean): unknown {
  const drops: typeof given = schema.$ref === asSent ? (_, part) => part === null : given;
  const { properties = {}, items, additionalProperties } = schema.$ref ? (api.schemas[schema.$ref] ?? {}) : schema;
  if (Array.isArray(value)) return items ? value.map((item) => without(api, items, item, drops)) : value;
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, part]) => {
      const field = (Object.hasOwn(properties, name) ? properties[name] : additionalProperties) ?? {};
      return drops(field, part) ? [] : [[name, without(api, field, part, drops)]];
    }),
  );
}
