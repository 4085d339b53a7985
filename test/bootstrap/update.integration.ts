import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, beforeEach, expect, test } from "@jest/globals";
import { startupScript } from "../../src/bootstrap/startup-script.ts";
import { agentOf } from "../../src/topology/agent.ts";
import { changedScript, crashingScript, scriptWith } from "../kit/agent-variants.ts";

const root = mkdtempSync(join(tmpdir(), "quorate-update-"));
const program = join(root, "var/lib/quorate/program");
const [first, changed, crashing] = [startupScript(), changedScript(), crashingScript()];
let announced = first;
const below = (script: string) => script.replace("=/var/lib/", `=${root}/var/lib/`);
const server = createServer((_, response) => response.end(below(announced)));

/** In place of systemd: a restart lets the active agent do two turns, unless the power is to fail then. */
const systemctl = `#!/bin/bash
[ "$*" = "restart quorate-agent.service" ] || exit 0
[ ! -e ${root}/run/power-loss ] || exec kill -KILL $PPID
cd ${program} && python3 -c 'from quorate.agent.update import Updates
updates = Updates()
updates.completed_turn()
updates.completed_turn()' || true
`;

beforeAll(() => new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening)));
afterAll(() => {
  server.close();
  rmSync(root, { recursive: true });
});
beforeEach(async () => {
  for (const folder of ["var", "etc", "run"]) rmSync(join(root, folder), { recursive: true, force: true });
  writeFileSync(join(root, "systemctl"), systemctl, { mode: 0o755 });
  await boot(first);
});

async function run(cwd: string, command: string, ...words: readonly string[]): Promise<string> {
  const env = {
    PATH: `${root}:${process.env["PATH"]}`,
    QUORATE_ETC: join(root, "etc"),
    QUORATE_RUN: join(root, "run"),
    QUORATE_TRIAL_SECONDS: "0",
    QUORATE_METADATA_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
  };
  return (await promisify(execFile)(command, words, { cwd, env })).stdout;
}

function boot(script: string): Promise<string> {
  rmSync(join(root, "run"), { recursive: true, force: true });
  writeFileSync(join(root, "script"), below(script));
  return run(root, "bash", "script");
}

function update(script: string): Promise<string> {
  announced = script;
  return run(program, "python3", "-m", "quorate", "update");
}

/** Returns what the active agent reports, and whether it would start an update. */
async function report(): Promise<unknown> {
  const asking = `import json
from quorate import metadata
from quorate.agent import update
updates = update.Updates()
updates.announce(metadata.read(update.SCRIPT))
print(json.dumps({**updates.report(), "due": updates.is_due()}))`;
  return JSON.parse(await run(program, "python3", "-c", asking));
}

test("C14: an update switches to the new agent, and leaves the API server's issuers alone", async () => {
  const authentication = join(root, "etc/kubernetes/quorate/authentication.yaml");
  writeFileSync(authentication, "with the nodes' issuer");
  announced = changed;
  expect(await report()).toEqual({ agent: agentOf(first), agentFailed: null, due: true });
  expect(await update(changed)).toContain(`agent ${agentOf(changed)} is up`);
  expect(await report()).toEqual({ agent: agentOf(changed), agentFailed: null, due: false });
  expect(readFileSync(authentication, "utf8")).toBe("with the nodes' issuer");
});

test("C14: an agent that crashes gives way to the previous one, also after a boot, until a working one comes", async () => {
  expect(await update(crashing)).toContain("it did not come up");
  expect(await report()).toEqual({ agent: agentOf(first), agentFailed: agentOf(crashing), due: false });
  expect(await boot(crashing)).toContain("starting the previous agent");
  expect(await report()).toEqual({ agent: agentOf(first), agentFailed: null, due: true });
  await update(changed);
  expect(await report()).toEqual({ agent: agentOf(changed), agentFailed: null, due: false });
  const kept = [agentOf(first), agentOf(changed), "previous"];
  expect(readdirSync(join(root, "var/lib/quorate/agents")).sort()).toEqual(kept.sort());
});

test.each([
  ["whose modules do not load", () => scriptWith("quorate/tls.py", "import no_such_module"), "do not load"],
  ["whose archive is damaged", () => changed.replace(/\n\S{100,}\n/, "\n"), "exited with status 1"],
])("C14: an agent %s never replaces the running one", async (_, script, reason) => {
  const said = await update(script());
  expect(said).toContain(reason);
  expect(said).not.toContain("restart");
  expect(await report()).toEqual({ agent: agentOf(first), agentFailed: agentOf(announced), due: false });
});

test("C14: after a power loss during the trial, the previous agent boots", async () => {
  mkdirSync(join(root, "run/power-loss"), { recursive: true });
  await expect(update(changed)).rejects.toMatchObject({ signal: "SIGKILL" });
  expect(await report()).toMatchObject({ agent: null });
  await boot(changed);
  expect(basename(realpathSync(program))).toBe(agentOf(first));
});
