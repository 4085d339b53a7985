import * as z from "zod";
import { type Resource, resourceName } from "../resource.ts";

export const targetPoolBody = z.looseObject({
  name: resourceName,
  instances: z.array(z.string()).default([]),
  healthChecks: z.array(z.string()).max(1).default([]),
  sessionAffinity: z.string().default("NONE"),
});

/** The instances behind a load balancer of the older kind, which Services get. Instances and health checks are keys. */
export type TargetPool = z.output<typeof targetPoolBody> & Resource;

export const httpHealthCheckBody = z.looseObject({
  name: resourceName,
  port: z.int().default(80),
  requestPath: z.string().default("/"),
  checkIntervalSec: z.int().default(5),
  timeoutSec: z.int().default(5),
  healthyThreshold: z.int().default(2),
  unhealthyThreshold: z.int().default(2),
});

/** The only kind of health check that a target pool takes. */
export type HttpHealthCheck = z.output<typeof httpHealthCheckBody> & Resource;
