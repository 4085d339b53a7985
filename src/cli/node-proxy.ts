import { diagnosticsOf, readClusterFile, specOf } from "../adapters/cluster-files.ts";
import { type NodeProxyProgramName, nodeProxyPrograms, nodeProxyScript } from "../bootstrap/node-proxy.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { hasErrors } from "../cluster/diagnostic.ts";
import { nodeProxyConfiguration } from "../report/balancer/node-proxy.ts";
import { RunError } from "../workflow/run-error.ts";
import type { ExitCode } from "./exit.ts";
import { waysTo } from "./replica-servers.ts";
import { type Screen, tellDiagnostics } from "./screen.ts";

export interface NodeProxyOptions {
  readonly with: NodeProxyProgramName;
}

/** `quorate node-proxy` (B2e, B2f): a script by which a node reaches all API servers with nobody in between. Reads Terraform's state. */
export async function nodeProxy(path: string, options: NodeProxyOptions, screen: Screen): Promise<ExitCode> {
  const file = await readClusterFile(path);
  tellDiagnostics(screen, diagnosticsOf([file]), [file]);
  if (hasErrors(file.diagnostics)) return 1;
  const spec = specOf(file);
  const program = options.with;
  const { address } = nodeProxyPrograms[program];
  requireName(spec, address, path);
  const { servers, endpoint } = await waysTo(spec, path);
  const proxy = { cluster: spec.name, program, port: spec.endpoint.port };
  const configure = nodeProxyConfiguration({ ...proxy, address });
  screen.print(nodeProxyScript({ ...proxy, endpoint, servers: servers.map(({ host }) => host), configure }));
  return 0;
}

/** Certificates are always valid for 127.0.0.1. */
function requireName({ name, endpoint }: ClusterSpec, address: string, path: string): void {
  if (address === "127.0.0.1" || endpoint.extraSans.includes(address)) return;
  throw new RunError(
    "refused",
    `The certificates of ${name} are not valid for ${address}, the proxy's address on each node`,
    `Add ${address} to spec.endpoint.extraSans in ${path}, and apply the file`,
  );
}
