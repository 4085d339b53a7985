import { type PathChange, pathChanges, unknownPaths } from "./path-change.ts";
import type { PlannedChange } from "./plan-json.ts";
import type { JsonRecord } from "./record.ts";

/** One resource change of the step that was reviewed. */
export interface ReviewedChange {
  readonly address: string;
  /** `create`, `update`, `delete`, or two of them for a replacement, in their order. */
  readonly actions: readonly string[];
  /** Configured attributes; null where the resource does not exist. */
  readonly before: JsonRecord | null;
  readonly after: JsonRecord | null;
  /** Whether it exists though the state does not know it: then it is imported, and changes as the review says. */
  readonly found?: boolean;
  /** `true` at each attribute that changes to a value which the review could not show. */
  readonly afterUnknown?: unknown;
  /**
   * Present where GCE sets labels only by a call of their own, after the creation: the description that shows until then
   * whose the resource is, and undefined where what it refers to shows that.
   */
  readonly unlabelled?: { readonly description: unknown };
}

/** Something that a real plan holds and the reviewed step does not. Tells names only, never values. */
export interface Violation {
  readonly address: string;
  /** The attribute; null where it is about the whole resource. */
  readonly path: string | null;
  /** What would happen, as the rest of a sentence that the address begins. */
  readonly what: string;
  /** Whether the name is taken by something else. */
  readonly taken?: true;
}

/** Attributes that steer the provider and that no cloud holds, so that an import always lacks them. */
const VIRTUAL = new Set([
  "allow_stopping_for_update",
  "create_ignore_already_exists",
  "deletion_policy",
  "desired_status",
  "force_destroy",
  "skip_initial_version_creation",
  "timeouts",
]);

/** What the provider computes from an attribute that is configured. */
const DERIVED_FROM = new Map([
  ["terraform_labels", "labels"],
  ["effective_labels", "labels"],
  ["terraform_annotations", "annotations"],
  ["effective_annotations", "annotations"],
]);

/**
 * Holds a real plan against the reviewed step (R8): addresses, actions and changed attribute paths. Reads, no-ops and
 * values that are only known after apply are free, and so is doing less than was reviewed. Empty when all is well.
 */
export function guard(planned: readonly PlannedChange[], reviewed: readonly ReviewedChange[]): Violation[] {
  const byAddress = new Map(reviewed.map((change) => [change.address, change]));
  return planned.flatMap((change) => check(change, byAddress.get(change.address)));
}

function check(planned: PlannedChange, reviewed: ReviewedChange | undefined): Violation[] {
  const whole = (what: string): Violation[] => [{ address: planned.address, path: null, what }];
  const actions = planned.actions.join("+");
  if (planned.mode === "data" && ["read", "no-op"].includes(actions)) return [];
  if (planned.deposed !== null) return whole(`has a deposed object, which ${words(actions)}`);
  if (planned.previousAddress !== null)
    return whole(`would replace ${planned.previousAddress}, but the reviewed step does not replace it`);
  const review = reviewed?.actions.join("+");
  if (planned.importing !== null && review !== "create" && !reviewed?.found)
    return whole("would be imported, but the reviewed step does not import it");
  if (actions === "no-op") return [];
  if (reviewed === undefined || review === undefined)
    return whole(`${words(actions)}, but the reviewed step does not contain it`);

  switch (actions) {
    case "create":
      if (review.split("+").includes("create")) return [];
      break;
    case "update":
      if (planned.importing !== null) return checkFound(planned, reviewed);
      // What this step has created, but not to its end, is in the state already.
      if (review === "create" || review === "update" || review.includes("+")) return checkPaths(planned, reviewed);
      break;
    case "delete":
      if (review === "delete") return [];
      break;
    case "delete+create":
    case "create+delete":
      if (review === actions) return checkReplacement(planned, reviewed);
      break;
  }
  return whole(`${words(actions)}, but the reviewed step says that it ${words(review)}`);
}

/**
 * A resource is there already: fine if nothing but what is not in the cloud differs from what would be created, or from what
 * the step is to make of it.
 */
