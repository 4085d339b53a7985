import { CloudError, invalid } from "../cloud-error.ts";
import type { Reply } from "../request.ts";
import type { Api, Schema } from "./apis.ts";
import type { FoundMethod } from "./find-method.ts";
import { type Flaw, flawOf } from "./flaw.ts";
import { withoutProviderQuirks } from "./provider-quirks.ts";

/** What a client says, beside the path. */
interface Said {
  readonly query: Readonly<Record<string, string>>;
  /** JSON; undefined where the call has none or carries an object's content. */
  readonly body: unknown;
}

/** Refuses what Google's discovery document of the method does not know, as Google does. Throws CloudError: 400. */
export function requireDocumented(found: FoundMethod, { query, body }: Said): void {
  const { api, method } = found;
  const parameters: Api["parameters"] = { ...api.parameters, ...formerParameters(found), ...method.query };
  for (const [name, value] of Object.entries(query)) {
    const schema = Object.hasOwn(parameters, name) ? parameters[name] : undefined;
    if (schema === undefined) throw unknownName(name, "Cannot bind query parameter.");
    refuse(flawOf(api, { ...schema, type: "string" }, value, name, "client"));
  }
  for (const [name, { required }] of Object.entries(method.query))
    if (required && !query[name]) throw new CloudError(400, "required", `Required field '${name}' not specified`);
  const schema: Schema = method.request === undefined ? { type: "object" } : { $ref: method.request };
  if (body !== undefined) refuse(flawOf(api, schema, withoutProviderQuirks(body), "", "client"));
}

/**
 * Stops an answer that Google's API would not give: a client that is tested with it might fail at Google. Throws CloudError:
 * 501, which no client tries again.
 */
export function requireTrue({ id, api, method }: FoundMethod, reply: Reply): void {
  if (reply.body === undefined || Buffer.isBuffer(reply.body) || reply.status >= 400) return;
  const schema: Schema = method.response === undefined ? { type: "object" } : { $ref: method.response };
  const flaw = flawOf(api, schema, reply.body, "", "google");
  if (flaw === undefined) return;
  const what =
    flaw.kind === "unknown-field"
      ? `has no field '${flaw.field}' at '${flaw.at}'`
      : `has ${flaw.wanted} at '${flaw.at}', and not ${JSON.stringify(flaw.value)}`;
  throw new CloudError(501, "notImplemented", `The local cloud is wrong about ${id}: Google's answer ${what}.`);
}

/** Returns the parameters that the document no longer lists, but that released versions of gcloud send. */
function formerParameters({ id }: FoundMethod): Api["parameters"] {
  return id.endsWith(".aggregatedList") ? { returnPartialSuccess: { type: "boolean" } } : {};
}

function refuse(flaw: Flaw | undefined): void {
  if (flaw === undefined) return;
  if (flaw.kind === "wrong-value") throw invalid(flaw.at, flaw.value, `Must be ${flaw.wanted}.`);
  throw unknownName(flaw.field, "Cannot find field.", flaw.at);
}

function unknownName(name: string, why: string, at = ""): CloudError {
  const where = at === "" ? "" : ` at '${at}'`;
  return new CloudError(400, "badRequest", `Invalid JSON payload received. Unknown name "${name}"${where}: ${why}`);
}
