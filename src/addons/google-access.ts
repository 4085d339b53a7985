import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { federationOf, type Grantee, googleAccount } from "../cluster/grants.ts";
import type { Manifest } from "./addon.ts";

const folder = "/var/run/google";
const certificates = "/etc/ssl/certs";

/**
 * What an add-on needs to call Google as an account of its own, without a key and without the metadata server. By the annotation of
 * `account`, replicas know to hold back all else until Google accepts it (`quorate/agent/grants.py`).
 * `settings`: the section `global` of the file at `cloudConfig`, which Google's controllers read.
 */
export function googleAccess(spec: ClusterSpec, name: Grantee, settings: Readonly<Record<string, string>>) {
  const { pool, provider, audience } = federationOf(spec);
  const metadata = { name, namespace: "kube-system" };
  const grant = { account: googleAccount(spec, name).email, pool, provider, audience, token: `${folder}/token` };
  const annotations = { "quorate.dev/grant": JSON.stringify(grant) };
  const lines = Object.entries({ "project-id": spec.project, ...settings }).map(
    ([key, value]) => `${key} = ${value}\n`,
  );
  const sources = [
    { serviceAccountToken: { path: "token", audience, expirationSeconds: 3600 } },
    { configMap: { name } },
    // Replicas write it: it has the project's number, which no cluster file knows.
    { configMap: { name: `${name}-credentials` } },
  ];
  const manifests: readonly Manifest[] = [
    { apiVersion: "v1", kind: "ServiceAccount", metadata: { ...metadata, annotations } },
    { apiVersion: "v1", kind: "ConfigMap", metadata, data: { "gce.conf": `[global]\n${lines.join("")}` } },
  ];
  return {
    manifests,
    cloudConfig: `${folder}/gce.conf`,
    container: {
      env: [{ name: "GOOGLE_APPLICATION_CREDENTIALS", value: `${folder}/credentials.json` }],
      volumeMounts: [
        { name: "google", mountPath: folder, readOnly: true },
        { name: "certificates", mountPath: certificates, readOnly: true },
      ],
    },
    pod: {
      serviceAccountName: name,
      // Google's names are all that it asks for.
      dnsPolicy: "Default",
      volumes: [
        { name: "google", projected: { sources } },
        // As kubeadm's pods, it trusts whom the replica trusts.
        { name: "certificates", hostPath: { path: certificates, type: "Directory" } },
      ],
    },
  };
}

/** Controllers ask the metadata server for the region unless they are given a zone of it. Each region has this one. */
export function anyZone({ region }: ClusterSpec): string {
  return `${region}-b`;
}
