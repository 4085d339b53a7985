import type { Github } from "../client.ts";
import { commitFiles, type FilesCommit } from "../commit-files.ts";
import { createOnce, unrepeated } from "../create-once.ts";
import { statusOf } from "../permission.ts";
import { branchTip } from "../pull-request.ts";

/** A pull request to open. `head` is the commit of the branch `base` that its files were made from. */
export interface NewPull extends FilesCommit {
  readonly base: string;
}

/** What became of it. One that somebody has closed counts as existing, so that it is not proposed again. */
export type Opened =
  | { readonly number: number; readonly state: "opened" | "open" | "closed" }
  | { readonly refused: string };

/** Opens a pull request with one commit, unless its branch has had one. Continues where an interrupted run has stopped. */
export async function openPull(github: Github, pull: NewPull): Promise<Opened> {
  const { octokit, owner, repo } = github;
  const { branch, base, head, headline, body } = pull;
  const find = async () =>
    (await octokit.rest.pulls.list({ owner, repo, head: `${owner}:${branch}`, state: "all" })).data[0];
  const earlier = await find();
  if (earlier !== undefined) return { number: earlier.number, state: earlier.state === "open" ? "open" : "closed" };
  try {
    const ref = { owner, repo, ref: `refs/heads/${branch}`, sha: head };
    const exists = await branchTip(github, branch).then(
      () => true,
      (error: unknown) => (statusOf(error) === 404 ? false : Promise.reject(error)),
    );
    // A branch without a pull request is what an interrupted run has left.
    await (exists
      ? octokit.rest.git.updateRef({ ...ref, ref: `heads/${branch}`, force: true })
      : octokit.rest.git.createRef(ref));
    const committed = await commitFiles(github, pull);
    if ("refused" in committed)
      return { refused: committed.refused === "moved" ? "somebody has pushed to its branch" : committed.reason };
    const create = () =>
      octokit.rest.pulls.create({ owner, repo, base, head: branch, title: headline, body, ...unrepeated });
    const { number } = await createOnce<{ number: number }>(find, async () => (await create()).data);
    return { number, state: "opened" };
  } catch (error) {
    if (statusOf(error) !== 403) throw error;
    return { refused: "the token may not write contents or create pull requests" };
  }
}

/** Returns when a file last changed on a branch, in milliseconds since the epoch: a commit may be older than its merge. */
export async function changedAt({ octokit, owner, repo }: Github, commit: string, path: string): Promise<number> {
  const [last] = (await octokit.rest.repos.listCommits({ owner, repo, sha: commit, path, per_page: 1 })).data;
  if (last === undefined) return Number.POSITIVE_INFINITY;
  const { data: pulls } = await octokit.rest.repos.listPullRequestsAssociatedWithCommit({
    owner,
    repo,
    commit_sha: last.sha,
  });
  const times = [last.commit.committer?.date, ...pulls.map(({ merged_at }) => merged_at)];
  return Math.max(...times.map((time) => (time ? Date.parse(time) : 0)));
}
