import { stringify } from "yaml";
import { ClusterAccess } from "../adapters/cluster-access.ts";
import { diagnosticsOf, readClusterFile, specOf } from "../adapters/cluster-files.ts";
import { thisUser } from "../adapters/system.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { hasErrors } from "../cluster/diagnostic.ts";
import { apiEndpoint, internalAddress } from "../topology/cluster-metadata.ts";
import { gceName } from "../topology/names.ts";
import { existingCluster } from "../workflow/existing-cluster.ts";
import { RunError } from "../workflow/run-error.ts";
import { storedResources } from "../workflow/stored-resources.ts";
import type { ExitCode } from "./exit.ts";
import { type Screen, tellDiagnostics } from "./screen.ts";

export interface KubeconfigOptions {
  /** Whoever runs this where nothing is said. */
  readonly user?: string;
  /** Whole hours that the certificate is valid for. */
  readonly hours: number;
  /** For clients inside the cluster's network, where the endpoint has an address of its own there. */
  readonly internal?: boolean;
}

/** kubeadm binds this group to cluster-admin: taking the binding away takes every such certificate's rights. */
const administrators = "kubeadm:cluster-admins";
const hourMs = 3_600_000;

/**
 * `quorate kubeconfig` (C10): prints a kubeconfig for the cluster's endpoint with a client certificate that ends soon.
 * Whoever may read the cluster's CA secret may have one; nothing is asked of the instances, and nothing is kept.
 */
export async function kubeconfig(path: string, options: KubeconfigOptions, screen: Screen): Promise<ExitCode> {
  const file = await readClusterFile(path);
  tellDiagnostics(screen, diagnosticsOf([file]), [file]);
  if (hasErrors(file.diagnostics)) return 1;
  const spec = specOf(file);
  const access = new ClusterAccess(process.env, process.cwd());
  const storage = access.storage(spec);
  await existingCluster(storage, spec, path);
  const resources = await storedResources(storage);
  const inside = options.internal === true ? internalAddress(resources) : undefined;
  if (options.internal === true && inside === undefined)
    throw new RunError(
      "refused",
      `The endpoint of ${spec.name} has no internal address`,
      "Set spec.endpoint.internalAddress: true and apply the file, or leave out --internal",
    );
  const found = apiEndpoint(resources);
  const endpoint = found && { address: inside ?? found.address, port: found.port };
  const secret = await access.firstSecretVersion(spec, gceName.secret(spec.name, "ca"));
  if (endpoint === undefined || secret === undefined) throw notThere(spec, path);
  const { "ca.crt": certificate, "ca.key": key } = authorityIn(secret, spec);
  const { issueClientCertificate } = await import("../adapters/client-certificate.ts");
  const issued = await issueClientCertificate(
    { certificate, key },
    { user: options.user ?? thisUser(), groups: [administrators] },
    Date.now(),
    options.hours * hourMs,
  );
  screen.print(kubeconfigText(spec, endpoint, certificate, issued));
  return 0;
}

function authorityIn(secret: string, spec: ClusterSpec): { "ca.crt": string; "ca.key": string } {
  try {
    const files = JSON.parse(secret);
    if (typeof files["ca.crt"] === "string" && typeof files["ca.key"] === "string") return files;
  } catch {
    // Said below: what a secret holds is not for error messages.
  }
  if (secret.startsWith("simulated "))
    throw new RunError(
      "unusable-state",
      `The replicas of ${spec.name} are simulated by the local cloud, so there is no API server to connect to`,
      "For replicas with real API servers, use Linux and root: quorate local stop, then quorate local start --driver namespaces",
    );
  throw new RunError(
    "unusable-state",
    `The secret ${gceName.secret(spec.name, "ca")} does not hold a cluster's certificate authority`,
    "Check whether a version was added to the secret by hand",
  );
}

function notThere({ name }: ClusterSpec, path: string): RunError {
  return new RunError(
    "half-created",
    `The cluster ${name} has no endpoint or no certificate authority yet`,
    `\`quorate apply ${path}\` finishes the creation`,
  );
}

function kubeconfigText(
  { name, project }: ClusterSpec,
  { address, port }: { readonly address: string; readonly port: number },
  authority: string,
  issued: { certificate: string; key: string },
): string {
  const base64 = (text: string) => Buffer.from(text).toString("base64");
  const cluster = `${project}/${name}`;
  return stringify({
    apiVersion: "v1",
    kind: "Config",
    clusters: [
      {
        name: cluster,
        cluster: {
          server: `https://${address}:${port}`,
          "certificate-authority-data": base64(authority),
        },
      },
    ],
    users: [
      {
        name: cluster,
        user: {
          "client-certificate-data": base64(issued.certificate),
          "client-key-data": base64(issued.key),
        },
      },
    ],
    contexts: [{ name: cluster, context: { cluster, user: cluster } }],
    "current-context": cluster,
  });
}
