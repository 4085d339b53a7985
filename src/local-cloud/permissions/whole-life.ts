type Acts = Readonly<Record<string, readonly string[]>>;

/** Creating three replicas, replacing one, going down to one and deleting the cluster needs exactly these. */
export const plainLife = permissionsOf({
  "compute.addresses": [
    "create",
    "createInternal",
    "delete",
    "deleteInternal",
    "get",
    "setLabels",
    "use",
    "useInternal",
  ],
  "compute.disks": ["create", "delete", "get", "setLabels", "use"],
  "compute.firewalls": ["create", "delete", "get"],
  "compute.forwardingRules": ["create", "delete", "get", "setLabels"],
  "compute.instanceGroups": ["create", "delete", "get", "update", "use"],
  "compute.instances": [
    ...["addAccessConfig", "create", "delete", "get", "getGuestAttributes", "setDeletionProtection", "setLabels"],
    ...["setMetadata", "setServiceAccount", "setTags", "use"],
  ],
  "compute.networks": ["updatePolicy"],
  "compute.regionBackendServices": ["create", "delete", "get", "update", "use"],
  "compute.regionHealthChecks": ["create", "delete", "get", "useReadOnly"],
  "compute.routers": ["create", "delete", "get", "update"],
  "compute.subnetworks": ["use", "useExternalIp"],
  "compute.zones": ["get"],
  "iam.serviceAccounts": ["actAs", "create", "delete", "get"],
  "secretmanager.secrets": ["create", "delete", "get", "getIamPolicy", "setIamPolicy"],
  "storage.objects": ["create", "delete", "get", "list"],
});

/**
 * Everything that Quorate may have to do besides: wait for operations that take time, show the console of a replica that is late,
 * move the address from a single replica, change settings, make pools of nodes, and set back what somebody has changed by hand.
 */
const besides = permissionsOf({
  "compute.disks": ["resize"],
  "compute.firewalls": ["update"],
  "compute.globalOperations": ["get"],
  "compute.instanceGroupManagers": ["create", "delete", "get", "update"],
  "compute.instanceTemplates": ["create", "delete", "get", "useReadOnly"],
  "compute.instances": [
    ...["attachDisk", "deleteAccessConfig", "detachDisk", "getSerialPortOutput", "setMachineType", "start", "stop"],
    "update",
  ],
  "compute.regionHealthChecks": ["update", "use"],
  "compute.regionOperations": ["get"],
  "compute.zoneOperations": ["get"],
  "iam.serviceAccounts": ["update"],
  "secretmanager.secrets": ["update"],
});

/** With these, a deletion finds what add-ons have made. */
const lists = [
  "addresses",
  "disks",
  "firewalls",
  "forwardingRules",
  "instanceGroups",
  "regionBackendServices",
  "targetPools",
].map((kind) => `compute.${kind}.list`);

/** The permissions of whoever creates, changes, replaces and deletes clusters. */
export const wholeLife: readonly string[] = [...plainLife, ...besides, ...lists, "compute.regions.get"];

function permissionsOf(acts: Acts): readonly string[] {
  return Object.entries(acts).flatMap(([kind, each]) => each.map((act) => `${kind}.${act}`));
}
