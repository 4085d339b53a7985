/**
 * Kills a run that has ended, after its process ID has gone to another program. Prints what became of that one.
 * It needs a PID namespace of its own, in which it chooses the next ID.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { Run } from "./run.ts";

const run = new Run("true", [], { cwd: import.meta.dirname, env: process.env, timeoutMs: 240_000 });
await run.ended;

writeFileSync("/proc/sys/kernel/ns_last_pid", String(run.pid - 1));
const bystander = spawn("cat");
const exited = once(bystander, "exit");

await run.kill();
bystander.stdin.end();
const [code, signal] = await exited;
process.stdout.write(JSON.stringify({ hasSamePid: bystander.pid === run.pid, code, signal }));
