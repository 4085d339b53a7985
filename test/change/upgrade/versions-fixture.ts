import { clusterFile, specOf } from "../../../src/adapters/cluster-files.ts";
import type { ClusterSpec } from "../../../src/cluster/cluster-spec.ts";
import { clusterText, type Wanted } from "../../kit/cluster/cluster-text.ts";

/** Reads versions such as `1.37.3/1.36.3 etcd 3.7.5`: after the slash is the emulated one. */
export function versions(text: string): Pick<Wanted, "kubernetesVersion" | "emulatedVersion" | "etcdVersion"> {
  const [kubernetes = "", etcdVersion] = text.split(" etcd ");
  const [kubernetesVersion = "", emulatedVersion] = kubernetes.split("/");
  return { kubernetesVersion, ...(emulatedVersion && { emulatedVersion }), ...(etcdVersion && { etcdVersion }) };
}

/** Returns the spec of three replicas with these versions. */
export function specWith(text: string, more: Partial<Wanted> = {}): ClusterSpec {
  return specOf(clusterFile("prod.yaml", clusterText({ name: "prod", zones: "bcd", ...versions(text), ...more })));
}
