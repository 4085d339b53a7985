import type { GoogleProviderSource } from "../../scripts/ensure-google-provider.ts";
import { volumeType } from "../../src/topology/made/volumes.ts";
import { resourceType } from "../../src/topology/names.ts";

/** Terraform and the provider end before their garbage is in anybody's way; collecting it was a quarter of Terraform's time. */
const rareCollection = { GOGC: "400" };
/** Several tests share the processors: more threads would only look for work. */
const oneThread = { GOMAXPROCS: "1" };
/** Terraform and the provider make a key each whenever it starts, for a socket that only they use. */
const withoutKeys = { TF_DISABLE_PLUGIN_TLS: "1" };
/** The provider writes about each call at length otherwise, which nobody reads and which takes a part of its time. */
const silent = Object.fromEntries(
  ["PROVIDER", "SDK", "SDK_FRAMEWORK", "SDK_HELPER_SCHEMA", "SDK_MUX", "SDK_PROTO"].map((of) => [
    `TF_LOG_${of}`,
    "off",
  ]),
);

/**
 * Environment for programs that run Terraform with the google provider, where it was built here: with the resource types of clusters
 * only, which saves most of the time of a run, or with all of them.
 */
export function providerEnvironment(
  google: GoogleProviderSource,
  types: "of clusters" | "all",
): Record<string, string> {
  const { environment } = types === "of clusters" ? google.lean : google;
  const clusters = { GOOGLE_PROVIDER_RESOURCE_TYPES: [...Object.values(resourceType), volumeType.region].join(",") };
  return {
    ...environment,
    ...clusters,
    ...silent,
    ...rareCollection,
    ...oneThread,
    ...withoutKeys,
    CHECKPOINT_DISABLE: "1",
  };
}
