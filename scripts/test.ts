/**
 * `node scripts/test.ts [TIER…] [--shard I/N]`: runs tiers of tests; `fast` by default, every one with `all`. The last line is
 * `N passed, N failed`, with `, N skipped` if there are any. Exit code 1 if anything failed.
 */
import { parseArgs } from "node:util";
import { describe } from "../src/cluster/user-error.ts";
import { requireAll } from "./prerequisites.ts";
import { processorShare } from "./test/processor-share.ts";
import { type Check, Runner } from "./test/runner.ts";
import { sum, type Tally, tallyPhrase } from "./test/tally.ts";
import { type Tier, tiers } from "./test/tiers.ts";

const { values, positionals } = parseArgs({ allowPositionals: true, options: { shard: { type: "string" } } });
const names = positionals.includes("all") ? Object.keys(tiers) : positionals.length === 0 ? ["fast"] : positionals;
const chosen = names.map((name): Tier => {
  const tier = tiers[name];
  if (tier === undefined)
    throw new Error(`There is no tier ${name}. Choose from: ${Object.keys(tiers).join(", ")}, all`);
  return tier;
});

const results: { name: string; tally: Tally; seconds: number }[] = [];
const runner = Runner.open(values.shard === undefined ? [] : [`--shard=${values.shard}`]);
try {
  await perform(["Prerequisites", prerequisites], runner);
  if (total().failed === 0) await runTiers();
} finally {
  runner.close();
}

console.log("\n── Summary");
for (const { name, tally, seconds } of results)
  console.log(`${tally.failed > 0 ? "✗" : "✓"} ${name} (${seconds} s): ${tallyPhrase(tally)}`);
console.log(`\n${tallyPhrase(total())}`);
process.exitCode = total().failed > 0 ? 1 : 0;

function total(): Tally {
  return sum(results.map(({ tally }) => tally));
}

async function prerequisites(): Promise<Tally> {
  await requireAll([...new Set(chosen.flatMap(({ needs }) => needs))], console.log);
  return { passed: 1, failed: 0, skipped: 0 };
}

/**
 * The real control plane waits most of its time, but etcd elects another leader if it has to wait for a processor. So the
 * integration tests run beside it only if a control group can hold them to one share.
 */
async function runTiers(): Promise<void> {
  for (const step of new Set(chosen.flatMap(({ setUp = [] }) => setUp))) await perform(step, runner);
  const [integration, controlPlane] = ["integration", "control-plane"].map((name) => chosen[names.indexOf(name)]);
  const share = integration && controlPlane && (await processorShare());
  for (const tier of chosen) {
    if (share && tier === integration) {
      const both = [runTier(tier, runner.with({ launcher: share.launcher })), runTier(controlPlane, runner)];
      await Promise.all(both).finally(() => share.remove().catch(console.error));
    } else if (!(share && tier === controlPlane)) await runTier(tier, runner);
  }
}

async function runTier({ checks, beside }: Tier, how: Runner): Promise<void> {
  const waiting = beside && perform(beside, how.with({ isBuffered: true }), false);
  for (const check of checks) await perform(check, how);
  await waiting;
}

async function perform([name, run]: Check, how: Runner, announce = true): Promise<void> {
  if (announce) console.log(`\n── ${name}`);
  const start = performance.now();
  const tally = await run(how).catch((error: unknown): Tally => {
    console.error(describe(error));
    return { passed: 0, failed: 1, skipped: 0 };
  });
  results.push({ name, tally, seconds: Math.round((performance.now() - start) / 1000) });
}
