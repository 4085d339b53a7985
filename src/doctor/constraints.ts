import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { desiredTopology } from "../topology/desired.ts";
import { endpointPicture, endpointTraits } from "../topology/endpoint/endpoint.ts";
import { hasInternalAddress } from "../topology/settings.ts";

/** An organization policy that stops clusters. */
export interface Constraint {
  /** What does not work under it; completes "so …". */
  readonly stops: string;
  /** What the file can say to live with it. */
  readonly instead?: string;
  /**
   * What a policy that lists values must allow, for each need the ways to name it; empty where the cluster does not need it.
   * Absent: the policy is on or off.
   */
  readonly needs?: (spec: ClusterSpec) => readonly (readonly string[])[];
}

/** What a policy may call a load balancer of each scheme. */
const balancerTypes = {
  EXTERNAL: ["EXTERNAL_NETWORK_TCP_UDP", "in:EXTERNAL"],
  INTERNAL: ["INTERNAL_TCP_UDP", "in:INTERNAL"],
};

/** By the name of the constraint. */
export const constraints: Readonly<Record<string, Constraint>> = {
  "compute.disableGuestAttributesAccess": { stops: "replicas cannot report their health, and no step ever begins" },
  "iam.disableServiceAccountCreation": { stops: "the cluster cannot have a service account of its own" },
  "compute.vmExternalIpAccess": {
    stops: "no replica can hold the endpoint's IP",
    instead: "set spec.endpoint.loadBalancer: always",
    needs: (spec) => {
      const topology = desiredTopology(spec, "");
      if (endpointPicture(topology).address.on !== "replica") return [];
      return topology.replicas
        .slice(0, 1)
        .map(({ zone, name }) => [`projects/${spec.project}/zones/${zone}/instances/${name}`]);
    },
  },
  "compute.vmCanIpForward": {
    stops: "there can be no replica, because replicas forward the packets of pods",
    needs: ({ project, controlPlane }) =>
      controlPlane.replicas.map(({ zone, name }) => [
        `projects/${project}/zones/${zone}/instances/${name}`,
        `under:projects/${project}`,
      ]),
  },
  "compute.restrictLoadBalancerCreationForTypes": {
    stops: "there can be no load balancer in front of the replicas",
    needs: (spec) => {
      const { scheme } = endpointTraits(spec.endpoint);
      if (scheme === null || endpointPicture(desiredTopology(spec, "")).address.on !== "loadBalancer") return [];
      return [balancerTypes[scheme], ...(hasInternalAddress(spec) ? [balancerTypes.INTERNAL] : [])];
    },
  },
  "compute.restrictCloudNATUsage": {
    stops: "the cluster cannot have a NAT of its own",
    instead: "set spec.network.egress: existingNat",
    needs: ({ project, region, network }) =>
      network.egress === "managedNat"
        ? [[`projects/${project}/regions/${region}/subnetworks/${network.subnetwork}`, `under:projects/${project}`]]
        : [],
  },
  "compute.trustedImageProjects": {
    stops: "replicas cannot start from Debian's image",
    needs: (spec) => {
      const projects = desiredTopology(spec, "").replicas.map(({ image }) => image.split("/")[0]);
      return [...new Set(projects)].map((project) => [`projects/${project}`]);
    },
  },
  "gcp.resourceLocations": {
    stops: "instances, or secrets that are replicated everywhere, cannot be created",
    needs: ({ region }) => [
      [region, `in:${region}-locations`],
      ["global", "in:global-locations"],
    ],
  },
};
