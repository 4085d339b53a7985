import { afterEach, beforeEach, describe, expect, test } from "@jest/globals";
import { actionsApp } from "./fake/state/account.ts";
import type { Permissions } from "./fake/state/token.ts";
import { bot, closeWorld, grown, openProd, prod } from "./stage/prod.ts";
import { act, usualPermissions } from "./stage/stage.ts";
import type { World } from "./stage/world.ts";

let world: World;
let number: number;
beforeEach(async () => {
  world = await openProd();
  ({ number } = await world.openPullRequest({ by: "wren", files: grown }));
});
afterEach(() => closeWorld(world));

const headOf = () => world.pull(number).pull.head.sha;
/** What max is answered who asks for an apply of the head. */
async function answer(inputs: Readonly<Record<string, string>> = {}, permissions: Permissions = usualPermissions) {
  const before = world.comments(number).length;
  const asked = await world.comment(number, `/quorate apply ${headOf()}`, "max");
  const { outputs, text } = await act(world, asked, {
    inputs: { "apply-before-merge": "true", ...inputs },
    permissions,
  });
  expect([outputs["result"], text]).toEqual(["refused", expect.any(String)]);
  const said = world.comments(number).slice(before);
  return said
    .filter(({ user }) => user.login === bot)
    .map(({ body }) => body)
    .join("\n");
}
/** What is said where all requirements are met: nobody has recorded a plan here. */
const onlyRecord = "No verified plan of this commit was reviewed";
const check = (name: string, conclusion: "success" | "failure") => {
  const { state, repository, github } = world;
  const id = state.nextId();
  state.checkRuns.push({
    ...{ id, repository, headSha: headOf(), app: actionsApp, name, externalId: "", status: "completed", conclusion },
    ...{ startedAt: state.now(), completedAt: state.now(), title: null, summary: null, text: null, annotations: [] },
    detailsUrl: `${github.urls.server}/acme/clusters/actions/runs/${id}/job/1`,
  });
};

describe("D4: what an apply before the merge needs", () => {
  test("everything that is missing is said at once", async () => {
    world.repository.rules.set("main", { approvals: 1, checks: ["test", "scan"] });
    world.review(number, "rob", "CHANGES_REQUESTED");
    world.repository.roles.set("rob", "write");
    check("test", "failure");
    await world.push({ "clusters/prod.yaml": prod({ machineType: "e2-standard-8" }) });
    const said = await answer();
    for (const each of [/rob.*asked for changes/, /is not approved/, /test.*\(failure\).*scan.*\(not reported\)/]) {
      expect(said).toMatch(each);
    }
    expect(said).toMatch(/has a newer version of .*clusters\/prod\.yaml/);
    expect(said).toContain(onlyRecord);
  });

  test("approved by another person, with its checks passed, nothing but the record is missing", async () => {
    world.repository.rules.set("main", { approvals: 1, checks: ["test"], classic: true });
    check("test", "failure");
    check("test", "success");
    world.review(number, "ada");
    const said = await answer();
    expect(said).toContain(onlyRecord);
    expect(said).not.toContain("for an apply before the merge are not met");
  });

  test("an approval is of one commit: a push after it takes it away", async () => {
    world.review(number, "ada");
    await world.pushTo(number, { "clusters/prod.yaml": prod({ zones: "bcde" }) });
    expect(await answer()).toMatch(/ada.*approved an earlier commit/);
  });

  test.each(["tess", "max", "wren"])("an approval by %s does not count", async (by) => {
    world.review(number, by);
    expect(await answer()).toContain("is not approved");
  });

  test("a pull request into another branch is not applied", async () => {
    await world.push({ "README.md": "next\n" }, { branch: "next" });
    ({ number } = await world.openPullRequest({ by: "wren", files: grown, base: "next" }));
    world.review(number, "ada");
    expect(await answer()).toContain("Change the base to");
  });

  test("an approval of what would have been merged into another branch does not count", async () => {
    await world.push(grown, { branch: "next" });
    ({ number } = await world.openPullRequest({ by: "wren", files: { "README.md": "harmless\n" }, base: "next" }));
    world.review(number, "ada");
    world.retarget(number, "main");
    expect(await answer()).toMatch(/ada.*approved it for another base branch/);
  });

  test("a token that may not read statuses is told what it needs", async () => {
    world.repository.rules.set("main", { checks: ["ci/old"] });
    world.state.statuses.push({ sha: headOf(), context: "ci/old", state: "SUCCESS", createdAt: world.state.now() });
    world.review(number, "ada");
    expect(await answer()).toContain("`statuses: read`");
    expect(await answer({}, { ...usualPermissions, statuses: "read" })).toContain(onlyRecord);
  });

  test("the input apply-requirements loosens each", async () => {
    expect(await answer({ "apply-requirements": "checks, up-to-date" })).toContain(onlyRecord);
  });
});
