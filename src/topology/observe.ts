import { endpointShape } from "./endpoint/endpoint.ts";
import { byName } from "./fleet.ts";
import { lackingKeys, laterText } from "./later-keys.ts";
import { agreedMembers, currentLists, type MemberList, namesWithoutInstance, type Unseen } from "./member-lists.ts";
import { etcdSecrets, handoverLabel, logicalId, metadataKey, resourceType, type Secret, secrets } from "./names.ts";
import { outdatedParts } from "./outdated-parts.ts";
import { Attributes, baseName, type Resource, View } from "./resource.ts";
import { observeRestore } from "./restore/restore.ts";
import { observeSettings } from "./settings.ts";
import { sorted } from "./sorted.ts";
import type { Disk, Instance, Orphan, SecretAccess, Topology } from "./topology.ts";
import { observePools } from "./workloads/pools.ts";

/** What Terraform's state says of a cluster. */
export type Observation =
  /** Nothing is there, or only what a creation that stopped before its first instance has left. */
  | { readonly kind: "none" }
  /** Disks of replicas without any instance: a cluster that was, or a deletion that stopped halfway. */
  | { readonly kind: "lost"; readonly disks: readonly string[] }
  /** Instances that do not say which cluster they are, or not as this version writes it. */
  | { readonly kind: "foreign"; readonly addresses: readonly string[] }
  | { readonly kind: "cluster"; readonly topology: Topology };

/** Rebuilds the topology from the resources in Terraform's state alone (R11). */
export function observe(resources: readonly Resource[]): Observation {
  const view = new View(resources);
  const instances = view.ofType(resourceType.instance);
  const secretAccess = observeSecretAccess(view);
  if (instances.length === 0) {
    const disks = sorted(view.named(resourceType.disk, "etcd").map(([name]) => name));
    return disks.length === 0 || secretAccess === "write" ? { kind: "none" } : { kind: "lost", disks };
  }
  const settings = observeSettings(view, instances);
  const endpoint = settings && endpointShape(settings.endpoint.kind).observe(view, settings.name);
  const foreign = instances
    .filter(([id]) => !["replica", "etcd"].some((prefix) => id.startsWith(`${prefix}_`)))
    .map(([id]) => id);
  if (settings === undefined || endpoint === undefined || foreign.length > 0) {
    const ids = foreign.length > 0 ? foreign : instances.map(([id]) => id);
    return { kind: "foreign", addresses: ids.map((id) => `${resourceType.instance}.${id}`) };
  }
  const replicas = observeInstances(view, "replica");
  const nodes = observeInstances(view, "etcd");
  const hasNodes = nodes.length > 0 || replicas.some(({ etcdServers }) => etcdServers !== undefined);
  const pools = observePools(view);
  const topology: Topology = {
    settings,
    replicas,
    ...(hasNodes ? { etcdNodes: nodes } : {}),
    orphans: observeOrphans(view, [...replicas, ...nodes], hasNodes),
    ...agreedMembers(
      currentLists(instances.map(([id, instance]) => [id.slice(id.indexOf("_") + 1), memberList(instance)])),
      [...replicas, ...nodes].map(({ name }) => name),
    ),
    endpoint,
    secretAccess,
    ...outdatedParts(view),
    ...observeRestore(view),
    ...(pools.length > 0 ? { pools } : {}),
  };
  return { kind: "cluster", topology };
}

/**
 * Names that were announced to some instances, though the state knows no instance of that name: the run that made it may have died
 * before it could write so. Until it is found, a member counts as one to remove.
 */
export function withoutInstance(resources: readonly Resource[]): Unseen {
  const view = new View(resources);
  const instances = [...view.named(resourceType.instance, "replica"), ...view.named(resourceType.instance, "etcd")];
  return namesWithoutInstance(
    instances.map(([, instance]) => memberList(instance)),
    instances.map(([name]) => name),
  );
}

/** Rights that a torn step has granted or withdrawn in part are there. */
export function observeSecretAccess(view: View): SecretAccess {
  const some = (right: (secret: Secret) => string) =>
    [...secrets, ...etcdSecrets].some((secret) => view.has(resourceType.secretIamMember, right(secret)));
  const awaitsHandover = view
    .named(resourceType.disk, "etcd")
    .some(([, disk]) => disk.map("labels").has(handoverLabel));
  if (some(logicalId.secretWriter)) return awaitsHandover ? "handover" : "write";
  return some(logicalId.secretReader) ? "read" : "none";
}

