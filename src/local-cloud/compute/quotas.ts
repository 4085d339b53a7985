import type { Store } from "../store.ts";
import type { Instance } from "./instances/instance.ts";
import { cpusOf } from "./machine-types.ts";
import { placeOf, regionOf } from "./resource.ts";

interface Quota {
  readonly metric: string;
  readonly limit: number;
  readonly usage: number;
}

/** What Google gives a new project, and what a project that is set up has had raised. */
const limits = {
  new: { cpus: 24, allRegions: 32, DISKS_TOTAL_GB: 4096, SSD_TOTAL_GB: 500, STATIC_ADDRESSES: 8 },
  raised: { cpus: 256, allRegions: 1024, DISKS_TOTAL_GB: 40_960, SSD_TOTAL_GB: 20_480, STATIC_ADDRESSES: 64 },
} as const;

/** Series whose CPU quotas a region lists. Those of newer series are only in the Cloud Quotas API. */
const listedSeries = ["a2", "c2", "c2d", "c3", "m1", "m2", "m3", "n2", "n2d", "t2a", "t2d"];

/** Quotas of a region with what the project uses of them. */
export function regionQuotas(store: Store, project: string, region: string): readonly Quota[] {
  const here = ({ key }: { readonly key: string }) =>
    placeOf(key).project === project && regionOf(placeOf(key)) === region;
  const cpus = (series: RegExp) => cpusIn(store, (instance) => here(instance) && series.test(instance.machineType));
  const disks = (types: RegExp) =>
    sum(
      store.disks
        .values()
        .filter((disk) => here(disk) && types.test(disk.type))
        .map(({ sizeGb }) => sizeGb),
    );
  const addresses = store.addresses.values().filter((one) => here(one) && one.addressType === "EXTERNAL");
  const limit = limitOf(store);
  return [
    { metric: "CPUS", limit: limit("cpus"), usage: cpus(/^(custom|e2|f1|g1|g2|n1)-/) },
    ...listedSeries.map((series) => {
      return { metric: `${series.toUpperCase()}_CPUS`, limit: limit("cpus"), usage: cpus(new RegExp(`^${series}-`)) };
    }),
    { metric: "DISKS_TOTAL_GB", limit: limit("DISKS_TOTAL_GB"), usage: disks(/^pd-standard$/) },
    { metric: "SSD_TOTAL_GB", limit: limit("SSD_TOTAL_GB"), usage: disks(/^pd-(ssd|balanced)$/) },
    { metric: "STATIC_ADDRESSES", limit: limit("STATIC_ADDRESSES"), usage: addresses.length },
  ];
}

/** Quotas of a whole project. */
export function projectQuotas(store: Store, project: string): readonly Quota[] {
  const usage = cpusIn(store, ({ key }) => placeOf(key).project === project);
  return [{ metric: "CPUS_ALL_REGIONS", limit: limitOf(store)("allRegions"), usage }];
}

function limitOf({ unlimitedQuotas, newProjects }: Store): (name: keyof typeof limits.new) => number {
  return (name) => (unlimitedQuotas ? -1 : limits[newProjects ? "new" : "raised"][name]);
}

/** Sums the CPUs of instances. Stopped ones take no quota. */
function cpusIn(store: Store, counts: (instance: Instance) => boolean): number {
  const running = store.instances.values().filter((instance) => instance.status === "RUNNING" && counts(instance));
  return sum(running.map(({ machineType }) => cpusOf(machineType)));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
