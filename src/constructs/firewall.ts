import { metricsPort } from "../cluster/file/monitoring/monitoring.ts";
import { fleetsOf } from "../topology/fleet.ts";
import { gceName, logicalId } from "../topology/names.ts";
import type { Topology } from "../topology/topology.ts";
import { admitsWorkers } from "../topology/workloads/pools.ts";
import { ComputeFirewall, type ComputeFirewallConfig, type Construct } from "./cdktf/cdktf.ts";
import { identify } from "./cdktf/identify.ts";

/** Where Identity-Aware Proxy forwards TCP from. */
const iapRange = "35.235.240.0/20";

/** 2379 too: who joins asks an existing member through its client port to be added. */
const ports = { etcd: "2379-2380", etcdClients: "2379", kubelet: "10250", ssh: "22" } as const;

/**
 * The priority of the rule that denies all the rest. It is weaker than the rules that people write, and stronger than those that
 * the network `default` comes with: they let in SSH from everywhere, and every instance of the network.
 */
const denialPriority = 65000;

type Rule = readonly [id: string, name: string, description: string, config: Partial<ComputeFirewallConfig>];

/**
 * The firewall rules of the replicas: who may reach them, and then that nobody else may. `endpointRanges` are those from which
 * health checks come, and replicas reach their own endpoint.
 */
export function firewall(scope: Construct, topology: Topology, endpointRanges: readonly string[]): ComputeFirewall[] {
  const { settings, outdated = [] } = topology;
  const { name, network, endpoint, metricsCidrs } = settings;
  const replicas = gceName.replicaTag(name);
  const hasNodes = fleetsOf(topology).length > 1;
  const voters = hasNodes ? gceName.etcdNodeTag(name) : replicas;
  const all = [...new Set([replicas, voters])];
  const nodes = [gceName.workerTag(name), replicas];
  const make = ([id, ruleName, description, config]: Rule) =>
    identify(
      id,
      new ComputeFirewall(scope, id, {
        name: ruleName,
        description,
        network: network.name,
        direction: "INGRESS",
        targetTags: [replicas],
        ...config,
      }),
    );
  const api = String(endpoint.port);
  const allowed: Rule[] = [
    [
      logicalId.api,
      gceName.api(name),
      `Clients of the API of cluster ${name}`,
      { allow: tcp(api), sourceRanges: [...endpoint.allowedCidrs] },
    ],
    [
      logicalId.apiInternal,
      gceName.apiInternal(name),
      `The API of cluster ${name}, for its own replicas and for load balancer probes`,
      { allow: tcp(api), sourceRanges: [...endpointRanges], sourceTags: [replicas] },
    ],
    [
      logicalId.etcdPeers,
      gceName.etcdPeers(name),
      `etcd of cluster ${name}, between its ${hasNodes ? "nodes" : "replicas"}`,
      { allow: tcp(ports.etcd), sourceTags: [voters], targetTags: [voters] },
    ],
    [
      logicalId.etcdClients,
      gceName.etcdClients(name),
      `etcd of cluster ${name}, for its API servers`,
      { allow: tcp(ports.etcdClients), sourceTags: [replicas], targetTags: [voters] },
    ],
    [
      logicalId.kubelet,
      gceName.kubelet(name),
      `Kubelets of cluster ${name}`,
      { allow: tcp(ports.kubelet), sourceTags: [replicas] },
    ],
    [
      logicalId.ssh,
      gceName.ssh(name),
      `SSH to replicas of cluster ${name}, through IAP only`,
      { allow: tcp(ports.ssh), sourceRanges: [iapRange], targetTags: all },
    ],
    [
      logicalId.nodes,
      gceName.nodes(name),
      // Network plugins tunnel in many ways, or send packets with the pods' own addresses.
      `Pods and nodes of cluster ${name}, between its replicas`,
      { allow: [{ protocol: "all" }], sourceRanges: [network.podCidr], sourceTags: [replicas] },
    ],
    [
      logicalId.workers,
      gceName.workers(name),
      `Pods and nodes of cluster ${name}, between its pools and replicas`,
      { allow: [{ protocol: "all" }], sourceRanges: [network.podCidr], sourceTags: nodes, targetTags: nodes },
    ],
    [
      logicalId.metrics,
      gceName.metrics(name),
      `Metrics of cluster ${name}`,
      { allow: tcp(String(metricsPort)), sourceRanges: [...(metricsCidrs ?? [])], sourceTags: nodes, targetTags: all },
    ],
  ];
  const missing = [
    // GCE applies a rule without ranges to every address: where nobody is allowed, there is no rule.
    ...(endpoint.allowedCidrs.length === 0 ? [logicalId.api] : []),
    ...(outdated.includes("closedToNodes") ? [logicalId.nodes] : []),
    ...(hasNodes ? [] : [logicalId.etcdClients]),
    ...(admitsWorkers(topology) ? [] : [logicalId.workers]),
    ...(metricsCidrs ? [] : [logicalId.metrics]),
  ];
  const rules = allowed.filter(([id]) => !missing.some((each) => each === id)).map(make);
  if (outdated.includes("openToOthers")) return rules;
  const description = `Everybody else, to replicas of cluster ${name}`;
  // After the others, so that there is no moment in which replicas do not reach each other.
  const config = {
    deny: [{ protocol: "all" }],
    sourceRanges: ["0.0.0.0/0"],
    priority: denialPriority,
    targetTags: all,
    dependsOn: rules,
  };
  return [...rules, make([logicalId.denyOthers, gceName.denyOthers(name), description, config])];
}

function tcp(port: string): NonNullable<ComputeFirewallConfig["allow"]> {
  return [{ protocol: "tcp", ports: [port] }];
}
