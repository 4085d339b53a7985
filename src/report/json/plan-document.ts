import * as z from "zod";
import { checks } from "../../plan/gate.ts";
import { type StepKind, stepKinds } from "../../plan/step.ts";
import { diagnosticDocument } from "./diagnostic-document.ts";

const format = z
  .string()
  .regex(/^2\.\d+$/)
  .describe("2.1. Additions raise the minor version, breaking changes the major version.");

const address = z.discriminatedUnion("on", [
  z.object({ on: z.literal("none") }),
  z.object({ on: z.literal("replica"), name: z.string().describe("The replica that carries the IP.") }),
  z.object({ on: z.literal("loadBalancer") }),
]);

const topology = z
  .object({
    replicas: z
      .array(
        z.object({
          name: z.string(),
          zone: z.string().describe("Zone on Google Compute Engine."),
          etcdVersion: z.string().optional().describe("Version of its etcd member."),
        }),
      )
      .describe("The control-plane instances."),
    etcdNodes: z
      .array(
        z.object({
          name: z.string(),
          zone: z.string().describe("Zone on Google Compute Engine."),
          etcdVersion: z.string().optional().describe("Version of its etcd member."),
        }),
      )
      .optional()
      .describe("The instances that run etcd and nothing else; absent where each replica runs a member."),
    members: z
      .array(z.string())
      .describe("The announced members: names that Quorate wrote to the metadata of the replicas."),
    backends: z.array(z.string()).describe("Replicas that the load balancer may send traffic to."),
    address: address.describe("Who holds the endpoint's IP."),
  })
  .meta({ id: "topology", description: "The shape of the cluster at one moment." })
  .nullable()
  .describe("null if the cluster does not exist.");

const count = z.int().min(0);

const etcdState = z
  .object({
    voters: count.describe("Voting members of etcd."),
    quorum: count.describe("Votes that a decision needs."),
    tolerates: count.describe("Voters that may fail at the same time without losing quorum."),
    healthy: count.nullable().describe("Healthy voters; null if health was not checked."),
  })
  .meta({ id: "etcdState", description: "etcd's quorum and fault tolerance at one moment." });

const attributes = z.record(z.string(), z.unknown());

const change = z
  .object({
    address: z.string().describe("Terraform address."),
    actions: z
      .array(z.enum(["create", "update", "delete"]))
      .describe("Terraform's actions in their order; a replacement is delete, then create."),
    before: attributes.nullable().describe("Configured attributes before; null for a creation."),
    after: attributes.nullable().describe("Configured attributes after; null for a deletion."),
    afterUnknown: attributes.describe("true at each attribute whose value is known only after apply."),
  })
  .meta({ id: "change", description: "What a step does to one resource." });

const gate = z
  .object({
    when: z.enum(["before", "after"]).describe("Before the step starts, or before the next one may."),
    check: z.enum(checks).describe("What must be true of the live cluster."),
    subject: z.string().describe("A replica's name, or the cluster's if the check is about all of it."),
  })
  .meta({ id: "gate", description: "What must be true of the live cluster before or after a step." });

const step = z
  .object({
    id: z.int().min(1).describe("Counts from 1 within its plan."),
    kind: z.enum(Object.keys(stepKinds) as StepKind[]).describe("What the step does. Later versions may add kinds."),
    subject: z.string().describe("A replica's name, or the cluster's if the step is about all of it."),
    title: z.string().describe("The step in one line for people."),
    digest: z
      .string()
      .regex(/^sha256:[0-9a-f]{64}$/)
      .describe("Digest of the plan from this step on. An apply that was stopped before this step continues with it."),
    before: topology,
    after: topology,
    etcd: z
      .object({ before: etcdState, after: etcdState })
      .describe("etcd's quorum and fault tolerance before and after the step."),
    endpoint: z
      .object({ interruption: z.enum(["none", "brief", "outage"]), reason: z.string() })
      .describe("What clients of the API endpoint notice: nothing, seconds, or an outage as long as the step."),
    changes: z.array(change).describe("What the step does to each resource."),
    gates: z.array(gate).describe("What must be true of the live cluster around the step."),
  })
  .meta({ id: "step", description: "One transition between two topologies." });

const capacity = z
  .object({
    nodes: count,
    cpus: count.nullable().describe("null if the name of a machine type does not tell."),
    memoryGb: z.number().min(0).nullable().describe("null if the name of a machine type does not tell."),
    diskGb: count.describe("Boot disks."),
  })
  .meta({ id: "capacity", description: "What all worker pools have together, autoscaled ones at their maximum." });

const workers = z.object({
  before: capacity,
  peak: capacity.describe("The highest value of each measure during the plan."),
  after: capacity,
  replacedPools: z.array(
    z.object({
      name: z.string().describe("The pool's name in the cluster file."),
      differences: z.array(z.string()).describe("What differs between the old and the new pool, for people."),
    }),
  ),
});

const risk = z.object({
  kind: z.string().describe("Such as outage, workloads or capacity. Later versions may add kinds."),
  level: z.enum(["caution", "danger"]),
  text: z.string().describe("The risk in one sentence for people."),
});

/** One plan as JSON: a public contract to which later versions only add. */
export const planDocument = z
  .object({
    formatVersion: format,
    cluster: z.string().describe("The cluster's name."),
    digest: z
      .string()
      .describe(
        "sha256:… over the steps, the project, the state's location and the provider's version; the same change always has the same digest.",
      ),
    stack: z
      .string()
      .regex(/^sha256:[0-9a-f]{64}$/)
      .describe(
        "The digest that a plan without steps would have: of the project, the state's location and the provider's version.",
      ),
    basis: z
      .enum(["spec", "state", "verified"])
      .describe("Made on files alone, on Terraform's stored state, or on refreshed state and a real terraform plan."),
    summary: z
      .object({ steps: count, add: count, change: count, destroy: count })
      .describe("Resource actions over all steps; a replacement counts as one added and one destroyed."),
    steps: z
      .array(step)
      .describe("In the order in which they are applied; empty if nothing changes or the change is refused."),
    verdict: z
      .object({
        voters: count,
        quorum: count,
        tolerates: count,
        zoneLoss: z
          .record(z.string(), z.enum(["survives", "losesQuorum", "losesApi"]))
          .describe("For each zone with a replica: what losing all of that zone does."),
      })
      .nullable()
      .describe("The cluster's fault tolerance after the plan; null if it does not exist then."),
    diagnostics: z.array(diagnosticDocument).describe("Findings; an error means that the change is refused."),
    risks: z.array(risk).optional().describe("What a reviewer must know, in the verdict's order. Since 2.1."),
    workers: workers.optional().describe("What the plan does to worker pools; absent without any. Since 2.1."),
  })
  .meta({ id: "plan", description: "The plan for one cluster." });

/** Plans for several clusters. */
export const planDocuments = z
  .object({
    formatVersion: format,
    plans: z.array(planDocument),
    diagnostics: z
      .array(diagnosticDocument)
      .describe("Findings about files that have no plan, such as those with errors."),
  })
  .meta({ id: "plans", description: "The plans for several clusters." });

export type PlanDocument = z.infer<typeof planDocument>;
export type PlanDocuments = z.infer<typeof planDocuments>;
