import { readFile } from "node:fs/promises";
import { describe, expect, test } from "@jest/globals";
import { Ajv2020 } from "ajv/dist/2020.js";
import { renderStatusJson, statusJsonSchema } from "../../../src/report/json/status-document.ts";
import { unseenStatus } from "../../../src/report/status/cluster-status.ts";
import { RunError } from "../../../src/workflow/run-error.ts";
import { topology } from "../plan-fixtures.ts";
import { balanced, lockedFor, statusOf, subject } from "./status-fixture.ts";

const noQuorum = { apiReady: false, role: "follower" } as const;

describe("the verdict on a cluster counts what may still fail", () => {
  test.each([
    ["bcdef", {}, "healthy", "5 of 5 replicas are healthy, tolerates 2 failures"],
    ["bcdef", { "prod-d": null }, "degraded", "4 of 5 replicas are healthy, tolerates 1 more"],
    ["bcd", { "prod-d": { alarms: ["NOSPACE"] } }, "degraded", "2 of 3 replicas are healthy, tolerates no more"],
    ["bcd", { "prod-b": noQuorum, "prod-c": null, "prod-d": null }, "down", "no replica is healthy, of 3"],
    ["b", {}, "healthy", "1 of 1 replica is healthy, tolerates no failure"],
  ])("%s with %j: %s", (letters, reported, condition, summary) => {
    expect(statusOf(balanced(letters), reported)).toMatchObject({ condition, summary });
  });

  test("a voter without an instance is one that has failed already, whatever the replicas were told", () => {
    const status = statusOf(topology("bc"), { "prod-b": { voters: ["prod-b", "prod-c", "prod-d"] } });
    expect(status).toMatchObject({ condition: "degraded", mayFail: 0, voters: ["prod-b", "prod-c", "prod-d"] });
  });
});

test("no state, half a creation and no bucket are three answers; only the last one leaves it open whether there is a cluster", () => {
  const unseen = (code: string) =>
    unseenStatus(subject, Object.assign(new Error("what was found"), { code, remedy: "what to do" }));
  expect(unseen("no-state")).toMatchObject({ condition: "missing", problem: { code: "no-state" } });
  expect(unseen("half-created")).toMatchObject({ condition: "missing", problem: { code: "half-created" } });
  expect(unseen("no-bucket")).toMatchObject({ condition: "unknown", problem: { code: "no-bucket" } });
});

describe("the status as JSON is a public contract", () => {
  const fits = new Ajv2020({ strict: true, strictTypes: false, formats: { "date-time": true } }).compile(
    statusJsonSchema(),
  );

  test("whatever was seen fits the schema", () => {
    const lost = new RunError("unusable-state", "All instances are gone", "Restore it");
    const clusters = [
      statusOf(balanced("bcd"), { "prod-c": null }, lockedFor(4)),
      statusOf(topology("b"), { "prod-b": { certificateDays: undefined, diskPercent: null } }),
      unseenStatus(subject, lost),
    ];
    expect([fits(JSON.parse(renderStatusJson(clusters, []))), fits.errors]).toEqual([true, null]);
  });

  test("the schema in the repository is the one of the code", async () => {
    const file = new URL("../../../schema/status.schema.json", import.meta.url);
    expect(JSON.parse(await readFile(file, "utf8"))).toEqual(statusJsonSchema());
  });
});
