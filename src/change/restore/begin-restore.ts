import type { Diagnostic } from "../../cluster/diagnostic.ts";
import { isRefusal, type Refusal, refusal } from "../../plan/refusal.ts";
import { continuesRestore, type Evidence, type RestoreRequest } from "../../plan/request.ts";
import { changedAll, instanceNames, voting } from "../../topology/fleet.ts";
import { isBegun } from "../../topology/observe-begun.ts";
import { type Restore, type RestoreSource, seedOrderOf, sourcePhrase } from "../../topology/restore/record.ts";
import { seedsOf } from "../../topology/restore/restore.ts";
import type { Topology } from "../../topology/topology.ts";
import { kubeletVersion } from "../../topology/upgrade/versions.ts";
import type { Proposal } from "../situation.ts";
import { oldestEtcd } from "../voters/etcd-version.ts";
import { chooseSource } from "./choose-source.ts";

/** etcdutl writes a second copy of the database to the seed's disk. */
const roomyPercent = 45;

/** Records a restore or a recovery, so that every later plan continues it (R11). Adds no step if it is under way. */
export function beginRestore(
  observed: Topology | null,
  desired: Topology,
  request: RestoreRequest,
  evidence: Evidence,
): { readonly step?: Proposal; readonly said: readonly Diagnostic[] } | Refusal {
  if (observed === null || isBegun(observed))
    return refusal(
      "Q171",
      `Terraform's state holds no keys of ${desired.settings.name}, and no data can be restored without them`,
      "Check the project and the backend in the cluster file. `quorate apply` creates an empty cluster",
    );
  if (request.cancel) return cancel(observed);
  const earlier = observed.restore;
  if (earlier !== undefined && continuesRestore(observed, request)) return { said: [continues(earlier)] };
  const choice = chooseSource(observed, request, evidence);
  if (isRefusal(choice)) return choice;
  const { source, warnings } = choice;
  const backup = source.kind === "backup" ? evidence.backup : undefined;
  const unfit = backup && refuseUnfit(backup, desired, evidence.keysCreatedAt);
  if (unfit !== undefined) return unfit;
  const attempts = [earlier, ...seedsOf(observed).map(seedOrderOf)].map((each) => each?.attempt ?? 0);
  const attempt = Math.max(...attempts) + 1;
  const restore: Restore = {
    attempt,
    source,
    firstAttempt: earlier?.stage === "seeding" ? earlier.firstAttempt : attempt,
    stage: "seeding",
    seed: chooseSeed(observed, desired, source, evidence),
    etcdVersion: backup?.etcdVersion ?? oldestEtcd(observed) ?? earlier?.etcdVersion ?? oldestEtcd(desired) ?? "",
    pools: (observed.pools ?? []).map(({ name }) => name),
  };
  const unprotected = changedAll(observed, (instance) => ({ ...instance, deletionProtection: false }));
  const mayWrite = observed.secretAccess === "write" || observed.secretAccess === "handover";
  const step: Proposal = {
    kind: "begin-restore",
    subject: observed.settings.name,
    title: `Record that the cluster starts again from ${sourcePhrase(source)}`,
    before: observed,
    after: { ...unprotected, ...(mayWrite && { secretAccess: "read" }), restore },
    endpoint: { interruption: "none", reason: "no replica or route changes" },
  };
  return { step, said: [...warnings, ...evidence.warnings, ...(backup?.warnings ?? [])] };
}

/** Withdraws the record while every old member still has its instance. The usual steps then protect the instances again. */
function cancel(observed: Topology): { readonly step: Proposal; readonly said: [] } | Refusal {
  const { restore, ...after } = observed;
  if (restore === undefined) return refusal("Q170", "No restore is under way", "Leave out --cancel");
  const names = instanceNames(observed);
  const isWhole = observed.replicas.length > 0 && observed.members.every((name) => names.includes(name));
  const isSeeded = seedsOf(observed).some((seed) => (seedOrderOf(seed)?.attempt ?? 0) >= restore.firstAttempt);
  if (!isWhole || isSeeded || restore.stage !== "seeding")
    return refusal(
      "Q170",
      "The restore cannot be cancelled, because old instances are gone",
      "Finish it with `quorate apply`. Until it has accepted the restored data, `quorate recover --from NAME` goes back to an old data disk",
    );
  const step: Proposal = {
    kind: "finish-restore",
    subject: observed.settings.name,
    title: "Cancel the restore",
    before: observed,
    after,
    endpoint: { interruption: "none", reason: "no replica or route changes" },
  };
  return { step, said: [] };
}

/** Refuses a backup that the file's cluster could not run. */
function refuseUnfit(
  { source, kubernetesVersion }: NonNullable<Evidence["backup"]>,
  desired: Topology,
  keysCreatedAt = 0,
): Refusal | undefined {
  // A backup's time has whole seconds.
  if (Date.parse(source.takenAt) + 1000 <= keysCreatedAt)
    return refusal(
      "Q171",
      `The backup ${source.id} is of an earlier cluster with this name, whose keys are gone: its Secrets cannot be decrypted`,
      "Choose a backup that was taken after this cluster was created. `quorate backups` lists them",
    );
  const [wanted] = desired.replicas.map(kubeletVersion);
  if (kubernetesVersion === wanted) return undefined;
  return refusal(
    "Q171",
    `The backup ${source.id} is of Kubernetes ${kubernetesVersion}, and the file asks for ${wanted}`,
    `Choose another backup, or set kubernetesVersion to ${kubernetesVersion} and upgrade after the restore`,
    ["spec", "kubernetesVersion"],
  );
}

/** For a backup, prefers a member whose zone and disk are known to work, then one that gets a fresh disk. */
function chooseSeed(observed: Topology, desired: Topology, source: RestoreSource, { reports }: Evidence): string {
  if (source.kind === "member") return source.name;
  const disks = [...voting(observed).of(observed), ...observed.orphans].filter(({ etcdDisk }) => etcdDisk);
  const rank = (name: string) => {
    if ((reports.get(name)?.diskPercent ?? 100) < roomyPercent) return 0;
    return disks.some((disk) => disk.name === name) ? 2 : 1;
  };
  const names = voting(desired)
    .of(desired)
    .map(({ name }) => name);
  return names.toSorted((a, b) => rank(a) - rank(b))[0] ?? "";
}

function continues({ source }: Restore): Diagnostic {
  return {
    severity: "warning",
    code: "Q172",
    message: `A restore from ${sourcePhrase(source)} was interrupted: this plan finishes it`,
    remedy: "If it cannot be finished, add --again to start it again",
  };
}
