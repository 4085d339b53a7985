import type { Wanted } from "../../kit/cluster/cluster-text.ts";
import { backupBucket } from "../../kit/local-cloud/backups.ts";
import type { ControlPlaneLab } from "../control-plane-lab.ts";

const pki = "/etc/kubernetes/pki/etcd";

/** Runs etcdctl in a member's shell. Real machines have it only in etcd's image. */
export const etcdctl = `$(command -v etcdctl || find /var/lib/containerd -name etcdctl -type f -print -quit) \
  --cacert=${pki}/ca.crt --cert=${pki}/healthcheck-client.crt --key=${pki}/healthcheck-client.key`;

/** Turns backups on, and returns the ID of the first that one of these members knows of. */
export async function firstBackup(
  lab: ControlPlaneLab,
  wanted: Wanted,
  ...members: readonly string[]
): Promise<string> {
  await lab.quorate("apply", await lab.bench.write({ ...wanted, backupBucket }));
  return reportedBackup(lab, ...members);
}

/** Waits until one of these members knows of a backup, and returns its ID. One that is taking its own learns of no other. */
export async function reportedBackup(lab: ControlPlaneLab, ...members: readonly string[]): Promise<string> {
  let id = "";
  await lab.until("there is a backup", async () => {
    for (const member of members) id ||= Object((await lab.report(member))["backup"]).id ?? "";
    return id !== "";
  });
  return id;
}
