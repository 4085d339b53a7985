import type { Gate } from "../../../src/plan/gate.ts";
import { allInstances } from "../../../src/topology/fleet.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { endpointOf } from "../../kit/cluster/cluster-fixture.ts";
import { majority } from "./etcd-model.ts";
import type { World } from "./world.ts";

/** Waits for a gate: what was begun goes on meanwhile. Answers whether the gate opens at all; `announced` is the last topology. */
export function opens({ check, subject }: Gate, world: World, announced: Topology): boolean {
  const { etcd } = world;
  switch (check) {
    case "member-votes":
      return votes(world, subject);
    case "member-absent":
      removeAnnounced(world, subject);
      return !etcd.has(subject);
    case "etcd-healthy":
      return settled(world, announced, subject);
    case "quorum-without":
      return others(world, announced, subject, majority(announced.members.length - 1));
    case "quorum-while-down":
      return others(world, announced, subject, majority(announced.members.length));
    case "not-leader":
      return etcd.healthy(subject) > 0;
    case "api-ready":
      // An API server asks its own etcd member, and a learner does not answer: ready means that it votes.
      return announced.members.includes(subject) ? votes(world, subject) : world.up(subject);
    case "certificate-names":
    case "etcd-servers":
    case "add-ons-ready":
    case "nodes-ready":
    case "chart-ready":
    case "nodes-drained":
    case "add-on-runs":
    case "balancers-gone":
    case "restored":
    case "hashes-agree":
    case "quota-set":
    case "defragmented":
    case "none-defragmenting":
    case "reached":
      return world.up(subject);
    case "backup-recent":
      return true;
    case "versions-run":
    case "agent-current":
      // An agent reports whether or not its member is healthy.
      return allInstances(announced).some(({ name, running }) => name === subject && running);
    case "drained":
      return !endpointOf(announced).backends.includes(subject) && (world.draining.delete(subject) || true);
  }
}

/** Whether the subject votes, or will, and a quorum is there to agree on that; without one no API server is ready either. */
function votes(world: World, subject: string): boolean {
  const { etcd } = world;
  return etcd.promote(subject) && world.up(subject) && etcd.healthy() >= majority(etcd.voters.size);
}

/** Every member but the subject votes and is up, and etcd knows no other. */
function settled(world: World, announced: Topology, subject: string): boolean {
  const { etcd } = world;
  for (const name of announced.members) if (name !== subject && !(etcd.promote(name) && world.up(name))) return false;
  for (const name of [...etcd.voters, ...etcd.learners]) {
    if (name === subject || announced.members.includes(name)) continue;
    removeAnnounced(world, name);
    if (etcd.has(name)) return false;
  }
  return etcd.healthy() > 0;
}

/** Whether enough voters but the subject are up, or will be when those who still learn have learnt. */
function others({ etcd }: World, announced: Topology, subject: string, needed: number): boolean {
  if (etcd.healthy(subject) < needed) for (const name of announced.members) etcd.promote(name);
  return etcd.healthy(subject) >= needed;
}

function removeAnnounced(world: World, name: string): void {
  if (!world.leaving.has(name) || world.etcd.forbidsRemoval(name) !== undefined) return;
  world.etcd.remove(name);
  world.leaving.delete(name);
}
