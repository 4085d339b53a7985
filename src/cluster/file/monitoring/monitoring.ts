import * as z from "zod";
import { chartFields } from "../charts/charts.ts";
import { cidr } from "../fields.ts";

/** The port on which agents serve metrics. */
export const metricsPort = 9979;

/** The name of the Helm release, and its namespace. */
export const monitoringRelease = "monitoring";

/** `spec.addons.monitoring`. */
export const monitoring = z
  .strictObject({
    install: z.boolean().default(true).meta({
      title: "Install Prometheus",
      description:
        "Whether Quorate installs Prometheus, Alertmanager and Grafana. false: it only opens the metrics port, for a Prometheus of your own.",
    }),
    allowedCidrs: z
      .array(cidr({ title: "Allowed range", description: "Private IPv4 range that may read the metrics." }))
      .default([])
      .meta({
        title: "Allowed ranges",
        description: "Private ranges that may reach the metrics port, besides the cluster's nodes and pods.",
      }),
    chart: chartFields.chart.default("https://prometheus-community.github.io/helm-charts/kube-prometheus-stack").meta({
      title: "Chart",
      description: "Address of kube-prometheus-stack, for a mirror. Version and digest are pinned.",
    }),
    values: chartFields.values.meta({
      title: "Values",
      description: "Helm values on top of Quorate's: maps are merged, and lists are appended. They are not secret.",
      examples: [{ prometheus: { prometheusSpec: { retention: "30d" } } }],
    }),
  })
  .meta({
    title: "Monitoring",
    description: "Metrics, alerts and a dashboard. `{}` turns them on. Without this key there are none.",
  })
  .optional();
