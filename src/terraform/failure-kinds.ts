import { type ProjectRefusal, projectRefusal } from "../doctor/refusal.ts";
import { hashesVariable } from "./google-provider.ts";
import { parseLockInfo } from "./lock-info.ts";
import type { TerraformDiagnostic, TerraformErrorCode } from "./terraform-error.ts";

/** A kind of failure, recognized by what Terraform and the google provider are known to say. */
export interface Kind {
  readonly code: TerraformErrorCode;
  /** What to do; where it depends on what was said, that text gives it. */
  readonly remedy: string | ((text: string) => string);
  matches(diagnostic: TerraformDiagnostic): boolean;
}

/** Refusals with status 403 that no other credentials would change. */
const OTHER_REFUSALS = /quotaExceeded|rateLimitExceeded/i;

/**
 * What is transient: overload, failures within Google, connections that end without an answer, and fingerprints that
 * are outdated because a call was carried out whose answer was lost: a new plan reads them again.
 */
const UNAVAILABLE =
  /\bError 412: Supplied fingerprint|\bError (?:429|50[0234])\b|response code (?:429|50[0234])\b|\bEOF\b|connection reset by peer|connection refused|i\/o timeout|Client\.Timeout|TLS handshake timeout|INTERNAL_ERROR|Internal error\. Please try again/;

const RATE_LIMIT = /rateLimitExceeded|RATE_LIMIT_EXCEEDED|Quota exceeded for quota metric .* per minute/i;
const MISSING_ACCOUNT = /\bservice account \S+ (?:does not exist|was not found)/i;
const NOT_READY = /resourceNotReady|RESOURCE_NOT_READY|The resource '[^']+' is not ready/;

/** True if an error can take a minute or more to clear: rate quotas refill every minute, and IAM is eventually consistent. */
export function clearsSlowly(diagnostic: TerraformDiagnostic): boolean {
  return [RATE_LIMIT, MISSING_ACCOUNT, NOT_READY].some((pattern) => pattern.test(textOf(diagnostic)));
}

