import { closeSync, rmSync, symlinkSync } from "node:fs";
import type { MachineDisk } from "../../driver.ts";
import { command } from "../command.ts";
import type { Place } from "../place.ts";
import { type AttachedDisk, attachDisk } from "./data-disk.ts";

const loopMajor = "7";

/** The disks that an instance gets and loses while it runs. It finds them as udev would show them. */
export class PluggedDisks {
  readonly #place: Place;
  readonly #atBoot: readonly string[];
  readonly #plugged = new Map<string, AttachedDisk>();

  constructor(place: Place, atBoot: readonly MachineDisk[]) {
    this.#place = place;
    this.#atBoot = atBoot.map(({ id }) => id);
  }

  /** Lets the instance whose `/dev` is at `devices` have these disks. */
  async follow(disks: readonly MachineDisk[], devices: string): Promise<void> {
    for (const [id, disk] of this.#plugged) {
      if (disks.some((each) => each.id === id)) continue;
      const { node, link } = namesOf(disk);
      for (const name of [link, node]) rmSync(`${devices}/${name}`, { force: true });
      closeSync(disk.descriptor);
      this.#plugged.delete(id);
    }
    for (const wanted of disks.filter(({ id }) => !this.#atBoot.includes(id) && !this.#plugged.has(id))) {
      const disk = await attachDisk(this.#place, wanted);
      this.#plugged.set(wanted.id, disk);
      const { minor, node, link } = namesOf(disk);
      await command(["mknod", `${devices}/${node}`, "b", loopMajor, minor]);
      symlinkSync(`../../${node}`, `${devices}/${link}`);
    }
  }

  /** Lets go of them, once the instance has ended. */
  release(): void {
    for (const { descriptor } of this.#plugged.values()) closeSync(descriptor);
    this.#plugged.clear();
  }
}

/** The CSI driver looks only at devices that are called as those of SCSI are. */
function namesOf({ device, deviceName }: AttachedDisk) {
  const minor = device.replace("/dev/loop", "");
  return { minor, node: `sd${minor}`, link: `disk/by-id/google-${encodeURIComponent(deviceName)}` };
}