function checkFound(planned: PlannedChange, reviewed: ReviewedChange): Violation[] {
  const allowed = reviewed.found
    ? [...pathChanges(reviewed.before, reviewed.after), ...unknownPaths(reviewed.afterUnknown)]
    : [];
  const changes = pathChanges(planned.before, planned.after, planned.afterUnknown);
  // Imports never read `labels`, which only name those that Terraform owns; what the cloud has is in `effective_…`.
  const agrees = (configured: string) => !changes.some(({ path }) => rootOf(path) === `effective_${configured}`);
  const unfinished = isUnfinished(planned, reviewed);
  const isOurs = ({ path, kind }: PathChange) => {
    const root = rootOf(path);
    const configured = DERIVED_FROM.get(root) ?? root;
    if (configured === "labels" && unfinished) return true;
    if (["labels", "annotations"].includes(configured)) return agrees(configured);
    return kind === "added" && VIRTUAL.has(root);
  };
  return changes
    .filter((change) => !isOurs(change) && !allowed.some((each) => covers(each, change)))
    .map(({ path }) => ({
      address: planned.address,
      path,
      what: `exists already and is not what this step would create: ${path} differs`,
      taken: true,
    }));
}

/**
 * Whether a run that ended before it could set the labels has left the resource so: it has no label of anybody, nothing uses
 * it, and it has its description, which plans ignore.
 */
function isUnfinished({ before }: PlannedChange, { unlabelled }: ReviewedChange): boolean {
  if (unlabelled === undefined) return false;
  const left = { effective_labels: null, users: null, ...unlabelled };
  const found = Object.fromEntries(Object.keys(left).map((key) => [key, before?.[key]]));
  return pathChanges(found, left).length === 0;
}

function checkPaths(planned: PlannedChange, reviewed: ReviewedChange): Violation[] {
  const allowed = [...pathChanges(reviewed.before, reviewed.after), ...unknownPaths(reviewed.afterUnknown)];
  return pathChanges(planned.before, planned.after, planned.afterUnknown)
    .filter((change) => !allowed.some((each) => covers(each, change) || covers(each, underived(change))))
    .map(({ path, kind }) => ({
      address: planned.address,
      path,
      what: `would have ${path} ${kind}, but the reviewed step does not contain that`,
    }));
}

/** In a replacement everything is new; what has to be reviewed is what forces it. */
function checkReplacement(planned: PlannedChange, reviewed: ReviewedChange): Violation[] {
  const allowed = pathChanges(reviewed.before, reviewed.after);
  return planned.replacePaths
    .map((steps) => steps.filter((step) => typeof step === "string").join("."))
    .filter((path) => !allowed.some((each) => within(path, each.path) || within(each.path, path)))
    .map((path) => ({
      address: planned.address,
      path,
      what: `would be replaced because of ${path}, but the reviewed step does not contain that`,
    }));
}

/** Whether a reviewed change explains a real one: at the same place, or at one that holds it. */
function covers(reviewed: PathChange, real: PathChange): boolean {
  if (!within(real.path, reviewed.path)) return false;
  // What was computed before it was configured changes where the review adds; what falls back to a default, where it removes.
  return reviewed.kind === "changed" || real.kind === "changed" || reviewed.kind === real.kind;
}

function within(path: string, holder: string): boolean {
  return path === holder || path.startsWith(`${holder}.`);
}

function underived(change: PathChange): PathChange {
  const root = rootOf(change.path);
  return { ...change, path: `${DERIVED_FROM.get(root) ?? root}${change.path.slice(root.length)}` };
}

function rootOf(path: string): string {
  return path.split(".", 1)[0] ?? path;
}

function words(actions: string): string {
  switch (actions) {
    case "create":
      return "would be created";
    case "update":
      return "would be updated in place";
    case "delete":
      return "would be deleted";
    case "delete+create":
      return "would be replaced (deleted, then created)";
    case "create+delete":
      return "would be replaced (created before the old one is deleted)";
    default:
      return `would undergo ${actions}`;
  }
}
