import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { clusterText } from "../kit/cluster/cluster-text.ts";
import { ask, compute } from "../kit/journal/inventory.ts";
import { type CloudForJobs, startCloudForJobs } from "./stage/cloud.ts";
import type { Event } from "./stage/event.ts";
import { closeWorld } from "./stage/prod.ts";
import { endedWith, type Result } from "./stage/result.ts";
import { act } from "./stage/stage.ts";
import { World } from "./stage/world.ts";

const patience = 480_000;

let world: World;
let clouded: CloudForJobs;

async function run(result: Result, event: Event, more: Readonly<Record<string, string>> = {}) {
  const use = {
    inputs: { verify: "true", "gate-timeout": "60", backends: "acme-prod acme-quorate", ...more },
    environment: clouded.environment,
    timeoutMs: patience,
  };
  return endedWith(result, await act(world, event, use));
}

const issues = () => world.state.issues.filter(({ pull }) => pull === undefined);
const allow = (range: string) =>
  ask(clouded.cloud, compute("global/firewalls/life-api"), "PATCH", { sourceRanges: [range] });

beforeAll(async () => {
  clouded = await startCloudForJobs();
  world = await World.open({ files: { "README.md": "ours\n" } });
  const { number, ...opened } = await world.openPullRequest({
    by: "wren",
    files: { "clusters/life.yaml": clusterText({ zones: "b" }) },
  });
  await run("changes", opened);
  await run("applied", (await world.merge(number)).push);
}, 900_000);
afterAll(async () => {
  await closeWorld(world);
  await clouded.stop();
});

describe("D7: somebody changes by hand what Quorate has made", () => {
  test(
    "an issue names what differs, from what to what; closed once it is as it was, and open again if it drifts again",
    async () => {
      const old = (await ask(clouded.cloud, compute("global/firewalls/life-api")))["sourceRanges"] as string[];
      await allow("0.0.0.0/0");
      await run("changes", await world.schedule());
      expect(issues()).toMatchObject([{ state: "open" }]);
      expect(issues()[0]?.body).toMatch(/life-api|firewall/);
      expect(issues()[0]?.body).toContain("203.0.113.0/24");
      expect(issues()[0]?.body).toContain("0.0.0.0/0");

      await ask(clouded.cloud, compute("global/firewalls/life-api"), "PATCH", { sourceRanges: old });
      await run("no-changes", await world.schedule());
      expect(issues()).toMatchObject([{ state: "closed" }]);
      expect(world.comments(issues()[0]?.number ?? 0)).toHaveLength(1);

      await allow("0.0.0.0/0");
      await run("changes", await world.schedule());
      expect(issues().map(({ state }) => state)).toEqual(["closed", "open"]);
    },
    patience,
  );
});

describe("R8, D4: what no topology has is set back, too, by a step that somebody has reviewed", () => {
  test(
    "the issue names the attribute with is and should be, and the digest that the form takes to set it back",
    async () => {
      const firewall = compute("global/firewalls/life-etcd-peers");
      await allow("203.0.113.0/24");
      await ask(clouded.cloud, firewall, "PATCH", { priority: 5 });
      await run("changes", await world.schedule());
      const body = issues().find(({ state }) => state === "open")?.body ?? "";
      expect(body).toMatch(/peers\S* priority is 5, should be 1000/);
      // As Markdown has it, so that nothing is made a link of.
      const plan = `sha256:${/sha256&#58;([0-9a-f]{64})/.exec(body)?.[1]}`;
      const form = { command: "apply", cluster: "life", plan };
      await run("applied", await world.dispatch(form), form);
      expect(await ask(clouded.cloud, firewall)).toMatchObject({ priority: 1000 });
      await run("no-changes", await world.schedule());
    },
    patience,
  );
});

describe("D4: what was never reviewed", () => {
  test(
    "fails the run that it came with, and no later one that is about something else",
    async () => {
      // Only one NAT fits into a subnetwork.
      const sharingNat = "  network: { egress: existingNat }\n  controlPlane:";
      const other = {
        "clusters/other.yaml": clusterText({ name: "other", zones: "b" }).replace("  controlPlane:", sharingNat),
      };
      await run("refused", await world.push(other));
      const later = await run("no-changes", await world.push({ "README.md": "more\n" }));
      expect(later.summary).toContain("other: not applied");
    },
    patience,
  );
});

describe("Q085: what was merged is refused, and the cluster has drifted", () => {
  test(
    "the pull request's check fails; after the merge, drift is set back, and the run fails and says why",
    async () => {
      const firewall = compute("global/firewalls/life-etcd-peers");
      await ask(clouded.cloud, firewall, "PATCH", { priority: 5 });
      // The files do not show this, so the preview has nothing against more replicas.
      await ask(clouded.cloud, "/local/v1/instances/life-b:kill", "POST");
      const files = { "clusters/life.yaml": clusterText({ zones: "bcd" }) };
      const { number, ...opened } = await world.openPullRequest({ by: "wren", files });
      await run("refused", opened);
      const { summary } = await run("refused", (await world.merge(number)).push);
      expect(summary).toContain("only reverted changes made outside Quorate");
      expect(summary).toContain("The other changes are refused");
      expect(await ask(clouded.cloud, firewall)).toMatchObject({ priority: 1000 });
    },
    patience,
  );
});
