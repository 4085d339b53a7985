import { stripVTControlCharacters } from "node:util";
import { describe, expect, test } from "@jest/globals";
import type { ApplyEvent } from "../../../src/report/apply-event.ts";
import { FoldedProgress } from "../../../src/report/folded/folded-progress.ts";

const [address, disk] = ["google_compute_instance.replica_prod-c", "google_compute_disk.etcd_prod-c"];

/** What somebody sees of events, each at its second. */
function shown(events: readonly (readonly [second: number, event: ApplyEvent])[], live = false): readonly string[] {
  const progress = new FoldedProgress({ color: false, live });
  return events.flatMap(([second, event]) => progress.take(event, second * 1000));
}

const adding: readonly (readonly [number, ApplyEvent])[] = [
  [0, { event: "phase-started", phase: "lock" }],
  [1, { event: "phase-started", phase: "refresh" }],
  [5, { event: "plan-accepted", cluster: "prod", digest: "sha256:ab", steps: 1 }],
  [5, { event: "step-started", id: 1, of: 1, kind: "add-replica", subject: "prod-c", title: "Add prod-c" }],
  [5, { event: "gate-passed", check: "etcd-healthy", subject: "prod", elapsedSeconds: 0 }],
  [5, { event: "phase-started", phase: "plan" }],
  [9, { event: "resources-planned", add: 2, change: 0, destroy: 0 }],
  [10, { event: "resource-started", address: disk, action: "create" }],
  [11, { event: "resource-finished", address: disk, action: "create", elapsedSeconds: 1 }],
  [11, { event: "resource-started", address, action: "create" }],
  [21, { event: "resource-progress", address, action: "create", elapsedSeconds: 10 }],
  [22, { event: "resource-finished", address, action: "create", elapsedSeconds: 11 }],
  [23, { event: "gate-waiting", check: "member-votes", subject: "prod-c", reason: "a learner", elapsedSeconds: 0 }],
  [40, { event: "gate-passed", check: "member-votes", subject: "prod-c", elapsedSeconds: 17 }],
  [40, { event: "gate-passed", check: "api-ready", subject: "prod-b", elapsedSeconds: 0 }],
  [41, { event: "gate-passed", check: "api-ready", subject: "prod-c", elapsedSeconds: 1 }],
  [41, { event: "step-finished", id: 1, seconds: 36 }],
  [41, { event: "finished", steps: 1, seconds: 41 }],
];

const folded = [
  "prod: applying 1 step of plan sha256:ab",
  "Step 1 of 1: Add prod-c",
  "  ✓ every etcd voter is healthy",
  "  ✓ terraform apply: 2 created (13s)",
  "  ✓ prod-c votes in etcd (17s)",
  "  ✓ the API servers of prod-b, prod-c are ready (1s)",
  "  done in 36s",
  "",
  "Apply complete! 1 step in 41s.",
];

describe("the progress of an apply", () => {
  test("a step is a block: one line for all resources, one for all gates that ask the same", () => {
    expect(shown(adding, true)).toEqual(folded);
  });

  test("where no line can be painted anew, the phases before the first step have lines, too", () => {
    const phases = ["Acquiring the cluster lock...", "Comparing Terraform's state with the cloud..."];
    expect(shown(adding)).toEqual([...phases, ...folded]);
  });

  test("colours add nothing but colour", () => {
    const progress = new FoldedProgress({ color: true, live: true });
    const lines = adding.flatMap(([second, event]) => progress.take(event, second * 1000));
    expect(lines.join("\n")).toContain("\u001b[");
    expect(lines.map((line) => stripVTControlCharacters(line))).toEqual(folded);
  });

  test("what a failed apply has left unfinished is counted", () => {
    const progress = new FoldedProgress({ color: false, live: true });
    for (const [second, event] of adding.slice(0, 10)) progress.take(event, second * 1000);
    expect(progress.end(14_000)).toEqual(["  ! terraform apply: 1 created, 1 not finished (4s)"]);
    expect(progress.now(15_000)).toBe("");
  });
});

describe("nobody waits before a silent screen", () => {
  test.each([
    [0, 3, "Acquiring the cluster lock, 3s"],
    [5, 8, "  Planning with Terraform, 3s"],
    [7, 10, "  [0/2] creating google_compute_disk.etcd_prod-c, 0s"],
    [9, 71, "  [1/2] creating google_compute_instance.replica_prod-c, 1m0s"],
    [11, 24, "  [2/2] storing Terraform's state, 2s"],
    [12, 30, "  Waiting until prod-c votes in etcd: a learner, 7s"],
  ])("after event %i, second %i: %s", (last, second, now) => {
    const progress = new FoldedProgress({ color: false, live: true });
    for (const [at, event] of adding.slice(0, last + 1)) progress.take(event, at * 1000);
    expect(progress.now(second * 1000)).toBe(now);
    expect(progress.wait(1_000_000)).toEqual([]);
  });

  test("the time stays where the words do not fit the terminal", () => {
    const progress = new FoldedProgress({ color: false, live: true });
    progress.take({ event: "resource-started", address, action: "create" }, 0);
    expect(progress.now(65_000, 30)).toBe("[0/1] creating google_c…, 1m5s");
  });

  test("where no line can be painted anew, a line comes every twenty seconds", () => {
    const progress = new FoldedProgress({ color: false, live: false });
    progress.take({ event: "phase-started", phase: "refresh" }, 0);
    const lines = Array.from({ length: 45 }, (_, second) => progress.wait(second * 1000)).flat();
    expect(lines).toEqual([
      "Comparing Terraform's state with the cloud, 20s",
      "Comparing Terraform's state with the cloud, 40s",
    ]);
  });
});

test("no reason or address can write control characters to the terminal", () => {
  const reason = "\u001b[2Jgone\rno";
  const waiting = { event: "gate-waiting", check: "api-ready", subject: "prod\u001b[31m", elapsedSeconds: 1 } as const;
  const progress = new FoldedProgress({ color: false, live: true });
  progress.take({ ...waiting, reason }, 0);
  expect(progress.now(0)).not.toMatch(/\p{Cc}/u);
  progress.take({ event: "resource-started", address: "a\u001b[2J", action: "create" }, 0);
  expect(progress.now(0)).not.toMatch(/\p{Cc}/u);
});
