import releases from "../../bootstrap/instance/quorate/install/releases.json" with { type: "json" };
import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import { kubernetesReleases, minorOf, nodeVersion } from "../../cluster/releases/releases.ts";
import { desiredControlPlane } from "../../constructs/desired.ts";
import { withMonitoringChart } from "../../monitoring/stack.ts";
import { allInstances } from "../../topology/fleet.ts";
import { sorted } from "../../topology/sorted.ts";
import type { Topology } from "../../topology/topology.ts";

/** One thing that instances fetch. */
export interface Fetched {
  readonly kind: "file" | "apt" | "image" | "chart";
  /** Where its publisher has it. */
  readonly source: string;
  /** Where a mirror must have it, below the mirror's URL. Absent for a chart, whose own URL can name a mirror. */
  readonly path?: string;
  /** Its checksum, the suites of an apt repository, or a chart's version. */
  readonly detail?: string;
}

/** Returns all that new instances of the cluster fetch, except the images of charts. */
export function mirrorContents(spec: ClusterSpec): readonly Fetched[] {
  const topology = desiredControlPlane(spec);
  const families = sorted([...allInstances(topology), ...(topology.pools ?? [])].map(({ image }) => image));
  return [
    ...downloads(spec, topology, families).flatMap((path) => files(path, spec)),
    ...repositories(families),
    ...images(spec, topology),
    ...withMonitoringChart(spec).addons.charts.map(
      ({ chart, version }): Fetched => ({ kind: "chart", source: chart, detail: version }),
    ),
  ];
}

function downloads(spec: ClusterSpec, { replicas }: Topology, families: readonly string[]): readonly string[] {
  const { helm, ...everywhere } = releases.programs;
  const paths = (program: { readonly path: string; readonly version?: string }, on: readonly string[]) =>
    on.map((family) =>
      program.path
        .replaceAll("{version}", program.version ?? nodeVersion(spec))
        .replaceAll("{arch}", family.endsWith("-arm64") ? "arm64" : "amd64"),
    );
  const runHelm = replicas.filter(({ charts }) => charts !== undefined).map(({ image }) => image);
  return sorted([
    ...Object.values(everywhere).flatMap((program) => paths(program, families)),
    // It renders the manifests of a control plane that is ahead of its kubelets.
    ...paths({ ...everywhere.kubeadm, version: spec.kubernetesVersion }, families),
    ...paths(helm, runHelm),
  ]);
}

/** A download without a known checksum needs its publisher's checksum file beside it. */
function files(path: string, { mirrors }: ClusterSpec): readonly Fetched[] {
  const pins: Readonly<Record<string, string>> = releases.sha256;
  const checksum = mirrors?.checksums?.[path] ?? (pins[path] && `sha256:${pins[path]}`);
  const file = (name: string) => ({ kind: "file", source: `https://${name}`, path: name }) as const;
  return checksum ? [{ ...file(path), detail: checksum }] : [file(path), file(`${path}.sha256`)];
}

function repositories(families: readonly string[]): readonly Fetched[] {
  const apt: Readonly<Record<string, { repositories: Record<string, readonly string[]> }>> = releases.apt;
  const suites = new Map(families.flatMap((family) => Object.entries(apt[family]?.repositories ?? {})));
  return [...suites].map(([path, names]) => ({ kind: "apt", source: `http://${path}`, path, detail: names.join() }));
}

function images(spec: ClusterSpec, topology: Topology): readonly Fetched[] {
  const { coredns, pause } = kubernetesReleases[minorOf(nodeVersion(spec))];
  const components = ["apiserver", "controller-manager", "scheduler", "proxy"];
  const ofKubeadm = [
    ...components.map((component) => `kube-${component}:v${nodeVersion(spec)}`),
    ...components.slice(0, -1).map((component) => `kube-${component}:v${spec.kubernetesVersion}`),
    `coredns/coredns:${coredns}`,
    `pause:${pause}`,
  ];
  const names = ofKubeadm.map((name) => `registry.k8s.io/${name}`);
  for (const { etcdVersion, addOns = "{}" } of allInstances(topology)) {
    if (etcdVersion !== undefined) names.push(`gcr.io/etcd-development/etcd:v${etcdVersion}`);
    JSON.parse(addOns, (key, value) => {
      if (key === "image" && typeof value === "string") names.push(value);
      return value;
    });
  }
  return sorted(names).map((name) => {
    const [tagged = "", digest] = name.split("@");
    const path = tagged.slice(tagged.indexOf("/") + 1);
    // A copy is made by digest. Not every tool accepts a tag beside it.
    const source = digest === undefined ? tagged : `${tagged.replace(/:[^:]*$/, "")}@${digest}`;
    return { kind: "image", source, path, ...(digest && { detail: digest }) };
  });
}
