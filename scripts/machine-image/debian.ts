import { cp, rm, symlink, truncate } from "node:fs/promises";
import { join } from "node:path";
import { run } from "./run.ts";

const settings = join(import.meta.dirname, "../../lab/machine/root");

const packages = [
  // What GCE's image of Debian 12 has, as far as Quorate uses it.
  ...["systemd-sysv", "dbus", "google-guest-agent", "ca-certificates", "curl", "gpg", "python3", "e2fsprogs", "kmod"],
  // What the agent installs, and the kubelet's package asks for.
  ...["containerd", "runc", "procps", "iproute2", "nftables", "iptables", "conntrack", "ethtool", "socat"],
  // What virtual IPs need.
  ...["haproxy", "keepalived"],
  // What the kubelet's package asks for: the networks of pods.
  "containernetworking-plugins",
  // Holds the namespaces of pods.
  "catatonit",
];
/** Services as the agent leaves them; and nothing here has a screen, file systems to check, or mirrors to ask. */
const masked = [
  "haproxy.service",
  "keepalived.service",
  "getty.target",
  "e2scrub_reap.service",
  "apt-daily.timer",
  "apt-daily-upgrade.timer",
];
const undocumented = ["doc", "man", "locale"].map((name) => `--dpkgopt=path-exclude=/usr/share/${name}/*`);

/** Makes a root file system: Debian 12 with GCE's guest agent, these programs, and the settings in lab/machine/root. */
export async function makeDebian(root: string, programs: readonly string[]): Promise<void> {
  const what = ["--variant=minbase", "--format=directory", `--include=${packages.join(",")}`, ...undocumented];
  await run(["mmdebstrap", "--mode=root", ...what, "bookworm", root]);
  await cp(settings, root, { recursive: true });
  await run(["cp", ...programs, join(root, "usr/bin")]);
  await cp(join(root, "usr/lib/cni"), join(root, "opt/cni/bin"), { recursive: true });
  for (const unit of masked) await symlink("/dev/null", join(root, "etc/systemd/system", unit));
  // Each instance has its own.
  await truncate(join(root, "etc/machine-id"));
  // Modules are the machine's.
  await rm(join(root, "usr/sbin/modprobe"), { force: true });
  await symlink("../bin/true", join(root, "usr/sbin/modprobe"));
}
