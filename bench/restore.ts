/**
 * `npm run bench:restore [MEGABYTES]`: how long the API takes no writes during `quorate restore`, beside the procedure of etcd's
 * recovery guide, on the same three real replicas. Needs root.
 */
import { ControlPlaneLab } from "../test/control-plane/control-plane-lab.ts";
import { inside } from "../test/control-plane/inside.ts";
import { etcdctl, firstBackup } from "../test/control-plane/restore/first-backup.ts";
import { table } from "./table.ts";

const megabytes = Number(process.argv[2] ?? 100);
if (!Number.isInteger(megabytes) || megabytes < 1 || megabytes > 1500)
  throw new Error("Give the size of the database in whole megabytes. The local cloud holds at most 1500");
const wanted = { zones: "bcd" };
const data = "/var/lib/quorate-etcd/data";
const manifests = "/etc/kubernetes/manifests";

const lab = await ControlPlaneLab.open();
try {
  await lab.apply(wanted);
  const fill = `for i in $(seq ${megabytes}); do head -c 750000 /dev/urandom | base64 -w0 | ${etcdctl} --endpoints=https://127.0.0.1:2379 put /bench/$i; done`;
  await inside(lab.place, await lab.instance("life-b"), fill);
  await lab.clients.start();
  const id = await firstBackup(lab, wanted, "life-b", "life-c", "life-d");
  const [manual, planned] = [await byHand(), await byQuorate(id)];
  const rows = [
    ["by hand, with the snapshot on each disk", manual.toFixed(1), "1.00"],
    ["quorate restore, from the seed's creation", planned.toFixed(1), (planned / manual).toFixed(2)],
  ];
  process.stdout.write(table([`${megabytes} MB`, "seconds to the first write", "ratio"], rows));
} finally {
  await lab.close();
}

/** Stops all members, restores each at the same time, and starts them. Copying the snapshot is not counted. */
async function byHand(): Promise<number> {
  const members = await Promise.all(
    ["life-b", "life-c", "life-d"].map(async (name) => ({
      ...(await lab.instance(name)),
      peer: `https://${await lab.internalIp(name)}:2380`,
    })),
  );
  const onAll = (script: (member: (typeof members)[number]) => string) =>
    Promise.all(members.map((member) => inside(lab.place, member, script(member))));
  const source = `--endpoints=${members[0]?.peer.replace("2380", "2379")}`;
  // All members must start from the same data, so nothing may write between the three snapshots.
  await onAll(
    () => `mv ${manifests}/kube-apiserver.yaml /tmp/; while pgrep --exact kube-apiserver; do sleep 0.2; done`,
  );
  await onAll(() => `systemctl stop quorate-agent; sleep 1; ${etcdctl} ${source} snapshot save /var/lib/backup.db`);
  const started = Date.now();
  await onAll(() => `mv ${manifests}/etcd.yaml /tmp/; while pgrep --exact etcd; do sleep 0.2; done`);
  const cluster = members.map(({ name, peer }) => `${name}=${peer}`).join();
  await onAll(
    ({
      name,
      peer,
    }) => `rm -r ${data} && etcdutl snapshot restore /var/lib/backup.db --data-dir=${data} --name=${name} \
      --initial-cluster=${cluster} --initial-advertise-peer-urls=${peer} --initial-cluster-token=by-hand \
      --bump-revision=1000000000 --mark-compacted && mv /tmp/{etcd,kube-apiserver}.yaml ${manifests}/`,
  );
  const seconds = await untilWrite(started);
  await onAll(() => "systemctl start quorate-agent");
  return seconds;
}

/** All that comes before the seed's creation is Terraform's work. The download of the backup is counted. */
async function byQuorate(id: string): Promise<number> {
  const { mark } = lab.bench;
  await lab.quorate("restore", "cluster.yaml", id);
  const created = lab.bench
    .journal(mark)
    .find((entry) => entry.kind === "call" && entry.method === "POST" && /\/instances\?/.test(entry.path));
  if (created === undefined) throw new Error("The restore has created no instance");
  return untilWrite(created.at);
}

async function untilWrite(since: number): Promise<number> {
  const first = () => lab.clients.history.find(({ kind, start, error }) => kind !== "get" && start > since && !error);
  await lab.until("a write is acknowledged", async () => first() !== undefined);
  return ((first()?.end ?? since) - since) / 1000;
}
