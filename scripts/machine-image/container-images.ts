import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { addOnImages } from "../../src/addons/addons.ts";
import { ETCD_VERSION, KUBERNETES_VERSION } from "../kubernetes/programs.ts";
import type { Releases } from "../kubernetes/releases.ts";
import { run } from "./run.ts";

/** What an image consists of that a program of ours is in the place of. */
interface Content {
  readonly programs: readonly string[];
  /** The folder in which they are; by default the root. */
  readonly folder?: string;
  readonly entrypoint?: readonly string[];
  /** Whether the programs need others: then Debian is below them. */
  readonly withDebian?: true;
  /** A folder with more of its files. */
  readonly files?: string;
  /** Whether the image is left out where its programs were not built. */
  readonly optional?: true;
}

const cloudAddOn = (program: string): Content => ({ programs: [program], entrypoint: [`/${program}`], optional: true });

const contents: Readonly<Record<string, Content>> = {
  etcd: { programs: ["etcd", "etcdctl", "etcdutl"] },
  "kube-apiserver": { programs: ["kube-apiserver"] },
  "kube-controller-manager": { programs: ["kube-controller-manager"] },
  "kube-scheduler": { programs: ["kube-scheduler"] },
  "kube-proxy": { programs: ["kube-proxy"], folder: "usr/local/bin", withDebian: true },
  coredns: { programs: ["coredns"], entrypoint: ["/coredns"] },
  "metrics-server": { programs: ["metrics-server"], entrypoint: ["/metrics-server"] },
  pause: { programs: ["catatonit"], entrypoint: ["/catatonit", "-P"] },
  flannel: { programs: ["flanneld"], folder: "opt/bin", withDebian: true },
  "flannel-cni-plugin": { programs: ["flannel"], withDebian: true },
  "cloud-controller-manager": cloudAddOn("cloud-controller-manager"),
  "cluster-autoscaler": cloudAddOn("cluster-autoscaler"),
  "csi-attacher": cloudAddOn("csi-attacher"),
  "csi-node-driver-registrar": cloudAddOn("csi-node-driver-registrar"),
  "csi-provisioner": cloudAddOn("csi-provisioner"),
  "csi-resizer": cloudAddOn("csi-resizer"),
  "csi-snapshotter": cloudAddOn("csi-snapshotter"),
  "snapshot-controller": cloudAddOn("snapshot-controller"),
  velero: { ...cloudAddOn("velero"), withDebian: true },
  "velero-plugin-for-gcp": {
    programs: ["cp-plugin", "velero-plugin-for-gcp"],
    entrypoint: ["/cp-plugin", "/velero-plugin-for-gcp", "/target/velero-plugin-for-gcp"],
    optional: true,
  },
  "gcp-compute-persistent-disk-csi-driver": {
    ...cloudAddOn("gce-pd-csi-driver"),
    withDebian: true,
    files: join(import.meta.dirname, "disk-driver"),
  },
  debian: { programs: [], withDebian: true },
};

/** The image of the pods that tests run. */
export const debianImage = "quorate.test/debian:12";

/** The images of examples/charts/velero.yaml. */
const veleroImages = ["docker.io/velero/velero:v1.18.3", "docker.io/velero/velero-plugin-for-gcp:v1.14.2"];

/**
 * Makes the images that kubeadm, containerd and the add-ons ask for, of programs in these folders, and lets the containerd of an image
 * of Debian take them in.
 */
