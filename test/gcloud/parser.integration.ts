import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "@jest/globals";
import { grants } from "../../src/cluster/grants.ts";
import { examine } from "../../src/doctor/examine.ts";
import { provideAccount, provideRole, trustCluster } from "../../src/doctor/grant-commands.ts";
import { startLocalCloud } from "../../src/local-cloud/local-cloud.ts";
import { leftLines } from "../../src/report/phrase/left-phrase.ts";
import { located } from "../../src/topology/made/located.ts";
import { fine, subject } from "../doctor/fine-answers.ts";
import { problems } from "../doctor/problems.ts";
import { poolSpec, specOf } from "../kit/cluster/cluster-fixture.ts";
import { gcloudFolder } from "../kit/gcloud/find-gcloud.ts";
import { GcloudShell } from "../kit/gcloud/gcloud-shell.ts";
import { commandsIn, commandsInMarkdown, commandsInSource, hole } from "./find-commands.ts";

const read = (...patterns: string[]): readonly string[] =>
  globSync(patterns, { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), "utf8"))
    .filter((text) => text.includes("gcloud"));

const pages = read("*.md", "{docs,examples,src}/**/*.md").map(commandsInMarkdown);
const documented = [...pages.flatMap(({ blocks }) => blocks), ...read("examples/**/!(*.md)").flatMap(commandsIn)];
const mentioned = pages.flatMap(({ inline }) => inline);
const printed = [...doctorsLines(), ...deletionLines()].flatMap(commandsIn);
/** Every other command in the source, with a sample for each value. One that computes its words or flags belongs in `printed`. */
const written = read("src/**/*.ts")
  .flatMap(commandsInSource)
  .filter((template) => !printed.some((command) => beginsAs(template, command)))
  .map((template) => template.replaceAll(hole, "sample"));

const wrong = {
  "gcloud compute instance list": /Invalid choice: 'instance'/,
  "gcloud compute instances list --zone-name=b": /unrecognized arguments/,
  "gcloud compute networks create a --subnet-mode=automatic": /Invalid choice: 'automatic'/,
  "gcloud compute instances describe": /Must be specified/,
  "gcloud compute instances describe --zone-name=b": /unrecognized arguments/,
};

(gcloudFolder ? describe : describe.skip)("the parser of the real gcloud", () => {
  let refusals: ReadonlyMap<string, string>;
  beforeAll(async () => {
    refusals = await parse([...new Set([...printed, ...written, ...documented, ...mentioned, ...Object.keys(wrong)])]);
  });
  const refused = (commands: readonly string[]): readonly string[] =>
    commands.flatMap((command) => (refusals.has(command) ? `${command}: ${refusals.get(command)}` : []));

  test("accepts every command that Quorate prints", () => {
    expect(printed.length).toBeGreaterThan(40);
    expect(written).toContain("gcloud auth application-default login");
    expect(refused([...printed, ...written])).toEqual([]);
  });

  test("accepts every command in the code blocks of the pages and in the examples", () => {
    expect(documented.length).toBeGreaterThan(30);
    expect(refused(documented)).toEqual([]);
  });

  test("knows the commands and flags that sentences mention; these may leave out required arguments", () => {
    expect(mentioned).toContain("gcloud billing accounts list");
    expect(refused(mentioned).filter((refusal) => !/must be specified/i.test(refusal))).toEqual([]);
  });

  test.each(Object.entries(wrong))("refuses %s", (command, reason) => {
    expect(refusals.get(command)).toMatch(reason);
  });
});

function doctorsLines(): readonly string[] {
  const spec = specOf("b", undefined, { workers: [poolSpec("general")] });
  const grantees = Object.keys(grants) as (keyof typeof grants)[];
  return [
    ...problems
      .flatMap(({ changes, subject: other = subject }) => examine(other, { ...fine, ...changes }))
      .flatMap(({ commands }) => commands),
    ...trustCluster(spec, "prod.yaml"),
    ...grantees.flatMap((grantee) => [
      ...provideRole(spec.project, grantee, undefined),
      ...provideRole(spec.project, grantee, []),
      ...provideAccount(spec, grantee),
    ]),
  ];
}

/** What a deletion prints for each kind of resource that add-ons leave behind. */
function deletionLines(): readonly string[] {
  const collections = {
    global: ["firewalls", "healthChecks", "httpHealthChecks"],
    "regions/europe-west1": ["addresses", "backendServices", "disks", "forwardingRules", "healthChecks", "targetPools"],
    "zones/europe-west1-b": ["disks", "instanceGroups"],
  };
  const balancers = Object.entries(collections).flatMap(([scope, names]) =>
    names.flatMap((name) => located(`projects/acme-prod/${scope}/${name}/left`) ?? []),
  );
  return leftLines({ cluster: "prod", volumes: [], balancers, strays: [], unlisted: { volumes: [], balancers: [] } });
}

function beginsAs(template: string, command: string): boolean {
  const parts = template.split(hole).map((part) => part.replace(/[^\w ]/g, "\\$&"));
  return new RegExp(`^${parts.join(".*")}`).test(command);
}

/** Returns gcloud's message for each command that it refuses. One process parses all, because gcloud starts slowly. */
async function parse(commands: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const cloud = await startLocalCloud();
  const shell = await GcloudShell.open(cloud);
  try {
    const info = await shell.run([
      "gcloud info --format='value(basic.version,basic.python_location,installation.sdk_root)'",
    ]);
    const [version = "", PYTHON, SDK] = info.trim().split("\t");
    // Before release 579, `quotas` is a beta group; gcloud says so, and so does the page for getting started.
    const quotas = Number.parseInt(version, 10) < 579 ? "gcloud beta quotas" : "gcloud quotas";
    // A shell variable stands for a value, and an ellipsis for arguments that are left out.
    const lines = commands.map((command) =>
      command
        .replace(/\$[A-Z_]+/g, "sample")
        .replaceAll(" …", "")
        .replace(/^gcloud quotas/, quotas),
    );
    const PROGRAM = join(import.meta.dirname, "parse_commands.py");
    const output = await shell.run(['"$PYTHON" "$PROGRAM" "$SDK" "$LINES_JSON" </dev/null'], {
      PYTHON,
      PROGRAM,
      SDK,
      LINES_JSON: JSON.stringify(lines),
    });
    const messages: readonly (string | null)[] = JSON.parse(output);
    expect(messages).toHaveLength(commands.length);
    return new Map(commands.flatMap((command, index) => (messages[index] ? [[command, messages[index]]] : [])));
  } finally {
    await shell.close();
    await cloud.stop();
  }
}
