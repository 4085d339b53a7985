import { setTimeout as pause } from "node:timers/promises";
import { type ClusterFile, specOf } from "../../adapters/cluster-files.ts";
import { type ClusterSpec, voterSpecs } from "../../cluster/cluster-spec.ts";
import type { Incident, Moment, Rehearsal, StepRun } from "../../rehearse/rehearsal.ts";
import { Exercises } from "../../rehearse/workloads/exercises.ts";
import { LabError } from "../local/lab.ts";
import { LabWorkloads } from "./lab-workloads.ts";
import { type Fault, strike } from "./rehearsal-fault.ts";
import type { RehearsalLab } from "./rehearsal-lab.ts";

export interface PerformOptions {
  /** Whether nodes and pods are real, and a deployment goes through its exercises. */
  readonly workloads?: boolean;
  readonly fault?: Fault;
  /** The number of the step during which the fault happens. */
  readonly during: number;
  /** Seconds. */
  readonly gateTimeout: number;
}

type Tell = (line: string) => void;

const lookMs = 250;
const settleMs = 120_000;
const afterMs = 5_000;

/** Creates the cluster of `before`, and takes it to `wanted`. Where both are one file, the fault comes at once. Throws LabError. */
export async function perform(
  lab: RehearsalLab,
  wanted: ClusterFile,
  before: ClusterFile | undefined,
  { workloads, fault, during, gateTimeout }: PerformOptions,
  tell: Tell,
): Promise<Omit<Rehearsal, "leftOut">> {
  const spec = specOf(wanted);
  if (before !== undefined) {
    tell(`Creating ${spec.name} as ${before.file} describes it`);
    if (!(await lab.apply(before.text, gateTimeout, tell)))
      throw new LabError(`The cluster of ${before.file} could not be created.`, "See above");
    await lab.clients.start();
  }
  const incidents: Incident[] = [];
  const shop = workloads ? await exercise(new LabWorkloads(lab, spec, incidents), gateTimeout, tell) : undefined;
  tell(`Rehearsing ${wanted.file}`);
  const from = shop?.from ?? Date.now();
  const over = new AbortController();
  const moments: Moment[] = [];
  const looking = lookOften(lab, spec, moments, over.signal);
  const steps: StepRun[] = [];
  const striking: Promise<boolean>[] = [];
  const strikeNow = () =>
    fault && striking.push(strike(fault, lab, spec, incidents, (since) => shop?.hasTried(since) ?? true));
  const clients = before === undefined ? lab.clients.start() : Promise.resolve();
  const attempt = () =>
    lab.apply(
      wanted.text,
      gateTimeout,
      noting(steps, tell, () => steps.length === during && strikeNow()),
    );
  if (before === wanted) strikeNow();
  let arrived = before === wanted || (await attempt());
  const [struck] = await Promise.all(striking);
  if (!arrived && struck) {
    incidents.push({ at: Date.now(), what: "the apply is started again" });
    arrived = await attempt();
  }
  if (fault !== undefined && !struck)
    throw new LabError(
      `The fault was not injected: there was no step ${during}, or etcd had no leader during it.`,
      steps.length === 0
        ? "To rehearse only a fault, use --workloads without --from"
        : `Give --during a number from 1 to ${steps.length}`,
    );
  await clients;
  arrived &&= await settled(lab, spec);
  const exercised = await shop?.finish();
  await pause(afterMs);
  const to = Date.now();
  over.abort();
  await looking;
  const present = await lab.clients.stop();
  const journal = lab.journal();
  const led = journal.flatMap((entry) =>
    entry.kind === "driver" && entry.event === "leader-moved" && entry.at >= from
      ? [{ at: entry.at, what: `${entry.subject} leads etcd` }]
      : [],
  );
  return {
    cluster: spec.name,
    ...{ from, to, steps, moments, arrived, present },
    incidents: [...incidents, ...led].sort((a, b) => a.at - b.at),
    requests: lab.clients.history,
    ...(exercised && { workloads: exercised }),
  };
}

/** Starts the deployment, and lets it do its exercises until `finish`. Throws LabError. */
async function exercise(stage: LabWorkloads, patienceSeconds: number, tell: Tell) {
  const exercises = new Exercises(stage, patienceSeconds * 1000);
  tell("Starting a deployment");
  const { problem } = await exercises.open();
  if (problem !== null)
    throw new LabError(`The deployment did not start: ${problem}.`, "On a slow machine, raise --gate-timeout");
  const from = Date.now();
  let isEnough = false;
  const repeating = exercises.repeat(
    () => isEnough,
    (run) => tell(`Deployment: ${run.title}: ${run.problem ?? "done"}`),
  );
  // It rejects when the lab closes after an error, which is reported elsewhere.
  repeating.catch(() => undefined);
  const finish = async () => {
    isEnough = true;
    await repeating;
    return { exercises: exercises.runs, requests: stage.requests };
  };
  return { from, finish, hasTried: (since: number) => exercises.hasTried(since) };
}

/** Tells the lines of one apply, and notes its steps. */
function noting(steps: StepRun[], tell: Tell, onStep: () => void): Tell {
  let applying = false;
  return (line) => {
    tell(line);
    // Before that the plan is shown, with its steps.
    applying ||= /: applying \d+ steps? of plan /.test(line);
    if (!applying) return;
    const began = /^Step (\d+) of \d+: (.*)$/.exec(line);
    if (began !== null) {
      steps.push({ title: began[2] ?? "", from: Date.now(), to: null });
      onStep();
    }
    const last = steps.at(-1);
    if (/^ {2}done in /.test(line) && last !== undefined) steps.splice(-1, 1, { ...last, to: Date.now() });
  };
}

/** Looks at the cluster all the time until it is over. */
async function lookOften(lab: RehearsalLab, spec: ClusterSpec, moments: Moment[], over: AbortSignal): Promise<void> {
  while (!over.aborted) {
    const moment = await lab.look(spec).catch(() => undefined);
    // The cloud is gone only when the rehearsal has failed, which is reported elsewhere.
    if (moment === undefined) return;
    moments.push(moment);
    await pause(lookMs, undefined, { signal: over }).catch(() => undefined);
  }
}

/** Whether within a while all that the file wants are living voters, and serve the API. */
async function settled(lab: RehearsalLab, spec: ClusterSpec): Promise<boolean> {
  const [wantedVoters, wantedServers] = [voterSpecs(spec), spec.controlPlane.replicas].map((instances) =>
    String(instances.map(({ name }) => name).toSorted()),
  );
  for (const deadline = Date.now() + settleMs; Date.now() < deadline; await pause(500)) {
    const { voters, learners, alive, servers } = await lab.look(spec);
    const vote = [voters, alive].every((list) => String(list.toSorted()) === wantedVoters) && learners.length === 0;
    if (vote && String(servers.toSorted()) === wantedServers) return true;
  }
  return false;
}