/** By urgency: the first kind that any error is of names the whole failure. */
export const KINDS: readonly Kind[] = [
  {
    code: "state-unsaved",
    remedy:
      "Resources were changed. Keep the file errored.tfstate from the working directory and run `terraform state push errored.tfstate` there before anything else.",
    matches: ({ summary }) => /^Failed to (save|persist) state/i.test(summary),
  },
  {
    code: "lock-lost",
    remedy: "Make sure that no other run uses this state. Then plan again, and check for changes that are not yours.",
    matches: ({ summary }) => /^Error releasing the state lock/i.test(summary),
  },
  {
    code: "lock-held",
    remedy: "Wait until the other run has finished, then run the same command again.",
    matches: (diagnostic) =>
      // The first init of all writes an empty state, and says differently that it is locked.
      /^Error (?:acquiring the state lock|loading state)/i.test(diagnostic.summary) &&
      parseLockInfo(textOf(diagnostic)) !== null,
  },
  {
    code: "unsupported-format",
    remedy: "Use a Terraform release that is as new as the one that wrote the state.",
    matches: (diagnostic) => /uses format version \d+, which is not supported/.test(textOf(diagnostic)),
  },
  {
    code: "unsupported-format",
    remedy:
      "A newer google provider wrote the state: set terraform.googleProviderVersion in the cluster file to that version or later.",
    matches: (diagnostic) => /was created by a newer provider version/.test(textOf(diagnostic)),
  },
  {
    code: "unpinned-provider",
    remedy: `Compare ${hashesVariable} with the hashes that \`terraform providers lock\` writes for this version and platform. If they match, do not trust the source of the provider download.`,
    matches: ({ detail }) => /any\s+of\s+the\s+checksums\s+previously\s+recorded/.test(detail),
  },
  {
    code: "missing-provider",
    remedy: "Another run has used the same working directory. Run the same command again when it has ended.",
    matches: (diagnostic) =>
      /^(?:Inconsistent dependency lock file|Required plugins are not installed)/i.test(diagnostic.summary) ||
      /does\s+not\s+match\s+configured\s+version\s+constraint/.test(diagnostic.detail),
  },
  {
    code: "missing-provider",
    remedy:
      "Let Terraform reach registry.terraform.io, or name a mirror of the provider in a CLI configuration file (TF_CLI_CONFIG_FILE), and run init again.",
    matches: ({ summary }) =>
      /^(Failed to query available provider packages|Failed to install provider|Missing required provider)/i.test(
        summary,
      ),
  },
  {
    code: "stock-out",
    remedy:
      "Run the same command again later: it continues from here. If the zone still has no such machines, give the replica another zone or machine type in the cluster file.",
    matches: (diagnostic) =>
      /ZONE_RESOURCE_POOL_EXHAUSTED|does not have enough resources available/i.test(textOf(diagnostic)),
  },
  {
    code: "quota",
    remedy:
      "Request more quota (in the Google Cloud console: IAM & Admin, Quotas), or delete what you do not need. Then run the same command again: it continues from here.",
    matches: (diagnostic) => /quotaExceeded|QUOTA_EXCEEDED|Quota '[^']*' exceeded/.test(textOf(diagnostic)),
  },
  projectKind("api-disabled"),
  projectKind("organization-policy"),
  {
    code: "permission",
    remedy:
      "Grant the permission in the message to the identity that runs this command, then run the same command again: it continues from here. `quorate doctor FILE` names all permissions that are missing, and the command that grants them.",
    matches: (diagnostic) =>
      /Error 403: Required '|Permission '[^']+' denied|does not have \S+ access|IAM_PERMISSION_DENIED/.test(
        textOf(diagnostic),
      ),
  },
  {
    code: "second-nat",
    remedy:
      "A subnetwork can have only one NAT. To use the existing one, choose `existingNat` for the network in the cluster file, and allow its addresses to reach the endpoint. Otherwise give the cluster another subnetwork. Then run the same command again.",
    matches: (diagnostic) =>
      /already configured (?:with \w+ )?for Nat|Can not create new Nats/i.test(textOf(diagnostic)),
  },
  {
    code: "in-use",
    remedy:
      "The message says what uses the resource. Detach or delete that. Then run the same command again: it continues from here.",
    matches: (diagnostic) =>
      /resourceInUseByAnotherResource|RESOURCE_IN_USE|is already being used by/.test(textOf(diagnostic)),
  },
  {
    code: "credentials",
    remedy:
      "Use valid credentials that have the permission in the message. Set them with Application Default Credentials, GOOGLE_CREDENTIALS or GOOGLE_OAUTH_ACCESS_TOKEN.",
    matches: (diagnostic) => {
      const text = textOf(diagnostic);
      return (
        /could not find default credentials|No credentials loaded|\bError 40[13]\b|response code 40[13]\b|oauth2: |invalid_grant/i.test(
          text,
        ) && !OTHER_REFUSALS.test(text)
      );
    },
  },
  {
    code: "already-exists",
    remedy:
      "Run the same command again: it imports what an interrupted run created. If the error persists, the identity that runs this command cannot read the resource: grant it access, or delete the resource if it is not this cluster's.",
    matches: (diagnostic) => /\balready exists?\b|alreadyExists/i.test(textOf(diagnostic)),
  },
  {
    code: "not-ready",
    remedy:
      "If a pool's `serviceAccount` in the cluster file names this account, correct the address or create the account. A new account can take several minutes to become usable. Then run the same command again: it continues from here.",
    matches: (diagnostic) => MISSING_ACCOUNT.test(textOf(diagnostic)),
  },
  {
    code: "not-ready",
    remedy: "Google is still working on the resource. Run the same command again later: it continues from here.",
    matches: (diagnostic) => NOT_READY.test(textOf(diagnostic)),
  },
  {
    code: "unavailable",
    remedy:
      "The project has reached a rate limit of this API, which all its clients share. Run the same command again in a few minutes: it continues from here.",
    matches: (diagnostic) => RATE_LIMIT.test(textOf(diagnostic)),
  },
  {
    code: "unavailable",
    remedy:
      "Run the same command again: it continues from here. If the error persists, see https://status.cloud.google.com.",
    matches: (diagnostic) => UNAVAILABLE.test(textOf(diagnostic)),
  },
];

function projectKind(code: ProjectRefusal["kind"]): Kind {
  return {
    code,
    remedy: (text) => projectRefusal(text)?.remedy ?? "",
    matches: (diagnostic) => projectRefusal(textOf(diagnostic))?.kind === code,
  };
}

/** All that a diagnostic says. */
export function textOf({ summary, detail }: TerraformDiagnostic): string {
  return `${summary}\n${detail}`;
}
