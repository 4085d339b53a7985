import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { clusterText } from "../kit/cluster/cluster-text.ts";
import { ask, compute } from "../kit/journal/inventory.ts";
import type { App } from "./fake/state/account.ts";
import { type CloudForJobs, startCloudForJobs } from "./stage/cloud.ts";
import type { Event } from "./stage/event.ts";
import { closeWorld } from "./stage/prod.ts";
import { endedWith, type Result } from "./stage/result.ts";
import { act } from "./stage/stage.ts";
import { World } from "./stage/world.ts";

// Two clusters, whose workflow uses an app of its own and waits for the reviewers of an environment before it applies.

const patience = 480_000;
const usual = "203.0.113.0/24";
const file = (name: string, cidr = usual) => ({
  [`clusters/${name}.yaml`]: clusterText({ name, zones: "b" })
    .replace(usual, cidr)
    // Only one NAT fits into a network.
    .replace("  controlPlane:", "  network: { egress: existingNat }\n  controlPlane:"),
});
const app: App = {
  ...{ id: 77, slug: "my-app", name: "My app" },
  account: { login: "my-app[bot]", id: 78, type: "Bot" },
};
const job = {
  verify: "true",
  "gate-timeout": "60",
  backends: "acme-prod acme-quorate",
  "comment-author": "my-app[bot]",
};

let world: World;
let clouded: CloudForJobs;

const run = async (result: Result, event: Event) =>
  endedWith(
    result,
    await act(world, event, { app, inputs: job, environment: clouded.environment, timeoutMs: patience }),
  );
/** A pull request that is planned and merged. */
async function reviewed(files: Record<string, string>): Promise<Event> {
  const { number, ...opened } = await world.openPullRequest({ by: "wren", files });
  await run("changes", opened);
  return (await world.merge(number)).push;
}
/** Whom the firewall of a cluster lets in; undefined where there is no cluster. */
const allowed = async (name: string) =>
  (await ask(clouded.cloud, compute(`global/firewalls/${name}-api`)).catch(() => undefined))?.["sourceRanges"];

beforeAll(async () => {
  clouded = await startCloudForJobs();
  world = await World.open({ files: { "README.md": "ours\n" } });
}, 900_000);
afterAll(async () => {
  await closeWorld(world);
  await clouded.stop();
});

describe("D4: what the reviewers of an environment approve is what is applied", () => {
  test(
    "what was merged while they were asked is left to its own run",
    async () => {
      const first = await reviewed({ ...file("one"), ...file("two") });
      expect(world.comments(1)[0]?.body).toContain("do not require a review.");
      const second = await reviewed(file("two", "198.51.100.0/24"));
      const { outputs, summary } = await run("applied", first);
      expect(outputs["clusters"]).toBe('["one"]');
      expect(summary).toContain("two: left to a newer run");
      expect(await allowed("two")).toBeUndefined();
      await run("applied", second);
      expect(await allowed("two")).toEqual(["198.51.100.0/24"]);
    },
    2 * patience,
  );

  test(
    "what is taken back while the first cluster is applied is not applied to the second",
    async () => {
      const push = await reviewed({ ...file("one", "192.0.2.0/25"), ...file("two", "192.0.2.0/25") });
      world.github.before("POST /repos/acme/clusters/deployments", async () => {
        await world.push(file("two", "198.51.100.0/24"));
      });
      await run("applied", push);
      expect([await allowed("one"), await allowed("two")]).toEqual([["192.0.2.0/25"], ["198.51.100.0/24"]]);
    },
    patience,
  );
});

describe("D4: a record by an app of one's own", () => {
  test("is what the runs above have written and read", () => {
    const slugs = world.state.checkRuns.map((check) => check.app.slug);
    expect([...new Set(slugs)]).toEqual(["my-app"]);
  });

  test(
    "is not replaced by what any workflow writes as github-actions, though it has the right digest",
    async () => {
      const { number, ...opened } = await world.openPullRequest({ by: "wren", files: file("one", "0.0.0.0/0") });
      const inputs = { ...job, comment: "false" };
      const forged = await act(world, opened, { inputs, environment: clouded.environment, timeoutMs: patience });
      expect(forged.annotations.map(({ message }) => message).join("\n")).toContain(
        "Apply will ignore this recorded plan, because github-actions wrote it",
      );
      expect(world.state.checkRuns.at(-1)).toMatchObject({ conclusion: "success", app: { slug: "github-actions" } });
      const { summary } = await run("refused", (await world.merge(number)).push);
      expect(summary).toContain("Terraform was not started");
      expect(await allowed("one")).toEqual(["192.0.2.0/25"]);
    },
    patience,
  );
});
