import { canBecome, disksOf, isArm } from "../../../cluster/file/machine-series.ts";
import { CloudError, invalid, notFound } from "../../cloud-error.ts";
import type { Store } from "../../store.ts";
import type { Json } from "../collection.ts";
import { filtered } from "../filter.ts";
import { cpusOf, isMachineType } from "../machine-types.ts";
import { keyOf, lastPart, link, type Place } from "../resource.ts";
import { architectureOf } from "./image.ts";
import type { AttachedDisk } from "./instance.ts";

/** Returns a machine type's short name; refuses a reference of another form. */
export function requireMachineType(place: Place, reference: string): string {
  const name = lastPart(reference);
  if (!/^[a-z][a-z0-9]*-[a-z0-9-]+$/.test(name) || !reference.includes("machineTypes/"))
    throw invalid(
      "resource.machineType",
      reference,
      `Machine type '${keyOf(place, "machineTypes", name)}' does not exist.`,
    );
  return name;
}

/** Returns what GET answers for a machine type, with the memory of a standard type. */
export function machineTypeView(place: Place, name: string): Json {
  if (!isMachineType(name)) throw notFound(keyOf(place, "machineTypes", name));
  const guestCpus = cpusOf(name);
  const selfLink = link(keyOf(place, "machineTypes", name));
  return {
    kind: "compute#machineType",
    name,
    selfLink,
    zone: lastPart(place.scope),
    guestCpus,
    memoryMb: 4096 * guestCpus,
  };
}

/** Lists the standard types of the series E2, which every zone has. */
export function machineTypeList(place: Place, filter: string | undefined): Json {
  const all = [2, 4, 8, 16, 32].map((cpus) => machineTypeView(place, `e2-standard-${cpus}`));
  return { kind: "compute#machineTypeList", items: filtered(all, filter, keyOf(place, "machineTypes", "")) };
}

/** Refuses disks of a type that the machine does not take, and a boot disk for other processors. */
export function requireFittingDisks(store: Store, machineType: string, disks: readonly AttachedDisk[]): void {
  const architecture = isArm(machineType) ? "ARM64" : "X86_64";
  for (const { source, boot } of disks) {
    const disk = store.disks.get(source);
    if (disk === undefined) continue;
    if (!disksOf(machineType).some((type) => type === disk.type))
      throw new CloudError(400, "badRequest", `${disk.type} disk type cannot be used by ${machineType} machine type.`);
    const image = disk.sourceImage === undefined ? architecture : architectureOf(disk.sourceImage);
    if (boot && image !== architecture)
      throw new CloudError(
        400,
        "invalidResourceUsage",
        `Invalid resource usage: 'Requested boot disk architecture (${image}) is not compatible with machine type architecture (${architecture}).'.`,
      );
  }
}

/** Refuses a change to a series that only a new instance can have. The words are ours: GCE's are not known. */
export function requireSameKind(from: string, to: string): void {
  if (!canBecome(from, to))
    throw new CloudError(400, "badRequest", `The machine type of an instance cannot change from ${from} to ${to}.`);
}
