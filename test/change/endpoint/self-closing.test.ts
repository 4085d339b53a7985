import { expect, test } from "@jest/globals";
import { planChange } from "../../../src/change/plan-change.ts";
import type { Health } from "../../../src/plan/health.ts";
import type { Step } from "../../../src/plan/step.ts";
import type { SelfClosing } from "../../../src/topology/endpoint/self-closing.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { choices } from "../../kit/cluster/cluster-fixture.ts";
import { behindOwn, closable } from "../../kit/cluster/self-closing-fixture.ts";

const closedOf = (topology: Topology | null): readonly string[] =>
  topology === null ? [] : (topology.endpoint as SelfClosing).closed;

/** What is wrong with how a step treats clients. */
function flaws({ kind, subject, before, after, endpoint, gates }: Step): readonly string[] {
  if (before === null || after === null) return [];
  const [was, is] = [closedOf(before), closedOf(after)];
  const serving = (topology: Topology) =>
    topology.members.filter(
      (name) => !closedOf(topology).includes(name) && topology.replicas.some((replica) => replica.name === name),
    );
  const asks = (when: "before" | "after", check: string, name: string) =>
    gates.some((gate) => gate.when === when && gate.check === check && gate.subject === name);
  const closes = is.filter((name) => !was.includes(name));
  const opens = was.filter((name) => !is.includes(name) && after.replicas.some((replica) => replica.name === name));
  const others = serving(before).filter((name) => name !== subject);
  const stops = (kind === "update-replica" && endpoint.interruption !== "outage") || kind === "remove-member";
  const running = before.replicas.some((replica) => replica.name === subject && replica.running);
  return [
    ...opens
      .filter((name) => !asks("before", "api-ready", name))
      .map((name) => `nobody asks whether ${name} can serve`),
    ...(serving(before).length > 0 && serving(after).length === 0 ? ["nobody is open"] : []),
    ...closes.filter((name) => !asks("after", "drained", name)).map((name) => `${name} closes without being drained`),
    ...(closes.length > 0 && !others.some((name) => asks("before", "reached", name)) ? ["nobody else is known"] : []),
    ...(stops && running && others.length > 0 && !was.includes(subject) ? [`${subject} leaves while it is open`] : []),
    ...(stops && was.includes(subject) && !asks("before", "drained", subject) ? [`${subject} leaves undrained`] : []),
  ];
}

const closing = (replicas: string, ...closed: readonly string[]): Topology => ({
  ...behindOwn(replicas),
  endpoint: { kind: "unmanaged", closed },
});

test("what an interrupted apply has closed is opened again, when it can serve", () => {
  const [step, ...rest] = planChange(closing("b c d", "prod-c", "prod-d"), behindOwn("b c d")).steps;
  expect([step?.title, closedOf(step?.after ?? null), rest]).toEqual([
    "Resume traffic from the load balancer to prod-c, prod-d",
    [],
    [],
  ]);
});

test("who is healthy gets traffic again without waiting for who is not", () => {
  const health: Health = { "prod-b": "healthy", "prod-c": "unhealthy", "prod-d": "healthy" };
  const plan = planChange(closing("b c d", "prod-c", "prod-d"), behindOwn("b c d"), undefined, health);
  expect(plan.steps.map(({ title }) => title)).toEqual([
    "Resume traffic from the load balancer to prod-d",
    "Resume traffic from the load balancer to prod-c",
  ]);
});

test("nobody waits until traffic has left an instance that is gone", () => {
  const observed = closing("b c d", "prod-d");
  const vanished = { ...observed, replicas: observed.replicas.filter(({ name }) => name !== "prod-d") };
  const { steps } = planChange(vanished, behindOwn("b c"));
  expect(steps.length).toBeGreaterThan(0);
  expect(steps.flatMap(({ gates }) => gates).filter(({ check }) => check === "drained")).toEqual([]);
  expect(closedOf(steps.at(-1)?.after ?? null)).toEqual([]);
});

test.each(["unmanaged", "virtualIp"] as const)(
  "R3, R4: %s: from each state of up to three replicas, whoever is closed, every change ends, and clients are served all the way",
  (kind) => {
    const names = ["b", "c", "d"];
    const states = choices(names);
    let plans = 0;
    for (const from of states) {
      const there = closable(kind, from);
      const members = there.members;
      for (const closed of ["", ...choices(members)].map((text) => text.split(" ").filter(Boolean))) {
        const observed: Topology = { ...there, endpoint: { kind, closed } };
        for (const to of [...states, ...states.map((state) => state.replace("b", "b!"))]) {
          for (const down of [undefined, ...(members.length === 3 ? members : [])]) {
            const health: Health =
              down === undefined
                ? null
                : Object.fromEntries(members.map((name) => [name, name === down ? "unhealthy" : "healthy"]));
            const target = closable(kind, to);
            const { steps, diagnostics } = planChange(observed, target, { kind: "none", acceptOutage: true }, health);
            const about = `${from} closed ${closed} to ${to}, down ${down}`;
            if (diagnostics.some(({ severity }) => severity === "error")) continue;
            plans++;
            const end = steps.at(-1)?.after ?? observed;
            expect([about, closedOf(end), end.replicas.map(({ name }) => name)]).toEqual([
              about,
              [],
              target.replicas.map(({ name }) => name),
            ]);
            expect([about, ...steps.flatMap(flaws)]).toEqual([about]);
          }
        }
      }
    }
    expect(plans).toBeGreaterThan(300);
  },
);