function observeInstances(view: View, prefix: "replica" | "etcd"): readonly Instance[] {
  const disks = new Map(view.named(resourceType.disk, "etcd"));
  return byName(
    view.named(resourceType.instance, prefix).map(([name, instance]): Instance => {
      const metadata = instance.map("metadata");
      const forwards = prefix === "etcd" || instance.flag("can_ip_forward");
      const lacks = [...(forwards ? [] : ["can_ip_forward"]), ...lackingKeys(metadata)];
      const defragmentation = Number.parseInt(metadata.text(metadataKey.defragmentation), 10);
      const etcdQuota = Number.parseInt(metadata.text(metadataKey.etcdQuota), 10);
      const boot = instance.block("boot_disk").block("initialize_params");
      return {
        name,
        zone: baseName(instance.text("zone")),
        role: metadata.text(metadataKey.role).endsWith("init") ? "init" : "join",
        kubernetesVersion: metadata.text(metadataKey.kubernetesVersion),
        ...(metadata.has(metadataKey.emulatedVersion) && {
          emulatedVersion: metadata.text(metadataKey.emulatedVersion),
        }),
        ...(metadata.has(metadataKey.kubeletVersion) && { kubeletVersion: metadata.text(metadataKey.kubeletVersion) }),
        machineType: baseName(instance.text("machine_type")),
        image: metadata.text(metadataKey.image),
        startupScript: metadata.text(metadataKey.startupScript),
        bootDisk: { type: baseName(boot.text("type")), sizeGb: boot.number("size") },
        ...(metadata.has(metadataKey.etcdServers)
          ? { etcdServers: textsIn(metadata.text(metadataKey.etcdServers)) }
          : {
              etcdVersion: laterText(metadata, metadataKey.etcdVersion),
              etcdDisk: disk(disks.get(name) ?? new Attributes({})),
            }),
        ...(metadata.has(metadataKey.apiServer) ? { apiServer: metadata.text(metadataKey.apiServer) } : {}),
        ...(metadata.has(metadataKey.addOns) ? { addOns: metadata.text(metadataKey.addOns) } : {}),
        ...(metadata.has(metadataKey.backup) ? { backup: metadata.text(metadataKey.backup) } : {}),
        ...(metadata.has(metadataKey.monitoring) ? { monitoring: metadata.text(metadataKey.monitoring) } : {}),
        ...(etcdQuota > 0 ? { etcdQuota } : {}),
        ...(defragmentation > 0 ? { defragmentation } : {}),
        ...(metadata.text(metadataKey.keepsLeadership) === "true" ? { keepsLeadership: true as const } : {}),
        ...(metadata.has(metadataKey.charts) ? { charts: metadata.text(metadataKey.charts) } : {}),
        ...(metadata.has(metadataKey.seed) ? { seed: metadata.text(metadataKey.seed) } : {}),
        ...(metadata.has(metadataKey.mirrors) ? { mirrors: metadata.text(metadataKey.mirrors) } : {}),
        running: !["TERMINATED", "STOPPED", "STOPPING", "SUSPENDED"].includes(instance.text("current_status")),
        deletionProtection: instance.flag("deletion_protection"),
        ...(metadata.text(metadataKey.markedForReplacement) === "true" ? { markedForReplacement: true as const } : {}),
        ...(lacks.length > 0 ? { lacks } : {}),
      };
    }),
  );
}

/** A list of texts, as JSON; empty where it is something else. */
function textsIn(text: string): readonly string[] {
  try {
    return new Attributes({ list: JSON.parse(text) }).texts("list");
  } catch {
    return [];
  }
}

function disk(attributes: Attributes): Disk {
  return { type: baseName(attributes.text("type")), sizeGb: attributes.number("size") };
}

/** What is left of instances that are not there. `hasNodes`: whether etcd runs on nodes, who alone have data disks then. */
export function observeOrphans(view: View, instances: readonly Instance[], hasNodes: boolean): Orphan[] {
  const alive = new Set(instances.map(({ name }) => name));
  const disks = new Map(view.named(resourceType.disk, "etcd"));
  const ofReplicas = new Map(view.named(resourceType.address, "replica"));
  const ofNodes = new Map(view.named(resourceType.address, "etcd"));
  return sorted([...disks.keys(), ...ofReplicas.keys(), ...ofNodes.keys()])
    .filter((name) => !alive.has(name))
    .map((name): Orphan => {
      const left = disks.get(name);
      const isNode = ofNodes.has(name) || (hasNodes && left !== undefined);
      return {
        name,
        ...(isNode ? { etcdNode: true as const } : {}),
        address: ofReplicas.has(name) || ofNodes.has(name),
        ...(left === undefined ? {} : { etcdDisk: { ...disk(left), zone: baseName(left.text("zone")) } }),
      };
    });
}

function memberList(instance: Attributes): MemberList {
  try {
    const list = new Attributes(JSON.parse(instance.map("metadata").text(metadataKey.members)));
    const replicas = list.has("replicas") ? { replicas: list.texts("replicas") } : {};
    const draining = list.has("draining") ? { draining: list.texts("draining") } : {};
    return { members: list.texts("members"), remove: list.texts("remove"), ...replicas, ...draining };
  } catch {
    return { members: [], remove: [] };
  }
}
