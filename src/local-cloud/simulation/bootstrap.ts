import { etcdSecrets, gceName, metadataKey, type Secret, secrets } from "../../topology/names.ts";
import { admission } from "../../topology/workloads/pools.ts";
import { CloudError } from "../cloud-error.ts";
import type { Machine } from "../driver.ts";
import { addMember, elect, hasQuorum, noCluster, refusalToAdd } from "./etcd.ts";
import { addOns, clusterName, poolOf, type Role, roleOf } from "./machine-metadata.ts";
import { orderOf, readSource } from "./seed.ts";
import { diskOf, type World } from "./world.ts";

/** An instance that has not done so becomes part of its cluster: it initialises it, joins it, waits, or halts. */
export function bootstrap(world: World, machine: Machine): void {
  const role = roleOf(machine);
  if (poolOf(machine) !== undefined) {
    const peers = world.machines().filter((other) => world.keyOf(other) === world.keyOf(machine));
    const admits = (other: Machine) => world.serves(other) && addOns(other).includes(admission);
    if (peers.some(admits)) world.enter(machine, "running");
    else wait(world, machine, "no API server lets nodes join");
  } else if (role === undefined) {
    halt(world, machine, `${metadataKey.role} is '${machine.metadata[metadataKey.role] ?? ""}', which is no role`);
  } else if (role.votes) {
    if (orderOf(machine) !== undefined) restore(world, machine);
    else if (!role.begins) join(world, machine);
    else if (storeKeys(world, machine, role.serves ? secrets : etcdSecrets)) {
      world.clusters.delete(world.keyOf(machine));
      become(world, machine, "initialised");
    }
  } else serve(world, machine, role);
}

/** A replica whose etcd runs elsewhere: it needs that, and the keys that the first one of its kind has stored. */
function serve(world: World, machine: Machine, { begins }: Role): void {
  const key = world.keyOf(machine);
  const others = world.machines().filter((other) => other !== machine && world.keyOf(other) === key);
  const isReady = (other: Machine) => world.lives(other) && roleOf(other)?.serves === true;
  if (!world.reachesEtcd(machine)) {
    wait(world, machine, "no etcd node that it knows answers with a quorum");
    return;
  }
  if (!begins && orderOf(machine) === undefined && !others.some(isReady)) {
    wait(world, machine, "no other replica is ready");
    return;
  }
  if (begins && !storeKeys(world, machine, secrets)) return;
  world.data.set(diskOf(machine), { cluster: key, memberId: null });
  world.enter(machine, "running");
  world.host.writeSerial(machine, "quorate: serves, without a member of etcd");
  world.record(machine, "joined");
}

/**
 * Stores a cluster's keys in Secret Manager: only while the first of these secrets has no version, or where this instance has begun
 * already. The answer says whether they are there.
 */
function storeKeys(world: World, machine: Machine, names: readonly Secret[]): boolean {
  const cluster = clusterName(machine) ?? "";
  const [first = "", ...others] = names.map((secret) => gceName.secret(cluster, secret));
  try {
    const isStored = hasVersion(world, machine, first);
    if (isStored && !world.begun.has(diskOf(machine))) {
      halt(world, machine, `the secret ${first} already exists in Secret Manager: the cluster is already initialised`);
      return false;
    }
    world.begun.add(diskOf(machine));
    // The first one comes last: it says that all are there.
    for (const secret of isStored ? [] : [...others, first])
      world.host.addSecretVersion(machine, secret, `simulated key for ${secret}\n`);
  } catch (error) {
    if (!(error instanceof CloudError)) throw error;
    wait(world, machine, error.message);
    return false;
  }
  return true;
}

/** Begins a new cluster from the source of a restore. */
function restore(world: World, machine: Machine): void {
  try {
    const revision = readSource(world, machine);
    if (typeof revision === "string") {
      wait(world, machine, revision);
      return;
    }
    world.clusters.set(world.keyOf(machine), { ...noCluster, revision });
    become(world, machine, "restored");
  } catch (error) {
    if (!(error instanceof CloudError)) throw error;
    wait(world, machine, error.message);
  }
}

/** As a learner. A member of its name that exists already would be an amnesiac's: then it halts. */
function join(world: World, machine: Machine): void {
  const key = world.keyOf(machine);
  const etcd = world.etcd(key);
  const alive = world.alive(key);
  const refusal = refusalToAdd(etcd, alive);
  if (hasQuorum(etcd, alive) && etcd.members.some((member) => member.name === machine.name))
    halt(world, machine, `etcd already has a member ${machine.name}, but the data disk is empty`);
  else if (refusal === null) become(world, machine, "learner-added");
  else wait(world, machine, refusal);
}

function become(world: World, machine: Machine, event: "initialised" | "restored" | "learner-added"): void {
  const key = world.keyOf(machine);
  const [etcd, member] = addMember(world.etcd(key), `${key}/${machine.id}`, machine.name, world.now());
  world.data.set(diskOf(machine), { cluster: key, memberId: member.id, instance: machine.id });
  world.enter(machine, "running");
  world.clusters.set(key, elect(etcd, world.alive(key)));
  world.host.writeSerial(machine, `quorate: ${event}, member ${member.id}`);
  world.record(machine, event);
}

function hasVersion(world: World, machine: Machine, secret: string): boolean {
  try {
    world.host.readSecret(machine, secret);
    return true;
  } catch (error) {
    if (error instanceof CloudError && error.code === 404 && error.message.includes("/versions/")) return false;
    throw error;
  }
}

/** Says why it waits, once for each reason. */
function wait(world: World, machine: Machine, waitsFor: string): void {
  const replica = world.replicas.get(machine.id);
  if (replica === undefined || replica.waitsFor === waitsFor) return;
  world.replicas.set(machine.id, { ...replica, waitsFor });
  world.host.writeSerial(machine, `quorate: waiting: ${waitsFor}`);
}

function halt(world: World, machine: Machine, why: string): void {
  world.enter(machine, "halted");
  world.host.writeSerial(machine, `quorate: stopped: ${why}`);
  world.record(machine, "halted", why);
}
