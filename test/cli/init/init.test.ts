import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "@jest/globals";
import { type InitOptions, init } from "../../../src/cli/init/init.ts";
import type { Surroundings } from "../../../src/cli/init/surroundings.ts";
import { parseClusterFile } from "../../../src/cluster/parse.ts";

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), "quorate-init-"));
});
afterEach(() => rm(directory, { recursive: true }));

/** Nothing can be found out: no gcloud, no credentials, no network. */
const nowhere: Surroundings = { gcloud: {}, zones: async () => undefined, address: async () => undefined };
const europe = ["europe-west1-b", "europe-west1-c", "europe-west1-d"];
const known: Surroundings = {
  gcloud: { project: "acme-prod", region: "europe-west1" },
  zones: async (_, region) => (region === "europe-west1" ? europe : []),
  address: async () => "203.0.113.7",
};

interface Run {
  readonly options?: Partial<InitOptions>;
  readonly around?: Surroundings;
  /** What somebody types, line by line, on a terminal; without it, nobody can be asked. */
  readonly typed?: readonly string[];
}

async function run({ options, around = nowhere, typed }: Run) {
  const [said, asked]: [string[], string[]] = [[], []];
  const tell = (text: string) => void said.push(text);
  const screen = { color: false, width: 80, interactive: typed !== undefined, print: tell, tell };
  const lines = [...(typed ?? [])];
  const ask = async (question: string) => {
    asked.push(question);
    return lines.shift();
  };
  const dialogue = () => ({ ask, close: () => undefined });
  const code = await init(directory, { yes: false, ...options }, screen, around, dialogue);
  return { code, said: said.join(""), asked };
}

const read = (file: string) => readFile(join(directory, file), "utf8");
const written = async () => parseClusterFile(await read("clusters/prod.yaml"), "prod.yaml").spec;

describe("quorate init proposes what is there", () => {
  test("where everything is known, --yes needs no answer: gcloud's project and region, zones that exist, this machine", async () => {
    expect((await run({ options: { yes: true }, around: known })).code).toBe(0);
    expect(await written()).toMatchObject({
      project: "acme-prod",
      region: "europe-west1",
      controlPlane: { replicas: europe.map((zone) => ({ zone })) },
      endpoint: { allowedCidrs: ["203.0.113.7/32"] },
    });
  });

  test("on a terminal, Enter takes each proposal", async () => {
    const { code, asked } = await run({ around: known, typed: ["", "", "", "", "", ""] });
    expect(asked.map((question) => /\[(.*)\]: $/.exec(question)?.[1])).toEqual([
      ...["prod", "acme-prod", "europe-west1", "b,c,d", "me", "acme-prod-quorate"],
    ]);
    expect(code).toBe(0);
  });

  test("a region and zones that Google does not have are refused, and asked for again", async () => {
    const typed = ["", "", "mars-north7", "europe-west1", "b,c,e", "b,c,d", "", ""];
    const { code, said } = await run({ around: known, typed });
    expect(said).toContain('  Google Cloud has no region "mars-north7". ');
    expect(said).toContain('  The zone "europe-west1-e" does not exist: europe-west1 has europe-west1-b, ');
    expect(code).toBe(0);
  });

  test("where nothing can be found out, what is missing is named, and nothing is written", async () => {
    const { code, said } = await run({ options: { yes: true } });
    expect(said).toMatch(/--project: Missing project/);
    expect(said).toMatch(/--allowed-cidr: This machine's public IP address could not/);
    expect(code).toBe(1);
    expect(await readdir(directory)).toEqual([]);
  });

  test("without credentials, zones that may be new are left to GCE", async () => {
    const options = { yes: true, project: "acme-prod", zones: "b,c,e", allowedCidr: "203.0.113.0/24" };
    expect((await run({ options })).code).toBe(0);
  });
});

describe("beside the cluster file", () => {
  test("Git is told to leave out what Quorate keeps there, and the commands for the bucket are printed", async () => {
    const { said } = await run({ options: { yes: true }, around: known });
    expect((await read(".gitignore")).split("\n")).toEqual(expect.arrayContaining([".quorate/", "cdktf.out/"]));
    expect(said).toContain("\n  gcloud storage buckets create gs://acme-prod-quorate --project=acme-prod ");
  });

  test("files that somebody has written stay as they are, and this is said", async () => {
    await mkdir(join(directory, ".github/workflows"), { recursive: true });
    for (const file of [".gitignore", ".github/workflows/quorate.yml"])
      await writeFile(join(directory, file), "mine\n");
    const { code, said } = await run({ options: { yes: true, github: "preview" }, around: known });
    expect(said).toContain("quorate.yml as it is\n");
    expect([await read(".gitignore"), await read(".github/workflows/quorate.yml")]).toEqual(["mine\n", "mine\n"]);
    expect(code).toBe(0);
  });

  test("--github apply names the project and the bucket, from which plans are verified before the merge", async () => {
    await run({ options: { yes: true, github: "apply", bucket: "acme-states" }, around: known });
    const workflow = await read(".github/workflows/quorate.yml");
    expect(workflow).toMatch(/^ +backends: acme-prod acme-states$/m);
    expect(workflow).toMatch(/^ +uses: quorate\/quorate\/\S+@v\d+$/m);
  });

  test("--github preview writes the workflow of the examples", async () => {
    await run({ options: { yes: true, github: "preview" }, around: known });
    const jobs = /^jobs:[\s\S]*(?=@)/m;
    const example = await readFile("examples/workflows/preview.yml", "utf8");
    expect(jobs.exec(await read(".github/workflows/quorate.yml"))?.[0]).toBe(jobs.exec(example)?.[0]);
  });
});
