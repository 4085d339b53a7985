import { type ClusterSpec, instanceSpecs } from "../../cluster/cluster-spec.ts";
import { isUserError } from "../../cluster/user-error.ts";
import { balancersIn, strayAddresses } from "../../topology/made/balancers.ts";
import type { Made } from "../../topology/made/made.ts";
import { volumesIn } from "../../topology/made/volumes.ts";
import { Attributes } from "../../topology/resource.ts";
import { sorted } from "../../topology/sorted.ts";
import type { Cloud } from "../ports.ts";

/**
 * Lists what add-ons have made in the cluster's region, whatever the file asks for today. `zones`: those of the region; undefined where
 * that may not be asked. A list that cannot be read is no error here: the answer names it.
 */
export async function findMade(
  spec: ClusterSpec,
  zones: readonly string[] | undefined,
  cloud: Pick<Cloud, "list">,
): Promise<Made> {
  const known = zones ?? sorted(instanceSpecs(spec).map((each) => each.spec.zone));
  const [inZones, inRegion] = [known.map((zone) => `zones/${zone}`), [`regions/${spec.region}`]];
  const unlisted = {
    volumes: zones === undefined ? [`the zones of ${spec.region} need the permission compute.regions.get`] : [],
    balancers: [] as string[],
  };
  const list = async (collection: string, places: readonly string[], failures = unlisted.balancers) => {
    const answers = await Promise.allSettled(places.map((place) => cloud.list(`${place}/${collection}`)));
    const failed = answers.find((answer) => answer.status === "rejected");
    if (failed !== undefined && !isUserError(failed.reason)) throw failed.reason;
    if (failed !== undefined) failures.push(failed.reason.message);
    return answers.flatMap((answer) => ("value" in answer ? answer.value : [])).map((item) => new Attributes(item));
  };
  const volumes = volumesIn(spec.name, await list("disks", [...inZones, ...inRegion], unlisted.volumes));
  const addresses = await list("addresses", inRegion);
  const balancers = balancersIn(spec.name, {
    firewalls: await list("firewalls", ["global"]),
    forwardingRules: await list("forwardingRules", inRegion),
    addresses,
    targetPools: await list("targetPools", inRegion),
    backendServices: await list("backendServices", inRegion),
    instanceGroups: await list("instanceGroups", inZones),
  });
  return { cluster: spec.name, volumes, balancers, strays: strayAddresses(addresses, balancers), unlisted };
}
