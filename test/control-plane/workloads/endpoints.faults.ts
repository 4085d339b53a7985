import type { ChildProcess } from "node:child_process";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import type { Wanted } from "../../kit/cluster/cluster-text.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "../control-plane-lab.ts";
import { ownBalancer, startOwnBalancer } from "../own-balancer.ts";
import { startPodOnEachNode, untilAllReachAll } from "./reach.ts";

// Three replicas behind an external endpoint are in whole-cluster.faults.ts.
(canMakeNamespaces ? describe : describe.skip).each<[string, Wanted]>([
  ["external, with etcd on a node", { zones: "b", nodes: "b" }],
  ["internal", { zones: "bcd", internal: true }],
  ["virtualIp", { zones: "bcd", virtualIp: true }],
  ["unmanaged", { zones: "bcd", unmanaged: ownBalancer }],
])("B2, B4, C3: real machines behind an endpoint of the kind %s", (_, controlPlane) => {
  let lab: ControlPlaneLab;
  let balancer: ChildProcess | undefined;

  beforeAll(async () => {
    lab = await ControlPlaneLab.open("machines");
  }, patience);
  afterAll(async () => {
    balancer?.kill("SIGKILL");
    await lab?.close();
  }, patience);

  test(
    "nodes join; they and their pods reach each other, a service, DNS and the API",
    async () => {
      const wanted: Wanted = { ...controlPlane, podNetwork: "flannel" };
      if (wanted.unmanaged) {
        // Its owner can configure it only for replicas that exist, and workers need it (docs/endpoints.md).
        await lab.apply(wanted);
        balancer = await startOwnBalancer(lab);
      }
      await lab.quorate("apply", await lab.bench.write({ ...wanted, pools: { general: 2 } }));
      const nodes = await startPodOnEachNode(lab);
      expect(nodes).toHaveLength(wanted.zones.length + 2);
      await untilAllReachAll(lab, nodes);
    },
    patience,
  );
});
