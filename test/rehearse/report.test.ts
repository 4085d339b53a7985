import { describe, expect, test } from "@jest/globals";
import { renderRehearsalJson } from "../../src/rehearse/json.ts";
import { renderRehearsalPage } from "../../src/rehearse/page.ts";
import type { Rehearsal } from "../../src/rehearse/rehearsal.ts";
import { renderReport } from "../../src/rehearse/report.ts";
import { renderTimeline } from "../../src/rehearse/timeline.ts";
import { judge } from "../../src/rehearse/verdict.ts";
import { html } from "../../src/report/html/markup.ts";

const request = (value: number, start: number, error: string | null = null) => ({
  ...{ kind: "create" as const, key: `w-${value}`, value, start, end: start + 10, error },
});

const rehearsal: Rehearsal = {
  cluster: "prod",
  from: 0,
  to: 10_000,
  steps: [
    { title: "Add replica c & d", from: 1000, to: 4000 },
    { title: "Move the IP", from: 4000, to: 9000 },
  ],
  moments: [
    { at: 0, voters: ["b"], learners: [], alive: ["b"], servers: ["b"], holder: "instance b" },
    { at: 2000, voters: ["b"], learners: ["c"], alive: ["b"], servers: ["b"], holder: "instance b" },
    { at: 3000, voters: ["b", "c"], learners: [], alive: ["b"], servers: ["b"], holder: "nobody" },
    { at: 5000, voters: ["b", "c"], learners: [], alive: ["b", "c"], servers: ["b", "c"], holder: "load balancer" },
  ],
  incidents: [{ at: 2500, what: "b is killed" }],
  requests: [request(1, 500), request(2, 4500, "ECONNRESET"), request(3, 4600, "503"), request(4, 6000)],
  present: new Set(["w-1", "w-3", "w-4"]),
  arrived: true,
  leftOut: [],
};

describe("D11: the report", () => {
  test("says what clients saw, in all and in each step", () => {
    const report = renderReport(rehearsal);
    expect(report).toContain("## Rehearsal of prod: passed");
    expect(report).toContain("4 requests in 10.0 s; 2 were acknowledged, 2 failed within 0.1 s (1 ECONNRESET, 1 503)");
    expect(report).toMatch(/\| 1\. Add replica c & d \| 3\.0 s \| 0 \|/);
    expect(report).toMatch(/\| 2\. Move the IP \| 5\.0 s \| 2 \|/);
    expect(report).toContain("- 2.5 s: b is killed");
  });

  test.each<[string, Partial<Rehearsal>, RegExp]>([
    ["a write that was acknowledged is gone", { present: new Set(["w-1"]) }, /1 acknowledged writes were lost.*w-4/],
    ["the cluster did not arrive", { arrived: false }, /did not reach the state in its file/],
    [
      "a read was stale",
      {
        requests: [1, 2].flatMap((value) => [
          { ...request(value, value * 100), kind: "set" as const, key: "r" },
          { ...request(1, value * 100 + 50), kind: "get" as const, key: "r" },
        ]),
      },
      /1 reads were stale/,
    ],
  ])("fails where %s", (_, change, says) => {
    const changed = { ...rehearsal, ...change };
    expect(judge(changed).passed).toBe(false);
    expect(renderReport(changed)).toMatch(says);
    expect(renderReport(changed)).toContain("failed");
  });
});

describe("D11: the timeline", () => {
  const svg = renderTimeline(rehearsal);
  const titles = [...svg.matchAll(/<title>(.*?)<\/title>/g)].map(([, title]) => title);

  test("shows each replica's states in order, joined where nothing changed", () => {
    expect(titles.filter((title) => title?.startsWith("b:"))).toEqual(["b: voter"]);
    expect(titles.filter((title) => title?.startsWith("c:"))).toEqual(["c: learner", "c: unhealthy", "c: voter"]);
  });

  test("shows API servers whose etcd runs elsewhere (B1)", () => {
    const moment = { voters: ["etcd-b"], learners: [], alive: ["etcd-b"], servers: ["b"], holder: "load balancer" };
    const apart = renderTimeline({ ...rehearsal, moments: [{ at: 0, ...moment }] });
    expect(apart).toContain("<title>b: API server</title>");
    expect(apart).toContain("<title>etcd-b: voter</title>");
  });

  test("leaves a gap where nobody held the IP, and escapes what it is given", () => {
    expect(titles).toEqual(expect.arrayContaining(["instance b", "load balancer", "Add replica c &#38; d"]));
    expect(titles).not.toContain("nobody");
  });
});

test("D11: the page has the verdict, the timeline, the steps and then the change, and escapes what it is given", () => {
  const page = renderRehearsalPage({ ...rehearsal, cluster: "<prod>" }, html`<h2>The change</h2>`);
  const parts = [
    "<h1>Rehearsal of &#60;prod&#62;: passed</h1>",
    "<li>No acknowledged write was lost.</li>",
    "<svg ",
    "<td>1. Add replica c &#38; d</td><td>3.0 s</td><td>0</td>",
    "<li>2.5 s: b is killed</li>",
    "<h2>The change</h2>",
  ].map((part) => page.indexOf(part));
  expect(parts).not.toContain(-1);
  expect(parts).toEqual(parts.toSorted((a, b) => a - b));
});

describe("D11: with workloads", () => {
  const scale = { title: "Scale", from: 1000, to: 3000, problem: null };
  const requests = [request(1, 1490), request(1, 2000, "timed out"), request(1, 8990)];
  const exercised = { ...rehearsal, leftOut: ["Charts are left out"], workloads: { exercises: [scale], requests } };

  test("text, page and JSON have the Service's numbers beside the API's, and what was left out", () => {
    const report = renderReport(exercised);
    expect(report).toContain("The Service got 3 requests; 1 failed");
    expect(report).toContain("| 2. Move the IP | 5.0 s | 2 | 3.0 s | 10 ms | 10 ms | 0 of 1 | 5.0 s |");
    expect(report).toContain("| Deployment: Scale | 2.0 s | 0 | 2.0 s | 0 ms | 0 ms | 1 of 2 | 1.5 s |");
    expect(report).toContain("- Charts are left out.");
    expect(renderRehearsalPage(exercised, html``)).toMatch(/<title>Scale<.*Service \/ s.*<td>1 of 2</s);
    expect(JSON.parse(renderRehearsalJson({ ...exercised, from: 100 }))).toMatchObject({
      passed: true,
      leftOut: ["Charts are left out"],
      api: { requests: 4, failed: 2 },
      service: { requests: 3, failed: 1, longestGapMs: 7500 },
      exercises: [{ title: "Scale", from: 900, to: 2900, api: { failed: 0 }, service: { failed: 1 } }],
    });
    expect(renderReport(rehearsal)).not.toContain("Service");
  });

  test("an exercise that is not done fails the rehearsal", () => {
    const exercises = [{ ...scale, to: null, problem: "no pods" }];
    const report = renderReport({ ...rehearsal, workloads: { exercises, requests } });
    expect(report).toContain("Rehearsal of prod: failed");
    expect(report).toContain('**The deployment did not finish "Scale": no pods.**');
  });
});
