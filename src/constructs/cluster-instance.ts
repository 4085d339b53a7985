import { hasGpus } from "../cluster/file/machine-series.ts";
import { printClusterMetadata } from "../topology/cluster-metadata.ts";
import { enrolled, type Fleet, fleetOfOrphan, fleetsOf, serving } from "../topology/fleet.ts";
import { withoutKeys } from "../topology/later-keys.ts";
import { printMembers } from "../topology/member-lists.ts";
import { addressDescription, gceName, handoverLabel, logicalId, metadataKey } from "../topology/names.ts";
import type { Disk, Instance, Orphan, Topology } from "../topology/topology.ts";
import {
  type ComputeAddress,
  ComputeDisk,
  ComputeInstance,
  Construct,
  type ITerraformDependable,
  type ServiceAccount,
} from "./cdktf/cdktf.ts";
import { identify } from "./cdktf/identify.ts";
import { literal } from "./cdktf/literal.ts";
import type { EndpointResources } from "./endpoint/endpoint-resources.ts";
import type { Identity } from "./identity.ts";
import { reserveAddress } from "./reserved-address.ts";
import { stopsForMaintenance } from "./scheduling.ts";

export interface ClusterInstanceProps {
  readonly topology: Topology;
  readonly instance: Instance;
  readonly endpoint: EndpointResources;
  readonly identity: Identity;
  /** What it runs at every boot, or a reference to that. */
  readonly startupScript: string;
  /** What has to exist before the instance boots. */
  readonly dependsOn: ITerraformDependable[];
}

/** What differs between the resources of one fleet's instances and another's. */
interface Sort {
  tag(cluster: string): string;
  readonly label: string;
  describe(cluster: string, name: string): string;
  account(identity: Identity): ServiceAccount;
  /** The metadata value that says what the instance is for. */
  role(role: Instance["role"]): string;
  /** What an instance has that runs an API server, which the endpoint leads to. */
  serving(endpoint: EndpointResources, instance: Instance): Serving;
}

interface Serving {
  readonly accessConfig: ReturnType<EndpointResources["accessConfig"]>;
  readonly metadata: Readonly<Record<string, string>>;
  readonly canIpForward: boolean;
  readonly ignoreChanges: readonly string[];
}

const sorts = {
  replica: {
    tag: gceName.replicaTag,
    label: "quorate-replica",
    describe: addressDescription.replica,
    account: ({ serviceAccount }) => serviceAccount,
    role: (role) => role,
    serving: (endpoint, { name, etcdServers, apiServer, addOns, charts, lacks = [] }) => ({
      accessConfig: endpoint.accessConfig(name),
      metadata: {
        ...(etcdServers && { [metadataKey.etcdServers]: JSON.stringify(etcdServers) }),
        ...(apiServer === undefined ? {} : { [metadataKey.apiServer]: literal(apiServer) }),
        ...(addOns === undefined ? {} : { [metadataKey.addOns]: literal(addOns) }),
        ...(charts === undefined ? {} : { [metadataKey.charts]: literal(charts) }),
        ...endpoint.metadata?.(name),
      },
      // Without it, GCE drops the packets of pods that leave with the pods' own addresses.
      canIpForward: !lacks.includes("can_ip_forward"),
      ignoreChanges: endpoint.changedByReplicas ?? [],
    }),
  },
  "etcd-node": {
    tag: gceName.etcdNodeTag,
    label: "quorate-etcd-node",
    describe: addressDescription.etcdNode,
    // An etcd node's orphans need no account; an instance comes with its fleet's.
    account: ({ etcdNodes, serviceAccount }) => etcdNodes ?? serviceAccount,
    role: (role) => `etcd-${role}`,
    serving: () => ({ accessConfig: [], metadata: {}, canIpForward: false, ignoreChanges: [] }),
  },
} satisfies Record<Fleet["instance"], Sort>;

/** One instance: a reserved internal address, so that peers know it before it exists, and a data disk where it runs etcd. */
export class ClusterInstance extends Construct {
  readonly name: string;
  readonly zone: string;
  readonly instance: ComputeInstance;

