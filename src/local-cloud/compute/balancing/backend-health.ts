import * as z from "zod";
import { invalid, notFound } from "../../cloud-error.ts";
import type { Store } from "../../store.ts";
import type { Json } from "../collection.ts";
import { link, parseBody, placeOf, referenceKey } from "../resource.ts";

const groupBody = z.looseObject({ group: z.string() });

/**
 * Returns the health of each instance in one group of the backend service at `key`. GCE probes backends only once a forwarding rule
 * leads to them. `isHealthy` takes the IDs of the rule and of the instance. Throws CloudError: 400, 404.
 */
export function backendHealth(
  store: Store,
  key: string,
  body: unknown,
  isHealthy: (balancer: string, instance: string) => boolean,
): Json {
  const service = store.backendServices.get(key);
  if (service === undefined) throw notFound(key);
  const group = referenceKey("resource.group", parseBody(groupBody, body).group, placeOf(key).project);
  if (!service.backends.some((backend) => backend.group === group))
    throw invalid("resource.group", link(group), "The group is not a backend of the backend service.");
  const instances = (store.instanceGroups.get(group)?.instances ?? []).flatMap(
    (each) => store.instances.get(each) ?? [],
  );
  const rules = store.forwardingRules.values().filter(({ backendService }) => backendService === key);
  const healthStatus = rules.flatMap((rule) =>
    instances.map((instance) => ({
      instance: link(instance.key),
      ipAddress: instance.networkInterfaces[0]?.networkIP,
      forwardingRule: link(rule.key),
      forwardingRuleIp: rule.IPAddress,
      healthState: isHealthy(rule.id, instance.id) ? "HEALTHY" : "UNHEALTHY",
    })),
  );
  return { kind: "compute#backendServiceGroupHealth", ...(healthStatus.length > 0 ? { healthStatus } : {}) };
}
