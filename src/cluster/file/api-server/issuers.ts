import * as z from "zod";
import type { Violation } from "../../violation.ts";
import type { Section, SectionRule } from "../section.ts";
import { certificateAuthority, formed, httpsUrl } from "./remote.ts";

const google = "https://accounts.google.com";
/** Anybody can get a token from these, for any audience. With a claim that says whose it is. */
const publicIssuers = new Map([
  [google, "hd"],
  ["https://token.actions.githubusercontent.com", "repository_owner_id"],
  ["https://gitlab.com", "namespace_id"],
]);
const word = /^[!-~]{1,255}$/;

function claim(title: string, description: string) {
  return formed(word, "the name of a claim", "Write it as the token has it, without spaces", { title, description });
}

const issuer = z
  .strictObject({
    // Users and groups with these prefixes have rights already, such as kubeadm:cluster-admins.
    name: formed(
      /^(?!(system|kubeadm|quorate)$)[a-z][a-z0-9-]{0,31}$/,
      "a name that an issuer may have",
      "Write up to 32 lower-case letters, digits and hyphens; not system, kubeadm or quorate",
      { title: "Name", description: "Its users and groups begin with this name and a colon.", examples: ["staff"] },
    ),
    url: httpsUrl("The issuer, exactly as in the claim `iss` of its tokens.", "https://login.example.com"),
    audiences: z
      .array(
        formed(
          /^(?!quorate\/)[!-~]{1,255}$/,
          "an audience for people",
          "Write the client ID. Audiences that begin with quorate/ are for nodes",
          { title: "Audience", description: "A client ID." },
        ),
      )
      .meta({ title: "Audiences", description: "Client IDs. A token must be for one of them.", minItems: 1 }),
    usernameClaim: claim("Username claim", "The claim that names the user, such as `email`.").default("sub"),
    groupsClaim: claim("Groups claim", "The claim that lists the user's groups. Default: no groups.").optional(),
    requiredClaims: z
      .record(z.string(), z.string().meta({ title: "Value", description: "The text that the claim must be." }))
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
    const owner = publicIssuers.get(url);
    if (owner === undefined || Object.keys(requiredClaims).length > 0) return [];
    const message = `Anybody can get a token from ${url}, and has the rights of system:authenticated with it`;
    return [{ path: [index, "url"], problem: { code: "Q126", message, remedy: `Add ${owner} to requiredClaims` } }];
  });

/** Whose tokens people log in with. */
export const issuers = { schema, rules: [differ, areUsable, areNarrow] } satisfies Section<typeof schema>;
