import type { Answers, BucketSettings, LifecycleRule } from "../answers.ts";
import { type Finding, missing, ok, unknown } from "../finding.ts";
import { clearRetention, createBucket, keepVersions, setUniformAccess } from "../gcloud.ts";
import type { Subject } from "../subject.ts";

const about = "bucket";

/** A run renews its lock every ten seconds. Of each renewal, a bucket with versions would keep the lock as it was. */
export const forgetLocks = {
  action: { type: "Delete" },
  condition: {
    daysSinceNoncurrentTime: 1,
    matchesPrefix: ["quorate/"],
    matchesSuffix: ["/quorate.lock", "/default.tflock"],
  },
} as const satisfies LifecycleRule;

/** The bucket for Terraform's state exists, lets objects be overwritten, and keeps old states but not old locks. */
export function bucket({ spec }: Subject, { bucket: answer, bucketPermissions }: Answers): readonly Finding[] {
  const { backend } = spec.terraform;
  if (backend.kind !== "gcs" || answer === undefined) return [];
  const name = backend.bucket;
  const gone = "value" in answer && answer.value === undefined;
  const hidden =
    bucketPermissions !== undefined && "value" in bucketPermissions && bucketPermissions.value === undefined;
  if (gone || hidden) {
    const commands = [createBucket(spec.project, name, spec.region), keepVersions(name, [forgetLocks])];
    return [missing(about, `gs://${name} does not exist`, commands)];
  }
  if ("refused" in answer) return [unknown(`settings of the bucket gs://${name}`, answer.refused)];
  const wrong = answer.value === undefined ? [] : faults(name, answer.value);
  return wrong.length > 0 ? wrong : [ok(about, `gs://${name} exists, with the settings that Terraform's state needs`)];
}

function faults(name: string, settings: BucketSettings): readonly Finding[] {
  const { uniformAccess, versioning, retentionSeconds, lifecycle } = settings;
  const forgets = lifecycle.some(
    ({ action, condition }) => action?.type === "Delete" && covers(condition?.["matchesSuffix"], "/quorate.lock"),
  );
  return [
    ...(uniformAccess
      ? []
      : [missing(about, `gs://${name} does not have uniform bucket-level access`, [setUniformAccess(name)])]),
    ...(retentionSeconds === null
      ? []
      : [
          missing(about, `gs://${name} has a retention policy, so locks and the state cannot be overwritten`, [
            clearRetention(name),
          ]),
        ]),
    ...(versioning && forgets
      ? []
      : [
          missing(
            about,
            versioning
              ? `gs://${name} has no lifecycle rule that deletes old versions of the locks`
              : `gs://${name} does not have object versioning`,
            [keepVersions(name, forgets ? lifecycle : [...lifecycle, forgetLocks])],
          ),
        ]),
  ];
}

function covers(suffixes: unknown, name: string): boolean {
  return Array.isArray(suffixes) && suffixes.some((suffix) => typeof suffix === "string" && name.endsWith(suffix));
}
