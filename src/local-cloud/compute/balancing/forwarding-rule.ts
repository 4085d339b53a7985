import * as z from "zod";
import { labels, type Resource, resourceName } from "../resource.ts";

export const forwardingRuleBody = z.looseObject({
  name: resourceName,
  IPAddress: z.string().optional(),
  IPProtocol: z.string().default("TCP"),
  ports: z.array(z.string()).max(5).optional(),
  portRange: z.string().optional(),
  loadBalancingScheme: z.enum(["EXTERNAL", "INTERNAL"], "The local cloud knows passthrough load balancers only."),
  networkTier: z.enum(["PREMIUM", "STANDARD"]).default("PREMIUM"),
  network: z.string().optional(),
  subnetwork: z.string().optional(),
  allowGlobalAccess: z.boolean().optional(),
  backendService: z.string().optional(),
  target: z.string().optional(),
  labels: labels.optional(),
});

/**
 * A regional forwarding rule of a passthrough load balancer. It has the key of a `backendService`, or of a pool as its `target`.
 * `network` and `subnetwork` are keys, too, which internal ones have.
 */
export type ForwardingRule = z.output<typeof forwardingRuleBody> & Resource & { readonly IPAddress: string };
