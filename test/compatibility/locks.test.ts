import { describe, expect, test } from "@jest/globals";
import { ApplyLock } from "../../src/workflow/apply-lock.ts";
import { leaseMs } from "../../src/workflow/lock/lock-error.ts";
import { parseStateLock } from "../../src/workflow/lock/lock-record.ts";
import { VirtualMachine } from "../kit/time/virtual-machine.ts";
import { slotFrom, VirtualObject } from "../kit/time/virtual-slot.ts";
import { VirtualTime } from "../kit/time/virtual-time.ts";
import { readReleases } from "./release.ts";

describe.each(readReleases())("the locks of $name", ({ cluster: { locks } }) => {
  const { runId, heartbeatAt } = JSON.parse(locks["quorate.lock"]);

  /** Asks for the lock right after the old run's last heartbeat. Returns the lock, and how long that took. */
  async function acquire(timeoutMs: number): Promise<{ lock: ApplyLock; waitedMs: number }> {
    const time = new VirtualTime();
    const machine = new VirtualMachine(time, heartbeatAt);
    const { clock } = machine;
    const slot = slotFrom(machine, new VirtualObject());
    await time.settle(slot.write(locks["quorate.lock"], null));
    const owner = { who: "runner@vm", host: "vm", pid: 11, runId: "new", isGone: async () => false };
    const { signal } = new AbortController();
    const request = { slot, owner, clock, operation: "apply", timeoutMs, signal, onWait: () => {} };
    const lock = await time.settle(ApplyLock.acquire(request));
    const waitedMs = clock.now() - heartbeatAt;
    await time.settle(lock.release());
    return { lock, waitedMs };
  }

  test("keep a new run out, and name their holder", async () => {
    await expect(acquire(leaseMs / 2)).rejects.toThrow(/^apply by runner@ci \(process \d+\) has held the lock/);
    expect(parseStateLock(locks["default.tflock"])).toMatchObject({
      who: "runner@ci",
      created: expect.stringMatching(/^20/),
    });
  });

  test("are taken over only after the lease has passed without a heartbeat", async () => {
    const { lock, waitedMs } = await acquire(2 * leaseMs);
    expect(lock.predecessor).toMatchObject({ runId });
    expect(waitedMs).toBeGreaterThanOrEqual(leaseMs);
  });
});
