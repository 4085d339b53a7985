import { isDeepStrictEqual } from "node:util";
import { planChange } from "../../../src/change/plan-change.ts";
import type { Health } from "../../../src/plan/health.ts";
import type { Step } from "../../../src/plan/step.ts";
import { instanceNames } from "../../../src/topology/fleet.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { choices } from "./cluster-fixture.ts";
import { apart } from "./external-etcd-fixture.ts";
import { brokenOnTheWay } from "./external-etcd-rules.ts";

/** The short names of a cluster's etcd nodes and of its replicas. */
type Names = readonly [nodes: string, replicas: string];

const nodes = choices(["b", "c", "d", "e@b", "f@c"]).filter((names) => names.split(" ").length % 2 === 1);
const replicas = choices(["b", "c", "d"]);
/** Every cluster of one, three or five nodes and up to three replicas. */
export const ends = nodes.flatMap((some) => replicas.map((others): Names => [some, others]));

/** The topology without how its instances came to be. */
export const final = (topology: Topology) => ({
  ...topology,
  replicas: topology.replicas.map((each) => ({ ...each, role: "" })),
  etcdNodes: topology.etcdNodes?.map((each) => ({ ...each, role: "" })),
});
export const errorsOf = ({ diagnostics }: ReturnType<typeof planChange>) =>
  diagnostics.filter(({ severity }) => severity === "error").map(({ code }) => code);
const kindsOf = (steps: readonly Step[]) => steps.map(({ kind, subject }) => `${kind} ${subject}`).join(", ");
export const accepting = { kind: "none", acceptOutage: true } as const;

/** Plans each change from one of the starts to one of the targets, and judges it: what is wrong, and the number of steps. */
export function judgeChanges(starts: readonly (Names | null)[], targets: readonly Names[]) {
  const flaws: unknown[] = [];
  let count = 0;
  for (const start of starts) {
    for (const end of targets) {
      const from = start && apart(...start);
      const target = apart(...end);
      const plan = planChange(from, target, accepting);
      const title = `${start?.join(" | ")} → ${end.join(" | ")}`;
      count += plan.steps.length;
      flaws.push(...errorsOf(plan).map((code) => [title, code]));
      flaws.push(...brokenOnTheWay(plan.steps).map((rule) => [title, rule]));
      const arrived = plan.steps.at(-1)?.after ?? from;
      if (arrived === null || !isDeepStrictEqual(final(arrived), final(target))) flaws.push([title, "does not arrive"]);
      const at = (count * 7) % Math.max(1, plan.steps.length);
      const again = planChange(plan.steps[at]?.after ?? from, target, accepting).steps;
      if (kindsOf(again) !== kindsOf(plan.steps.slice(at + 1)) && plan.steps.length > 0)
        flaws.push([title, `after ${plan.steps[at]?.title}`, kindsOf(plan.steps.slice(at + 1)), kindsOf(again)]);
    }
  }
  return { flaws, count };
}

/** Clusters that differ in everything: `b@c` is a node named b in zone c, `b!` one with another machine. */
const shapes = {
  nodes: ["b", "b@c", "b c d", "b! c! d!", "b@c c@d d@b", "c d e@b", "d e@b f@c", "b c d e@b f@c"],
  replicas: ["b", "c", "e@b", "b c", "b! c!", "c d", "b c d"],
};

/**
 * The same from some cluster to another one, beside some who are not healthy, with a replacement now and then. Each number between 0
 * and 1 that `draw` answers is a choice.
 */
export function judgeAtRandom(draw: () => number, count: number): unknown[] {
  const pick = (all: readonly string[]) => all[Math.floor(draw() * all.length)] ?? "b";
  const flaws: unknown[] = [];
  for (let n = 0; n < count; n++) {
    const [from, to] = [0, 1].map((): Names => [pick(shapes.nodes), pick(shapes.replicas)]);
    if (from === undefined || to === undefined) continue;
    const [observed, desired] = [apart(...from), apart(...to)];
    const sick = instanceNames(observed).filter(() => draw() < 0.2);
    const health: Health = Object.fromEntries(
      instanceNames(observed).map((name) => [name, sick.includes(name) ? "unhealthy" : "healthy"]),
    );
    const replica = pick(instanceNames(desired));
    const request = draw() < 0.3 ? ({ kind: "replace", replica, acceptOutage: true } as const) : accepting;
    const title = `${from.join(" | ")} → ${to.join(" | ")}, sick ${sick.join()}, ${request.kind} ${replica}`;
    const { steps } = planChange(observed, desired, request, health);
    flaws.push(...brokenOnTheWay(steps, sick).map((rule) => [title, rule]));
  }
  return flaws;
}
