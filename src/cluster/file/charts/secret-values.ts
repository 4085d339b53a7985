import type { Violation } from "../../violation.ts";
import type { Path } from "../../yaml/source.ts";

/** Private keys, also in base64, and tokens of Google, GitHub and Slack. */
const credential =
  /-----BEGIN [A-Z ]{0,20}PRIVATE KEY|LS0tLS1CRUdJTiB(QUklWQVRF|SU0EgUFJJVkFURS|FQyBQUklWQVRF)|\b(ya29\.|gh[pousr]_|github_pat_|xox[bp]-)[\w-]{20}/;
/** An address with a password or a token in it, and webhooks whose address is the secret. */
const secretAddress =
  /:\/\/[^\s/:@]{0,64}:[^\s/@${]{1,128}@|hooks\.slack\.com\/(services|workflows|triggers)\/\w|discord(app)?\.com\/api\/webhooks\/\d|\.webhook\.office\.com\/\w|api\.telegram\.org\/bot\d|https:\/\/[0-9a-f]{32}@/;
/** Keys of AWS, Google's APIs, GitLab, Stripe and SendGrid, and JSON Web Tokens. */
const likelyCredential =
  /\b(AKIA[A-Z0-9]{16}|AIza[\w-]{35}|glpat-[\w-]{20}|sk_live_\w{20}|SG\.[\w-]{22}\.|eyJ[\w-]{10,200}\.eyJ)/;
/** Not `secret`, `secretKey` and `tlsSecret`: most charts mean the name of a Secret by them, and a key in it. */
const secretName =
  /(passw(or)?d|passphrase|(^|[-_.])(pass|pwd)|token|(api|private|secret[-_]?access|encryption|signing|license|master|routing|account)[-_]?key|secret[-_]key(_base)?|(client|cookie|session|jwt|shared|hmac|signing|app|api)[-_]?secret)$/i;
/** Nothing, a switch, or where the secret is: a variable, a template, a file. */
const harmless = /^($|true$|false$|null$|\$[({_A-Z]|%[({]|\{\{|\/)/;
/** A setting in a file or a command line that a value holds: `password = x`, `"token": "x"`, `--password=x`. */
const setting = /(?<![\w.-])([\w.-]{1,64})["']?[ \t]{0,16}(?:=|: |:(?=["']))[ \t]{0,16}["']?(?=([^\s"',;&]{0,8}))/g;

/** True if a key of this name usually holds a secret. */
export function isSecretName(name: string): boolean {
  return secretName.test(name.slice(-64)) && !/^existing/i.test(name);
}

function looksSecret(name: string, value: string): boolean {
  const holdsSecret = (key = "", text = "") => isSecretName(key) && !harmless.test(text);
  if (secretAddress.test(value) || likelyCredential.test(value) || holdsSecret(name, value)) return true;
  return [...value.matchAll(setting)].some(([, key, text]) => holdsSecret(key, text));
}

const remedy = "Put it into a Secret, and give the chart the Secret's name. Rotate it if it was committed";
const readers = "plans, Terraform's state and the metadata of replicas would show it";

/** Where values hold what is a secret (an error) or may be one (a warning). No message repeats it. */
export function secretsIn(value: unknown, path: Path, name = ""): Violation[] {
  if (Array.isArray(value)) return value.flatMap((each, index) => secretsIn(each, [...path, index]));
  if (typeof value === "object" && value !== null) {
    // An environment variable has its name beside its value.
    const beside = "name" in value && typeof value.name === "string" ? value.name : "";
    return Object.entries(value).flatMap(([key, each]) =>
      secretsIn(each, [...path, key], key === "value" ? beside : key),
    );
  }
  if (typeof value !== "string" && typeof value !== "number") return [];
  if (credential.test(String(value))) {
    return [
      { path, problem: { code: "Q114", message: `This value has a private key or a token: ${readers}`, remedy } },
    ];
  }
  if (looksSecret(name, String(value))) {
    return [{ path, problem: { code: "Q115", message: `This value looks like a secret: ${readers}`, remedy } }];
  }
  return [];
}
