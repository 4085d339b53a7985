import { volumeLabel } from "../../cluster/grants.ts";
import { resourceType } from "../names.ts";
import { type Attributes, baseName } from "../resource.ts";
import { describedAs, type Located, located } from "./located.ts";

/** Terraform's types of their disks. */
export const volumeType = { zone: resourceType.disk, region: "google_compute_region_disk" } as const;

/** The disk of a PersistentVolume. */
export interface Volume extends Required<Located> {
  /** Terraform's, once it is imported. */
  readonly address: string;
  /** For people: "shop/db (pvc-1, 10 GB pd-balanced in europe-west1-b)". */
  readonly words: string;
  /** Names of the instances that it is attached to. */
  readonly users: readonly string[];
}

/** Those of the disks, as the API lists them, that the cluster's driver has made; ordered by address. */
export function volumesIn(cluster: string, disks: readonly Attributes[]): readonly Volume[] {
  return disks
    .filter((disk) => disk.map("labels").text(volumeLabel) === cluster)
    .flatMap((disk): Volume[] => {
      const at = located(disk.text("selfLink"));
      if (at?.place === undefined) return [];
      const { name, place } = at;
      const claim = ["namespace", "name"].flatMap(
        (key) => describedAs(disk.text("description"), `created-for/pvc/${key}`) ?? [],
      );
      const facts = `${disk.number("sizeGb")} GB ${baseName(disk.text("type"))} in ${place.name}`;
      const words = claim.length === 2 ? `${claim.join("/")} (${name}, ${facts})` : `${name} (${facts})`;
      const address = `${volumeType[place.level]}.volume_${place.name}_${name}`;
      return [{ ...at, place, address, words, users: disk.texts("users").map(baseName) }];
    })
    .sort((a, b) => (a.address < b.address ? -1 : 1));
}
