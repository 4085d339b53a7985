import { execFile } from "node:child_process";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";
import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import { clientNamespace } from "../../rehearse/client.ts";
import type { Incident } from "../../rehearse/rehearsal.ts";
import type { Request } from "../../rehearse/request.ts";
import type { Stage } from "../../rehearse/workloads/exercises.ts";
import { parseShopView, type Shop, type ShopView, shopManifests, type Worker } from "../../rehearse/workloads/shop.ts";
import type { RehearsalLab } from "./rehearsal-lab.ts";

const askMs = 250;
const lookMs = 1500;
const curl = ["curl", "--disable", "--noproxy", "*", "--silent", "--fail", "--max-time", "2"];
/** By curl's exit code. */
const failures: Readonly<Record<string, string>> = { 7: "not connected", 28: "timed out", 56: "reset" };

/** The deployment of a rehearsal on real machines. Its Service is asked until the lab closes. */
export class LabWorkloads implements Stage {
  /** To the Service, in the order in which they ended. */
  readonly requests: Request[] = [];
  readonly #lab: RehearsalLab;
  readonly #spec: ClusterSpec;
  readonly #incidents: Incident[];
  #view: ShopView | undefined;
  /** The network of the node that was killed last, which goes only after a moment. */
  #killed: string | undefined;

  constructor(lab: RehearsalLab, spec: ClusterSpec, incidents: Incident[]) {
    this.#lab = lab;
    this.#spec = spec;
    this.#incidents = incidents;
    // No request waits for another: an outage would have fewer of them, and look smaller.
    const asking = setInterval(() => void this.#ask(), askMs);
    lab.closed.addEventListener("abort", () => clearInterval(asking));
  }

  apply(shop: Shop): Promise<void> {
    return this.#lab.clients.apply(shopManifests(shop));
  }

  async look(): Promise<ShopView> {
    const words = ["get", "services,pods,nodes", `--namespace=${clientNamespace}`, "--output=json"];
    this.#view = parseShopView(await this.#lab.clients.kubectl(...words));
    return this.#view;
  }

  answer(): number | null {
    return this.requests.at(-1)?.value ?? null;
  }

  isUp(node: string): boolean {
    return ![undefined, this.#killed].includes(this.#lab.networkOf(node));
  }

  kill({ name }: Worker): void {
    this.#killed = this.#lab.networkOf(name);
    this.#lab.cloud.kill(name);
    this.#incidents.push({ at: Date.now(), what: `the node ${name} is killed` });
  }

  recreate(node: Worker): Promise<void> {
    return this.#lab.delete(this.#spec, node);
  }

  async isExpected({ name, zone }: Worker): Promise<boolean> {
    const there = await this.#lab.instancesIn(this.#spec, zone);
    return !this.#lab.isCutOff(name) && there.some((each) => each.name === name);
  }

  now(): number {
    return Date.now();
  }

  pause(): Promise<void> {
    return pause(lookMs, undefined, { signal: this.#lab.closed });
  }

  /** From a node's network, and not by `kubectl exec`: the Service has to answer also while the API does not. */
  async #ask(): Promise<void> {
    const { address, workers = [] } = this.#view ?? {};
    if (address === undefined) return;
    const node = workers.find(({ name }) => this.isUp(name))?.name;
    const start = Date.now();
    const outcome = node === undefined ? { value: null, error: "no node" } : await this.#get(node, address);
    // A client that is lost with its node has seen nothing.
    if (node === undefined || this.isUp(node))
      this.requests.push({ kind: "get", key: "shop", start, end: Date.now(), ...outcome });
  }

  #get(node: string, address: string): Promise<Pick<Request, "value" | "error">> {
    return promisify(execFile)("nsenter", [
      `--net=${this.#lab.networkOf(node)}`,
      "--",
      ...curl,
      `http://${address}`,
    ]).then(
      ({ stdout }) => ({ value: Number(stdout), error: null }),
      ({ code }) => ({ value: null, error: failures[code] ?? `exit code ${code}` }),
    );
  }
}
