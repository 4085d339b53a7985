import { notFound } from "../../cloud-error.ts";
import type { Store } from "../../store.ts";
import { placeOf } from "../resource.ts";

/** When every project's network was made, with all that belongs to it. */
export const networkCreated = "2024-01-01T00:00:00.000-07:00";

/** True if a network is `default`, which is in auto mode. Every other network is in custom mode. */
export function isAutoMode(key: string): boolean {
  return /^projects\/[^/]+\/global\/networks\/default$/.test(key);
}

/** Returns `key` if that network exists. Throws CloudError: 404. */
export function findNetwork(store: Store, key: string): string {
  const exists = isAutoMode(key)
    ? hasDefaultNetwork(store, placeOf(key).project)
    : store.networks.get(key) !== undefined;
  if (!exists) throw notFound(key);
  return key;
}

/** True if Google made the project's network, with its firewall rules. An organization policy can prevent that. */
export function beganWithNetwork(store: Store, project: string): boolean {
  return store.projects.get(project)?.skippedNetwork !== true;
}

export function hasDefaultNetwork(store: Store, project: string): boolean {
  return (
    beganWithNetwork(store, project) || store.networks.get(`projects/${project}/global/networks/default`) !== undefined
  );
}
