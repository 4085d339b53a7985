import { readFile } from "node:fs/promises";
import * as z from "zod";
import { changeDigest } from "../../plan/digest.ts";
import type { Reviewed } from "../../plan/reviewed.ts";
import { formatVersion } from "../../report/json/format-version.ts";
import { RunError } from "../../workflow/run-error.ts";

const isDigest = /^sha256:[0-9a-f]{64}$/;
const digest = z.string().regex(isDigest);
const actions = z.array(z.enum(["create", "update", "delete"]));
const attributes = z.record(z.string(), z.unknown()).nullable();
const plan = z.object({
  cluster: z.string(),
  digest,
  stack: digest.optional(),
  steps: z.array(
    z.object({
      digest,
      title: z.string(),
      changes: z.array(z.object({ address: z.string(), actions, after: attributes })),
    }),
  ),
});
const versioned = z.object({ formatVersion: z.string().regex(/^\d+\.\d+$/) });
const document = z.union([
  plan.transform((one) => [one]),
  z.object({ plans: z.array(plan) }).transform((all) => all.plans),
]);

/**
 * What was reviewed, as the option `--plan` says it: a plan's digest, or the file that `quorate plan --format json` wrote,
 * which tells the steps, too. Throws a RunError where it is neither, or where the file has no plan of the cluster.
 */
export async function readReviewedPlan(named: string, cluster: string): Promise<Reviewed> {
  if (isDigest.test(named)) return { digest: named, steps: [] };
  const plans = await readPlans(named);
  const found = plans.find((each) => each.cluster === cluster);
  if (found === undefined) {
    throw new RunError(
      "not-confirmed",
      `${named} has no plan of cluster ${cluster}`,
      "Pass the plan file of this cluster",
    );
  }
  return {
    digest: found.digest,
    stack: found.stack,
    steps: found.steps.map(({ digest, title, changes }) => ({
      digest,
      title,
      changes: changes.map((change) => changeDigest({ ...change, before: null, afterUnknown: {} })),
    })),
  };
}

async function readPlans(file: string): Promise<z.infer<typeof document>> {
  const text = await readFile(file, "utf8").catch(() => undefined);
  if (text === undefined) throw unusable(`${file} cannot be read`);
  const json = parsed(text);
  const format = versioned.safeParse(json).data?.formatVersion;
  if (format !== undefined && major(format) !== major(formatVersion)) throw otherFormat(file, format);
  const { data } = document.safeParse(json);
  if (data === undefined) throw unusable(`${file} is not a plan file`);
  return data;
}

function major(format: string): number {
  return Number.parseInt(format, 10);
}

/** A plan of another format has other words in it and so other digests: it could never be the plan that is applied. */
function otherFormat(file: string, format: string): RunError {
  const older = major(format) < major(formatVersion);
  return new RunError(
    "plan-format",
    `${file} has format ${format}, because ${older ? "an older" : "a newer"} version of Quorate made it; this version reads format ${major(formatVersion)}`,
    older
      ? "Make the plan again with this version, review it, and apply that file: `quorate plan FILE --verify --format json`"
      : "Apply it with the version of Quorate that made it, or make the plan again with this version and review it",
  );
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function unusable(message: string): RunError {
  const remedy = "Give --plan the digest of the reviewed plan, or the file that `quorate plan --format json` wrote";
  return new RunError("not-confirmed", message, remedy);
}
