import { endpoints } from "../google/endpoints.ts";
import { localCloudUrl } from "../terraform/environment.ts";

interface CloudName {
  /** For people, who must not take one cloud for the other: "Google Cloud". */
  readonly name: string;
  /** Whether it is a local one, where nothing costs anything. */
  readonly isLocal: boolean;
}

/** Which cloud Terraform and Quorate speak to with these variables. */
export function cloudName(env: Readonly<Record<string, string | undefined>>): CloudName {
  const { compute } = endpoints(env);
  const { hostname, host } = URL.canParse(compute) ? new URL(compute) : { hostname: compute, host: compute };
  if (localCloudUrl(env) !== undefined) return { name: "LOCAL CLOUD on this machine", isLocal: true };
  return { name: hostname.endsWith(".googleapis.com") ? "Google Cloud" : `the cloud at ${host}`, isLocal: false };
}
