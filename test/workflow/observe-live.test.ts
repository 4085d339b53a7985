import { expect, test } from "@jest/globals";
import { observeLive } from "../../src/workflow/observe-live.ts";
import type { Storage } from "../../src/workflow/ports.ts";
import type { Workspace } from "../../src/workflow/workspace.ts";
import { cluster } from "../change/restore/restore-fixture.ts";

test.each(["b", "bcd"])(
  "R21: no apply starts from a cluster in %s whose instances and disks are gone",
  async (zones) => {
    const { desired, stateOf } = cluster({ zones });
    const stored = stateOf(desired);
    const resources = stored.map(({ attributes, ...id }) => ({ ...id, mode: "managed", instances: [{ attributes }] }));
    const priorResources = stored
      .filter(({ type }) => !/^google_compute_(instance|instance_group_membership|disk)$/.test(type))
      .map((resource) => ({ ...resource, index: null }));
    const storage = { readState: async () => JSON.stringify({ version: 4, resources }) };
    const workspace = { adopt: async (topology: unknown) => topology, plan: async () => ({ priorResources }) };
    await expect(observeLive(workspace as unknown as Workspace, storage as Storage, desired)).rejects.toThrow(
      "Its keys are left",
    );
  },
);
