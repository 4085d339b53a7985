import type { Event } from "./event.ts";
import { type InstanceLabel, readInstanceLabel } from "./instance-label.ts";
import type { Revision } from "./revision.ts";
import { slashCommand } from "./slash-command.ts";

export const commands = [
  "plan",
  "apply",
  "replace",
  "restore",
  "recover",
  "drift",
  "drill",
  "upgrade",
  "validate",
] as const;
export type Command = (typeof commands)[number];

/** What is to be done about an event. */
export type Intent =
  /** Plan a pull request. `of` is the head that the event or the comment is about; without it, the one that it has now. */
  | {
      readonly kind: "plan-pull";
      readonly number: number;
      readonly of?: Revision | undefined;
      readonly askedBy?: Asker;
    }
  /** Edit the cluster file on a pull request's branch. */
  | {
      readonly kind: "edit-pull";
      readonly number: number;
      readonly head: string;
      readonly label: InstanceLabel;
      readonly actor: string;
    }
  /** Apply a pull request before it is merged. Without `of`, nobody knows what the asker has looked at. */
  | {
      readonly kind: "apply-pull";
      readonly number: number;
      readonly of: Revision | undefined;
      readonly askedBy: Asker;
    }
  /** Plan what a merge queue is about to merge into a branch. */
  | { readonly kind: "plan-group"; readonly branch: string; readonly base: string; readonly head: string }
  /** Bring every cluster to what the default branch asks for. */
  | { readonly kind: "apply-branch" }
  | { readonly kind: "plan-branch" | "replace" | "restore" | "recover" | "drift" | "drill" | "upgrade" | "validate" }
  | {
      readonly kind: "help";
      readonly number: number;
      readonly askedBy: Asker;
      /** What was written instead of a command, and the command that is probably meant. */
      readonly unknown?: { readonly words: string; readonly meant: string | undefined };
    }
  | { readonly kind: "none"; readonly reason: string };

/** Somebody who asks in a comment or by a label, whose permission has to be asked for. */
export interface Asker {
  readonly login: string;
  /** The comment to react to. */
  readonly comment?: number;
}

export const applyLabel = "quorate/apply";

/**
 * What an event asks for, or what the input `command` says explicitly. Pure; whether the asker may is another question.
 */
export function intentOf(event: Event, command: Command | undefined): Intent {
  switch (command) {
    case "replace":
    case "restore":
    case "recover":
    case "drift":
    case "drill":
    case "upgrade":
    case "validate":
      return { kind: command };
    case "plan":
      if (!isOfPull(event)) return { kind: "plan-branch" };
      return unless(byEvent(event), ["apply-pull"], command);
    case "apply":
      if (!isOfPull(event) && event.kind !== "push") return { kind: "apply-branch" };
      return unless(byEvent(event), ["plan-pull", "plan-group"], command);
    case undefined:
      return byEvent(event);
  }
}

/** Whether it is about changes that are not merged yet. */
function isOfPull({ kind }: Event): boolean {
  return kind === "pull-request" || kind === "comment" || kind === "merge-group";
}

function unless(intent: Intent, others: readonly Intent["kind"][], command: Command): Intent {
  return others.includes(intent.kind) ? none(`This workflow does \`${command}\` only`) : intent;
}

function byEvent(event: Event): Intent {
  switch (event.kind) {
    case "pull-request":
      return byPullRequest(event);
    case "comment":
      return byComment(event);
    case "push":
      return event.branch === event.defaultBranch
        ? { kind: "apply-branch" }
        : none(`Only pushes to ${event.defaultBranch} are applied`);
    case "merge-group":
      return { kind: "plan-group", branch: event.branch, base: event.base, head: event.head };
    case "dispatch":
      return none("A workflow that is started by hand needs the input `command`");
    case "schedule":
      return { kind: "drift" };
    case "other":
      return none(`There is nothing to do on the event ${event.name}`);
  }
}

const planned = ["opened", "synchronize", "reopened", "ready_for_review", "edited"];

function byPullRequest({ action, number, head, label, sender }: Event & { kind: "pull-request" }): Intent {
  const of = { kind: "commit", begins: head } as const;
  if (planned.includes(action)) return { kind: "plan-pull", number, of };
  if (action !== "labeled" || label === undefined)
    return none(`There is nothing to do when a pull request is ${action}`);
  if (label === applyLabel) return { kind: "apply-pull", number, of, askedBy: { login: sender } };
  const read = readInstanceLabel(label);
  if (read === undefined) return none("This is not a Quorate label");
  return { kind: "edit-pull", number, head, label: read, actor: sender };
}

function byComment({ action, number, onPullRequest, comment, body, sender }: Event & { kind: "comment" }): Intent {
  const command = slashCommand(body);
  if (action !== "created" || !onPullRequest) return none("Only new comments on pull requests are read");
  if (command === undefined) return none("The comment has no Quorate command");
  const askedBy = { login: sender, comment };
  switch (command.kind) {
    case "plan":
      return { kind: "plan-pull", number, of: command.of, askedBy };
    case "apply":
      return { kind: "apply-pull", number, of: command.of, askedBy };
    case "help":
      return { kind: "help", number, askedBy };
    case "unknown":
      return { kind: "help", number, askedBy, unknown: { words: command.words, meant: command.meant } };
  }
}

function none(reason: string): Intent {
  return { kind: "none", reason };
}
