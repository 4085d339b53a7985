import { projectRefusal } from "../doctor/refusal.ts";

const identify =
  "Run `gcloud auth application-default login`, set GOOGLE_APPLICATION_CREDENTIALS, or set GOOGLE_OAUTH_ACCESS_TOKEN";

/** A call to a Google API that was answered with an error. */
export class GoogleError extends Error {
  readonly code = "google-api";
  /** HTTP status. */
  readonly status: number;
  /** Google's stable word for it, such as `resourceNotReady`; empty where there is none. */
  readonly reason: string;
  /** True for a rate limit. Compute Engine answers it with 403, other APIs with 429. */
  readonly rateLimited: boolean;
  /** True if the same call may succeed later. */
  readonly transient: boolean;
  readonly remedy: string;

  constructor(status: number, method: string, url: string, message: string, reason = "") {
    const { pathname } = new URL(url);
    super(`${method} ${pathname}: ${status} ${message}`);
    this.name = "GoogleError";
    this.status = status;
    this.reason = reason;
    this.rateLimited = status === 429 || (status === 403 && /^(?:user)?rateLimitExceeded$/i.test(reason));
    this.transient = this.rateLimited || status >= 500;
    // The path has the project's ID, where the message may have only its number.
    this.remedy =
      projectRefusal(`${pathname} ${message} ${reason}`)?.remedy ?? remedyFor(this.rateLimited ? 429 : status);
  }
}

function remedyFor(status: number): string {
  switch (status) {
    case 401:
      return `The credentials are invalid or have expired. ${identify}`;
    case 403:
      return "The credentials do not have this permission. `quorate doctor FILE` names the command that grants it";
    case 404:
      return "Check that the project and the bucket in the cluster file exist";
    case 429:
      return "The project has reached a rate limit of this API, which all its clients share. Run the same command again in a few minutes, or request more quota";
    default:
      return "Run the same command again; if the error persists, see https://status.cloud.google.com";
  }
}

/** A bucket that does not exist: not the same as one without the object that was asked for. */
export class MissingBucketError extends Error {
  readonly code = "no-bucket";
  readonly remedy =
    "Correct spec.terraform.backend.bucket in the cluster file, or create the bucket: `quorate doctor FILE` prints the command";

  constructor(bucket: string) {
    super(`The bucket ${bucket} does not exist: whether the cluster exists is unknown`);
    this.name = "MissingBucketError";
  }
}

/** A Google API that gave no answer at all. */
export class UnreachableError extends Error {
  readonly code = "google-unreachable";
  readonly transient = true;
  readonly remedy =
    "Check the network, the proxies and the endpoints in the environment variables, then run the same command again";

  constructor(method: string, url: string, reason: string) {
    super(`${method} ${url} got no answer: ${reason}`);
    this.name = "UnreachableError";
  }
}

/** Nobody to be: no access token could be had. */
export class CredentialsError extends Error {
  readonly code = "credentials";
  readonly remedy = `${identify}. A plan of a new cluster needs no credentials: \`quorate plan FILE --new\``;

  constructor(reason: string) {
    super(`No Google credentials: ${reason}`);
    this.name = "CredentialsError";
  }
}
