import { compactPython } from "./compact-python.ts";
import { installFile } from "./here-document.ts";
import { instanceFile, instanceFiles } from "./instance-files.ts";

/** Where settings of other programs go on an instance, and with which mode. */
const settings = [
  ["audit-policy.yaml", "/etc/kubernetes/quorate/audit-policy.yaml", "0600"],
  ["authentication.yaml", "/etc/kubernetes/quorate/authentication.yaml", "0600"],
  ["kubelet-guard.conf", "/etc/systemd/system/kubelet.service.d/20-quorate.conf", "0644"],
  ["quorate-agent.service", "/etc/systemd/system/quorate-agent.service", "0644"],
  ["quorate-haproxy.service", "/etc/systemd/system/quorate-haproxy.service", "0644"],
  ["quorate-keepalived.service", "/etc/systemd/system/quorate-keepalived.service", "0644"],
  ["quorate-boot.service", "/etc/systemd/system/quorate-boot.service", "0644"],
] as const;

let text: string | undefined;

/**
 * The startup script of every replica: bash, the same text for all replicas of all clusters, constant for a version of
 * Quorate. It holds no secret; what is particular to a replica it reads from the metadata server.
 */
export function startupScript(): string {
  text ??= instanceFile("startup.sh").replace("# @files@\n", () => installFiles());
  return text;
}

function installFiles(): string {
  const program = instanceFiles().filter((file) => file.endsWith(".py") || file === "packages.sh");
  const places = [...settings, ...program.map((file) => [file, `"$program.new"/${file}`, "0644"] as const)];
  const blocks = places.map(([file, path, mode]) => `  ${installFile(path, mode, shipped(file))}`);
  return `install_files() {\n${blocks.join("")}}\n`;
}

function shipped(file: string): string {
  return file.endsWith(".py") ? compactPython(instanceFile(file)) : instanceFile(file);
}
