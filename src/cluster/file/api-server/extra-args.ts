import * as z from "zod";
import { quote } from "../../quote.ts";
import type { Section, SectionRule } from "../section.ts";
import { typeRemedies } from "../value-refusal.ts";

const schema = z
  .record(
    z.string(),
    z
      .string()
      .meta({ title: "Value", description: "The argument's value, as text." })
      .register(typeRemedies, {
        remedy: (value) => (Array.isArray(value) ? "Join the entries with commas, such as A,B" : undefined),
      }),
  )
  .default({})
  .meta({
    title: "Extra arguments",
    description: "More arguments of kube-apiserver, without `--`. Those that Quorate relies on are refused.",
    examples: [{ "event-ttl": "2h" }],
  });

/** What is refused of `name=value`, and why. The first row that matches counts. */
const refused: readonly (readonly [pattern: RegExp, why: string, remedy?: string])[] = [
  [
    /[^ -~]|--[a-z-]{1,64}=/,
    "has a value that is not a single ASCII argument",
    "Write one line of ASCII for each argument",
  ],
  [/^((contention-)?profiling|enable-logs-handler)=false$/, "is false already"],
  [/^anonymous-auth=false$/, "is not needed: anonymous users reach only /livez, /readyz and /healthz"],
  [/^authorization-mode=(Node,RBAC|RBAC,Node)$/, "is Node,RBAC already"],
  [
    /^(oidc-|authentication-|anonymous-auth=|token-auth-)/,
    "configures authentication, which Quorate manages",
    "Use authentication.issuers",
  ],
  [/^audit-(policy-file|log-path|webhook-config-file)=/, "is set by Quorate", "Use audit.rules or audit.webhook"],
  [/^audit-webhook-mode=/, "could block all requests on the webhook"],
  [
    /^(etcd-(servers|prefix|cafile|certfile|keyfile)|storage-(backend|media)|encryption-)/,
    "configures storage or encryption, which Quorate manages",
  ],
  [
    /^((advertise|bind)-address=|secure-|permit-|peer-|endpoint-reconciler-|service-cluster-ip-range=)/,
    "configures the API's addresses, which Quorate manages",
  ],
  [/^(shutdown-delay-duration|goaway-chance)=/, "is set by Quorate to drain replicas without interruption"],
  [
    /^(requestheader-|tls-sni-|kubelet-(?!timeout)|api-audiences=|service-account-(issuer|signing|lookup))/,
    "configures authentication between components, which Quorate manages",
  ],
  [
    /^(authorization-|admission-control=|(contention-)?profiling=|enable-logs-handler=)/,
    "is a security setting that Quorate manages",
  ],
  [
    /^disable-admission-plugins=.*(NodeRestriction|ServiceAccount|Certificate|NamespaceLifecycle|Priority|ValidatingAdmissionPolicy|Storage)/,
    "turns off a plugin that nodes or add-ons rely on",
  ],
  [
    /^(allow-privileged=|enable-admission-plugins=.*AlwaysDeny|runtime-config=.*\b(all|ga|v1)(\/\w*)? *= *[fF0])/,
    "could stop nodes and add-ons while the API server looks ready",
  ],
  [/^((emulated-|min-compatibility-)?version|help)=/, "would stop the API server from serving kubernetesVersion"],
  [/^[^=]*-(file|dir|path|manifest)=/, "names a file, and new replicas would not have it"],
];

const areAllowed: SectionRule<z.output<typeof schema>> = (all) =>
  Object.entries(all).flatMap(([name, value = ""]) => {
    const found = (why: string, remedy = "Remove it") => [
      { path: [name], problem: { code: "Q128", message: `${quote(name)} ${why}`, remedy } as const },
    ];
    // kube-apiserver takes an underscore for a hyphen, which would pass by the table.
    if (!/^[a-z][a-z0-9-]*$/.test(name))
      return found(
        "is not a valid argument name",
        "Write lower-case letters, digits and hyphens, without the leading --",
      );
    const [, why, remedy] = refused.find(([pattern]) => pattern.test(`${name}=${value}`)) ?? [];
    return why === undefined ? [] : found(why, remedy);
  });

/** More arguments of kube-apiserver. */
export const extraArgs = { schema, rules: [areAllowed] } satisfies Section<typeof schema>;
