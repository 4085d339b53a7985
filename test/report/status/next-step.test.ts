import { expect, test } from "@jest/globals";
import { nextStep } from "../../../src/report/status/next-step.ts";
import { topology } from "../plan-fixtures.ts";
import { balanced, lockedFor, now, statusOf } from "./status-fixture.ts";

const three = balanced("bcd");
const orphaned = topology("bc", { orphans: [{ name: "prod-d", address: true }] });
const silent = { "prod-b": null, "prod-c": null, "prod-d": null };

test.each([
  ["nothing is wrong", statusOf(three), "quorate kubeconfig clusters/prod.yaml > kubeconfig"],
  ["a run works on it", statusOf(three, { "prod-c": null }, lockedFor(4)), "quorate status clusters/prod.yaml --watch"],
  [
    "somebody's Terraform has the lock",
    statusOf(three, {}, { ...lockedFor(4), renewedAt: null }),
    "quorate unlock clusters/prod.yaml",
  ],
  ["a change was interrupted", statusOf(orphaned), "quorate apply clusters/prod.yaml"],
  ["no replica reports", statusOf(three, silent), "'--filter=name=(prod-b prod-c prod-d)'"],
  ["one does not report", statusOf(three, { "prod-c": null }), "quorate replace clusters/prod.yaml prod-c"],
  ["a disk is almost full", statusOf(three, { "prod-c": { diskPercent: 80 } }), "quorate apply clusters/prod.yaml"],
  [
    "certificates are not renewed",
    statusOf(three, { "prod-d": { certificateDays: 59 } }),
    "output prod-d --zone=europe-west1-d",
  ],
])("the next step where %s", (_, status, command) => {
  expect(nextStep(status, now).commands.join("\n")).toContain(command);
});

test("a larger disk is no advice for a database that has reached its quota", () => {
  const { says, commands } = nextStep(statusOf(three, { "prod-c": { alarms: ["NOSPACE"], diskPercent: 20 } }), now);
  expect(says).toContain("etcd's database has reached its quota on prod-c");
  expect(commands).toEqual(["quorate defragment clusters/prod.yaml"]);
});

test("a run that was killed keeps its lock, and nobody waits for it", () => {
  const { says } = nextStep(statusOf(three, { "prod-c": null }, lockedFor(121)), now);
  expect(says).toBe("A run was interrupted (apply). To finish it, run its command again.");
});

test("a file's name stays one word of a command", () => {
  const status = { ...statusOf(three), file: "-x;reboot.yaml" };
  expect(nextStep(status, now).commands).toEqual(["quorate kubeconfig './-x;reboot.yaml' > kubeconfig"]);
});

test.each([
  [2, "Not all nodes of general are ready"],
  [3, "To use"],
  [null, "To use"],
])("C2: the next step where %s of 3 nodes are ready", (ready, says) => {
  expect(nextStep({ ...statusOf(three), pools: [{ name: "general", nodes: 3, ready }] }, now).says).toContain(says);
});
