import { existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Machine } from "../../driver.ts";
import { command } from "../command.ts";
import { fullName } from "../metadata/metadata-tree.ts";
import type { MachineKind } from "./machine-kinds.ts";

const metadataIp = "169.254.169.254";
const [secretManager, compute] = ["secretmanager.googleapis.internal", "compute.googleapis.internal"];
/** Where those look who verify the tokens by which instances prove who they are, and what add-ons call. */
const secure = [
  "accounts.google.com",
  ...["www", "sts", "iamcredentials", "compute", "storage"].map((api) => `${api}.googleapis.com`),
];
/** What the gateway of an instance answers HTTPS with, and what the instance knows that by. */
const [certificate, key] = ["google.crt", "google.key"];

/** Real agents report ten times as often as on Google. */
export const timeScale = 0.1;

/** What a replica has to do differently in a namespace. */
const environment = ({ kubeadm: [init, both], pods }: MachineKind) => ({
  QUORATE_COMPUTE_URL: `http://${compute}`,
  QUORATE_SECRETMANAGER_URL: `http://${secretManager}`,
  // The gateway tells the APIs apart by their paths.
  QUORATE_STORAGE_URL: `http://${metadataIp}`,
  QUORATE_GOOGLE_CA: `/run/lab/${certificate}`,
  QUORATE_KUBEADM_INIT_FLAGS: `${init} ${both}`,
  QUORATE_KUBEADM_JOIN_FLAGS: both,
  QUORATE_REPORT_SECONDS: String(10 * timeScale),
  // Add-ons are there when the API has them.
  ...(pods ? {} : { QUORATE_WITHOUT_PODS: "yes" }),
  // Nobody's work is interrupted here, and changes with open watches need not take as long as on GCE.
  QUORATE_DRAINING_SECONDS: "20",
});

/** Writes what an instance finds when it boots, into the folder that it shares with the local cloud. */
export function writeInstanceFiles(folder: string, machine: Machine, kind: MachineKind): void {
  mkdirSync(folder, { recursive: true });
  const { zone, project, name, internalIp } = machine;
  const domain = `c.${project}.internal`;
  write(folder, "resolv.conf", `search ${zone}.${domain} ${domain} google.internal\nnameserver ${metadataIp}\n`);
  write(
    folder,
    "own-hosts",
    `127.0.0.1 localhost\n${internalIp} ${fullName(machine)} ${name}\n${metadataIp} metadata.google.internal metadata\n`,
  );
  write(
    folder,
    "environment",
    Object.entries(environment(kind))
      .map(([key, value]) => `${key}="${value}"\n`)
      .join(""),
  );
}

/** Issues the certificate with which an instance's gateway pretends to be those names of Google. */
export async function issueCertificate(folder: string): Promise<void> {
  if (existsSync(join(folder, certificate))) return;
  const names = `subjectAltName=${secure.map((name) => `DNS:${name}`).join(",")}`;
  const curve = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "3650"];
  const files = ["-keyout", join(folder, key), "-out", join(folder, certificate)];
  await command(["openssl", "req", "-x509", ...curve, "-subj", "/CN=local cloud", "-addext", names, ...files]);
}

/** Writes the names that an instance's DNS server knows: all instances of its project, and Google's own. */
export function writeNames(folder: string, machine: Machine, machines: readonly Machine[]): void {
  mkdirSync(folder, { recursive: true });
  const peers = machines.filter((other) => other.project === machine.project);
  const lines = peers.map((other) => `${other.internalIp} ${fullName(other)}\n`);
  write(
    folder,
    "hosts",
    `${metadataIp} metadata.google.internal ${[secretManager, compute, ...secure].join(" ")}\n${lines.join("")}`,
  );
}

function write(folder: string, name: string, text: string): void {
  const next = join(folder, `.${name}.next`);
  writeFileSync(next, text);
  renameSync(next, join(folder, name));
}
