/**
 * `npm run bench:upgrade`: what clients see while three real replicas go from 1.36 to 1.37, by `quorate apply` and by
 * `kubeadm upgrade` as its guide says. Needs root.
 */
import { NEXT_KUBERNETES_VERSION as next, KUBERNETES_VERSION as old } from "../scripts/kubernetes/programs.ts";
import { ensureNextReleases } from "../scripts/kubernetes/releases.ts";
import { seenBetween } from "../src/rehearse/history.ts";
import { ControlPlaneLab } from "../test/control-plane/control-plane-lab.ts";
import { upgradeByHand } from "../test/control-plane/upgrade/by-hand.ts";
import { table } from "./table.ts";

const wanted = { zones: "bcd" };
const releases = await ensureNextReleases({ log: console.error });

const rows = [
  await measure("kubeadm upgrade", async (lab) => {
    for (const zone of wanted.zones) await upgradeByHand(lab, `life-${zone}`, next, zone === "b");
  }),
  await measure("quorate apply", async (lab) => {
    await lab.quorate("apply", await lab.bench.write({ ...wanted, kubernetesVersion: next }));
  }),
];
process.stdout.write(
  table([`${old} → ${next}`, "requests", "failed", "longest gap (s)", "time (s)", "in Terraform (s)"], rows),
);

async function measure(name: string, upgrade: (lab: ControlPlaneLab) => Promise<void>): Promise<string[]> {
  const lab = await ControlPlaneLab.open("namespaces", [], undefined, releases);
  try {
    await lab.apply(wanted);
    await lab.clients.start();
    const from = Date.now();
    await upgrade(lab);
    const to = Date.now();
    const { requests, failed, longestGapMs } = seenBetween(lab.clients.history, from, to);
    for (const request of failed) console.error(`${name}: ${JSON.stringify(request)}`);
    const seconds = [longestGapMs, to - from, await lab.terraform.spentMs(from, to)].map((ms) =>
      (ms / 1000).toFixed(1),
    );
    return [name, String(requests), String(failed.length), ...seconds];
  } finally {
    await lab.close();
  }
}
