import { inUse } from "../../cloud-error.ts";
import type { Collection } from "../collection.ts";
import { requireRunnable } from "../machine-types.ts";
import { fingerprint, lastPart, parseBody } from "../resource.ts";
import { identify } from "../write.ts";
import { requireServiceAccounts } from "./instance-actions.ts";
import { type InstanceTemplate, templateBody } from "./instance-template.ts";
import { schedulingDefaults } from "./instance-view.ts";

export const instanceTemplates: Collection<InstanceTemplate> = {
  name: "instanceTemplates",
  kind: "compute#instanceTemplate",
  level: "global",
  table: (store) => store.instanceTemplates,
  create: (write, body) => {
    const { name, description, properties } = parseBody(templateBody, body);
    requireServiceAccounts(write.store, properties.serviceAccounts);
    requireRunnable("resource.properties", lastPart(properties.machineType), properties.scheduling);
    const sent = Object(Object(body)["properties"]) as InstanceTemplate["properties"];
    return { ...identify(write, "instanceTemplates", name), description, properties: sent };
  },
  view: (_, { properties }) => {
    const { metadata, tags, disks } = {
      metadata: Object(properties["metadata"]),
      tags: Object(properties["tags"]),
      disks: properties["disks"] as readonly object[],
    };
    return {
      properties: {
        ...properties,
        scheduling: { ...schedulingDefaults, ...Object(properties["scheduling"]) },
        disks: disks.map((disk, index) => ({
          ...{ kind: "compute#attachedDisk", type: "PERSISTENT", mode: "READ_WRITE", index },
          deviceName: `persistent-disk-${index}`,
          ...disk,
        })),
        metadata: { kind: "compute#metadata", fingerprint: fingerprint(metadata.items ?? []), ...metadata },
        tags: { fingerprint: fingerprint(tags.items ?? []), ...tags },
      },
    };
  },
  beforeDelete: ({ store }, { key }) => {
    const user = store.instanceGroupManagers.values().find(({ template }) => template === key);
    if (user !== undefined) throw inUse(key, user.key);
  },
};
