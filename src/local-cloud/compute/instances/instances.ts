import { CloudError, invalid, notFound } from "../../cloud-error.ts";
import { leaveGroups } from "../balancing/instance-groups.ts";
import type { Collection } from "../collection.ts";
import { setLabels } from "../labels.ts";
import { requireRunnable } from "../machine-types.ts";
import { claimInternalIp, freeInternalIp } from "../network/ip-allocation.ts";
import { findNetwork } from "../network/network.ts";
import { defaultSubnetwork, requireSubnetwork } from "../network/subnetworks.ts";
import { parseBody, placeOf, referenceKey, regionOf } from "../resource.ts";
import { identify, type Write } from "../write.ts";
import { addAccessConfig, deleteAccessConfig, newAccessConfig } from "./access-config.ts";
import { claimAliases, updateNetworkInterface } from "./alias-ips.ts";
import { attachDisk, attachNewInstanceDisk, detachDisk } from "./attached-disk.ts";
import { type Instance, type InstanceBody, instanceBody, type NetworkInterface } from "./instance.ts";
import {
  changeForwarding,
  changeMachineType,
  changeScheduling,
  changeServiceAccount,
  changeShieldedConfig,
  changeTags,
  protectFromDeletion,
  replaceMetadata,
  requireServiceAccounts,
  start,
  stop,
} from "./instance-actions.ts";
import { guestAttributes, serialOutput } from "./instance-console.ts";
import { instanceView } from "./instance-view.ts";
import { requireFittingDisks, requireMachineType } from "./machine-type.ts";

export const instances: Collection<Instance> = {
  name: "instances",
  kind: "compute#instance",
  level: "zones",
  table: (store) => store.instances,
  create: (write, requestBody) => {
    const body = parseBody(instanceBody, requestBody);
    const identity = identify(write, "instances", body.name);
    const { machineType, disks, networkInterfaces, metadata, tags, labels, serviceAccounts, ...others } = body;
    const { name: _name, zone: _zone, scheduling, shieldedInstanceConfig, deletionProtection, ...other } = others;
    const [boot] = disks;
    if (!boot?.boot) throw invalid("resource.disks[0].boot", boot?.boot, "The first disk must be a boot disk.");
    const type = requireMachineType(write.place, machineType);
    requireRunnable("resource", type, scheduling);
    const attached = disks.map((disk, index) => attachNewInstanceDisk(write, identity, disk, index));
    requireFittingDisks(write.store, type, attached);
    return {
      ...identity,
      status: "RUNNING",
      machineType: type,
      disks: attached,
      networkInterfaces: networkInterfaces.map((nic) => newInterface(write, identity.key, nic)),
      metadata: metadata.items,
      tags: [...new Set(tags.items)],
      ...(labels ? { labels } : {}),
      serviceAccounts: requireServiceAccounts(write.store, serviceAccounts),
      scheduling,
      shieldedInstanceConfig,
      deletionProtection,
      lastStartTimestamp: identity.creationTimestamp,
      other,
    };
  },
  view: instanceView,
  update: changeForwarding,
  beforeDelete: (write, instance) => {
    if (instance.deletionProtection)
      throw new CloudError(
        400,
        "invalidResourceUsage",
        "Invalid resource usage: 'Resource cannot be deleted if it's protected against deletion.'.",
      );
    const { store } = write;
    leaveGroups(store, instance.key);
    for (const disk of instance.disks) if (disk.autoDelete) store.disks.delete(disk.source);
    store.policies.delete(instance.key);
    store.guestAttributes.delete(instance.id);
    store.serialConsoles.delete(instance.id);
  },
  actions: {
    addAccessConfig,
    deleteAccessConfig,
    attachDisk,
    detachDisk,
    setLabels,
    setMetadata: replaceMetadata,
    setTags: changeTags,
    setDeletionProtection: protectFromDeletion,
    setMachineType: changeMachineType,
    setServiceAccount: changeServiceAccount,
    setScheduling: changeScheduling,
    updateNetworkInterface,
    updateShieldedInstanceConfig: changeShieldedConfig,
    start,
    stop,
  },
  questions: { getGuestAttributes: guestAttributes, serialPort: serialOutput },
};

function newInterface(write: Write, user: string, nic: InstanceBody["networkInterfaces"][number]): NetworkInterface {
  const { store, place } = write;
  const field = "resource.networkInterfaces[0]";
  const subnetwork = requireSubnetwork(
    store,
    nic.subnetwork
      ? referenceKey(`${field}.subnetwork`, nic.subnetwork, place.project)
      : defaultSubnetwork(place.project, regionOf(place)),
  );
  if (regionOf(placeOf(subnetwork.key)) !== regionOf(place))
    throw invalid(`${field}.subnetwork`, subnetwork.key, "The subnetwork must be in the instance's region.");
  const network = findNetwork(
    store,
    nic.network ? referenceKey(`${field}.network`, nic.network, place.project) : subnetwork.network,
  );
  if (network !== subnetwork.network) throw notFound(subnetwork.key);
  const networkIP = nic.networkIP
    ? claimInternalIp(store, subnetwork, nic.networkIP, user)
    : freeInternalIp(store, subnetwork);
  const accessConfigs = nic.accessConfigs.map((access) => newAccessConfig(write, user, access));
  const aliasIps = claimAliases(write, user, subnetwork, nic.aliasIpRanges);
  const nic0 = { name: "nic0", network, subnetwork: subnetwork.key, networkIP, accessConfigs };
  return aliasIps.length > 0 ? { ...nic0, aliasIps } : nic0;
}
