import { readdir, readFile, symlink } from "node:fs/promises";
import { join } from "node:path";
import { buildOnce } from "../go/build-once.ts";
import {
  ensureCoreDns,
  ensureFlannel,
  ensureKubernetes,
  ensureMetricsServer,
  ensureNodePrograms,
} from "../kubernetes/programs.ts";
import type { Releases } from "../kubernetes/releases.ts";
import { ensurePackages, forImages } from "../lab/packages.ts";
import { imagesOfAddOns, makeContainerImages } from "./container-images.ts";
import { makeDebian } from "./debian.ts";
import { run } from "./run.ts";

/** Whatever is in these folders may change the image. */
const sources = [import.meta.dirname, join(import.meta.dirname, "../../lab/machine/root")];

/**
 * The folder with the image of real machines: Debian's root file system (`root`), and containerd's folder with the images that
 * kubeadm asks for (`containerd`). Built once into the user's cache, as root. `more`: folders with programs of optional add-ons.
 * `releases`: other versions of Kubernetes and etcd, which count as downloaded. Throws BuildError.
 */
export async function ensureMachineImage(
  { log }: { log(line: string): void },
  more: readonly string[] = [],
  releases: Releases = {},
): Promise<string> {
  const kubernetes = await ensureKubernetes({ log });
  await ensurePackages(log, forImages);
  const node = await ensureNodePrograms({ log });
  const pods = [
    await ensureCoreDns({ log }),
    await ensureFlannel({ log }),
    await ensureMetricsServer({ log }),
    ...more,
  ];
  return buildOnce({
    what: "the image of real machines",
    kind: "machine-image",
    inputs: [kubernetes, node, pods, releases, imagesOfAddOns(pods), await Promise.all(sources.map(texts))],
    log,
    build: async (draft) => {
      log("making an image of Debian 12: once, some minutes");
      const programs = [join(node, "kubelet"), ...["kubeadm", "kubectl"].map((name) => join(kubernetes, name))];
      await makeDebian(join(draft, "root"), programs);
      log("making images of containers");
      await makeContainerImages(draft, [kubernetes, node, ...pods], releases);
      await stage(join(draft, "root"), releases);
    },
  });
}

/** Puts the programs where the agent stages its downloads. Their folders are links, which the agent does not delete. */
async function stage(root: string, releases: Releases): Promise<void> {
  for (const [version, folder] of Object.entries(releases).filter(([version]) => version.startsWith("1."))) {
    const [kept, staged] = [`/opt/kubernetes/${version}`, "/usr/local/lib/quorate/kubernetes"];
    await run(["mkdir", "--parents", join(root, kept), join(root, staged)]);
    await run(["cp", ...["kubeadm", "kubelet", "kubectl"].map((name) => join(folder, name)), join(root, kept)]);
    await symlink(kept, join(root, staged, version));
  }
}

async function texts(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
  return Promise.all(paths.sort().map(async (path) => path.slice(folder.length) + (await readFile(path, "utf8"))));
}
