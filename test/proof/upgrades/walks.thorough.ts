import { expect, test } from "@jest/globals";
import fc from "fast-check";
import { planChange } from "../../../src/change/plan-change.ts";
import { desiredControlPlane } from "../../../src/constructs/desired.ts";
import type { ChangeRequest } from "../../../src/plan/request.ts";
import type { Step } from "../../../src/plan/step.ts";
import { allInstances } from "../../../src/topology/fleet.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { specWith, versions } from "../../change/upgrade/versions-fixture.ts";
import type { Wanted } from "../../kit/cluster/cluster-text.ts";
import { SkewModel } from "./skew-model.ts";

const files = [
  "1.35.2",
  "1.35.9",
  "1.36.3/1.35.2",
  "1.36.8/1.35.9",
  "1.36.3",
  "1.37.3/1.36.3",
  "1.37.3",
  "1.35.2 etcd 3.7.5",
  "1.35.2 etcd 3.6.16",
];
const workloads = { podNetwork: "flannel", cloudAddOns: true, pools: { web: 1 } } as const;
const shapes: readonly Partial<Wanted>[] = [
  workloads,
  { zones: "bcdbc" },
  { zones: "bc", nodes: "bcd", ...workloads },
  { zones: "b", acceptOutage: true },
];
const desired = shapes.map((shape) => new Map(files.map((file) => [file, desiredControlPlane(specWith(file, shape))])));

/** One run: the file that it applies, the replica that it replaces, and the step after which it is killed. */
const run = fc.record({
  file: fc.constantFrom(...files),
  replace: fc.option(fc.nat(4), { freq: 2 }),
  killedAfter: fc.integer({ min: 1, max: 20 }),
});
type Run = typeof run extends fc.Arbitrary<infer Value> ? Value : never;

/** Returns the rules that these runs break. */
function walk(shape: number, runs: readonly Run[], weaken = (step: Step) => step) {
  const model = new SkewModel();
  let current = desired[shape]?.get("1.35.2") as Topology;
  return runs.flatMap(({ file, replace, killedAfter }) => {
    const wanted = desired[shape]?.get(file) as Topology;
    const replica = replace === null ? undefined : wanted.replicas[replace]?.name;
    const asked = { acceptOutage: true, etcdVersion: versions(file).etcdVersion };
    const request: ChangeRequest =
      replica === undefined ? { kind: "none", ...asked } : { kind: "replace", replica, ...asked };
    const { steps } = planChange(current, wanted, request);
    const end = steps.at(-1)?.after;
    const kubelets = (topology: Topology) =>
      allInstances(topology).map((each) => [each.kubernetesVersion, each.emulatedVersion, each.kubeletVersion]);
    if (end) expect(kubelets(end)).toEqual(kubelets(wanted));
    return steps.slice(0, killedAfter).flatMap((step) => {
      current = step.after ?? current;
      return model.take(weaken(step), step.id === killedAfter);
    });
  });
}

test("R15: no sequence of upgrades, reverts, replacements and kills breaks the skew policy or restarts two instances at once", () => {
  const property = fc.property(
    fc.nat(shapes.length - 1),
    fc.array(run, { minLength: 2, maxLength: 6 }),
    (shape, runs) => {
      expect(walk(shape, runs)).toEqual([]);
    },
  );
  fc.assert(property, { numRuns: 400, seed: 36 });
});

test("the oracle notices a plan without its gates", () => {
  const runs = [{ file: "1.36.3", replace: null, killedAfter: 20 }];
  const broken = walk(0, runs, (step) => ({ ...step, gates: [] })).join();
  expect(broken).toMatch(/R12: .*R15: a kubelet/);
});
