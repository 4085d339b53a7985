import type { RecordedStep, Reviewed } from "../plan/reviewed.ts";
import type { Github } from "./client.ts";

/**
 * The record of what was reviewed: a check run on the head commit. Only the app that made it can edit it, but whoever has a
 * token of that app can make another one. `github-actions` gives one to every workflow of the repository, so its record
 * holds against accidents, and only the record of an app of one's own against malice.
 */
export interface PlanRecord {
  readonly head: string;
  /** Project and name. */
  readonly cluster: string;
  /** undefined for a plan that is refused: there is nothing to accept. */
  readonly digest: string | undefined;
  readonly steps: readonly RecordedStep[];
  /** The digest of the plan without steps. */
  readonly stack: string;
  /** The release of Quorate that has made the plan. */
  readonly release: string;
  readonly title: string;
  /** Markdown, at most 65,535 bytes. */
  readonly summary: string;
  /** The attempt of the run that has made the plan. */
  readonly url: string;
}

/** Records a verified plan. Answers with the app that the token belongs to: only where that one is asked for does it count. */
export async function recordPlan({ octokit, owner, repo }: Github, record: PlanRecord): Promise<string | undefined> {
  const { head, cluster, digest, title, summary, url } = record;
  const { data } = await octokit.rest.checks.create({
    owner,
    repo,
    name: checkName(cluster),
    head_sha: head,
    status: "completed",
    conclusion: digest === undefined ? "failure" : "success",
    details_url: url,
    output: { title, summary, text: printSteps(record) },
    ...(digest === undefined ? {} : { external_id: digest }),
  });
  return data.app?.slug;
}

/** Which record is looked for. */
export interface RecordPlace {
  readonly commit: string;
  /** Project and name. */
  readonly cluster: string;
  /** The app whose records count. */
  readonly app: string;
  /** Of the repository in a browser. */
  readonly repositoryUrl: string;
}

/** What was found. */
export interface FoundRecord {
  /** undefined where nothing was recorded, or where the last plan was refused. */
  readonly reviewed: Reviewed | undefined;
  /** What no run of this action leaves behind, as whole sentences: somebody else may have written a record. */
  readonly doubts: readonly string[];
}

/** What was recorded last for a cluster on a commit, by the given app. */
export async function readRecord({ octokit, owner, repo }: Github, place: RecordPlace): Promise<FoundRecord> {
  const { commit, cluster, app, repositoryUrl } = place;
  const { data } = await octokit.rest.checks.listForRef({
    owner,
    repo,
    ref: commit,
    check_name: checkName(cluster),
    filter: "all",
    per_page: 100,
  });
  const ours = data.check_runs.filter(({ app: by, head_sha }) => by?.slug === app && head_sha === commit);
  const [latest] = ours.sort((a, b) => b.id - a.id);
  const doubts = doubtsAbout(ours, repositoryUrl).map(
    (doubt) => `${doubt} The record ${checkName(cluster)} on the commit ${commit.slice(0, 12)} may be forged.`,
  );
  const digest = latest?.external_id ?? "";
  if (latest?.conclusion !== "success" || !isDigest.test(digest)) return { reviewed: undefined, doubts };
  const text = latest.output.text ?? "";
  const release = releaseLine.exec(text)?.[1] ?? null;
  return { reviewed: { digest, steps: parseSteps(text), stack: stackLine.exec(text)?.[1], release }, doubts };
}

interface StoredRecord {
  readonly id: number;
  readonly details_url: string | null;
  readonly external_id: string | null;
  readonly output: { readonly text: string | null };
}

/**
 * An attempt of a run records a cluster's plan once, and names itself in the text: for a workflow's own token, GitHub replaces
 * `details_url` with the check's page. Earlier releases wrote only that field, so their records may name no run.
 */
function doubtsAbout(records: readonly StoredRecord[], repositoryUrl: string): string[] {
  const digests = new Map<string, Set<string>>();
  for (const { id, details_url: link, external_id: digest, output } of records) {
    const url = runLine.exec(output.text ?? "")?.[1] ?? link ?? "";
    if (url !== `${repositoryUrl}/runs/${id}`) digests.set(url, (digests.get(url) ?? new Set()).add(digest ?? ""));
  }
  return [...digests].flatMap(([url, { size }]) => {
    if (!url.startsWith(`${repositoryUrl}/actions/runs/`)) return ["It names no run of this repository."];
    return size > 1 ? [`One run, ${url}, has ${size} conflicting records for it.`] : [];
  });
}

/** The app behind the login of a bot: `github-actions[bot]` is `github-actions`. */
export function appOf(login: string): string {
  return login.replace(/\[bot\]$/, "");
}

function checkName(cluster: string): string {
  return `Quorate ${cluster}`;
}

const isDigest = /^sha256:[0-9a-f]{64}$/;
const stackLine = /^(sha256:[0-9a-f]{64})$/m;
const releaseLine = /^Recorded by Quorate (\d[\w.+-]{0,40})$/m;
const runLine = /^Run: (\S+)$/m;
const fence = "~~~";
const explanation = [
  "The steps, each with the digest of the plan from there on, and below it those of its changes; last, the digest of a plan without steps:",
  "",
];
/** Somewhat less than GitHub takes. */
const mostBytes = 65_000;

function printSteps({ steps, stack, release, url }: PlanRecord): string {
  const print = (withChanges: boolean) =>
    steps.flatMap(({ digest, title, changes }) => [
      `${digest} ${title.replace(/\s+/g, " ")}`,
      ...(withChanges && changes.length > 0 ? [`  ${changes.join(" ")}`] : []),
    ]);
  const text = (lines: readonly string[]) =>
    [...explanation, fence, ...lines, stack, fence, `Recorded by Quorate ${release}`, `Run: ${url}`].join("\n");
  const whole = text(print(true));
  return Buffer.byteLength(whole) <= mostBytes ? whole : text(print(false));
}

function parseSteps(text: string): RecordedStep[] {
  const steps = text.matchAll(/^(sha256:[0-9a-f]{64}) (.*)\n(?: {2}([0-9a-f ]+)\n)?/gm);
  return [...steps].map(([, digest = "", title = "", changes = ""]) => ({
    digest,
    title,
    changes: changes.split(" ").filter((each) => each !== ""),
  }));
}
