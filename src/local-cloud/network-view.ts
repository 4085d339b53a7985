import { healthCheckTarget, type Probe } from "./compute/balancing/probe.ts";
import { defaultRules } from "./compute/network/firewalls.ts";
import { natIpOf } from "./compute/network/routers.ts";
import { requireSubnetwork } from "./compute/network/subnetworks.ts";
import { keyOf, lastPart, placeOf } from "./compute/resource.ts";
import type { Store } from "./store.ts";

/** An instance's place in its network. */
export interface NetworkInstance {
  readonly id: string;
  readonly internalIp: string;
  readonly externalIp: string | null;
  readonly aliasIps: readonly string[];
  /** What it goes out by where it has no external IP; null where no NAT covers its subnetwork. */
  readonly natIp: string | null;
  readonly tags: readonly string[];
  readonly project: string;
}

/** What a firewall rule allows or denies; `ports` holds numbers and ranges such as `80-90`, and is empty for all. */
export interface FirewallMatch {
  readonly protocol: string;
  readonly ports: readonly string[];
}

/** An ingress firewall rule that is in force. Empty `targetTags`: every instance. */
export interface FirewallRule {
  readonly name: string;
  readonly project: string;
  readonly priority: number;
  readonly allow: boolean;
  readonly matches: readonly FirewallMatch[];
  readonly sourceRanges: readonly string[];
  readonly sourceTags: readonly string[];
  readonly targetTags: readonly string[];
}

/** An instance that gets a load balancer's traffic while it is healthy. */
export interface Backend {
  /** Its ID. */
  readonly instance: string;
  /** The instance group that it is in. */
  readonly group: string;
}

/** A forwarding rule with all that it leads to. */
export interface Balancer {
  /** The forwarding rule's numeric ID. */
  readonly id: string;
  readonly name: string;
  readonly ip: string;
  readonly ports: readonly string[];
  readonly probe: Probe | null;
  readonly drainingSeconds: number;
  /** The instance groups of its backend service. */
  readonly groups: readonly string[];
  readonly backends: readonly Backend[];
}

/** An instance that its managed group makes again when it fails these probes. */
export interface Watched {
  /** Its ID. */
  readonly instance: string;
  readonly ip: string;
  readonly probe: Probe;
  /** Until when failures are ignored, unless a probe succeeds before. Milliseconds since the Unix epoch. */
  readonly bootsUntil: number;
}

/** All that decides how packets flow. */
export interface CloudNetwork {
  readonly instances: readonly NetworkInstance[];
  readonly firewall: readonly FirewallRule[];
  readonly balancers: readonly Balancer[];
  readonly watched: readonly Watched[];
}

/** Reads the network from the store. */
export function networkOf(store: Store): CloudNetwork {
  return {
    instances: store.instances.values().map((instance) => {
      const [nic] = instance.networkInterfaces;
      const place = placeOf(instance.key);
      return {
        id: instance.id,
        internalIp: nic?.networkIP ?? "",
        externalIp: nic?.accessConfigs[0]?.natIP ?? null,
        aliasIps: nic?.aliasIps ?? [],
        natIp: (nic && natIpOf(store, requireSubnetwork(store, nic.subnetwork))) ?? null,
        tags: instance.tags,
        project: place.project,
      };
    }),
    firewall: firewallOf(store),
    watched: watchedOf(store),
    balancers: store.forwardingRules.values().map((rule) => ({
      id: rule.id,
      name: lastPart(rule.key),
      ip: rule.IPAddress,
      // GCE writes a single port as a range, too.
      ports: rule.ports ?? (rule.portRange ? [[...new Set(rule.portRange.split("-"))].join("-")] : []),
      ...(rule.target === undefined ? behindService(store, rule.backendService ?? "") : behindPool(store, rule.target)),
    })),
  };
}

function behindService(store: Store, key: string) {
  const service = store.backendServices.get(key);
  const check = store.healthChecks.get(service?.healthChecks[0] ?? "");
  return {
    probe: check === undefined ? null : healthCheckTarget(check),
    drainingSeconds: Number(Object(service?.["connectionDraining"])["drainingTimeoutSec"] ?? 0),
    ...membersOf(
      store,
      (service?.backends ?? []).flatMap(({ group }) => store.instanceGroups.get(group) ?? []),
    ),
  };
}

function behindPool(store: Store, key: string) {
  const pool = store.targetPools.get(key);
  const check = store.httpHealthChecks.get(pool?.healthChecks[0] ?? "");
  return {
    probe: check === undefined ? null : healthCheckTarget({ ...check, type: "HTTP", httpHealthCheck: check }),
    drainingSeconds: 0,
    ...membersOf(store, pool === undefined ? [] : [pool]),
  };
}

function membersOf(store: Store, groups: readonly { readonly key: string; readonly instances: readonly string[] }[]) {
  const backends = groups.flatMap((group) =>
    group.instances.flatMap((key) => {
      const instance = store.instances.get(key)?.id;
      return instance === undefined ? [] : [{ instance, group: group.key }];
    }),
  );
  return {
    groups: groups.map(({ key }) => key),
    backends: backends.sort((a, b) => a.instance.localeCompare(b.instance)),
  };
}

function watchedOf(store: Store): readonly Watched[] {
  return store.instanceGroupManagers.values().flatMap(({ key, names, autoHealing }) => {
    const check = autoHealing && store.healthChecks.get(autoHealing.healthCheck);
    if (autoHealing === undefined || check === undefined) return [];
    return names
      .flatMap((name) => store.instances.get(keyOf(placeOf(key), "instances", name)) ?? [])
      .map(({ id, networkInterfaces, creationTimestamp }) => ({
        instance: id,
        ip: networkInterfaces[0]?.networkIP ?? "",
        probe: healthCheckTarget(check),
        bootsUntil: Date.parse(creationTimestamp) + autoHealing.initialDelaySec * 1000,
      }));
  });
}

function firewallOf(store: Store): readonly FirewallRule[] {
  const projects = new Set(store.instances.values().map(({ key }) => placeOf(key).project));
  const given = [...projects].flatMap((project) => defaultRules({ project, scope: "global" }, store));
  return [...given, ...store.firewalls.values()]
    .filter((rule) => rule.direction === "INGRESS" && !rule.disabled)
    .flatMap((rule) =>
      [true, false].map((allow) => ({
        name: rule.name,
        project: placeOf(rule.key).project,
        priority: rule.priority,
        allow,
        matches:
          (allow ? rule.allowed : rule.denied)?.map(({ IPProtocol, ports = [] }) => ({
            protocol: IPProtocol,
            ports,
          })) ?? [],
        sourceRanges: rule.sourceRanges ?? [],
        sourceTags: rule.sourceTags ?? [],
        targetTags: rule.targetTags ?? [],
      })),
    )
    .filter((rule) => rule.matches.length > 0)
    .sort((a, b) => a.priority - b.priority || Number(a.allow) - Number(b.allow));
}

/** The IPs of the forwarding rules that lead to an instance. */
export function forwardedIps({ balancers }: CloudNetwork, id: string): readonly string[] {
  return balancers.flatMap(({ ip, backends }) => (backends.some(({ instance }) => instance === id) ? [ip] : []));
}
