import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, afterEach, beforeAll, expect, test } from "@jest/globals";
import { versions } from "../../change/upgrade/versions-fixture.ts";
import { clusterText } from "../../kit/cluster/cluster-text.ts";
import { closeWorld } from "../stage/prod.ts";
import { endedWith, type Result } from "../stage/result.ts";
import { act, type Use } from "../stage/stage.ts";
import { World } from "../stage/world.ts";

const releases = createServer(({ url }, response) =>
  response.writeHead(url === "/release/stable-1.37.txt" ? 200 : 404).end("v1.37.7\n"),
);
let world: World;
beforeAll(() => once(releases.listen(0, "127.0.0.1"), "listening"));
afterAll(() => void releases.close());
afterEach(() => closeWorld(world));

const open = async (text: string) => {
  world = await World.open({ files: { "clusters/life.yaml": clusterText({ zones: "bcd", ...versions(text) }) } });
};

async function run(result: Result, { inputs, ...use }: Use = {}) {
  const environment = { QUORATE_KUBERNETES_MIRROR: `http://127.0.0.1:${(releases.address() as AddressInfo).port}` };
  return endedWith(
    result,
    await act(world, await world.schedule(), { ...use, inputs: { command: "upgrade", ...inputs }, environment }),
  );
}

test("D13: a new patch release gets one pull request with its plan, and none again after that is closed", async () => {
  await open("1.37.3");
  await run("changes");
  await run("no-changes");
  expect(world.state.issues).toMatchObject([{ title: "Upgrade life to Kubernetes 1.37.7", state: "open" }]);
  const { issue } = world.pull(1);
  expect(world.comments(1)).toMatchObject([
    { body: expect.stringMatching(/upgrade Kubernetes from 1\W+37\W+3 to 1\W+37\W+7/) },
  ]);
  issue.state = "closed";
  await run("no-changes");
  expect(world.state.issues).toHaveLength(1);
});

test("the commit is proposed only after the soak", async () => {
  await open("1.37.7/1.36.3");
  await run("no-changes", { inputs: { "soak-days": "36500" } });
  await run("changes", { inputs: { "soak-days": "0" } });
  expect(world.state.issues).toMatchObject([{ title: "Commit the upgrade of life to Kubernetes 1.37.7" }]);
  expect(world.comments(1)[0]?.body).toContain("no way back");
});

test("a token that may not open pull requests fails the job with the remedy, and the next run continues", async () => {
  await open("1.37.3");
  const { summary } = await run("refused", { permissions: { contents: "write", "pull-requests": "read" } });
  expect(summary).toContain("let GitHub Actions create pull requests");
  await run("changes");
});
