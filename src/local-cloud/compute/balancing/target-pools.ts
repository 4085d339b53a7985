import * as z from "zod";
import { inUse, invalid, notFound } from "../../cloud-error.ts";
import type { Collection } from "../collection.ts";
import { link, parseBody, placeOf, referenceKey, regionOf } from "../resource.ts";
import { identify, requested, type Write } from "../write.ts";
import { type HttpHealthCheck, httpHealthCheckBody, type TargetPool, targetPoolBody } from "./target-pool.ts";

const named = z.looseObject({
  instances: z.array(z.looseObject({ instance: z.string() }).transform(({ instance }) => instance)),
});

/** Unlike a group, a pool keeps the names of instances that are gone. */
export const targetPools: Collection<TargetPool> = {
  name: "targetPools",
  kind: "compute#targetPool",
  level: "regions",
  table: (store) => store.targetPools,
  create: (write, body) => {
    const request = parseBody(targetPoolBody, body);
    const healthChecks = request.healthChecks.map((each) =>
      referenceKey("resource.healthChecks", each, write.place.project),
    );
    for (const key of healthChecks) if (write.store.httpHealthChecks.get(key) === undefined) throw notFound(key);
    const instances = instanceKeys(write, request.instances);
    return { ...request, ...identify(write, "targetPools", request.name), healthChecks, instances };
  },
  view: (_store, pool) => ({ instances: pool.instances.map(link), healthChecks: pool.healthChecks.map(link) }),
  beforeDelete: ({ store }, pool) => {
    const user = store.forwardingRules.values().find(({ target }) => target === pool.key);
    if (user !== undefined) throw inUse(pool.key, user.key);
  },
  actions: {
    addInstance: (write, pool, body) => {
      const added = instanceKeys(write, parseBody(named, body).instances);
      return { ...pool, instances: [...new Set([...pool.instances, ...added])] };
    },
    removeInstance: (write, pool, body) => {
      const removed = instanceKeys(write, parseBody(named, body).instances);
      return { ...pool, instances: pool.instances.filter((key) => !removed.includes(key)) };
    },
  },
};

export const httpHealthChecks: Collection<HttpHealthCheck> = {
  name: "httpHealthChecks",
  kind: "compute#httpHealthCheck",
  level: "global",
  table: (store) => store.httpHealthChecks,
  create: (write, body) => {
    const request = parseBody(httpHealthCheckBody, body);
    return { ...request, ...identify(write, "httpHealthChecks", request.name) };
  },
  update: (write, check, body) => ({ ...check, ...parseBody(httpHealthCheckBody, requested(write, check, body)) }),
  beforeDelete: ({ store }, check) => {
    const user = store.targetPools.values().find(({ healthChecks }) => healthChecks.includes(check.key));
    if (user !== undefined) throw inUse(check.key, user.key);
  },
};

function instanceKeys({ place }: Write, references: readonly string[]): string[] {
  const field = "resource.instances";
  const keys = references.map((each) => referenceKey(field, each.replace(/^\//, ""), place.project));
  const far = keys.find((key) => regionOf(placeOf(key)) !== regionOf(place));
  if (far !== undefined) throw invalid(field, far, "The instance must be in the region of the target pool.");
  return keys;
}
