import { expect, test } from "@jest/globals";
import { changedPools } from "../../../src/report/risk/pools.ts";
import { desiredTopology } from "../../../src/topology/desired.ts";
import { poolSpec, specOf, startupScript } from "../../kit/cluster/cluster-fixture.ts";

test.each([
  ["persistent-disk", { size: 2 }, [/no worker in europe-west1-d/]],
  ["persistent-disk", { serviceAccount: "web-nodes" }, [/permissions of the service account web-nodes/, /--grants/]],
  ["persistent-disk", { size: undefined, autoscale: { min: 0, max: 3 } }, []],
  ["flannel", { size: 2, serviceAccount: "web-nodes" }, [/web-nodes/]],
])("C2, C7: what is at stake with %s, when a pool gets %j", (addOn, changes, expected) => {
  const cluster = (keys: object) =>
    desiredTopology(specOf("b", undefined, { workers: [poolSpec("web", keys)] }), startupScript, `{"${addOn}":[]}`);
  const texts = changedPools(cluster({ size: 3 }), cluster(changes)).map(({ text }) => text);
  expect(texts).toEqual(expected.map((each) => expect.stringMatching(each)));
});
