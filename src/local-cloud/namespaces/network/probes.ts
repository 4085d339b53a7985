import { type ChildProcess, spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import * as z from "zod";
import type { Clock } from "../../clock.ts";
import type { Balancer, CloudNetwork, Watched } from "../../network-view.ts";
import { inNamespace } from "../command.ts";
import { markOf, type Place, sharedNamespaces } from "../place.ts";
import { type Failures, failuresAfter } from "./autohealing.ts";
import { afterProbe, type Health, unproved } from "./balancing.ts";

const outcome = z.object({ id: z.string(), succeeds: z.boolean() });

/** Where the probes of an instance come from, in a range of Google's: by it the router knows whom a probe is for. */
export function probeSource(id: string): string {
  const mark = markOf(id);
  return `35.191.${mark >> 8}.${mark & 255}`;
}

export interface ProbeParts {
  readonly place: Place;
  readonly clock: Clock;
  /** The folder `lab`. */
  readonly lab: string;
  /** Called with the ID of an instance that its managed group has to recreate. */
  readonly repair: (instance: string) => void;
}

/** All health checks. Those of load balancers go to the forwarding rule's IP, those of managed groups to each instance's own. */
export class Probes {
  readonly #parts: ProbeParts;
  readonly #changed: () => void;
  #process: ChildProcess | null = null;
  #asked = "[]";
  #balancers: readonly Balancer[] = [];
  #health: ReadonlyMap<string, Health> = new Map();
  #watched: readonly Watched[] = [];
  readonly #failures = new Map<string, Failures>();

  /** `changed` is called when a backend has become healthy or unhealthy. */
  constructor(parts: ProbeParts, changed: () => void) {
    this.#parts = parts;
    this.#changed = changed;
  }

  /** Probes the instances of this network from now on. */
  follow({ balancers, watched }: CloudNetwork): void {
    this.#balancers = balancers;
    this.#watched = watched;
    const targets = balancers.flatMap(({ id, ip, backends, probe }) =>
      probe === null
        ? []
        : backends.map(({ instance }) => ({
            ...probe,
            id: keyOf(id, instance),
            address: ip,
            source: probeSource(instance),
          })),
    );
    this.#health = new Map(targets.map(({ id }) => [id, this.#health.get(id) ?? unproved]));
    const managed = watched.map(({ instance: id, ip, probe }) => ({
      ...probe,
      id,
      address: ip,
      source: probeSource(id),
    }));
    const asked = JSON.stringify([...targets, ...managed]);
    if (asked === this.#asked) return;
    this.#asked = asked;
    this.#process ??= this.#start();
    this.#process.stdin?.write(`${asked}\n`);
  }

  healthOf(balancer: string, instance: string): Health {
    return this.#health.get(keyOf(balancer, instance)) ?? unproved;
  }

  stop(): void {
    this.#process?.kill("SIGKILL");
    this.#process = null;
  }

  #start(): ChildProcess {
    const [program = "", ...args] = [
      "setpriv",
      "--pdeathsig=KILL",
      ...inNamespace(sharedNamespaces(this.#parts.place).prober, [
        "python3",
        join(this.#parts.lab, "network", "prober.py"),
      ]),
    ];
    const process = spawn(program, args, { stdio: ["pipe", "pipe", "inherit"] });
    process.stdin.on("error", () => {});
    createInterface({ input: process.stdout }).on("line", (line) => this.#ended(outcome.parse(JSON.parse(line))));
    return process;
  }

  #ended({ id, succeeds }: z.output<typeof outcome>): void {
    const watched = this.#watched.find(({ instance }) => instance === id);
    if (watched === undefined) this.#judgeBackend(id, succeeds);
    else this.#judgeManaged(watched, succeeds);
  }

  #judgeManaged(watched: Watched, succeeds: boolean): void {
    const { instance, probe } = watched;
    const failures = failuresAfter(this.#failures.get(instance), succeeds, watched, this.#parts.clock.now());
    this.#failures.set(instance, failures);
    if ((failures ?? 0) >= probe.unhealthyThreshold) this.#parts.repair(instance);
  }

  #judgeBackend(id: string, succeeds: boolean): void {
    const before = this.#health.get(id);
    const probe = this.#balancers.find((balancer) => id.startsWith(keyOf(balancer.id, "")))?.probe;
    if (before === undefined || probe === undefined || probe === null) return;
    const after = afterProbe(before, succeeds, probe);
    this.#health = new Map(this.#health).set(id, after);
    if (after.healthy !== before.healthy) this.#changed();
  }
}

function keyOf(balancer: string, instance: string): string {
  return `${balancer}/${instance}`;
}
