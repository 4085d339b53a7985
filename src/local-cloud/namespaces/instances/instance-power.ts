import { rmSync } from "node:fs";
import type { Server } from "node:http";
import { join } from "node:path";
import type { DriverHost, Machine } from "../../driver.ts";
import { listen } from "../../http-server.ts";
import { ip } from "../command.ts";
import { removeControlGroups } from "../control-groups.ts";
import { writeEndpoint } from "../kubeconfigs.ts";
import { MetadataServer } from "../metadata/metadata-server.ts";
import type { Router } from "../network/router.ts";
import { controlGroupOf, interfaceOf, markOf, namespaceOf, type Place, sharedFolder } from "../place.ts";
import { attachDisk } from "./data-disk.ts";
import { issueCertificate, writeInstanceFiles, writeNames } from "./instance-files.ts";
import { type LabParts, type MachineKind, machineKind } from "./machine-kinds.ts";
import { PluggedDisks } from "./plugged-disks.ts";
import { RunningInstance } from "./running-instance.ts";

/** What an instance tells of itself. */
export interface PowerEvents {
  readonly booted: () => void;
  /** It has written a guest attribute. */
  readonly reported: () => void;
  /** It has ended although nobody has switched it off. */
  readonly died: () => void;
}

/** One instance with its namespace, its metadata server and, while it is switched on, its processes. */
export class InstancePower {
  readonly machine: Machine;
  readonly metadata: MetadataServer;
  readonly #host: DriverHost;
  readonly #place: Place;
  readonly #lab: string;
  readonly #kind: MachineKind;
  readonly #router: Router;
  readonly #events: PowerEvents;
  #running: RunningInstance | null = null;
  #disks: PluggedDisks | null = null;
  #server: Server | null = null;
  /** The forwarded IPs that its guest agent has seen, and those that its metadata lists. */
  #seen: readonly string[] = [];
  #forwarded: readonly string[] = [];
  /** Whether its namespace is there. */
  #attached = false;
  #work: Promise<void> = Promise.resolve();
  /** Whether somebody wants it to run. */
  #wanted = false;

  constructor(
    machine: Machine,
    { host, place, parts, router }: { host: DriverHost; place: Place; parts: LabParts; router: Router },
    events: PowerEvents,
  ) {
    this.machine = machine;
    this.#host = host;
    this.#place = place;
    this.#lab = parts.lab;
    this.#kind = machineKind(parts);
    this.#router = router;
    this.#events = events;
    this.metadata = new MetadataServer(host, machine.id, events.reported);
  }

  get alive(): boolean {
    return this.#running?.alive ?? false;
  }

  /** Switches it on once `ready` says that its network is. */
  boot(machine: Machine, ready: Promise<unknown>): void {
    this.#wanted = true;
    this.#next(async () => {
      if (!this.#wanted || this.alive) return;
      await ready;
      const { id } = machine;
      const shared = sharedFolder(this.#place, id);
      const namespace = namespaceOf(this.#place, machine);
      // Only now: what an earlier cloud has left is swept away before the network is ready, and this folder with it.
      writeInstanceFiles(shared, machine, this.#kind);
      await issueCertificate(shared);
      writeNames(shared, machine, this.#host.machines());
      writeEndpoint(join(this.#place.machines, id), machine);
      this.#server ??= await listen(join(shared, "cloud.sock"), (request) => this.metadata.answer(request));
      // Of an instance that has ended by itself, its namespace is still there.
      await this.#router.detach(namespace, interfaceOf(id));
      await this.#router.attach(namespace, interfaceOf(id), machine.internalIp, markOf(id));
      this.#attached = true;
      await ip(namespace, ["addr add 169.254.169.254/32 dev lo"]);
      this.#seen = [];
      await this.#route();
      const attached = machine.disks.filter((disk) => !disk.boot).map((disk) => attachDisk(this.#place, disk));
      const disks = await Promise.all(attached);
      const bootDisk = join(this.#place.machines, id);
      const running = new RunningInstance(
        machine,
        { namespace, bootDisk, shared, disks, lab: this.#lab, kind: this.#kind },
        (line) => this.#say(line),
        () => this.#ended(running),
      );
      this.#running = running;
      this.#disks?.release();
      this.#disks = new PluggedDisks(this.#place, machine.disks);
      this.#events.booted();
    });
  }

  /** Cuts its power, or lets it shut down first. */
  switchOff(how: "cut" | "shutDown"): Promise<void> {
    this.#wanted = false;
    if (how === "cut") void this.#running?.cut();
    return this.#next(async () => {
      await this.#running?.[how]();
      this.#running = null;
      this.#disks?.release();
      this.#attached = false;
      await this.#router.detach(namespaceOf(this.#place, this.machine), interfaceOf(this.machine.id));
      await removeControlGroups(controlGroupOf(this.#place, this.machine.id));
    });
  }

  /** Switches it off and forgets its boot disk. */
  remove(): Promise<void> {
    void this.switchOff("cut");
    return this.#next(async () => {
      this.#closeServer();
      rmSync(join(this.#place.machines, this.machine.id), { recursive: true, force: true });
      rmSync(sharedFolder(this.#place, this.machine.id), { recursive: true, force: true });
    });
  }

  /** Ends its metadata server too; what is on its disks stays. */
  async close(): Promise<void> {
    await this.switchOff("cut");
    this.#closeServer();
  }

  /** Tells it which disks are attached to it now. */
  plug(disks: Machine["disks"]): void {
    this.#next(async () => {
      const devices = this.#running?.devices;
      if (devices !== undefined) await this.#disks?.follow(disks, devices);
    });
  }

  /** Tells it which load balancers' IPs lead to it. */
  forward(addresses: readonly string[]): void {
    this.#forwarded = addresses;
    this.#next(() => this.#route());
  }

  /**
   * What GCE's guest agent does when the metadata's forwarded IPs change, where an instance has none: it adds and removes local
   * routes, without which the instance takes no packet for these IPs. A route that it cannot add, or that is lost, is not looked
   * at again.
   */
  async #route(): Promise<void> {
    if (!this.#attached || this.#kind.routes) return;
    const [had, has] = [this.#seen, this.#forwarded];
    this.#seen = has;
    const tell = (verb: string, address: string) =>
      ip(namespaceOf(this.#place, this.machine), [
        `route ${verb} to local ${address}/32 scope host dev eth0 proto 66`,
      ]).catch(() => undefined);
    for (const address of has) if (!had.includes(address)) await tell("add", address);
    for (const address of had) if (!has.includes(address)) await tell("delete", address);
  }

  #closeServer(): void {
    this.metadata.close();
    this.#server?.closeAllConnections();
    this.#server?.close();
  }

  #ended(running: RunningInstance): void {
    if (this.#running === running && this.#wanted) this.#events.died();
  }

  #say(line: string): void {
    const exists = this.#host.machines().some(({ id }) => id === this.machine.id);
    if (exists) this.#host.writeSerial(this.machine, line);
  }

  #next(work: () => Promise<void>): Promise<void> {
    this.#work = this.#work.then(work).catch((error: unknown) => {
      const why = error instanceof Error ? error.message : String(error);
      this.#say(`local cloud: ${why}`);
      process.stderr.write(`${this.machine.name}: ${why}\n`);
    });
    return this.#work;
  }
}
