import { createHash, createPublicKey, randomBytes, verify } from "node:crypto";
import * as z from "zod";
import { CloudError, notImplemented } from "../cloud-error.ts";
import { ok, type Reply, type Request } from "../request.ts";
import type { Store } from "../store.ts";
import type { Account } from "./account-rights.ts";
import type { IdentityProvider } from "./identity-provider.ts";

const lifetimeMs = 3_600_000;
const exchangeBody = z.object({
  grantType: z.literal("urn:ietf:params:oauth:grant-type:token-exchange"),
  requestedTokenType: z.literal("urn:ietf:params:oauth:token-type:access_token"),
  subjectTokenType: z.literal("urn:ietf:params:oauth:token-type:jwt"),
  subjectToken: z.string(),
  audience: z.string(),
  scope: z.string(),
});

/**
 * Answers the two calls of Workload Identity Federation: a cluster's token for one of Google's, and that for one of a service
 * account. Undefined for other paths. Throws CloudError.
 */
export function answerTokens(store: Store, request: Request, now: number): Reply | undefined {
  if (request.path === "/v1/token") return exchange(store, request, now);
  const [, email] = /^\/v1\/projects\/-\/serviceAccounts\/([^/]+):generateAccessToken$/.exec(request.path) ?? [];
  if (email === undefined) return undefined;
  const member = memberOf(store, request, now);
  const { bindings = [] } = store.policies.get(store.serviceAccounts.get(email)?.name ?? "") ?? {};
  if (!bindings.some(({ role, members }) => role === "roles/iam.workloadIdentityUser" && members.includes(member)))
    throw new CloudError(
      403,
      "forbidden",
      "Permission 'iam.serviceAccounts.getAccessToken' denied on resource (or it may not exist).",
    );
  return ok({
    accessToken: issue(store, `serviceAccount:${email}`, now),
    expireTime: new Date(now + lifetimeMs).toISOString(),
  });
}

/** Whose rights a request has, by such a token. Throws CloudError: 401. */
export function accountOf(store: Store, request: Request, now: number): Account {
  const [, serviceAccount = null] = /^serviceAccount:(.+)$/.exec(memberOf(store, request, now)) ?? [];
  return { serviceAccount, project: /\/projects\/([^/:]+)/.exec(request.path)?.[1] ?? "" };
}

function exchange(store: Store, request: Request, now: number): Reply {
  const { data } = exchangeBody.safeParse(fieldsOf(request));
  if (data === undefined) return { status: 400, body: { error: "invalid_request" } };
  const [, pool = "", id = ""] = /^\/\/iam\.googleapis\.com\/(.+)\/providers\/(.+)$/.exec(data.audience) ?? [];
  const provider = store.identityPools.get(pool)?.[id];
  if (provider === undefined) return { status: 400, body: { error: "invalid_target" } };
  // Ignoring the condition would admit tokens that Google refuses.
  if (provider.attributeCondition) throw notImplemented("POST", `${request.path} (attributeCondition)`);
  const subject = subjectOf(data.subjectToken, provider, now);
  if (subject === undefined) return { status: 400, body: { error: "invalid_grant" } };
  return ok({
    access_token: issue(store, `principal://iam.googleapis.com/${pool}/subject/${subject}`, now),
    issued_token_type: data.requestedTokenType,
    token_type: "Bearer",
    expires_in: lifetimeMs / 1000,
  });
}

/** Google takes JSON, and OAuth's own form. */
function fieldsOf({ headers, content }: Request): unknown {
  if (headers["content-type"] === "application/json") return JSON.parse(String(content));
  const camel = (name: string) => name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
  return Object.fromEntries([...new URLSearchParams(String(content))].map(([name, value]) => [camel(name), value]));
}

/** Who a JSON Web Token is of; undefined where the provider does not accept it. */
function subjectOf(token: string, { oidc }: IdentityProvider, now: number): string | undefined {
  const [header, claims = "", signature = ""] = token.split(".");
  const hasSigned = (key: Record<string, string>) =>
    verify(
      "sha256",
      Buffer.from(`${header}.${claims}`),
      createPublicKey({ key, format: "jwk" }),
      Buffer.from(signature, "base64url"),
    );
  if (!JSON.parse(oidc.jwksJson).keys.some(hasSigned)) return undefined;
  const { iss, aud, exp, sub } = JSON.parse(String(Buffer.from(claims, "base64url")));
  const isMeant = [aud].flat().some((each) => oidc.allowedAudiences.includes(each));
  return iss === oidc.issuerUri && isMeant && now < exp * 1000 ? sub : undefined;
}

function issue(store: Store, member: string, now: number): string {
  for (const [key, { until }] of store.accessTokens.entries()) if (until <= now) store.accessTokens.delete(key);
  const token = `local-${randomBytes(16).toString("hex")}`;
  store.accessTokens.set(hashOf(token), { member, until: now + lifetimeMs });
  return token;
}

function memberOf(store: Store, { headers }: Request, now: number): string {
  const token = store.accessTokens.get(hashOf(headers["authorization"]?.replace(/^Bearer /, "") ?? ""));
  if (token !== undefined && now < token.until) return token.member;
  throw new CloudError(401, "unauthorized", "Request had invalid authentication credentials.", "UNAUTHENTICATED");
}

function hashOf(token: string): string {
  return createHash("sha256").update(token).digest("hex");
}
