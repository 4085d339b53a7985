import { expect } from "@jest/globals";
import { clientNamespace } from "../../../src/rehearse/client.ts";
import { nodeNames, region, replicaNames, type Wanted } from "../../kit/cluster/cluster-text.ts";
import { carryOut, endpointIp } from "../../kit/journal/inventory.ts";
import type { ControlPlaneLab } from "../control-plane-lab.ts";
import { inside } from "../inside.ts";
import { etcdctl, firstBackup } from "./first-backup.ts";

const password = "kept-across-disasters";

/** A backup, and a time before which every acknowledged write is in it. */
export interface Taken {
  readonly id: string;
  readonly before: number;
}

/** Checks, from outside the product, that a real cluster comes back with its data. */
export class Disasters {
  readonly members: readonly string[];
  readonly #lab: ControlPlaneLab;
  readonly #wanted: Wanted;
  /** The times whose writes earlier restores have given up. */
  readonly #lost: [from: number, to: number][] = [];

  constructor(lab: ControlPlaneLab, wanted: Wanted) {
    this.#lab = lab;
    this.#wanted = wanted;
    this.members = wanted.nodes ? nodeNames("life", wanted.nodes) : replicaNames("life", wanted.zones);
  }

  /** Creates a namespace with a Secret, then turns backups on and waits for the first. */
  async backUp(): Promise<Taken> {
    const lab = this.#lab;
    await lab.clients.kubectl("create", "namespace", "shop");
    await lab.clients.kubectl(
      "create",
      "secret",
      "generic",
      "db",
      "--namespace=shop",
      `--from-literal=password=${password}`,
    );
    const before = Date.now();
    return { id: await firstBackup(lab, this.#wanted, this.members[0] ?? ""), before };
  }

  /** Returns the cluster's present revision. */
  async revision(): Promise<number> {
    return Number(
      JSON.parse(await this.#lab.clients.kubectl("get", "--raw=/api/v1/namespaces")).metadata.resourceVersion,
    );
  }

  /** Runs one command, after which all that was acknowledged `before` must be there. `seen`: a revision from before the disaster. */
  async comesBack(words: readonly [string, ...string[]], before: number, seen: number): Promise<string> {
    const lab = this.#lab;
    const said = await lab.quorate(words[0], "cluster.yaml", ...words.slice(1));
    this.#lost.push([before, Date.now()]);
    process.stderr.write(said);
    await lab.until("the API answers", async () => (await this.revision()) > seen);
    const kubectl = (...all: string[]) => lab.clients.kubectl(...all);

    const there = await kubectl("get", "configmaps", `--namespace=${clientNamespace}`, "--output=name");
    const kept = lab.clients.history.filter(
      ({ kind, error, start, end }) =>
        kind === "create" &&
        error === null &&
        end < before &&
        this.#lost.every(([from, to]) => end < from || start > to),
    );
    expect(kept.length).toBeGreaterThan(0);
    const names = new Set(there.split("\n"));
    expect(kept.filter(({ key }) => !names.has(`configmap/${key}`))).toEqual([]);

    const secret = await kubectl("get", "secret", "db", "--namespace=shop", "--output=jsonpath={.data.password}");
    expect(Buffer.from(secret, "base64").toString()).toBe(password);
    // A watcher that resumes must be told to list again.
    const watch = `--raw=/api/v1/namespaces?watch=true&timeoutSeconds=2&resourceVersion=${seen}`;
    expect(await kubectl("get", watch).catch(String)).toMatch(/too old resource version/);
    expect(new Set(await this.#hashes()).size).toBe(1);
    await this.#schedules();
    return said;
  }

  /** Deletes the cluster and restores it. Nothing in it may name the old IP afterwards. */
  async afterDeletion({ id, before }: Taken): Promise<void> {
    const lab = this.#lab;
    const [ip, seen] = [await endpointIp(lab.bench.cloud), await this.revision()];
    await lab.quorate("delete", "cluster.yaml");
    // The local cloud would hand out the same addresses again.
    for (const name of ["taken-1", "taken-2"]) await carryOut(lab.bench.cloud, `regions/${region}/addresses`, { name });
    await this.comesBack(["restore", id], before, seen);
    const settings = await lab.clients.kubectl("get", "configmaps", "--all-namespaces", "--output=yaml");
    expect(settings).not.toContain(`${ip}:`);
    expect(settings).toContain(`controlPlaneEndpoint: ${await endpointIp(lab.bench.cloud)}:6443`);
  }

  async #hashes(): Promise<number[]> {
    const words = `--endpoints=https://127.0.0.1:2379 endpoint hashkv --cluster --rev=${await this.revision()} --write-out=json`;
    const found: { HashKV: { hash: number } }[] = JSON.parse(
      await inside(this.#lab.place, await this.#lab.instance(this.members[0] ?? ""), `${etcdctl} ${words}`),
    );
    expect(found).toHaveLength(this.members.length);
    return found.map(({ HashKV }) => HashKV.hash);
  }

  /** A new pod gets a node. On real machines it must also run, on a pool's node. */
  async #schedules(): Promise<void> {
    const { clients } = this.#lab;
    const [name, runs] = [`after-${this.#lost.length}`, this.#wanted.pools !== undefined];
    const container = { name: "main", image: "quorate.test/debian:12", command: ["sleep", "infinity"] };
    const spec = { containers: [container], ...(!runs && { tolerations: [{ operator: "Exists" }] }) };
    await clients.apply([{ apiVersion: "v1", kind: "Pod", metadata: { name, namespace: "default" }, spec }]);
    await this.#lab.until(`the pod ${name} is scheduled`, async () => {
      const pod = JSON.parse(await clients.kubectl("get", "pod", name, "--output=json"));
      return runs ? pod.status.phase === "Running" : pod.spec.nodeName !== undefined;
    });
  }
}
