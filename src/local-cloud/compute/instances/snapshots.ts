import { invalid, notFound } from "../../cloud-error.ts";
import type { Collection } from "../collection.ts";
import { labelFingerprint } from "../labels.ts";
import { link, parseBody, referenceKey } from "../resource.ts";
import { identify, type Write } from "../write.ts";
import { type Snapshot, snapshotBody } from "./snapshot.ts";

/** Snapshots are ready as soon as they exist, and outlive their disks. */
export const snapshots: Collection<Snapshot> = {
  name: "snapshots",
  kind: "compute#snapshot",
  level: "global",
  table: (store) => store.snapshots,
  create: (write, body) => {
    const request = parseBody(snapshotBody, body);
    const key = referenceKey("resource.sourceDisk", request.sourceDisk, write.place.project);
    const disk = write.store.disks.get(key);
    if (disk === undefined) throw notFound(key);
    const source = { sourceDisk: link(key), sourceDiskId: disk.id, diskSizeGb: String(disk.sizeGb) };
    return { ...request, ...identify(write, "snapshots", request.name), ...source };
  },
  view: (_store, snapshot) => ({ status: "READY", labelFingerprint: labelFingerprint(snapshot) }),
};

/** Returns the fields of a disk of this size that is made from a snapshot. Throws CloudError: 400, 404. */
export function fromSnapshot(
  { store, place }: Write,
  reference: string,
  sizeGb: number,
): { readonly sourceSnapshot: string; readonly sourceSnapshotId: string } {
  const key = referenceKey("resource.sourceSnapshot", reference, place.project);
  const snapshot = store.snapshots.get(key);
  if (snapshot === undefined) throw notFound(key);
  if (sizeGb < Number(snapshot.diskSizeGb))
    throw invalid("resource.sizeGb", String(sizeGb), "Requested disk size cannot be smaller than the snapshot size.");
  return { sourceSnapshot: link(key), sourceSnapshotId: snapshot.id };
}
