import type { Nat, Quota } from "../../doctor/answers.ts";
import type { ProjectApi } from "./project-api.ts";

interface Limit {
  readonly metric: string;
  readonly limit: number;
  readonly usage: number;
}

/** Limits and usage of a region, and of the whole project. */
export async function quotasOf({ project, endpoints, ask }: ProjectApi, region: string): Promise<readonly Quota[]> {
  const url = `${endpoints.compute}projects/${project}`;
  const [whole, part] = await Promise.all([ask(url), ask(`${url}/regions/${region}`)]);
  const of = (quotas: readonly Limit[] | undefined, region: string | null) =>
    (quotas ?? []).map(({ metric, limit, usage }) => ({ metric, region, limit, usage }));
  return [...of(whole.quotas, null), ...of(part.quotas, region)];
}

/** The CPUs of a machine type; undefined where the zone does not have it. */
export async function cpusOf(
  { project, endpoints, ask }: ProjectApi,
  zone: string,
  machineType: string,
): Promise<number | undefined> {
  const url = `${endpoints.compute}projects/${project}/zones/${zone}/machineTypes/${machineType}`;
  return (await ask(url, { absent: [404] }))?.guestCpus;
}

/** True if the zone has an instance of that name. */
export async function hasInstance(
  { project, endpoints, ask }: ProjectApi,
  zone: string,
  name: string,
): Promise<boolean> {
  return !!(await ask(`${endpoints.compute}projects/${project}/zones/${zone}/instances/${name}`, { absent: [404] }));
}

/** True if the region has a reserved address of that name. */
export async function hasAddress(
  { project, endpoints, ask }: ProjectApi,
  region: string,
  name: string,
): Promise<boolean> {
  return !!(await ask(`${endpoints.compute}projects/${project}/regions/${region}/addresses/${name}`, {
    absent: [404],
  }));
}

/** Lists the nodes that a cluster's pools have in a zone. */
export async function nodesOf(
  { project, endpoints, ask }: ProjectApi,
  zone: string,
  cluster: string,
): Promise<readonly { pool: string; zone: string; machineType: string }[]> {
  const url = `${endpoints.compute}projects/${project}/zones/${zone}/instances`;
  const query = new URLSearchParams({ filter: `labels.quorate-cluster = "${cluster}"` });
  const nodes = [];
  for (;;) {
    const { items = [], nextPageToken } = await ask(`${url}?${query}`);
    for (const { labels, machineType } of items) {
      if (labels["quorate-pool"])
        nodes.push({ pool: labels["quorate-pool"], zone, machineType: lastPart(machineType) });
    }
    if (!nextPageToken) return nodes;
    query.set("pageToken", nextPageToken);
  }
}

/** Whether the project has a network of that name: `true`, or undefined. */
export async function findNetwork({ project, endpoints, ask }: ProjectApi, network: string): Promise<true | undefined> {
  const url = `${endpoints.compute}projects/${project}/global/networks/${network}`;
  return (await ask(url, { absent: [404] })) && true;
}

/** The network and the range of a subnetwork; undefined where there is none of that name. */
export async function findSubnetwork(
  { project, endpoints, ask }: ProjectApi,
  region: string,
  subnetwork: string,
): Promise<{ readonly network: string; readonly range: string } | undefined> {
  const url = `${endpoints.compute}projects/${project}/regions/${region}/subnetworks/${subnetwork}`;
  const found = await ask(url, { absent: [404] });
  return found && { network: lastPart(found.network), range: found.ipCidrRange };
}

/** The Cloud NATs of a network in a region. */
export async function natsOf(
  { project, endpoints, ask }: ProjectApi,
  region: string,
  network: string,
): Promise<readonly Nat[]> {
  const { items = [] } = await ask(`${endpoints.compute}projects/${project}/regions/${region}/routers`);
  const routers: readonly { name: string; network: string; nats?: readonly NatBody[] }[] = items;
  return routers
    .filter((router) => lastPart(router.network) === network)
    .flatMap(({ name, nats = [] }) =>
      nats.map(({ sourceSubnetworkIpRangesToNat, subnetworks = [] }) => ({
        router: name,
        subnetworks:
          sourceSubnetworkIpRangesToNat === "LIST_OF_SUBNETWORKS"
            ? subnetworks.map((each) => lastPart(each.name))
            : null,
      })),
    );
}

interface NatBody {
  readonly sourceSubnetworkIpRangesToNat?: string;
  readonly subnetworks?: readonly { readonly name: string }[];
}

function lastPart(link: string): string {
  return link.slice(link.lastIndexOf("/") + 1);
}
