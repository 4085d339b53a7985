import type { CancelTimer, Clock } from "./clock.ts";
import { CloudError } from "./cloud-error.ts";
import { keepManaged, lacksInstances } from "./compute/instances/instance-group-managers.ts";
import { QueryLimit } from "./compute/instances/query-limit.ts";
import type { ComputeCall, Operation, OperationError } from "./compute/operation.ts";
import { effectTime, settleOperation, startOperation } from "./compute/operations.ts";
import type { Driver, DriverFactory, DriverHost, Machine } from "./driver.ts";
import { type Facts, factsOf } from "./facts.ts";
import type { Fault } from "./faults/fault.ts";
import { clearFaults, inject } from "./faults/strike.ts";
import type { Account } from "./identity/account-rights.ts";
import { accountOf, answerTokens } from "./identity/federation.ts";
import { type CallEntry, Journal } from "./journal.ts";
import { machinesOf, notify } from "./machines.ts";
import { networkOf } from "./network-view.ts";
import type { Identities } from "./permissions/identities.ts";
import type { Reply, Request } from "./request.ts";
import { addSecretVersionAs, callSecretsAs, readSecretAs } from "./secrets/secret-rights.ts";
import type { StateDirectory } from "./state-directory.ts";
import { requireStorageRights } from "./storage/storage-rights.ts";
import { Store } from "./store.ts";

/** Twenty days. A timer of JavaScript knows no more than 24. */
const endlessMs = 20 * 24 * 3600 * 1000;
/** How long a managed group waits before it tries again to create an instance, in Google's time. */
const groupRetryMs = 20_000;

/** What a cloud is made of. */
export interface CloudParts {
  readonly clock: Clock;
  /** How long each operation takes, in milliseconds. */
  readonly operationMs: number;
  /** How long an instance takes to get or to lose an alias IP. Absent: as long as any operation. */
  readonly aliasMs?: (() => number) | undefined;
  readonly driver: DriverFactory;
  /** Answers a call that is made as a service account. */
  readonly answer: (cloud: Cloud, request: Request, account: Account) => Reply;
  /** null: nothing outlives the process. */
  readonly directory: StateDirectory | null;
  /** null: everybody may do everything. */
  readonly identities: Identities | null;
}

/** The local cloud without its HTTP face: state, journal, operations in flight, and the driver of its instances. */
export class Cloud {
  readonly store = new Store();
  readonly queryLimit = new QueryLimit();
  readonly journal: Journal;
  readonly clock: Clock;
  readonly identities: Identities | null;
  readonly #parts: CloudParts;
  readonly #timers = new Map<string, CancelTimer>();
  #driver: Driver;
  #machines: readonly Machine[];
  /** True between a change of the store and `#spread`. Otherwise drivers get `#machines`, which they ask for very often. */
  #isChanging = false;

  constructor(parts: CloudParts) {
    const { directory } = parts;
    this.#parts = parts;
    this.clock = parts.clock;
    this.identities = parts.identities;
    this.journal = new Journal((entry) => directory?.append(entry), directory?.loadJournal());
    const saved = directory?.load();
    this.store.load(saved?.store ?? {});
    this.#machines = machinesOf(this.store);
    this.#driver = parts.driver(this.#host(), saved?.driver);
    for (const operation of this.store.operations.values()) this.#schedule(operation);
    this.#retryGroups();
  }

  /** Where it is kept; null if nothing outlives the process. */
  get directory(): string | null {
    return this.#parts.directory?.path ?? null;
  }

  get timeScale(): number {
    return this.#driver.timeScale;
  }

  /** Counts a query of an instance's guest attributes. Returns false if it is over Google's rate limit. */
  admitQuery(instance: { readonly id: string; readonly name: string }, kind: "read" | "write"): boolean {
    return this.queryLimit.admit(instance, kind, this.clock.now(), this.timeScale);
  }

  /** Takes a compute call; refuses it now, or starts its operation, which an injected fault may make fail or hang. */
  begin(call: ComputeCall, { fails, hangs = false }: { fails?: OperationError; hangs?: boolean } = {}): Operation {
    const { operationMs, aliasMs } = this.#parts;
    const moves = aliasMs !== undefined && call.path.endsWith("/updateNetworkInterface");
    const durationMs = hangs ? endlessMs : moves ? aliasMs() : operationMs;
    const operation = startOperation(this.store, call, this.clock.now(), durationMs, fails);
    this.#schedule(operation);
    return operation;
  }

  /** Puts a call into the journal; then saves everything, and tells the driver what has changed. */
  finish(call: Omit<CallEntry, "kind" | "sequence" | "at" | "facts">): void {
    this.#isChanging = true;
    this.journal.add({ kind: "call", at: this.clock.now(), ...call, facts: this.facts() });
    this.#spread();
  }

  /** Injects a fault, and keeps it. Throws CloudError for one that cannot be. */
  inject(wanted: unknown): Fault {
    const fault = inject(this.store, wanted);
    this.#save();
    return fault;
  }

  /** Takes all faults out. Answers how many there were. */
  clearFaults(): number {
    const count = clearFaults(this.store);
    this.#save();
    return count;
  }

