import * as z from "zod";
import { access } from "./access.ts";

/** The kind where the file names none. */
const kind = z
  .literal("external")
  .meta({ title: "Endpoint kind", description: "external: a regional static IP on a passthrough load balancer." })
  .optional()
  .default("external");

const schema = z.strictObject({
  kind,
  loadBalancer: z
    .enum(["whenReplicated", "always"])
    .meta({
      title: "Load balancer",
      description:
        "whenReplicated: a single replica holds the endpoint's IP itself. always: the IP is on a load balancer from the start and never moves; recommended for a cluster that will grow.",
    })
    .default("whenReplicated"),
  internalAddress: z
    .boolean()
    .meta({
      title: "Internal address",
      description:
        "Whether there is a second address, of the cluster's subnetwork, for nodes and clients in your network. The cluster then always has a load balancer.",
    })
    .default(false),
  ...access.fields,
  allowedCidrs: access.allowedCidrs(
    ["0.0.0.0/0"],
    "Client ranges that may reach the API; by default the whole internet, which raises a warning.",
  ),
});

/** An endpoint of the kind `external`: a regional static IP on a passthrough load balancer. */
export const external = {
  schema,
  rules: [access.rules.somebody, access.rules.exposure],
  metadata: z.object({ kind: z.literal("external"), ...access.metadata }),
};
