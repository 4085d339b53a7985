import * as z from "zod";
import { labels, type Resource, resourceName } from "../resource.ts";

export const snapshotBody = z.looseObject({ name: resourceName, sourceDisk: z.string(), labels: labels.optional() });

/** A snapshot of a persistent disk. `sourceDisk` is a link. */
export type Snapshot = z.output<typeof snapshotBody> &
  Resource & { readonly sourceDiskId: string; readonly diskSizeGb: string };
