import * as z from "zod";
import { charts } from "./charts/charts.ts";
import { monitoring } from "./monitoring/monitoring.ts";
import type { Section } from "./section.ts";

const schema = z
  .strictObject({
    network: z.enum(["none", "flannel"]).default("none").meta({
      title: "Pod network",
      description:
        "Pod network (CNI). flannel: Quorate installs it and keeps it up to date. none: you install one; until then, nodes are not ready.",
    }),
    metricsServer: z.boolean().default(false).meta({
      title: "Metrics server",
      description: "Whether Quorate installs metrics-server, which `kubectl top` and horizontal pod autoscalers need.",
    }),
    cloudControllerManager: z.boolean().default(false).meta({
      title: "Cloud controller manager",
      description:
        "Whether Services of the type LoadBalancer get a load balancer. It is disabled until an administrator grants its IAM permissions.",
    }),
    persistentDisk: z.boolean().default(false).meta({
      title: "Persistent disks",
      description:
        "Whether Quorate installs the CSI driver for persistent disks, and storage classes. It is disabled until an administrator grants its IAM permissions.",
    }),
    volumeSnapshots: z.boolean().optional().meta({
      title: "Volume snapshots",
      description:
        "Whether Quorate installs the snapshot controller and a default VolumeSnapshotClass for persistent disks. It implies persistentDisk.",
    }),
    monitoring,
    charts: charts.schema,
  })
  .meta({ title: "Add-ons", description: "Add-ons that Quorate manages in the cluster." })
  .prefault({});

/** Add-ons that Quorate manages in the cluster. */
export const addons = { schema, rules: [] } satisfies Section<typeof schema>;