  facts(): Facts {
    return factsOf(this.store, this.#driver.clusters());
  }

  /** True if the instance passes the health check of the forwarding rule. Takes the IDs of both. */
  isHealthy(balancer: string, instance: string): boolean {
    return this.#driver.isHealthy(balancer, instance);
  }

  /** Ends the processes of the instances of that name. Answers how many there are. */
  kill(name: string): number {
    const named = machinesOf(this.store).filter((machine) => machine.name === name);
    for (const machine of named) this.#driver.kill(machine);
    return named.length;
  }

  /** Back to an empty cloud with an empty journal. */
  async reset(): Promise<void> {
    this.#cancelTimers();
    await this.#driver.stop();
    this.store.load({});
    this.journal.clear();
    this.#parts.directory?.clear();
    this.#machines = [];
    this.#driver = this.#parts.driver(this.#host(), undefined);
    this.#save();
  }

  async stop(): Promise<void> {
    this.#cancelTimers();
    await this.#driver.stop();
    this.#save();
  }

  #schedule(operation: Operation): void {
    if (operation.settled) return;
    const delay = Math.max(0, effectTime(operation) - this.clock.now());
    const cancel = this.clock.after(delay, () => this.#settle(operation));
    this.#timers.set(operation.key, cancel);
  }

  #settle(operation: Operation): void {
    this.#timers.delete(operation.key);
    const now = this.clock.now();
    this.#isChanging = true;
    const { error, effect } = settleOperation(this.store, operation, now);
    const { method, path } = operation.call;
    const outcome = error ? { outcome: "refused" as const, reason: error.reason } : { outcome: "applied" as const };
    this.journal.add({
      kind: "operation",
      at: now,
      method,
      path,
      resource: effect.target,
      ...outcome,
      facts: this.facts(),
    });
    this.#spread();
  }

  #spread(): void {
    const before = this.#machines;
    this.#machines = machinesOf(this.store);
    this.#isChanging = false;
    notify(this.#driver, before, this.#machines);
    this.#save();
    this.#retryGroups();
  }

  #retryGroups(): void {
    if (this.#timers.has("groups") || !lacksInstances(this.store)) return;
    const cancel = this.clock.after(groupRetryMs * this.timeScale, () => {
      this.#timers.delete("groups");
      try {
        this.store.transact(() => keepManaged({ store: this.store, now: this.clock.now() }));
      } catch (error) {
        // The template may name something that was deleted since. The group keeps trying.
        if (!(error instanceof CloudError)) throw error;
      }
      this.#spread();
    });
    this.#timers.set("groups", cancel);
  }

  #save(): void {
    this.#parts.directory?.save({ store: this.store.toJSON(), driver: this.#driver.snapshot() });
  }

  #cancelTimers(): void {
    for (const cancel of this.#timers.values()) cancel();
    this.#timers.clear();
  }

  #host(): DriverHost {
    const { store, clock } = this;
    return {
      clock,
      machines: () => (this.#isChanging ? machinesOf(store) : this.#machines),
      network: () => networkOf(store),
      diskExists: (id) => [...store.disks.values(), ...store.snapshots.values()].some((each) => each.id === id),
      copies: () => [
        ...store.snapshots.values().map(({ id, sourceDiskId }) => [id, sourceDiskId] as const),
        ...store.disks.values().flatMap(({ id, sourceSnapshotId: source }) => (source ? [[id, source] as const] : [])),
      ],
      guestAttributes: (machine) => store.guestAttributes.get(machine.id) ?? {},
      admitQuery: (machine, kind) => this.admitQuery(machine, kind),
      writeGuestAttribute: (machine, path, value) =>
        store.guestAttributes.set(machine.id, { ...store.guestAttributes.get(machine.id), [path]: value }),
      writeSerial: (machine, line) =>
        store.serialConsoles.set(machine.id, `${store.serialConsoles.get(machine.id) ?? ""}${line}\n`),
      readSecret: (machine, secret) => readSecretAs(store, clock.now(), machine, secret),
      addSecretVersion: (machine, secret, value) => addSecretVersionAs(store, clock.now(), machine, secret, value),
      callSecrets: (machine, call) => {
        const reply = callSecretsAs(store, clock.now(), machine, call);
        if (call.method !== "GET") this.#save();
        return reply;
      },
      callCompute: (machine, request) => this.#parts.answer(this, request, machine),
      callStorage: (machine, request) => {
        requireStorageRights(store, machine, request);
        return this.#parts.answer(this, request, machine);
      },
      callFederated: (request) => {
        // Google's controllers use the beta API for what the other has, too.
        const stable = { ...request, path: request.path.replace(/^\/compute\/beta\//, "/compute/v1/") };
        return (
          answerTokens(store, request, clock.now()) ??
          this.#parts.answer(this, stable, accountOf(store, request, clock.now()))
        );
      },
      repair: (id) => {
        const instance = store.instances.values().find((each) => each.id === id);
        if (instance === undefined) return;
        this.begin({ method: "DELETE", path: `/compute/v1/${instance.key}`, query: {}, body: undefined });
        this.#spread();
      },
      record: (event) => {
        this.journal.add({ kind: "driver", at: clock.now(), ...event, facts: this.facts() });
        this.#save();
      },
    };
  }
}
