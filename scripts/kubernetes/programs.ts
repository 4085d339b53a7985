import { mkdir, readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import { etcdVersion } from "../../src/topology/desired.ts";
import { buildOnce } from "../go/build-once.ts";
import { goBuild } from "../go/go-build.ts";
import { goSources } from "../go/go-sources.ts";
import { findGo, requiredGoVersion } from "../go/go-toolchain.ts";

/** The versions that modules beside this file are. etcd's is the one that new clusters run. */
export const KUBERNETES_VERSION = "1.36.3";
export const ETCD_VERSION = etcdVersion;
/** The versions that the lab can upgrade to. */
export const NEXT_KUBERNETES_VERSION = "1.37.3";
export const NEXT_ETCD_VERSION = "3.7.5";

interface Module {
  readonly what: string;
  readonly directory: string;
  readonly packages: readonly string[];
  readonly flags: readonly string[];
  readonly cgo?: boolean;
  readonly tests?: boolean;
  /** What its own build calls programs, by the names of their packages. */
  readonly named?: Readonly<Record<string, string>>;
}

const etcd: Module = {
  what: `etcd ${ETCD_VERSION}`,
  directory: join(import.meta.dirname, "etcd"),
  packages: ["server", "etcdctl", "etcdutl"].map((program) => `go.etcd.io/etcd/${program}/v3`),
  flags: ["-trimpath", "-ldflags", "-s -w"],
  named: { server: "etcd" },
};

const kubernetes = (...programs: readonly string[]): Module => ({
  what: `Kubernetes ${KUBERNETES_VERSION}`,
  directory: join(import.meta.dirname, "kubernetes"),
  packages: programs.map((program) => `k8s.io/kubernetes/cmd/${program}`),
  flags: ["-trimpath", "-ldflags", `-s -w ${versionFlags(KUBERNETES_VERSION)}`],
});

const nextKubernetes: Module = {
  what: `Kubernetes ${NEXT_KUBERNETES_VERSION}`,
  directory: join(import.meta.dirname, "next-kubernetes"),
  packages: ["tool"],
  flags: ["-trimpath", "-ldflags", `-s -w ${versionFlags(NEXT_KUBERNETES_VERSION)}`],
};

const nextEtcd: Module = {
  ...etcd,
  what: `etcd ${NEXT_ETCD_VERSION}`,
  directory: join(import.meta.dirname, "next-etcd"),
  packages: ["tool"],
};

const coreDns: Module = {
  what: "CoreDNS",
  directory: join(import.meta.dirname, "coredns"),
  packages: ["quorate.test/coredns"],
  flags: ["-trimpath", "-ldflags", "-s -w"],
};

const metricsServer: Module = {
  what: "metrics-server",
  directory: join(import.meta.dirname, "metrics-server"),
  packages: ["sigs.k8s.io/metrics-server/cmd/metrics-server"],
  flags: ["-trimpath", "-ldflags", "-s -w"],
};

const flannel: readonly Module[] = [
  {
    what: "Flannel",
    directory: join(import.meta.dirname, "flannel"),
    packages: ["github.com/flannel-io/flannel"],
    named: { flannel: "flanneld" },
    flags: ["-trimpath", "-tags", "netgo osusergo", "-ldflags", '-s -w -extldflags "-static"'],
    cgo: true,
  },
  {
    what: "Flannel's plugin",
    directory: join(import.meta.dirname, "flannel-plugin"),
    packages: ["github.com/containernetworking/plugins/plugins/meta/flannel"],
    flags: ["-trimpath", "-ldflags", "-s -w"],
  },
];

const helm: Module = {
  what: "Helm",
  directory: join(import.meta.dirname, "helm"),
  packages: ["helm.sh/helm/v4/cmd/helm"],
  flags: ["-trimpath", "-ldflags", "-s -w"],
};

const containerd: Module = {
  what: "containerd",
  directory: join(import.meta.dirname, "containerd"),
  packages: ["tool"],
  flags: ["-trimpath", "-tags", "no_btrfs no_devmapper no_zfs", "-ldflags", "-s -w"],
};

const cloudAddOns: Module = {
  what: "the cloud controller manager and the CSI driver",
  directory: join(import.meta.dirname, "cloud-add-ons"),
  packages: ["tool", "./..."],
  flags: ["-trimpath", "-ldflags", "-s -w -X main.version=lab"],
};

const snapshots: Module = {
  what: "the snapshot controller and Velero",
  directory: join(import.meta.dirname, "snapshots"),
  packages: ["tool"],
  flags: ["-trimpath", "-ldflags", "-s -w"],
};

/** The Go module that pins Kubernetes' conformance tests and the programs of their images. */
export const conformanceModule = join(import.meta.dirname, "conformance");

const conformance: readonly Module[] = [
  { ...kubernetes(), what: "Ginkgo and the programs of test images", directory: conformanceModule, packages: ["tool"] },
  {
    ...kubernetes(),
    what: "Kubernetes' end-to-end tests",
    directory: conformanceModule,
    packages: ["k8s.io/kubernetes/test/e2e"],
    tests: true,
  },
];

interface Options {
  log(line: string): void;
}

/**
 * The folder with etcd, etcdctl, etcdutl, kubeadm, kube-apiserver, kube-controller-manager, kube-scheduler and kubectl:
 * built once from their Go modules into the user's cache (about six minutes on two cores), at once ever after.
 * Throws BuildError.
 */
export async function ensureKubernetes({ log }: Options): Promise<string> {
  const programs = ["kubeadm", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl"];
  return ensurePrograms("kubernetes", [etcd, kubernetes(...programs)], log);
}

/** The folder with kubelet and kube-proxy, built in the same way. Throws BuildError. */
export async function ensureNodePrograms({ log }: Options): Promise<string> {
  return ensurePrograms("kubelet", [kubernetes("kubelet", "kube-proxy")], log);
}

/** Returns the folder with all programs of the next Kubernetes, built in the same way. Throws BuildError. */
export async function ensureNextKubernetes({ log }: Options): Promise<string> {
  return ensurePrograms("next-kubernetes", [nextKubernetes], log);
}

/** Returns the folder with the next etcd and its etcdutl, built in the same way. Throws BuildError. */
export async function ensureNextEtcd({ log }: Options): Promise<string> {
  return ensurePrograms("next-etcd", [nextEtcd], log);
}

/** The folder with helm, of the version that replicas download, built in the same way. Throws BuildError. */
export async function ensureHelm({ log }: Options): Promise<string> {
  return ensurePrograms("helm", [helm], log);
}

/** Returns the folder with containerd, its shim and ctr, of the version that instances download. Throws BuildError. */
export async function ensureContainerd({ log }: Options): Promise<string> {
  return ensurePrograms("containerd", [containerd], log);
}

/** The folder with flanneld and its plugin for the kubelet, flannel: built in the same way within five minutes. Throws BuildError. */
export async function ensureFlannel({ log }: Options): Promise<string> {
  return ensurePrograms("flannel", flannel, log);
}

/** The folder with metrics-server, built in the same way within three minutes. Throws BuildError. */
export async function ensureMetricsServer({ log }: Options): Promise<string> {
  return ensurePrograms("metrics-server", [metricsServer], log);
}

/** The folder with coredns, which answers the names of pods, built in the same way within two minutes. Throws BuildError. */
export async function ensureCoreDns({ log }: Options): Promise<string> {
  return ensurePrograms("coredns", [coreDns], log);
}

/** The folder with the programs of the add-ons that call Google, built in the same way within 15 minutes. Throws BuildError. */
export async function ensureCloudAddOns({ log }: Options): Promise<string> {
  return ensurePrograms("cloud-add-ons", [cloudAddOns], log);
}

/** Returns the folder with the snapshot controller, its sidecar, Velero and Velero's plugin, built in the same way. Throws BuildError. */
export async function ensureSnapshotPrograms({ log }: Options): Promise<string> {
  return ensurePrograms("snapshots", [snapshots], log);
}

/** Returns the folder with e2e.test, ginkgo and the programs of the tests' images, built in the same way. Throws BuildError. */
export async function ensureConformancePrograms({ log }: Options): Promise<string> {
  return ensurePrograms("conformance", conformance, log);
}

async function ensurePrograms(kind: string, modules: readonly Module[], log: Options["log"]): Promise<string> {
  const whole = modules.map(({ what }) => what).join(" and ");
  const sources = await Promise.all(
    modules.map(async ({ directory, flags, packages }) => {
      const [goMod, goSum] = await Promise.all(
        ["go.mod", "go.sum"].map((file) => readFile(join(directory, file), "utf8")),
      );
      return { goMod: goMod ?? "", goSum, flags, packages, ...(await goSources(directory)) };
    }),
  );
  const go = await findGo(requiredGoVersion(sources.map(({ goMod }) => goMod).join("\n")), whole);
  const home = await buildOnce({
    what: whole,
    kind,
    inputs: [sources, go],
    log,
    build: async (draft) => {
      log(`building ${whole} with ${go.version}: once, some minutes`);
      const bin = join(draft, "bin");
      await mkdir(bin);
      for (const { what, directory, packages, flags, cgo, tests, named } of modules) {
        await goBuild({ what, moduleDirectory: directory, packages, output: `${bin}/`, flags, cgo, tests, log });
        for (const [from, to] of Object.entries(named ?? {})) await rename(join(bin, from), join(bin, to));
      }
    },
  });
  return join(home, "bin");
}

/** What Kubernetes' own build tells its programs of themselves; constant, so that builds are the same everywhere. */
function versionFlags(version: string): string {
  const [major, minor] = version.split(".");
  const values = {
    gitVersion: `v${version}`,
    gitMajor: major,
    gitMinor: minor,
    gitTreeState: "clean",
    gitCommit: "0".repeat(40),
    buildDate: "2026-01-01T00:00:00Z",
  };
  const packages = ["k8s.io/component-base/version", "k8s.io/client-go/pkg/version"];
  return packages
    .flatMap((name) => Object.entries(values).map(([variable, value]) => `-X ${name}.${variable}=${value}`))
    .join(" ");
}
