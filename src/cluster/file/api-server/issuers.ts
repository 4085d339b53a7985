import * as z from "zod";
import type { Violation } from "../../violation.ts";
import type { Section, SectionRule } from "../section.ts";
import { typeRemedies } from "../value-refusal.ts";
import { certificateAuthority, formed, httpsUrl } from "./remote.ts";

const google = "https://accounts.google.com";
/** Anybody can get a token from these, for any audience. Each has claims that say whose it is; the first is recommended. */
const publicIssuers = new Map<string, readonly string[]>([
  [google, ["hd", "email", "sub"]],
  [
    "https://token.actions.githubusercontent.com",
    "repository_owner_id repository_owner repository repository_id enterprise enterprise_id actor actor_id workflow_ref sub".split(
      " ",
    ),
  ],
  [
    "https://gitlab.com",
    "namespace_id namespace_path project_id project_path user_id user_login user_email ci_config_ref_uri sub".split(
      " ",
    ),
  ],
]);
const discoveryPath = /\/\.well-known\/openid-configuration\/?$/;
const onlyTextClaims =
  "Remove it: Kubernetes can require only claims that the token has as text. With usernameClaim: email, it checks email_verified itself";
const word = /^[!-~]{1,255}$/;

function claim(title: string, description: string) {
  return formed(word, "the name of a claim", "Write it as the token has it, without spaces", { title, description });
}

const issuer = z
  .strictObject({
    // Users and groups with these prefixes have rights already, such as kubeadm:cluster-admins.
    name: formed(
      /^(?!(system|kubeadm|quorate)$)[a-z][a-z0-9-]{0,31}$/,
      "a valid issuer name",
      "Write up to 32 lower-case letters, digits and hyphens; not system, kubeadm or quorate",
      { title: "Name", description: "Prefix of its user and group names, followed by a colon.", examples: ["staff"] },
    ),
    url: httpsUrl("The issuer, exactly as in the claim `iss` of its tokens.", "https://login.example.com"),
    audiences: z
      .array(
        formed(
          /^(?!quorate\/)[!-~]{1,255}$/,
          "a valid audience for users",
          "Write the client ID. Audiences that begin with quorate/ are for nodes",
          { title: "Audience", description: "A client ID." },
        ),
      )
      .meta({ title: "Audiences", description: "Client IDs. A token must be for one of them.", minItems: 1 }),
    usernameClaim: claim("Username claim", "The claim that names the user, such as `email`.").default("sub"),
    groupsClaim: claim("Groups claim", "The claim that lists the user's groups. Default: no groups.").optional(),
    requiredClaims: z
      .record(
        z.string(),
        z
          .string()
          .meta({ title: "Value", description: "The value that the claim must have." })
          .register(typeRemedies, {
            remedy: (value) => (typeof value === "boolean" || Array.isArray(value) ? onlyTextClaims : undefined),
          }),
      )
      .default({})
      .meta({
        title: "Required claims",
        description: "Claims that a token must have, with their values.",
        examples: [{ hd: "example.com" }],
      }),
    certificateAuthority: certificateAuthority(),
  })
  .meta({ title: "Issuer", description: "One OpenID Connect provider." });

const schema = z
  .array(issuer)
  .default([])
  .meta({ title: "Issuers", description: "OpenID Connect providers whose ID tokens the API accepts." });

type Rule = SectionRule<z.output<typeof schema>>;

function bad(path: Violation["path"], message: string, remedy: string): Violation {
  return { path, problem: { code: "Q125", message, remedy } };
}

const differ: Rule = (all) =>
  (["name", "url"] as const).flatMap((key) =>
    all.flatMap((each, index) =>
      each?.[key] === undefined || all.findIndex((other) => other?.[key] === each[key]) === index
        ? []
        : [bad([index, key], `Another issuer has this ${key}`, "List each issuer once, under a name of its own")],
    ),
  );

const areUsable: Rule = (all) =>
  all.flatMap(({ url, audiences, groupsClaim, requiredClaims = {} } = {}, index) => [
    ...(audiences?.length === 0 ? [bad([index, "audiences"], "There is no audience", "List the client ID")] : []),
    ...(discoveryPath.test(url ?? "")
      ? [bad([index, "url"], "This is the issuer's discovery document", "Remove /.well-known/openid-configuration")]
      : []),
    ...(url === google && groupsClaim !== undefined
      ? [bad([index, "groupsClaim"], "Google's tokens have no groups", "Remove the key, and bind roles to users")]
      : []),
    ...Object.keys(requiredClaims)
      .filter((name) => !word.test(name))
      .map((name) =>
        bad([index, "requiredClaims", name], "This is not the name of a claim", "Write it as the token has it"),
      ),
  ]);

const areNarrow: Rule = (all) =>
  all.flatMap(({ url = "", requiredClaims = {} } = {}, index) => {
    const owners = publicIssuers.get(url);
    if (owners === undefined || owners.some((name) => Object.hasOwn(requiredClaims, name))) return [];
    const message = `Anybody can get a token from ${url}, and gets the permissions of system:authenticated with it`;
    return [{ path: [index, "url"], problem: { code: "Q126", message, remedy: `Add ${owners[0]} to requiredClaims` } }];
  });

/** A warning only: a few issuers do send these claims as text. */
const requireText: Rule = (all) =>
  all.flatMap(({ requiredClaims = {} } = {}, index) =>
    Object.entries(requiredClaims).flatMap(([name, value]): Violation[] => {
      if (!/^(email|phone_number)_verified$/.test(name) || value === undefined) return [];
      const message = `OpenID Connect defines ${name} as a boolean, and the API would refuse every token that has it so`;
      return [{ path: [index, "requiredClaims", name], problem: { code: "Q123", message, remedy: onlyTextClaims } }];
    }),
  );

/** Whose tokens people log in with. */
export const issuers = { schema, rules: [differ, areUsable, areNarrow, requireText] } satisfies Section<typeof schema>;