  constructor(scope: Construct, fleet: Fleet, props: ClusterInstanceProps) {
    const { topology, instance, endpoint, identity, startupScript, dependsOn } = props;
    super(scope, instance.name);
    const { settings } = topology;
    const sort: Sort = sorts[fleet.instance];
    const apart = fleetsOf(topology).length > 1;
    this.name = instance.name;
    this.zone = instance.zone;
    const labels = { "quorate-cluster": settings.name, [sort.label]: instance.name };
    const internal = internalAddress(this, topology, fleet, instance.name);
    const disk =
      instance.etcdDisk && dataDisk(this, topology, fleet, { ...instance, disk: instance.etcdDisk }, identity);
    if (disk !== undefined) disk.lifecycle = { preventDestroy: instance.deletionProtection };
    const { accessConfig, canIpForward, ignoreChanges, ...served } = sort.serving(endpoint, instance);
    const metadata = {
      "block-project-ssh-keys": "TRUE",
      "enable-guest-attributes": "TRUE",
      [metadataKey.osLogin]: "TRUE",
      // Projects of old organizations have global names, and peers look for each other by zonal ones.
      [metadataKey.dns]: "ZonalOnly",
      [metadataKey.cluster]: printClusterMetadata(settings, endpoint.address),
      [metadataKey.members]: printMembers(topology, apart ? enrolled(topology, serving(topology)) : undefined),
      [metadataKey.role]: sort.role(instance.role),
      [metadataKey.kubernetesVersion]: instance.kubernetesVersion,
      ...(instance.emulatedVersion && { [metadataKey.emulatedVersion]: instance.emulatedVersion }),
      ...(instance.kubeletVersion && { [metadataKey.kubeletVersion]: instance.kubeletVersion }),
      ...(instance.etcdVersion && { [metadataKey.etcdVersion]: instance.etcdVersion }),
      ...(instance.etcdQuota && { [metadataKey.etcdQuota]: String(instance.etcdQuota) }),
      ...(instance.backup && { [metadataKey.backup]: literal(instance.backup) }),
      ...(instance.monitoring && { [metadataKey.monitoring]: literal(instance.monitoring) }),
      ...(instance.defragmentation && { [metadataKey.defragmentation]: String(instance.defragmentation) }),
      ...(instance.keepsLeadership && { [metadataKey.keepsLeadership]: "true" }),
      [metadataKey.image]: instance.image,
      ...(instance.mirrors && { [metadataKey.mirrors]: literal(instance.mirrors) }),
      [metadataKey.startupScript]: startupScript,
      ...(instance.markedForReplacement === true ? { [metadataKey.markedForReplacement]: "true" } : {}),
      ...(instance.seed === undefined ? {} : { [metadataKey.seed]: literal(instance.seed) }),
      ...served.metadata,
    };
    this.instance = identify(
      fleet.id(instance.name),
      new ComputeInstance(this, "instance", {
        name: instance.name,
        zone: instance.zone,
        machineType: instance.machineType,
        tags: [sort.tag(settings.name)],
        labels,
        allowStoppingForUpdate: true,
        ...(canIpForward ? { canIpForward } : {}),
        desiredStatus: instance.running ? "RUNNING" : "TERMINATED",
        deletionProtection: instance.deletionProtection,
        bootDisk: {
          autoDelete: true,
          initializeParams: { image: instance.image, type: instance.bootDisk.type, size: instance.bootDisk.sizeGb },
        },
        ...(disk && { attachedDisk: [{ source: disk.selfLink, deviceName: "etcd", mode: "READ_WRITE" }] }),
        networkInterface: [
          {
            network: settings.network.name,
            subnetwork: settings.network.subnetwork,
            networkIp: internal.address,
            // An access config that is there or not there is what moves an IP; emptying its address changes nothing.
            ...(accessConfig.length > 0 ? { accessConfig } : {}),
          },
        ],
        serviceAccount: { email: sort.account(identity).email, scopes: ["cloud-platform"] },
        ...(hasGpus(instance.machineType) && { scheduling: stopsForMaintenance }),
        shieldedInstanceConfig: { enableSecureBoot: true, enableVtpm: true, enableIntegrityMonitoring: true },
        metadata: withoutKeys(metadata, instance.lacks ?? []),
        // The family's newest image is for new instances; a newer one must never replace those that run.
        lifecycle: { ignoreChanges: ["boot_disk[0].initialize_params[0].image", ...ignoreChanges] },
        dependsOn,
      }),
    );
  }
}

/** What is left of an instance that is gone, kept until a step deletes it. */
export class OrphanParts extends Construct {
  constructor(scope: Construct, topology: Topology, orphan: Orphan, identity: Identity) {
    super(scope, `${orphan.name}-orphan`);
    const fleet = fleetOfOrphan(topology, orphan);
    if (orphan.address) internalAddress(this, topology, fleet, orphan.name);
    const { name, etcdDisk: disk } = orphan;
    if (disk) dataDisk(this, topology, fleet, { name, zone: disk.zone, disk }, identity);
  }
}

function internalAddress(scope: Construct, { settings }: Topology, fleet: Fleet, name: string): ComputeAddress {
  const { describe, label }: Sort = sorts[fleet.instance];
  return identify(
    fleet.id(name),
    reserveAddress(scope, "address", {
      name,
      description: describe(settings.name, name),
      region: settings.region,
      addressType: "INTERNAL",
      subnetwork: settings.network.subnetwork,
      labels: { "quorate-cluster": settings.name, [label]: name },
    }),
  );
}

function dataDisk(
  scope: Construct,
  { settings, secretAccess }: Topology,
  fleet: Fleet,
  { name, zone, disk }: { readonly name: string; readonly zone: string; readonly disk: Disk },
  identity: Identity,
): ComputeDisk {
  return identify(
    logicalId.etcd(name),
    new ComputeDisk(scope, "etcd-disk", {
      name: gceName.etcdDisk(name),
      zone,
      type: disk.type,
      size: disk.sizeGb,
      labels: {
        "quorate-cluster": settings.name,
        [sorts[fleet.instance].label]: name,
        ...(secretAccess === "handover" && { [handoverLabel]: "pending" }),
      },
      // So that a disk without instances or this right can only be what is left of a cluster that was.
      dependsOn: identity.writers,
    }),
  );
}
