import type { Intent } from "../../github/intent.ts";
import { reply } from "../../github/reaction.ts";
import { fenced, inlineCode } from "../../report/markdown/markdown-text.ts";
import { authorize } from "../authorize.ts";
import type { Ending, Run } from "../run.ts";

const text = `| Comment | |
|---|---|
| \`/quorate plan\` | makes a new plan of this pull request; also uses credentials if it comes from a fork |
| \`/quorate plan COMMIT\` | the same, but only if this commit is still the head |
| \`/quorate apply COMMIT\` | applies this pull request before it is merged, if this commit is still the head and the workflow allows it |
| \`/quorate apply sha256:DIGEST\` | the same, if only one cluster changes and this is still its plan |

\`COMMIT\` is at least the first 7 digits of the commit that you reviewed. \`DIGEST\` is at least the first 12 digits of the plan's digest.

| Label | |
|---|---|
| \`replica/add:ZONE\` | adds a replica to the file, and plans |
| \`replica/remove:NAME-or-ZONE\` | removes a replica from the file, and plans |
| \`etcd/add:ZONE+ZONE\`, \`etcd/remove:NAME+NAME\` | the same for etcd nodes, if etcd runs on nodes of its own |

\`replica/add:ZONE+ZONE\` adds two at once. With several clusters, labels begin with the cluster: \`prod/replica/add:europe-west1-d\`.`;

type Help = Intent & { readonly kind: "help" };

/** Answers what can be asked for. */
export async function help(run: Run, asked: Help): Promise<Ending> {
  if (!(await authorize(run, asked.number, asked.askedBy))) return { failed: false, result: "ignored" };
  await reply(run.github, asked.number, [...correction(asked), text].join("\n\n"));
  return { failed: false, result: "ignored" };
}

/** What was wrong, and the line to copy where it is plain which one is meant. */
function correction({ unknown }: Help): string[] {
  if (unknown === undefined) return [];
  if (unknown.meant === undefined) return [`There is no command ${inlineCode(unknown.words)}.`];
  return [
    "Nothing was done: the command was not recognized. Write exactly this as the first line of a comment:",
    fenced("", [unknown.meant]),
  ];
}
