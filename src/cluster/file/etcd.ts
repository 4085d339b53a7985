import * as z from "zod";
import type { Problem } from "../problem.ts";
import { backup } from "./backup.ts";
import { machineType, named, text, whole } from "./fields.ts";
import { diskTypes } from "./machine-series.ts";
import { quota, quotaFitsDisk } from "./monitoring/quota.ts";
import { replicaName, zoneName } from "./names.ts";
import type { Section, SectionRule } from "./section.ts";
import { votersSpread } from "./spread.ts";
import { refusals, type ValueRefusal } from "./value-refusal.ts";
import { etcdPattern, etcdVersionProblem } from "./versions.ts";

/** GCE's limits for a disk, in GB; etcd's own needs set the lower one. */
const diskSize = { min: 10, max: 65536 };

/** What is wrong with a disk's size in GB; undefined when nothing is. */
function diskSizeProblem(sizeGb: number): Problem | undefined {
  if (sizeGb >= diskSize.min && sizeGb <= diskSize.max) return undefined;
  return {
    code: "Q028",
    message: `A disk of ${sizeGb} GB is ${sizeGb < diskSize.min ? "too small" : "too large"}`,
    remedy: `Choose a size from ${diskSize.min} to ${diskSize.max} GB`,
  };
}

const onlyQuorumReads: ValueRefusal = {
  refuse: () => ({
    code: "Q045",
    message: "Quorum reads cannot be turned off, because stale reads break leader election and controllers",
    remedy: "Write true, or omit the key",
  }),
};

const disk = z
  .strictObject({
    type: z
      .enum(diskTypes)
      .meta({
        title: "Disk type",
        description:
          "etcd waits for every write, so a slow disk makes a slow API. Default: pd-ssd, or hyperdisk-balanced for machines that cannot use pd-ssd.",
      })
      .optional(),
    sizeGb: whole(diskSizeProblem, {
      title: "Disk size",
      description: "Size in GB. It can grow, never shrink.",
      minimum: diskSize.min,
      maximum: diskSize.max,
    }).default(50),
  })
  .meta({ title: "etcd disk", description: "The data disk of each member." })
  .prefault({});

const quorumReads = z
  .literal(true)
  .meta({ title: "Quorum reads", description: "Reads are linearizable. They cannot be turned off." })
  .register(refusals, onlyQuorumReads)
  .default(true);

const version = text(etcdVersionProblem, {
  title: "etcd version",
  description:
    "Full version x.y.z. Changing it upgrades etcd, and a new minor cannot be reverted. Default: the version that the cluster runs.",
  pattern: etcdPattern,
  examples: ["3.7.5"],
}).optional();

/** The topology where the file names none. */
const stacked = z.strictObject({
  topology: z
    .literal("stacked")
    .meta({ title: "etcd topology", description: "stacked: a member on every replica." })
    .optional()
    .default("stacked"),
  version,
  quota,
  quorumReads,
  disk,
  backup,
});

const node = z
  .strictObject({
    name: named(replicaName, {
      title: "etcd node name",
      description: "Default: <cluster>-etcd-<zone letter>. If several nodes are in one zone, each needs a name.",
    }).optional(),
    zone: named(zoneName, { title: "Zone", description: "Zone of the region.", examples: ["europe-west1-b"] }),
    machineType: machineType("Machine type of this node, instead of etcd's.").optional(),
  })
  .meta({ title: "etcd node", description: "One instance that runs a member of etcd and nothing else." });

const external = z.strictObject({
  topology: z
    .literal("external")
    .meta({ title: "etcd topology", description: "external: members on instances of their own." }),
  machineType: machineType("Machine type of all nodes without their own.").default("e2-standard-2"),
  nodes: z.array(node).meta({
    title: "etcd nodes",
    description: "1, 3 or 5 instances. The first one bootstraps a new cluster.",
    minItems: 1,
    maxItems: 5,
  }),
  version,
  quota,
  quorumReads,
  disk,
  backup,
});

const schema = z
  .discriminatedUnion("topology", [stacked, external])
  .meta({ title: "etcd", description: "The cluster's etcd." })
  .prefault({});

/** One node, or three or five: an even number tolerates no more failures than one less. */
const nodeCount: SectionRule<z.output<typeof schema>> = (section) => {
  const nodes = "nodes" in section ? section.nodes : undefined;
  if (nodes === undefined || [1, 3, 5].includes(nodes.length)) return [];
  const message = `etcd cannot have ${nodes.length === 0 ? "no node" : `${nodes.length} nodes`}`;
  return [{ path: ["nodes"], problem: { code: "Q097", message, remedy: "List 1, 3 or 5 nodes, each with its zone" } }];
};

const nodesSpread: SectionRule<z.output<typeof schema>> = (section) =>
  votersSpread("nodes", "etcd node", "nodes" in section ? (section.nodes ?? []) : []);

/** The cluster's etcd. */
export const etcd = { schema, rules: [nodeCount, nodesSpread, quotaFitsDisk] } satisfies Section<typeof schema>;
