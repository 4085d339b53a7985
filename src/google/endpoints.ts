/** Base addresses of Google's APIs, each ending in a slash. */
export interface Endpoints {
  /** Up to and including `compute/v1/`. */
  readonly compute: string;
  /** Up to and including `storage/v1/`. */
  readonly storage: string;
  /** The host's root, where uploads go to. */
  readonly storageRoot: string;
  /** Without the version. */
  readonly iam: string;
  /** Up to and including `v1/`. */
  readonly secretManager: string;
  /** Without the version. */
  readonly resourceManager: string;
  /** Up to and including `v1/`. */
  readonly serviceUsage: string;
}

/**
 * Where the APIs are: at Google, or where the environment variables say that Terraform's google provider reads, so that
 * Terraform and Quorate always speak to the same cloud. If Compute Engine is a local cloud's, so is every API without a
 * variable: a shell that an earlier release has set up lacks the variables of newer APIs.
 */
export function endpoints(env: Readonly<Record<string, string | undefined>>): Endpoints {
  const compute = env["GOOGLE_COMPUTE_CUSTOM_ENDPOINT"] ?? "https://compute.googleapis.com/compute/v1/";
  const local = /^(http:\/\/127\.0\.0\.1:\d+)\/compute\/v1\/$/.exec(compute)?.[1];
  const origin = (api: string): string => local ?? `https://${api}.googleapis.com`;
  const storage =
    env["GOOGLE_BACKEND_STORAGE_CUSTOM_ENDPOINT"] ??
    env["GOOGLE_STORAGE_CUSTOM_ENDPOINT"] ??
    `${origin("storage")}/storage/v1/`;
  return {
    compute,
    storage,
    storageRoot: new URL("/", storage).href,
    iam: env["GOOGLE_IAM_CUSTOM_ENDPOINT"] ?? `${origin("iam")}/`,
    secretManager: env["GOOGLE_SECRET_MANAGER_CUSTOM_ENDPOINT"] ?? `${origin("secretmanager")}/v1/`,
    resourceManager: env["GOOGLE_RESOURCE_MANAGER_CUSTOM_ENDPOINT"] ?? `${origin("cloudresourcemanager")}/`,
    serviceUsage: env["GOOGLE_SERVICE_USAGE_CUSTOM_ENDPOINT"] ?? `${origin("serviceusage")}/v1/`,
  };
}
