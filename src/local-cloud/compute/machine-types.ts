import { hasGpus } from "../../cluster/file/machine-series.ts";
import { invalid } from "../cloud-error.ts";

/**
 * Machine types of Compute Engine. The older and the general series are listed with their sizes; of the others only the form is
 * known. Every zone has all of them.
 */
const usual = "(standard|highmem|highcpu)";
const catalogue = new RegExp(
  `^(${[
    `e2-(micro|small|medium|${usual}-(2|4|8|16)|(standard|highcpu)-32|custom-(micro|small|medium)-\\d+)`,
    `f1-micro|g1-small|n1-(standard-1|${usual}-(2|4|8|16|32|64|96)|(ultra|mega)mem-\\d+)`,
    `n2d?-${usual}-(2|4|8|16|32|48|64|80|96|128)|n2d-${usual}-224|n4-${usual}-(2|4|8|16|32|48|64|80)`,
    "t2[ad]-standard-(1|2|4|8|16|32|48)|t2d-standard-60|c2-standard-(4|8|16|30|60)",
    `c2d-${usual}-(2|4|8|16|32|56|112)|g2-standard-(4|8|12|16|24|32|48|96)`,
    "((e2|n1|n2d?|n4[ad]?|g2)-)?custom-\\d+-\\d+(-ext)?",
    `(c3d?|c4[ad]?|n4[ad]|g4|h3|h4d|z3)-${usual}-\\d+(-(standard|high)?lssd)?(-metal)?`,
    "m[1-4]-(ultra|mega|hyper)mem-\\d+|x4-[a-z0-9-]+-metal|(a[234]|a4x)-(high|mega|ultra|edge|max)gpu-\\d+g",
  ].join("|")})$`,
);

/** True if Compute Engine has a machine type of this name. */
export function isMachineType(name: string): boolean {
  return catalogue.test(name);
}

/** Returns the CPUs that a machine type's name says. Those with GPUs in their names have at least 12 for each. */
export function cpusOf(machineType: string): number {
  if (/^[fg]1-/.test(machineType)) return 1;
  const [, count, gpus] = /^[a-z0-9]+-(?:(?!micro|small|medium)[a-z]+-)*([0-9]+)(g$)?/.exec(machineType) ?? [];
  return count === undefined ? 2 : Number(count) * (gpus ? 12 : 1);
}

/** Refuses a machine type that does not exist, and live migration, the default, for one with GPUs. */
export function requireRunnable(
  field: string,
  machineType: string,
  scheduling: Readonly<Record<string, unknown>>,
): void {
  if (!isMachineType(machineType))
    throw invalid(`${field}.machineType`, machineType, `Machine type with name '${machineType}' does not exist.`);
  const maintenance = scheduling["onHostMaintenance"] ?? (scheduling["preemptible"] ? "TERMINATE" : "MIGRATE");
  if (hasGpus(machineType) && maintenance !== "TERMINATE")
    throw invalid(
      `${field}.scheduling.onHostMaintenance`,
      maintenance,
      "Instances with guest accelerators do not support live migration.",
    );
}
