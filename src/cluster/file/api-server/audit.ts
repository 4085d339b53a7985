import * as z from "zod";
import type { Section, SectionRule } from "../section.ts";
import { certificateAuthority, formed, httpsUrl } from "./remote.ts";

function list(title: string, description: string) {
  return z.array(z.string().meta({ title, description })).meta({ title, description }).optional();
}

const resources = z
  .strictObject({
    group: formed(/^([a-z0-9][a-z0-9.-]*)?$/, "an API group", "Write it without a version, such as apps", {
      title: "API group",
      description: "Default: the core group.",
    }).optional(),
    resources: list("Resources", "Such as `pods` or `pods/exec`. Default: all of the group."),
    resourceNames: list("Names", "Names of objects. Default: all."),
  })
  .meta({ title: "Resources of a group", description: "Resources of one API group." });

const rule = z
  .strictObject({
    level: z
      .enum(["None", "Metadata", "Request", "RequestResponse"])
      .meta({ title: "Level", description: "How much of a request is recorded." }),
    users: list("Users", "Names of users. Default: all."),
    userGroups: list("Groups", "Groups of users. Default: all."),
    verbs: list("Verbs", "Such as `get` or `delete`. Default: all."),
    namespaces: list("Namespaces", "Names of namespaces. Default: all."),
    resources: z.array(resources).meta({ title: "Resources", description: "By API group. Default: all." }).optional(),
    nonResourceURLs: list("Other paths", "Non-resource URL paths, such as `/readyz*`."),
  })
  .meta({ title: "Audit rule", description: "A rule of Kubernetes' audit policy." });

const schema = z
  .strictObject({
    rules: z.array(rule).default([]).meta({
      title: "Audit rules",
      description:
        "They replace Quorate's default rules. The first matching rule applies. Secrets are always recorded as Metadata.",
    }),
    webhook: z
      .strictObject({
        url: httpsUrl("Where events are sent. It is not secret.", "https://audit.example.com/events"),
        certificateAuthority: certificateAuthority(),
      })
      .meta({ title: "Audit webhook", description: "A webhook that also receives the audit events." })
      .optional(),
  })
  .meta({ title: "Audit", description: "What API servers record, and where." })
  .prefault({});

type Rule = SectionRule<z.output<typeof schema>>;

const canMatch: Rule = ({ rules = [] }) =>
  rules.flatMap(({ nonResourceURLs: paths = [], resources = [], namespaces = [] } = {}, index) => {
    const found = (message: string, remedy: string) => [
      { path: ["rules", index], problem: { code: "Q127", message, remedy } as const },
    ];
    if (paths.length > 0 && resources.length + namespaces.length > 0)
      return found("This rule combines nonResourceURLs with resources or namespaces", "Write two rules");
    if (paths.some((path = "*") => !/^(\*|\/[^*]*\*?)$/.test(path)))
      return found(
        "One of the nonResourceURLs is not a valid path",
        "Begin it with a slash, and write * only at its end",
      );
    if (resources.some((each) => each?.resourceNames?.length && !each.resources?.length))
      return found("This rule has resourceNames without resources", "Add the resources that have these names");
    return [];
  });

/** Some collectors take their token as a part of the path. */
const hasNoToken: Rule = ({ webhook }) => {
  if (!/[^/]\/(?=[\w-]*\d)[\w-]{32}/.test(webhook?.url ?? "")) return [];
  const message = "This URL seems to contain a token: plans and the metadata of replicas would show it";
  const remedy = "Send the events to a relay of yours that adds the token. Rotate the token if it was committed";
  return [{ path: ["webhook", "url"], problem: { code: "Q125", message, remedy } }];
};

/** What API servers record, and where. */
export const audit = { schema, rules: [canMatch, hasNoToken] } satisfies Section<typeof schema>;
