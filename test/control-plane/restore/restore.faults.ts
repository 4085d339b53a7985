import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import type { Wanted } from "../../kit/cluster/cluster-text.ts";
import { lose } from "../../kit/local-cloud/disaster.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "../control-plane-lab.ts";
import { Disasters, type Taken } from "./disasters.ts";

const topologies: Readonly<Record<string, Wanted>> = {
  stacked: { zones: "bcd" },
  external: { zones: "b", nodes: "bcd" },
};

// Without root there are no namespaces.
(canMakeNamespaces ? describe : describe.skip).each(Object.entries(topologies))(
  "C4, C5, R17: %s etcd on real machines",
  (_, wanted) => {
    let lab: ControlPlaneLab;
    let disasters: Disasters;
    let backup: Taken;

    beforeAll(async () => {
      lab = await ControlPlaneLab.open("machines");
      disasters = new Disasters(lab, wanted);
      await lab.apply(wanted);
      await lab.clients.start();
      backup = await disasters.backUp();
    }, patience);
    afterAll(async () => {
      await lab?.close();
    }, patience);

    test(
      "a deleted namespace comes back from a backup",
      async () => {
        await lab.clients.kubectl("delete", "secret", "db", "--namespace=shop");
        await lab.clients.kubectl("delete", "namespace", "shop", "--wait=false");
        await disasters.comesBack(["restore", backup.id], backup.before, await disasters.revision());
        expect(await lab.clients.kubectl("get", "namespace", "shop", "--output=jsonpath={.status.phase}")).toBe(
          "Active",
        );
      },
      patience,
    );

    test(
      "after two of three disks, it recovers from the survivor, which has restarted without a quorum",
      async () => {
        const [first = "", survivor = "", last = ""] = disasters.members;
        const since = Date.now();
        await lab.until("clients write again", async () =>
          lab.clients.history.some(({ start, error }) => start > since && !error),
        );
        const before = Date.now();
        const seen = await disasters.revision();
        await lose(lab.bench.cloud, [first, last]);
        await lab.restart(survivor);
        await lab.until("the survivor is up", async () => /is up/.test(await lab.lastBoot(survivor)));
        expect(await disasters.comesBack(["recover"], before, seen)).toContain(
          `Continues from the data of ${survivor} (revision `,
        );
      },
      patience,
    );

    test(
      "after all disks, the same backup restores again, above all revisions that clients have seen",
      async () => {
        const seen = await disasters.revision();
        await lose(lab.bench.cloud, disasters.members);
        await disasters.comesBack(["restore", backup.id], backup.before, seen);
        await lab.clients.stop();
      },
      patience,
    );

    test("after `quorate delete`, it comes back under another IP", () => disasters.afterDeletion(backup), patience);
  },
);
