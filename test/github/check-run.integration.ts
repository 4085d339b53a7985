import { afterEach, beforeEach, describe, expect, jest, test } from "@jest/globals";
import type * as CheckRun from "../../src/github/check-run.ts";
import type { Github } from "../../src/github/client.ts";
import { type App, actionsApp } from "./fake/state/account.ts";
import { workflowToken } from "./fake/state/token.ts";
import { usualPermissions } from "./stage/stage.ts";
import { World } from "./stage/world.ts";

const digest = (letter: string) => `sha256:${letter.repeat(64)}`;
const cluster = "acme-prod/prod";
const app = "github-actions";

let world: World;
let github: Github;
let head: string;
let repositoryUrl: string;
let checks: typeof CheckRun;

beforeEach(async () => {
  world = await World.open({ files: { "README.md": "ours\n" } });
  head = await world.head();
  repositoryUrl = `${world.github.urls.server}/${world.repository.fullName}`;
  world.state.tokens.set("ours", workflowToken("ours", world.repository.fullName, usualPermissions));
  // The client takes GitHub's address from the environment when it is loaded.
  process.env["GITHUB_API_URL"] = world.github.urls.api;
  jest.resetModules();
  const { githubClient } = await import("../../src/github/client.ts");
  checks = await import("../../src/github/check-run.ts");
  const [owner = "", repo = ""] = world.repository.fullName.split("/");
  github = githubClient({ token: "ours", owner, repo, onWait: () => undefined });
});
afterEach(async () => {
  delete process.env["GITHUB_API_URL"];
  await world.close();
});

const attempt = (number: number) => `${repositoryUrl}/actions/runs/1/attempts/${number}`;
const stepsOf = (letter: string) => [
  { digest: digest(letter), title: "Add replica prod-c", changes: ["0123456789abcdef01234567", "a".repeat(24)] },
  { digest: digest("e"), title: "Send traffic to prod-c", changes: [] },
];
const record = (letter: string | undefined, more: Partial<CheckRun.PlanRecord> = {}, by = github) =>
  checks.recordPlan(by, {
    head,
    cluster,
    digest: letter === undefined ? undefined : digest(letter),
    steps: letter === undefined ? [] : stepsOf(letter),
    stack: digest("0"),
    release: "1.2.3",
    title: "grow",
    summary: "grow",
    url: attempt(1),
    ...more,
  });
const found = () => checks.readRecord(github, { commit: head, cluster, app, repositoryUrl });
const reviewed = async () => (await found()).reviewed;

describe("the record of what was reviewed (D4)", () => {
  test("is read back as it was written, with its steps", async () => {
    await record("a");
    expect(await reviewed()).toEqual({
      digest: digest("a"),
      steps: stepsOf("a"),
      stack: digest("0"),
      release: "1.2.3",
    });
  });

  test("too long for a check run, it is kept without the changes of resources", async () => {
    const changes = Array.from({ length: 3000 }, (_, at) => String(at).padStart(24, "0"));
    await record("a", { steps: [{ digest: digest("a"), title: "Add replica prod-c", changes }] });
    expect((await reviewed())?.steps).toEqual([{ digest: digest("a"), title: "Add replica prod-c", changes: [] }]);
  });

  test("is measured in bytes, as GitHub does", async () => {
    await expect(record("a", { summary: "→".repeat(22_000) })).rejects.toMatchObject({ status: 422 });
    const step = { digest: digest("a"), title: "→".repeat(2_000) };
    await record("a", { steps: [{ ...step, changes: Array(2_450).fill("a".repeat(24)) }] });
    expect((await reviewed())?.steps).toEqual([{ ...step, changes: [] }]);
  });

  test.each([
    ["was replaced by GitHub", () => null, 0],
    ["names a run", () => attempt(1), 0],
    ["leads elsewhere", () => "https://github.com/mallory/clusters/actions/runs/1", 1],
  ])("without a run in its text, as earlier releases wrote it, is read if its link %s", async (_, link, doubts) => {
    await record("a");
    const text = ["~~~", `${digest("a")} Add replica prod-c`, digest("0"), "~~~", "Recorded by Quorate 0.1.0"];
    Object.assign(world.state.checkRuns[0] ?? {}, { text: text.join("\n"), detailsUrl: link() });
    expect(await reviewed()).toMatchObject({ steps: [{ title: "Add replica prod-c" }], release: "0.1.0" });
    expect((await found()).doubts).toHaveLength(doubts);
  });

  test("is of the last plan: a refused one takes the record back", async () => {
    await record("a");
    await record("b");
    expect((await reviewed())?.digest).toBe(digest("b"));
    await record(undefined);
    expect(await reviewed()).toBeUndefined();
  });

  test("is of one cluster on one commit", async () => {
    await record("a", { cluster: "acme-prod/other" });
    expect(await reviewed()).toBeUndefined();
  });

  test("another app's check of the same name counts for nothing, before or after ours", async () => {
    const others: App = { ...actionsApp, id: 99_999, slug: "mallorys-app" };
    await record("a");
    const [ours] = world.state.checkRuns;
    if (ours === undefined) throw new Error("nothing was recorded");
    world.state.checkRuns.push({ ...ours, id: world.state.nextId(), app: others, externalId: digest("f") });
    expect((await reviewed())?.digest).toBe(digest("a"));
    world.state.checkRuns.splice(0, 1);
    expect(await reviewed()).toBeUndefined();
  });

  test("of an app of one's own is read, and what any workflow writes as github-actions counts for nothing", async () => {
    const own: App = { ...actionsApp, id: 77, slug: "my-app" };
    world.state.tokens.set("own", { ...workflowToken("own", world.repository.fullName, usualPermissions), app: own });
    const { githubClient } = await import("../../src/github/client.ts");
    const theirs = { ...github, octokit: githubClient({ ...github, token: "own", onWait: () => undefined }).octokit };
    expect(await record("a", {}, theirs)).toBe("my-app");
    expect(await record("f")).toBe("github-actions");
    const place = { commit: head, cluster, app: checks.appOf("my-app[bot]"), repositoryUrl };
    expect(await checks.readRecord(github, place)).toMatchObject({ reviewed: { digest: digest("a") }, doubts: [] });
  });

  test("raises no doubt where a run was started again, or where an answer was lost and the record is there twice", async () => {
    await record("a");
    await record("a");
    await record("b", { url: attempt(2) });
    expect((await found()).doubts).toEqual([]);
  });

  test("raises a doubt where one attempt of a run has two, or where it names no run of this repository", async () => {
    await record("a");
    await record("b");
    expect((await found()).doubts).toEqual([expect.stringMatching(/^One run, .*2 conflicting records/)]);
    await record("b", { url: "https://github.com/mallory/clusters/actions/runs/1/attempts/1" });
    expect((await found()).doubts).toContainEqual(expect.stringMatching(/^It names no run of this repository/));
  });
});
