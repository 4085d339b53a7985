import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import type { Objection } from "../../cluster/objection.ts";
import type { CapacityAnswers, NetworkAnswers } from "../../doctor/answers.ts";
import { type Machines, machinesOf, placeOf } from "../../doctor/machines.ts";
import { type Course, capacityObjections, creationObjections, takesMore } from "../../doctor/objections.ts";
import { addressesOf } from "../../doctor/quota-needs.ts";
import { UnreachableError } from "../../google/google-error.ts";
import {
  cpusOf,
  findNetwork,
  findSubnetwork,
  hasAddress,
  hasInstance,
  natsOf,
  nodesOf,
  quotasOf,
} from "../../google/project/compute.ts";
import type { ProjectApi } from "../../google/project/project-api.ts";
import { gceName } from "../../topology/names.ts";
import { all, answerOf } from "./answer.ts";

/** Asks for the quotas, the types of these machines, and which of the machines exist. */
export function askCapacity(
  api: ProjectApi,
  { name, region }: ClusterSpec,
  machines: readonly Machines[],
): Promise<CapacityAnswers> {
  const unique = (some: readonly Machines[], keyOf: (each: Machines) => string) => [
    ...new Map(some.map((each) => [keyOf(each), each])).values(),
  ];
  const instances = unique(
    machines.filter(({ isPool }) => !isPool),
    (each) => `${each.zone}/${each.name}`,
  );
  const poolZones = unique(
    machines.filter(({ isPool }) => isPool),
    ({ zone }) => zone,
  );
  const joined = async <T>(lists: readonly Promise<readonly T[]>[]) =>
    Object.values(await all({ ...lists } as Record<number, Promise<readonly T[]>>)).flat();
  const types = unique(machines, placeOf).map(
    (each) => [placeOf(each), answerOf(cpusOf(api, each.zone, each.machineType))] as const,
  );
  return all({
    machineTypes: all(Object.fromEntries(types)),
    quotas: answerOf(quotasOf(api, region)),
    instances: answerOf(
      joined(instances.map(async (each) => ((await hasInstance(api, each.zone, each.name)) ? [each.name] : []))),
    ),
    nodes: answerOf(joined(poolZones.map(({ zone }) => nodesOf(api, zone, name)))),
  });
}

/** Asks for the network, the subnetwork and the NATs of a cluster. */
export function askNetwork(api: ProjectApi, { region, network }: ClusterSpec): Promise<NetworkAnswers> {
  return all({
    network: answerOf(findNetwork(api, network.name)),
    subnetwork: answerOf(findSubnetwork(api, region, network.subnetwork)),
    nats: answerOf(natsOf(api, region, network.name)),
  });
}

/** Asks the project whether it can take a plan. The network is asked about only before the cluster's first instance exists. */
export async function askObjections(api: ProjectApi, course: Course): Promise<readonly Objection[]> {
  try {
    return takesMore(course) ? await objectionsTo(api, course) : [];
  } catch (error) {
    // A zone that does not answer must not block the move out of it.
    if (!(error instanceof UnreachableError)) throw error;
    const message = `Not checked (machine types and quotas): ${error.message}`;
    return [{ step: 0, problem: { code: "Q108", message, remedy: "Run `quorate doctor` when Google answers again" } }];
  }
}

async function objectionsTo(api: ProjectApi, course: Course): Promise<readonly Objection[]> {
  const { spec, observed, stages } = course;
  const asking = askCapacity(api, spec, [observed, ...stages].flatMap(machinesOf));
  if (machinesOf(observed).length > 0) return capacityObjections(course, await asking);
  // An interrupted creation may have reserved its addresses already.
  const reserved = (name: string) => answerOf(hasAddress(api, spec.region, name));
  const { capacity, network, ...addresses } = await all({
    capacity: asking,
    network: askNetwork(api, spec),
    endpoint: reserved(gceName.endpoint(spec.name)),
    nat: reserved(gceName.nat(spec.name)),
  });
  const missing = addressesOf(spec) - Object.values(addresses).filter((each) => "refused" in each || each.value).length;
  return [...creationObjections(spec, missing, { ...capacity, ...network }), ...capacityObjections(course, capacity)];
}
