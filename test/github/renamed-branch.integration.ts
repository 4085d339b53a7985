import { afterAll, beforeAll, test } from "@jest/globals";
import { type CloudForJobs, startCloudForJobs } from "./stage/cloud.ts";
import { closeWorld, prod } from "./stage/prod.ts";
import { endedWith } from "./stage/result.ts";
import { act } from "./stage/stage.ts";
import { World } from "./stage/world.ts";

const patience = 480_000;

let world: World;
let clouded: CloudForJobs;
beforeAll(async () => {
  clouded = await startCloudForJobs();
  world = await World.open({ files: { "README.md": "ours\n" } });
}, 900_000);
afterAll(async () => {
  await closeWorld(world);
  await clouded.stop();
});

test(
  "what was reviewed before the default branch got another name is applied after it",
  async () => {
    const { environment } = clouded;
    const use = {
      inputs: { verify: "true", backends: "acme-prod acme-quorate", "gate-timeout": "60" },
      environment,
      timeoutMs: patience,
    };
    const opened = await world.openPullRequest({ by: "wren", files: { "clusters/prod.yaml": prod() } });
    endedWith("changes", await act(world, opened, use));
    await world.merge(opened.number);
    await world.renameDefaultBranch("trunk");
    const pushed = await world.push({ "README.md": "theirs\n" }, { branch: "trunk" });
    endedWith("applied", await act(world, pushed, use));
  },
  patience,
);
