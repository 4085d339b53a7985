import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "@jest/globals";
import { createLinter } from "actionlint";
import { parse } from "yaml";
import { filled, hasIdentity, readWorkflow, startedJobs } from "./workflow-jobs.ts";

const jobsOf = (file: string) => Object.values(readWorkflow(file).jobs);
const stepsOf = (file: string) => jobsOf(file).flatMap(({ steps = [] }) => steps);

const reusable = ".github/workflows/clusters.yml";
const single = "examples/workflows/single-cluster.yml";
const examples = readdirSync("examples/workflows").map((file) => join("examples/workflows", file));
const files = [...examples, reusable];
const all = [...files, ...["ci", "long-suites", "release"].map((name) => `.github/workflows/${name}.yml`)];
const { inputs } = parse(readFileSync("action.yml", "utf8")) as { inputs: Record<string, unknown> };

/** What this build of the linter does not know yet. */
const younger = [
  'undefined variable "vars"',
  'label "ubuntu-24.04" is unknown',
  'unknown permission scope "attestations"',
];

describe("all workflows", () => {
  test.each(all)("%s has nothing that a workflow linter minds", async (file) => {
    // One for each: it may not outlive a number of files.
    const lint = await createLinter();
    const found = lint(readFileSync(file, "utf8"), file);
    expect(found.filter(({ message }) => !younger.some((start) => message.startsWith(start)))).toEqual([]);
  });

  test.each(all)("%s names every action of others by its commit, with the version beside it", (file) => {
    const uses = readFileSync(file, "utf8").match(/\buses: .*/g) ?? [];
    const others = uses.filter((each) => !/^uses: (quorate\/quorate|\.\/)/.test(each));
    for (const each of others) expect(each).toMatch(/^uses: [\w-]+\/[\w-]+@[0-9a-f]{40} # v\d+\.\d+\.\d+$/);
  });
});

describe("the workflows to copy and to call (D9)", () => {
  test.each(files)("%s uses Quorate, with inputs that there are", (file) => {
    const ours = stepsOf(file).filter(({ uses }) => String(uses).startsWith("quorate/quorate@"));
    const calls = jobsOf(file).filter(({ uses }) => uses?.startsWith("quorate/quorate/"));
    expect(ours.length + calls.length).toBeGreaterThan(0);
    for (const step of ours)
      expect(Object.keys(inputs)).toEqual(expect.arrayContaining(Object.keys(step["with"] ?? {})));
  });

  test.each(files)("%s gives the identity that may change things only to jobs with an environment", (file) => {
    const open = jobsOf(file).filter(
      ({ environment, steps = [] }) => environment === undefined && /apply[-_]account/i.test(JSON.stringify(steps)),
    );
    expect(open).toEqual([]);
  });

  test.each(files)("%s checks nothing out: no code of a pull request is there to be run", (file) => {
    for (const step of stepsOf(file)) {
      expect(step["run"]).toBeUndefined();
      expect(String(step["uses"])).not.toMatch(/^(actions\/checkout|\.)/);
    }
  });

  const planning = examples.filter((file) => !/\/(drill|upgrade)\.yml$/.test(file));

  test.each(planning)("%s plans again when a pull request gets another base or is made ready", (file) => {
    const { on } = readWorkflow(file);
    const types = (on["pull_request"] ?? on["pull_request_target"])?.types;
    expect(types).toEqual(expect.arrayContaining(["opened", "synchronize", "reopened", "ready_for_review", "edited"]));
  });

  const applying = examples.filter((file) => "push" in readWorkflow(file).on && stepsOf(file).length > 0);

  // What an apply says where a plan was not reviewed leads to this form.
  test.each(applying)("%s has a form that shows a cluster's plan, and one that applies it by its digest", (file) => {
    const workflow = readWorkflow(file);
    const inputs = Object.keys(workflow.on["workflow_dispatch"]?.inputs ?? {});
    expect(inputs).toEqual(expect.arrayContaining(["command", "cluster", "plan"]));
    const started = (command: string) => {
      const decided = command === "plan" ? "look" : "change";
      const names = startedJobs(workflow, { event_name: "workflow_dispatch", event: {} }, decided, { command });
      return names.map((name) => JSON.stringify(workflow.jobs[name]));
    };
    const appliesByDigest = (job: string) => job.includes('"plan":"${{ inputs.plan }}"');
    expect(started("plan").filter(appliesByDigest)).toEqual([]);
    expect(started("plan").length).toBeGreaterThan(0);
    expect(started("apply").filter(appliesByDigest)).toHaveLength(1);
  });

  test("in a fleet, a cluster that cannot be planned keeps no other from being applied", () => {
    // Without a function of the status, GitHub skips a job if one that it needs has failed.
    expect(readWorkflow("examples/workflows/fleet.yml").jobs["apply"]?.if).toContain("!cancelled()");
  });

  test("the check that can be required reports on every pull request and in merge queues", () => {
    const { on, jobs } = readWorkflow("examples/workflows/required.yml");
    expect(Object.keys(on)).toEqual(["pull_request", "merge_group"]);
    expect(on["pull_request"]?.paths).toBeUndefined();
    // A label starts a run that plans nothing, and its success would hide the failure before it.
    expect(on["pull_request"]?.types).not.toContain("labeled");
    expect(Object.values(jobs).map((job) => job.if)).toEqual([undefined]);
  });
});

const comment = (body: string, association: string) => ({
  event_name: "issue_comment",
  run_id: 1,
  event: {
    action: "created",
    issue: { number: 7, pull_request: {} },
    comment: { body, author_association: association },
  },
});

describe.each([single, reusable])("%s: who can start what", (file) => {
  const workflow = readWorkflow(file);
  const identityOf = (names: readonly string[]) => names.filter((name) => hasIdentity(workflow.jobs[name] ?? {}));

  test.each(["NONE", "FIRST_TIMER", "FIRST_TIME_CONTRIBUTOR", "MANNEQUIN"])(
    "a comment by an outsider (%s) starts no job",
    (association) => {
      expect(startedJobs(workflow, comment("/quorate apply", association), "change")).toEqual([]);
    },
  );

  test.each(["MEMBER", "CONTRIBUTOR"])(
    "a comment by %s starts a job without an identity, and no other before the action has said who may ask",
    (association) => {
      expect(startedJobs(workflow, comment("/quorate apply", association))).toEqual(["decide"]);
      expect(identityOf(["decide"])).toEqual([]);
    },
  );

  test("whatever blanks a command has, the job that starts is the one that the action names", () => {
    for (const body of ["/quorate apply", "/quorate  apply", "\n`/Quorate apply`"]) {
      expect(startedJobs(workflow, comment(body, "OWNER"), "look")).toEqual(["decide", "look"]);
      expect(startedJobs(workflow, comment(body, "OWNER"), "change")).toEqual(["decide", "change"]);
    }
  });

  test("comments that do not name Quorate, and those on issues, start nothing", () => {
    expect(startedJobs(workflow, comment("LGTM", "OWNER"))).toEqual([]);
    const { event, ...rest } = comment("/quorate plan", "OWNER");
    expect(startedJobs(workflow, { ...rest, event: { ...event, issue: { number: 7 } } })).toEqual([]);
  });

  const groupOf = (job: string, github: object) =>
    filled(workflow.jobs[job]?.concurrency?.group ?? "", { github, inputs: {}, needs: {} });
  const pull = (action: string, run_id: number, actor = "wren") => ({
    event_name: "pull_request",
    run_id,
    actor,
    event: { action, pull_request: { number: 7 } },
  });

  test("GitHub drops a waiting run only for a newer one of its kind: no push for a comment, a label or a form", () => {
    const look = [comment("/quorate plan", "OWNER"), pull("synchronize", 2), pull("edited", 3), pull("labeled", 4)];
    expect(new Set(look.map((each) => groupOf("look", each))).size).toBe(look.length);
    expect(groupOf("look", pull("synchronize", 2))).toBe(groupOf("look", pull("synchronize", 5)));
    expect(groupOf("look", pull("labeled", 2))).not.toBe(groupOf("look", pull("labeled", 5, "max")));

    const push = (run_id: number) => ({ event_name: "push", run_id, event: {} });
    const form = (run_id: number) => ({ event_name: "workflow_dispatch", run_id, event: {} });
    expect(groupOf("change", push(1))).toBe(groupOf("change", push(2)));
    expect(new Set([push(1), form(2), form(3)].map((each) => groupOf("change", each))).size).toBe(3);
  });
});

describe("the reusable workflow", () => {
  const called = readWorkflow(reusable);
  const [call] = jobsOf("examples/workflows/reusable.yml");
  const declared = called.on["workflow_call"]?.inputs ?? {};

  test("is called where it is, with inputs that it has and all that it needs", () => {
    expect(call?.uses).toMatch(new RegExp(`^quorate/quorate/${reusable}@`));
    const given = Object.keys(call?.with ?? {});
    expect(Object.keys(declared)).toEqual(expect.arrayContaining(given));
    expect(given).toEqual(
      expect.arrayContaining(Object.keys(declared).filter((name) => declared[name]?.required === true)),
    );
  });

  test("gets the permissions that its jobs ask for", () => {
    const rank = { read: 1, write: 2 } as Readonly<Record<string, number>>;
    for (const { permissions = {} } of Object.values(called.jobs)) {
      for (const [name, wanted] of Object.entries(permissions)) {
        const granted = call?.permissions?.[name];
        expect([name, (rank[granted ?? ""] ?? 0) >= (rank[wanted] ?? 0)]).toEqual([name, true]);
      }
    }
  });

  test("lets only the job that applies inherit the caller's permissions", () => {
    const inheriting = Object.entries(called.jobs).filter(([, job]) => job.permissions === undefined);
    expect(inheriting.map(([name]) => name)).toEqual(["change"]);
    expect(called.permissions).toBeUndefined();
  });

  test("has the same events as the workflow that it stands for", () => {
    expect(readWorkflow("examples/workflows/reusable.yml").on).toEqual(readWorkflow(single).on);
  });
});
