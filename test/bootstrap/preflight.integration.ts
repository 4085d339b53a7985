import { execFile } from "node:child_process";
import { delimiter, join } from "node:path";
import { beforeAll, expect, test } from "@jest/globals";
import { ensureKubernetes } from "../../scripts/kubernetes/programs.ts";
import { instanceSettings } from "../kit/instance-settings.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";

const root = join(import.meta.dirname, "../..");
let programs = "";

beforeAll(async () => {
  programs = await ensureKubernetes({ log: (line) => process.stderr.write(`${line}\n`) });
}, 20 * 60_000);

/** What an attempt leaves that is cut short late: files, data, and a program that listens. */
const resume = `import json, os, socket, sys
from quorate.etcd.disk import DATA
from quorate.kubeadm.commands import Kubeadm
from quorate.settings import Settings
for path in ("kubelet.conf", "manifests/etcd.yaml", "manifests/kube-apiserver.yaml"):
    os.makedirs(os.path.dirname(f"/etc/kubernetes/{path}"), exist_ok=True)
    open(f"/etc/kubernetes/{path}", "w").close()
os.makedirs(f"{DATA}/member")
listening = socket.create_server(("", 6443))
Kubeadm(Settings(**json.load(sys.stdin)), "token").init(resumed=True)`;

/** What kubeadm says then, with folders and a network of its own. There packets are not forwarded, as kubeadm wants it. */
function say(): Promise<string> {
  const folders = ["/etc/kubernetes", "/var/lib/kubelet", "/var/lib/quorate", "/var/lib/quorate-etcd"];
  const mounts = folders.map((folder) => `mkdir -p ${folder} && mount -t tmpfs tmpfs ${folder}`).join(" && ");
  const words = ["--mount", "--net", "sh", "-c", `${mounts} && exec python3 -B -c "$1"`, "sh", resume];
  const env = {
    PATH: [programs, join(root, "lab/kubelet"), process.env["PATH"]].join(delimiter),
    PYTHONPATH: join(root, "src/bootstrap/instance"),
    QUORATE_KUBEADM_INIT_FLAGS: "--ignore-preflight-errors=CRI,ContainerRuntimeVersion,ImagePull,SystemVerification",
  };
  return new Promise((resolve) => {
    const run = execFile("unshare", words, { env, timeout: 240_000 }, (_, out, error) => resolve(out + error));
    run.stdin?.end(JSON.stringify(instanceSettings));
  });
}

(canMakeNamespaces ? test : test.skip)(
  "a resumed attempt passes by what the first has left, and stops at everything else that kubeadm objects to",
  async () => {
    const said = await say();
    expect([said, said.match(/(?<=ERROR )[^\]]+/g)]).toEqual([said, ["FileContent--proc-sys-net-ipv4-ip_forward"]]);
  },
);
