import type { Store } from "../store.ts";
import type { Table } from "../table.ts";
import { backendServices } from "./balancing/backend-services.ts";
import { forwardingRules } from "./balancing/forwarding-rules.ts";
import { globalHealthChecks, healthChecks } from "./balancing/health-checks.ts";
import { instanceGroups } from "./balancing/instance-groups.ts";
import { httpHealthChecks, targetPools } from "./balancing/target-pools.ts";
import type { AnyCollection, Collection } from "./collection.ts";
import { disks, regionDisks } from "./instances/disks.ts";
import { instanceGroupManagers } from "./instances/instance-group-managers.ts";
import { instanceTemplates } from "./instances/instance-templates.ts";
import { instances } from "./instances/instances.ts";
import { snapshots } from "./instances/snapshots.ts";
import { addresses } from "./network/addresses.ts";
import { firewalls } from "./network/firewalls.ts";
import { networks } from "./network/networks.ts";
import { routers } from "./network/routers.ts";
import { subnetworks } from "./network/subnetworks.ts";
import type { Resource } from "./resource.ts";

/** What GCE does with each kind of resource that has a table in the store. */
type Collections = {
  [Name in keyof Store as Store[Name] extends Table<infer _ extends Resource>
    ? Name
    : never]: Store[Name] extends Table<infer Row extends Resource> ? Collection<Row> : never;
};

/** All collections: the compiler asks for one that the store has a table for. */
export const collections: readonly AnyCollection[] = Object.values({
  addresses,
  backendServices,
  disks,
  firewalls,
  forwardingRules,
  healthChecks,
  instances,
  instanceGroups,
  instanceGroupManagers,
  instanceTemplates,
  networks,
  routers,
  snapshots,
  subnetworks,
  targetPools,
  httpHealthChecks,
  regionDisks,
  globalHealthChecks,
} satisfies Collections & Record<string, AnyCollection>);
