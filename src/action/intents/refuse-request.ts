import type { PullRequest } from "../../github/pull-request.ts";
import { reply } from "../../github/reaction.ts";
import type { Revision } from "../../github/revision.ts";
import { fenced } from "../../report/markdown/markdown-text.ts";
import { tell } from "../annotate.ts";
import type { Ending, Run } from "../run.ts";

/** Does nothing of what was asked for, and answers why. `reason` is Markdown. */
export async function refuseRequest(run: Run, number: number, reason: string): Promise<Ending> {
  tell(reason.replace(/\n+(?:```\n*)?/g, " ").trim());
  await reply(run.github, number, reason);
  return { failed: false, result: "refused" };
}

/** The answer to somebody who has looked at a commit that is not the head. */
export function otherHead({ head }: Pick<PullRequest, "head">, { begins }: Revision): string {
  const [now, then] = [head.sha, begins].map((each) => each.slice(0, 12));
  return `The head is \`${now}\`, not \`${then}\`: the branch may have new commits. Review the new plan, then try again.`;
}

/** The answer to somebody who has not said what they have looked at, with the line to copy. */
export function whichOne({ head }: Pick<PullRequest, "head">): string {
  const command = `/quorate apply ${head.sha}`;
  return `Nothing was applied. The command must name the commit that you reviewed by its full SHA, because a new commit could arrive in between. If the plan of this commit is right, write:\n\n${fenced("", [command])}`;
}

/** The answer that lists all that is missing, each as whole sentences in Markdown. */
export function notYet(missing: readonly string[]): string {
  return `Nothing was applied. These requirements for an apply before the merge are not met:\n\n${missing.map((each) => `- ${each}`).join("\n")}`;
}
