import { context } from "@actions/github";
import { branchTip } from "../../github/pull-request.ts";
import type { Run } from "../run.ts";
import { CommittedFiles } from "./committed-files.ts";

/**
 * Says which files are still those that a run was started for. The reviewers of an environment approve the run of one
 * commit, and while they are asked, or while the run applies another cluster, more may be merged or taken back.
 */
export class StartedWith {
  readonly #run: Run;
  readonly #branch: string;
  readonly #commits: readonly string[];
  readonly #files: CommittedFiles;

  /** `commit` is where the branch was when the run read its files. */
  constructor(run: Run, { branch, commit }: { readonly branch: string; readonly commit: string }) {
    const { github, inputs } = run;
    this.#run = run;
    this.#branch = branch;
    this.#commits = inputs.applyNewerCommits ? [commit] : [context.sha, commit];
    this.#files = new CommittedFiles(github, inputs.files);
  }

  /** Whether a file is the same in the commit that has started the run, as it was read, and on the branch at this moment. */
  async isCurrent(path: string): Promise<boolean> {
    const commits = [...this.#commits, await branchTip(this.#run.github, this.#branch)];
    const listings = await Promise.all(commits.map((commit) => this.#files.list(commit)));
    return new Set(listings.map(({ clusters }) => clusters.get(path)?.sha)).size === 1;
  }
}

/** What is said of a file that is not current; whole sentences. */
export const leftToNewer =
  "Its file has changed since the commit that triggered this run. The run of the newer commit applies it; if there is none, start the workflow by hand.";
