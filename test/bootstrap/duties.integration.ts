import { beforeAll, expect, test } from "@jest/globals";
import { statusReport } from "../../src/topology/status-report.ts";
import { python } from "../kit/python.ts";

let seen: { drains: number; forgets: number; approvals: number; reports: unknown[]; lines: string[] };

beforeAll(async () => {
  seen = (await python("duties.py", [0, 10, 20, 30, 40])) as typeof seen;
});

test("C2: Nodes of lost instances are looked for every 20 seconds during a drain", () => {
  expect(seen).toMatchObject({ drains: 1, forgets: 3 });
});

test("the agent reports in every turn while a duty hangs, with each duty's part", () => {
  expect(seen.reports).toHaveLength(5);
  expect(statusReport.strict().parse(seen.reports.at(-1))).toMatchObject({
    nodes: { "general-b": 99 },
    draining: { "general-b": { nodes: 100 } },
  });
});

test("a duty that fails is tried again, and its failure is logged once", () => {
  expect(seen.approvals).toBe(5);
  expect(seen.lines.filter((line) => line.startsWith("approving kubelet CSRs"))).toHaveLength(1);
});