export async function makeContainerImages(
  image: string,
  folders: readonly string[],
  releases: Releases = {},
): Promise<void> {
  const names = await imagesOf(KUBERNETES_VERSION, join(image, "root/usr/bin"));
  for (const [version, folder] of Object.entries(releases)) names.push(...(await imagesOf(version, folder)));
  const own = join(image, "root/usr/bin");
  const sandbox = /sandbox_image = "(.+)"/.exec(await run([join(own, "containerd"), "config", "default"]))?.[1];
  const others = [sandbox ?? "", `gcr.io/etcd-development/etcd:v${ETCD_VERSION}`, debianImage];
  const pinned = imagesOfAddOns(folders).map((name) => name.split("@") as [string, string?]);
  const tags = new Set([...names, ...others, ...pinned.map(([tag]) => tag)]);
  const draft = join(image, "images");
  await mkdir(draft);
  const digests = new Map<string, string>();
  const layer = async (name: string, ...files: readonly string[]) => {
    await run(["tar", "--create", "--file", join(draft, name), ...same, ...files]);
    digests.set(
      name,
      `sha256:${createHash("sha256")
        .update(await readFile(join(draft, name)))
        .digest("hex")}`,
    );
  };
  const same = ["--mtime=@0", "--owner=0", "--group=0", "--numeric-owner", "--sort=name"];
  await layer("debian.tar", "-C", join(image, "root"), ".");
  const manifest = [];
  // An image whose tag is one of the releases is made of that release's programs.
  const releaseOf = (tag: string) => releases[tag.replace(/.*:v/, "")];
  for (const [name, repoTags] of Map.groupBy(tags, (tag) =>
    releaseOf(tag) ? basename(tag).replace(":", "-") : shortName(tag),
  )) {
    const [first = ""] = repoTags;
    const content = contents[shortName(first)];
    if (content === undefined) throw new Error(`nobody knows what is in the image ${name}`);
    // Other releases may be conda-forge's builds, which need Debian's dynamic loader.
    const { programs, folder = ".", entrypoint = [], withDebian = releaseOf(first) !== undefined } = content;
    const layers = withDebian ? ["debian.tar"] : [];
    if (programs.length > 0) {
      const files = programs.flatMap((program) => [
        "-C",
        folderWith(program, [releaseOf(first) ?? [], folders, own].flat()),
        program,
      ]);
      await layer(
        `${name}.tar`,
        `--transform=s,^,${folder}/,`,
        ...files,
        ...(content.files ? ["-C", content.files, "."] : []),
      );
      layers.push(`${name}.tar`);
    }
    const about = {
      architecture: process.arch === "x64" ? "amd64" : process.arch,
      os: "linux",
      config: { Env: ["PATH=/usr/sbin:/usr/bin:/"], Entrypoint: entrypoint },
      rootfs: { type: "layers", diff_ids: layers.map((each) => digests.get(each)) },
    };
    await writeFile(join(draft, `${name}.json`), JSON.stringify(about));
    manifest.push({ Config: `${name}.json`, RepoTags: repoTags, Layers: layers });
  }
  await writeFile(join(draft, "manifest.json"), JSON.stringify(manifest));
  // Whoever names a digest gets the program all the same.
  const aliases = pinned.map(([tag, digest]) => (digest ? `${tag} ${tag.replace(/:[^:]*$/, "")}@${digest}\n` : ""));
  await writeFile(join(draft, "aliases"), aliases.join(""));
  await run([join(import.meta.dirname, "import-images.sh"), draft, join(image, "containerd"), own]);
  await rm(draft, { recursive: true });
}

async function imagesOf(version: string, folder: string): Promise<string[]> {
  if (version.startsWith("3.")) return [`gcr.io/etcd-development/etcd:v${version}`];
  const listed = await run([join(folder, "kubeadm"), "config", "images", "list", "--kubernetes-version", version]);
  return listed.trim().split("\n");
}

/** The images of add-ons that are made of the programs in these folders. */
export function imagesOfAddOns(folders: readonly string[]): readonly string[] {
  return [...addOnImages, ...veleroImages].filter((image) => {
    const { optional, programs = [] } = contents[shortName(image)] ?? {};
    return !optional || programs.every((program) => folders.some((each) => existsSync(join(each, program))));
  });
}

function shortName(image: string): string {
  return basename(image).replace(/:.*/, "");
}

function folderWith(program: string, folders: readonly string[]): string {
  const folder = folders.find((each) => existsSync(join(each, program)));
  if (folder === undefined) throw new Error(`there is no program ${program}`);
  return folder;
}
