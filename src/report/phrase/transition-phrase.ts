import type { DetailedStep } from "../../plan/plan.ts";
import { traits } from "../../plan/step.ts";
import { sameTopology } from "../../topology/equal.ts";
import { allInstances, type Fleet, fleetsOf, fleetWith } from "../../topology/fleet.ts";
import type { Instance, Pool, Topology } from "../../topology/topology.ts";
import { groupBy } from "../group-by.ts";
import { versionChanges } from "../upgrade/upgrade.ts";
import { counted } from "./count-phrase.ts";

/** Titles that are shown if the replicas stay as they are; of more, how many there are. */
const mostTitles = 2;

/**
 * All that happens to a cluster that stays, in the words of a headline: "shrink from 5 to 3 replicas (-prod-b-2, -prod-c-2);
 * restart 3 replicas as e2-standard-8; let 198.51.100.0/24 reach the API".
 */
export function transitionPhrase(from: Topology, to: Topology, steps: readonly DetailedStep[]): string {
  const shapes = fleetsOf(to).flatMap((fleet) => shapePhrase(fleet, from, to));
  const agents = steps.some((step) => traits(step).updatesAgent) ? ["update the agent"] : [];
  const versions = versionChanges(from, to).map(({ phrase }) => phrase);
  const isUpgraded = ({ kubernetesVersion }: Pool) =>
    to.pools?.every((pool) => pool.kubernetesVersion !== kubernetesVersion);
  const replacesPools = from.pools?.every(isUpgraded) === true;
  const replicas = [
    ...versions,
    ...(replacesPools ? ["replace the pools"] : []),
    ...shapes,
    ...replacements(from, to, replacedNames(steps)),
    ...restartPhrases(to, steps),
    ...agents,
    ...(steps.some((step) => traits(step).defragments) ? ["defragment etcd"] : []),
  ];
  const others = steps.filter(
    (step, index) =>
      traits(step).inHeadline &&
      !onlyWithdrawsAccess(step) &&
      !preparesRestart(step, steps[index + 1]) &&
      !(replacesPools && step.kind.endsWith("-pool")),
  );
  const titled = replicas.length === 0 && others.length === 0 ? steps : others;
  const titles = [...new Set(titled.map(({ title }) => lowerFirst(title)))];
  const more = titles.length - mostTitles;
  return [...replicas, ...titles.slice(0, mostTitles), ...(more > 0 ? [counted(more, "more step")] : [])].join("; ");
}

/** Whether a step only ends what new instances needed to join. Nobody has to read that in a headline. */
function onlyWithdrawsAccess({ before, after }: DetailedStep): boolean {
  return before !== null && after !== null && sameTopology({ ...before, secretAccess: after.secretAccess }, after);
}

/** True if a step only readies an instance for the restart after it, which the headline names. */
function preparesRestart({ subject }: DetailedStep, next: DetailedStep | undefined): boolean {
  return next?.subject === subject && traits(next).restarts === true;
}

/** Replicas that are removed and created again under their names, whether or not they were there at either end. */
export function replacedNames(steps: readonly DetailedStep[]): readonly string[] {
  const added = steps.filter((step) => traits(step).adds).map(({ subject }) => subject);
  const deleted = steps.filter((step) => traits(step).deletes).map(({ subject }) => subject);
  return deleted.filter((name) => added.includes(name));
}

function shapePhrase(fleet: Fleet, from: Topology, to: Topology): string[] {
  const [before, after] = [fleet.of(from), fleet.of(to)];
  const gained = without(after, before);
  const lost = without(before, after);
  const signed = [...gained.map(({ name }) => `+${name}`), ...lost.map(({ name }) => `-${name}`)].join(", ");
  const number = `from ${before.length} to ${counted(after.length, fleet.noun)} (${signed})`;
  const exchanged = () => {
    const [[old], [replica]] = [lost, gained];
    if (old === undefined || replica === undefined) return [];
    if (lost.length > 1) return [`replace ${fleet.noun}s (${signed})`];
    return [`replace ${old.name} by ${replica.name}${old.zone === replica.zone ? "" : ` in ${replica.zone}`}`];
  };
  return [
    ...(after.length > before.length ? [`grow ${number}`] : []),
    ...(after.length < before.length ? [`shrink ${number}`] : []),
    ...(after.length === before.length ? exchanged() : []),
  ];
}

/** Replicas that keep their names and get new instances, those that move to another zone by themselves. */
function replacements(from: Topology, to: Topology, names: readonly string[]): string[] {
  const pairs = names.flatMap((name) => {
    const [was, is] = [from, to].map((topology) => allInstances(topology).find((each) => each.name === name));
    return was === undefined || is === undefined ? [] : [{ name, was, is }];
  });
  const stay = pairs.filter(({ was, is }) => was.zone === is.zone).map(({ name }) => name);
  return [
    ...pairs
      .filter(({ was, is }) => was.zone !== is.zone)
      .map(({ name, was, is }) => `move ${name} from ${was.zone} to ${is.zone}`),
    ...(stay.length === 0 ? [] : [`replace ${stay.join(", ")}`]),
  ];
}

/** "restart 3 replicas as n2-standard-8", "start prod-c" where it is stopped. */
function restartPhrases(to: Topology, steps: readonly DetailedStep[]): string[] {
  const restarting = steps.filter((step) => traits(step).restarts && !onlyChangesVersion(step));
  const restarts = restarting
    // A stop and the start after it are one restart.
    .filter(({ subject, id }) => !restarting.some((stop) => stop.id < id && stop.subject === subject && stops(stop)))
    .map(({ subject, before, after }) => {
      const { noun } = fleetWith(to, subject);
      const [was, is] = [before, after].map((topology) =>
        topology === null ? undefined : allInstances(topology).find(({ name }) => name === subject),
      );
      if (was?.running !== true || is === undefined) return { name: subject, noun, how: ["start", ""] as const };
      if (!is.running) return { name: subject, noun, how: ["restart", " with a new agent"] as const };
      const keepsMachineType = was.machineType === is.machineType;
      const news =
        was.apiServer === is.apiServer
          ? ["update", " with new etcd endpoints"]
          : ["update", " with new API server options"];
      const keeps = was.etcdQuota === is.etcdQuota ? news : ["update", " with a new etcd quota"];
      const how = keepsMachineType ? keeps : (["restart", ` as ${is.machineType}`] as const);
      return { name: subject, noun, how };
    });
  return [...groupBy(restarts, ({ how, noun }) => [...how, noun].join("…"))].map(([key, group]) => {
    const [verb, rest, noun = ""] = key.split("…");
    const who = group.length > 2 ? counted(group.length, noun) : group.map(({ name }) => name).join(" and ");
    return `${verb} ${who}${rest}`;
  });
}

function onlyChangesVersion({ subject, before, after, gates }: DetailedStep): boolean {
  const [was, is] = [before, after].map(
    (topology) => topology && allInstances(topology).find(({ name }) => name === subject),
  );
  const changesVersion = gates.some(({ check }) => check === "versions-run");
  return (
    changesVersion && was?.running === true && was.machineType === is?.machineType && was.apiServer === is.apiServer
  );
}

function stops({ subject, after }: DetailedStep): boolean {
  return after !== null && allInstances(after).some(({ name, running }) => name === subject && !running);
}

function without(replicas: readonly Instance[], others: readonly Instance[]): readonly Instance[] {
  return replicas.filter(({ name }) => others.every((other) => other.name !== name));
}

function lowerFirst(text: string): string {
  return /^[A-Z][a-z]/.test(text) ? `${text.charAt(0).toLowerCase()}${text.slice(1)}` : text;
}
