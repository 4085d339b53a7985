import type { ChangeRequest, Evidence } from "../../../src/plan/request.ts";
import { changedAll } from "../../../src/topology/fleet.ts";
import type { Resource } from "../../../src/topology/resource.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { cluster, reports } from "../../change/restore/restore-fixture.ts";
import { backupEvidence } from "../../kit/cluster/backup-evidence.ts";
import type { Wanted } from "../../kit/cluster/cluster-text.ts";

/** What a disaster leaves of a member. `ahead` and `behind` run, and report a revision above or below the backup's. */
const fates = ["ahead", "behind", "silent", "stopped", "disk", "lost"] as const;
export type Fate = (typeof fates)[number];

export interface Member {
  readonly name: string;
  readonly fate: Fate;
  readonly revision: number | undefined;
}

/** A disaster, and what is asked for after it. */
export interface RestoreCase {
  readonly title: string;
  readonly cluster: ReturnType<typeof cluster>;
  readonly members: readonly Member[];
  readonly observed: Topology | null;
  readonly request: Extract<ChangeRequest, { kind: "restore" | "recover" }>;
  readonly evidence: Partial<Evidence>;
}

const shapes: readonly Wanted[] = [{ zones: "b" }, { zones: "bcd" }, { zones: "bcdbc" }, { zones: "bc", nodes: "bcd" }];

/** Yields every fate of every member, or a random share of them, with every request. Five members have each combination in one order only. */
export function* cases(next: () => number = () => 0, share = 1): Generator<RestoreCase> {
  for (const wanted of shapes) {
    const subject = cluster(wanted);
    const names = subject.desired.members;
    for (const dealt of deals(names.length, names.length > 3)) {
      if (next() >= share) continue;
      const members = dealt.map((fate, at) => ({ name: names[at] ?? "", fate, revision: revisionOf(fate, at) }));
      const observed = remains(subject, members);
      const reporting = members.filter(({ revision }) => revision !== undefined);
      const seen = reports(Object.fromEntries(reporting.map(({ name, revision = 0 }) => [name, { revision }])));
      for (const [request, hasBackup] of requests(names)) {
        const title = JSON.stringify({ wanted, dealt, request, hasBackup });
        const evidence = { reports: seen, ...(hasBackup && { backup: backupEvidence }) };
        yield { title, cluster: subject, members, observed, request, evidence };
      }
    }
  }
}

function requests(names: readonly string[]): [request: RestoreCase["request"], hasBackup: boolean][] {
  return [
    [{ kind: "restore" }, true],
    [{ kind: "recover" }, true],
    [{ kind: "recover" }, false],
    ...names.map((from): [RestoreCase["request"], boolean] => [{ kind: "recover", from }, true]),
  ];
}

function deals(count: number, ordered: boolean, from = 0): Fate[][] {
  if (count === 0) return [[]];
  return fates.flatMap((fate, at) =>
    at < from ? [] : deals(count - 1, ordered, ordered ? at : 0).map((rest) => [fate, ...rest]),
  );
}

function revisionOf(fate: Fate, place: number): number | undefined {
  const { revision } = backupEvidence.source;
  if (fate === "ahead") return revision + 1 + place;
  return fate === "behind" ? revision - 1 - place : undefined;
}

function remains({ desired, stateOf, remainsOf }: RestoreCase["cluster"], members: readonly Member[]): Topology | null {
  const fateOf = (name: string) => members.find((member) => member.name === name)?.fate;
  const isGone = ({ type, name }: Resource) => {
    const fate = fateOf(name.replace(/^(replica|etcd)_/, ""));
    if (type === "google_compute_disk") return fate === "lost";
    return /^google_compute_instance(_group_membership)?$/.test(type) && (fate === "lost" || fate === "disk");
  };
  const stopped = changedAll(desired, (each) => ({ ...each, running: fateOf(each.name) !== "stopped" }));
  return remainsOf(stateOf(stopped).filter((resource) => !isGone(resource)));
}
