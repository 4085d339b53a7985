import { expect } from "@jest/globals";
import { seenBetween } from "../../../src/rehearse/history.ts";
import { versions } from "../../change/upgrade/versions-fixture.ts";
import { replicaNames, type Wanted } from "../../kit/cluster/cluster-text.ts";
import type { ControlPlaneLab } from "../control-plane-lab.ts";
import { inside } from "../inside.ts";
import { fields } from "../workloads/reach.ts";

const log = (line: string) => void process.stderr.write(`${new Date().toISOString().slice(11, 19)} ${line}\n`);

/** Waits until every Node has this version. Those of a replaced pool stay for about a minute after their instances. */
export function untilKubeletsRun(lab: ControlPlaneLab, version: string): Promise<void> {
  return lab.until(`all kubelets run ${version}`, async () => {
    const found = await fields(lab, "status.nodeInfo.kubeletVersion", "nodes");
    return [...new Set(found)].join() === `v${version}`;
  });
}

/** Takes a real cluster through versions, and asks its processes what they run. */
export class Upgrades {
  readonly #lab: ControlPlaneLab;
  readonly #wanted: Wanted;

  constructor(lab: ControlPlaneLab, wanted: Wanted) {
    this.#lab = lab;
    this.#wanted = wanted;
  }

  /** Writes the file with versions such as `1.37.3/1.36.3`, and returns its name. */
  write(text: string): Promise<string> {
    return this.#lab.bench.write({ ...this.#wanted, ...versions(text) });
  }

  /** Applies these versions, checks that they run, and returns the requests that failed meanwhile. */
  async to(text: string, command: readonly string[] = ["apply"]) {
    const from = Date.now();
    const [verb = "", ...words] = command;
    await this.#lab.quorate(verb, await this.write(text), ...words);
    const { requests, failed, longestGapMs } = seenBetween(this.#lab.clients.history, from, Date.now());
    log(
      `${text}: ${Math.round((Date.now() - from) / 1000)} s, ${failed.length} of ${requests} requests failed, longest gap ${longestGapMs} ms`,
    );
    for (const request of failed.slice(0, 20)) log(JSON.stringify(request));
    const { kubernetesVersion, emulatedVersion = kubernetesVersion } = versions(text);
    const emulated = emulatedVersion?.split(".")[1];
    for (const name of replicaNames("life", this.#wanted.zones)) {
      const programs = `for p in kube-apiserver kube-controller kube-scheduler; do /proc/$(pgrep --exact --newest $p)/exe --version; done`;
      expect(await this.on(name, programs)).toBe(Array(3).fill(`Kubernetes v${kubernetesVersion}`).join("\n"));
      const served = await this.on(name, "kubectl --kubeconfig /etc/kubernetes/admin.conf get --raw /version");
      expect(JSON.parse(served)).toMatchObject({ emulationMinor: emulated });
    }
    await untilKubeletsRun(this.#lab, `${emulatedVersion}`);
    return failed;
  }

  async on(name: string, script: string): Promise<string> {
    return inside(this.#lab.place, await this.#lab.instance(name), script);
  }

  /** Returns the version of the etcd that runs on an instance. */
  etcdOn(name: string): Promise<string> {
    return this.on(name, "/proc/$(pgrep --exact etcd)/exe --version | sed -n 's/etcd Version: //p'");
  }

  /** Returns a replica's manifests and kubelet settings, and the cluster's RBAC and ConfigMaps, without what differs between clusters. */
  async configuration(name: string): Promise<Record<string, unknown>> {
    const files = "cd /etc/kubernetes/manifests; cat kube-*.yaml /var/lib/kubelet/{config.yaml,kubeadm-flags.env}";
    const kinds = "clusterroles,clusterrolebindings,roles,rolebindings,configmaps";
    const { items } = JSON.parse(
      await this.on(
        name,
        `kubectl --kubeconfig /etc/kubernetes/admin.conf get ${kinds} --namespace=kube-system --output=json`,
      ),
    );
    const objects = items.map(({ metadata, ...object }: { kind: string; metadata: { name: string } }) => [
      `${object.kind} ${metadata.name}`,
      object,
    ]);
    const text = JSON.stringify({ files: (await this.on(name, files)).split("\n"), ...Object.fromEntries(objects) });
    return JSON.parse(
      text
        .replace(/-----BEGIN[^"]+/g, "PEM")
        .replace(/life-[0-9a-f]{16}/g, "TOKEN")
        .replace(/\b(?!127\.)\d+\.\d+\.\d+\.\d+\b(?!\/)/g, "IP"),
    );
  }
}
