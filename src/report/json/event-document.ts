import * as z from "zod";
import { checks } from "../../plan/gate.ts";
import { type StepKind, stepKinds } from "../../plan/step.ts";
import type { ApplyEvent } from "../apply-event.ts";
import { planDocument } from "./plan-document.ts";
import { publicSchema } from "./public-schema.ts";

const formatVersion = "1.0";

const count = z.int().min(0);
const seconds = z.number().min(0);
const time = z.iso.datetime().describe("When it happened.");
const gate = {
  check: z.enum(checks).describe("What must be true of the live cluster."),
  subject: z.string().describe("A replica's name, or the cluster's if the check is about all of it."),
  elapsedSeconds: seconds,
};
const resource = {
  address: z.string().describe("Terraform address."),
  action: z.enum(["create", "update", "delete"]),
};

const events = z.discriminatedUnion("event", [
  z.object({
    event: z.literal("run-started"),
    formatVersion: z
      .string()
      .regex(/^1\.\d+$/)
      .describe("1.0. Additions raise the minor version, breaking changes the major version."),
    cluster: z.string(),
    project: z.string(),
    cloud: z.string().describe("Google Cloud, or a local one."),
  }),
  z.object({
    event: z.literal("phase-started"),
    phase: z
      .enum(["lock", "init", "refresh", "reports", "store", "plan"])
      .describe("What the run does until the next event. None of it changes the cluster."),
  }),
  z.object({ event: z.literal("plan"), plan: planDocument }).describe("What is to be applied."),
  z
    .object({ event: z.literal("plan-accepted"), cluster: z.string(), digest: z.string(), steps: count })
    .describe("The plan is the reviewed one, and its steps begin."),
  z.object({
    event: z.literal("step-started"),
    id: z.int().min(1).describe("Counts from 1."),
    of: z.int().min(1).describe("How many steps the plan has."),
    kind: z.enum(Object.keys(stepKinds) as StepKind[]).describe("What the step does. Later versions may add kinds."),
    subject: z.string().describe("A replica's name, or the cluster's if the step is about all of it."),
    title: z.string().describe("The step in one line for people."),
  }),
  z
    .object({ event: z.literal("resources-planned"), add: count, change: count, destroy: count })
    .describe("How many resources Terraform's plan of the step changes."),
  z.object({ event: z.literal("resource-started"), ...resource }),
  z.object({ event: z.literal("resource-progress"), ...resource, elapsedSeconds: seconds }),
  z.object({ event: z.literal("resource-finished"), ...resource, elapsedSeconds: seconds }),
  z
    .object({
      event: z.literal("gate-waiting"),
      ...gate,
      reason: z.string().describe("Why the gate has not passed yet."),
    })
    .describe("Repeats while the run waits."),
  z.object({ event: z.literal("gate-passed"), ...gate }),
  z.object({ event: z.literal("step-finished"), id: z.int().min(1), seconds }),
  z
    .object({ event: z.literal("interrupted"), step: z.int().min(1) })
    .describe("The run was interrupted. The same command continues it."),
  z.object({ event: z.literal("finished"), steps: count, seconds }),
  z.object({ event: z.literal("message"), text: z.string() }),
  z
    .object({
      event: z.literal("cluster"),
      api: z
        .string()
        .nullable()
        .describe("Where the API is, such as https://203.0.113.1:6443; null if it is not known."),
      kubernetesVersions: z.array(z.string()),
      etcdVersions: z.array(z.string()),
    })
    .describe("The cluster after the run. Not after its deletion."),
  z
    .object({
      event: z.literal("failed"),
      code: z.string().nullable().describe("Stable, such as gate-timeout."),
      message: z.string(),
      remedy: z.string().nullable().describe("What to do about it."),
    })
    .describe("The run ends without having reached the end of the plan. Standard error says the same."),
]);

const eventDocument = z.intersection(z.object({ time }), events);

/** One line of `quorate apply --format json`: what the run has just done, or has come to. */
export type RunEvent = z.infer<typeof events>;

/** The first event of a run. */
export function runStarted(run: {
  readonly cluster: string;
  readonly project: string;
  readonly cloud: string;
}): RunEvent {
  return { event: "run-started", formatVersion, ...run };
}

/** An event in its public form, as one line with its end. */
export function renderRunEvent(event: RunEvent | ApplyEvent, at: Date): string {
  const documented: RunEvent = event;
  return `${JSON.stringify({ time: at.toISOString(), ...documented })}\n`;
}

/** The JSON Schema (2020-12) of each line. */
export function eventJsonSchema(): object {
  return publicSchema(eventDocument, "Quorate run event", "quorate apply --format json");
}
