import { Composer, type Document, type YAMLError } from "yaml";
import type { Code } from "../codes.ts";
import { quote } from "../quote.ts";
import type { Finding } from "./finding.ts";
import { findLookAlike } from "./look-alike.ts";
import { startOf } from "./node.ts";
import { readTokens } from "./tokens.ts";

/** A YAML text, read. `document` is absent when the text cannot be understood at all; then `findings` say why. */
export interface ReadDocument {
  readonly document?: Document;
  readonly findings: readonly Finding[];
  /** A character that is not what it looks like: what else is found is most likely wrong because of it. */
  readonly lookAlike?: Finding | undefined;
}

/** Fixed, so that a `%YAML 1.1` directive cannot bring `yes` as a boolean or tags back. merge-key.ts resolves merge keys. */
const options = {
  schema: "core",
  merge: false,
  resolveKnownTags: false,
  stringKeys: true,
  uniqueKeys: true,
  strict: true,
  prettyErrors: false,
  logLevel: "error",
} as const;

/** Reads the one document of a text, with everything that is wrong with it as YAML. */
export function readDocument(text: string): ReadDocument {
  const read = readTokens(text);
  if ("refused" in read) return { findings: [read.refused] };
  const [document, second] = withContents(new Composer(options).compose(read.tokens));
  const lookAlike = findLookAlike(text, document);
  if (document === undefined) return { findings: [empty], lookAlike };
  // What the parser cannot read after its first such error is mostly the same mistake.
  const unreadable = document.errors.find(({ code }) => !readable.has(code));
  if (unreadable !== undefined) return { findings: [findingOf(unreadable, text)], lookAlike };
  const findings = [...document.errors, ...document.warnings].map((error) => findingOf(error, text));
  if (second !== undefined) findings.push(severalDocuments(second));
  return { document, findings, lookAlike };
}

/** The first two documents that have something in them: what Helm and kustomize print ends or begins with `---`. */
function withContents(documents: Iterable<Document.Parsed>): Document.Parsed[] {
  const found: Document.Parsed[] = [];
  for (const document of documents) {
    if (document.errors.length > 0 || !isEmpty(document)) found.push(document);
    if (found.length === 2) break;
  }
  return found;
}

/** Errors after which the rest of the document still means what it says. */
const readable = new Set(["DUPLICATE_KEY", "NON_STRING_KEY"]);

const empty: Finding = {
  offset: 0,
  problem: {
    code: "Q004",
    message: "The file is empty",
    remedy: "Write a cluster, beginning with apiVersion: quorate.dev/v1",
  },
};

function isEmpty(document: Document): boolean {
  const contents = document.contents as { value?: unknown } | null;
  return contents === null || contents.value === null;
}

/** Causes that the parser's words hide, by the line of the error. */
const hiddenCauses: readonly (readonly [line: RegExp, message: string, remedy: string])[] = [
  [/[:\-,[] ?\{\{/, "YAML reads {{ as the start of two mappings", "Put the whole template in quotes"],
  [/^```/, "This line is a code fence of Markdown", "Remove the lines that begin with ```"],
];

function findingOf(error: YAMLError, text: string): Finding {
  const [offset] = error.pos;
  const before = text.slice(Math.max(0, offset - 200), offset);
  const line = before.slice(before.lastIndexOf("\n") + 1) + text.slice(offset, offset + 3);
  const cause = error.code === "DUPLICATE_KEY" ? undefined : hiddenCauses.find(([pattern]) => pattern.test(line));
  const [code, remedy] = meanings[error.code] ?? [
    "Q001",
    "Correct the YAML here; a mistake may begin on the line above",
  ];
  const message = cause?.[1] ?? messages[error.code] ?? quoted(error.message);
  return { offset, problem: { code, message, remedy: cause?.[2] ?? remedy } };
}

const meanings: Partial<Record<YAMLError["code"], readonly [Code, string]>> = {
  DUPLICATE_KEY: ["Q002", "Remove one of the two"],
  TAB_AS_INDENT: ["Q001", "Indent with spaces"],
  NON_STRING_KEY: ["Q008", "Write a plain word as key"],
  TAG_RESOLVE_FAILED: ["Q008", "Remove the tag; cluster files do not support YAML tags"],
  BAD_DIRECTIVE: ["Q008", "Remove the directive"],
};

const messages: Partial<Record<YAMLError["code"], string>> = {
  DUPLICATE_KEY: "This mapping has the same key twice",
  NON_STRING_KEY: "A key is not plain text",
};

/** The parser's own words may quote the file. */
function quoted(message: string): string {
  return quote(message.split("\n")[0] ?? "").slice(1, -1);
}

function severalDocuments(second: Document.Parsed): Finding {
  return {
    offset: startOf(second.contents) ?? second.range[0],
    problem: {
      code: "Q003",
      message: "The file has several documents",
      remedy: "Write each cluster into its own file",
    },
  };
}
