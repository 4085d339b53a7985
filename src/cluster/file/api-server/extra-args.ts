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
  [/[^ -~]|--[a-z-]{1,64}=/, "has a value that is not one argument", "Write one line of ASCII for each argument"],
  [/^((contention-)?profiling|enable-logs-handler)=false$/, "is false already"],
  [/^anonymous-auth=false$/, "is not needed: anonymous users reach only /livez, /readyz and /healthz"],
  [/^authorization-mode=(Node,RBAC|RBAC,Node)$/, "is Node,RBAC already"],
  [/^(oidc-|authentication-|anonymous-auth=|token-auth-)/, "decides who logs in", "Use authentication.issuers"],
  [/^audit-(policy-file|log-path|webhook-config-file)=/, "is set by Quorate", "Use audit.rules or audit.webhook"],
  [/^audit-webhook-mode=/, "could let all requests wait for the webhook"],
  [
    /^(etcd-(servers|prefix|cafile|certfile|keyfile)|storage-(backend|media)|encryption-)/,
    "decides where and how data is kept",
  ],
  [
    /^((advertise|bind)-address=|secure-|permit-|peer-|endpoint-reconciler-|service-cluster-ip-range=)/,
    "decides where the API is reached",
  ],
  [/^(shutdown-delay-duration|goaway-chance)=/, "lets replicas leave and return unnoticed"],
  [
    /^(requestheader-|tls-sni-|kubelet-(?!timeout)|api-audiences=|service-account-(issuer|signing|lookup))/,
    "decides how the parts of the cluster know each other",
  ],
  [/^(authorization-|admission-control=|(contention-)?profiling=|enable-logs-handler=)/, "protects the cluster"],
  [
    /^disable-admission-plugins=.*(NodeRestriction|ServiceAccount|Certificate|NamespaceLifecycle|Priority|ValidatingAdmissionPolicy|Storage)/,
    "turns off a plugin that nodes or add-ons rely on",
  ],
  [
    /^(allow-privileged=|enable-admission-plugins=.*AlwaysDeny|runtime-config=.*\b(all|ga|v1)(\/\w*)? *= *[fF0])/,
    "could stop nodes and add-ons while the API server looks ready",
  ],
  [/^((emulated-|min-compatibility-)?version|help)=/, "would not run the API of kubernetesVersion"],
  [/^[^=]*-(file|dir|path|manifest)=/, "names a file, and new replicas would not have it"],
];

const areAllowed: SectionRule<z.output<typeof schema>> = (all) =>
  Object.entries(all).flatMap(([name, value = ""]) => {
    const found = (why: string, remedy = "Remove it") => [
      { path: [name], problem: { code: "Q128", message: `${quote(name)} ${why}`, remedy } as const },
    ];
    // kube-apiserver takes an underscore for a hyphen, which would pass by the table.
    if (!/^[a-z][a-z0-9-]*$/.test(name))
      return found("is not the name of an argument", "Write lower-case letters, digits and hyphens, without -- first");
    const [, why, remedy] = refused.find(([pattern]) => pattern.test(`${name}=${value}`)) ?? [];
    return why === undefined ? [] : found(why, remedy);
  });

/** More arguments of kube-apiserver. */
export const extraArgs = { schema, rules: [areAllowed] } satisfies Section<typeof schema>;
