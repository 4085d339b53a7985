import { type Document, isAlias, isMap, isScalar, isSeq, type Scalar, type YAMLMap } from "yaml";
import { isSecretName } from "../file/charts/secret-values.ts";
import type { Problem } from "../problem.ts";
import { quote } from "../quote.ts";
import type { Finding } from "./finding.ts";
import { helmKey, helmValue } from "./helm-scalar.ts";
import { merged } from "./merge-key.ts";
import { keyOf, resolved, startOf } from "./node.ts";

/** Characters and nodes of all values of a file, with aliases expanded. Far more than fits into a replica's metadata. */
const mostSize = 256 * 1024;
const mostDepth = 64;

/** How unquoted scalars are read: as Helm does, or by YAML 1.2, as the values of existing clusters may have been. */
export type Dialect = "helm" | "yaml-1.2";

/** Reads the values of a file's charts, which no schema describes, into what JSON can hold. */
export class ValuesReader {
  readonly #document: Document;
  readonly #dialect: Dialect;
  /** By node, so that an alias does not repeat the findings of its anchor. */
  readonly #findings = new Map<unknown, Finding>();
  #room = mostSize;

  constructor(document: Document, dialect: Dialect) {
    this.#document = document;
    this.#dialect = dialect;
  }

  get findings(): readonly Finding[] {
    return [...this.#findings.values()];
  }

  /** Returns the value of a node; undefined where it is refused. `name` is its key, `parents` the collections around it. */
  read(written: unknown, name = "", parents: readonly unknown[] = []): unknown {
    if (this.#room < 0) return undefined;
    const node = resolved(written, this.#document);
    this.#room -= 1 + name.length + (isScalar(node) ? String(node.value).length : 0);
    if (this.#room < 0) return this.#report(parents[0] ?? written, tooLarge);
    if (isAlias(written) && node === undefined) return this.#report(written, noAnchor(written.source));
    if (parents.includes(node)) return this.#report(written, circular);
    if (parents.length > mostDepth) return this.#report(written, tooDeep);
    if (isSeq(node)) return node.items.map((item) => this.read(item, name, [...parents, node]));
    if (isMap(node)) return this.#mapping(node, [...parents, node]);
    return isScalar(node) ? this.#scalar(node, name) : null;
  }

  #mapping(map: YAMLMap, parents: readonly unknown[]): unknown {
    const { pairs, disputed, findings } = merged(map, this.#document);
    for (const finding of findings) this.#findings.set(finding, finding);
    for (const { key } of disputed) this.#report(key, beforeMergeKey);
    const variable = pairs.find((pair) => keyOf(pair) === "name")?.value;
    const entries = pairs.map(({ key, value }) => {
      const name = isScalar(key) ? this.#key(key) : "";
      // An environment variable has its name beside its value.
      return [name, this.read(value, name === "value" && isScalar(variable) ? String(variable.value) : name, parents)];
    });
    return Object.fromEntries(entries);
  }

  #key(node: Scalar): string {
    const written = String(node.value);
    if (mangled.test(written)) this.#report(node, notForHelm);
    const key = this.#dialect === "helm" && node.type === "PLAIN" && !node.tag ? helmKey(written) : written;
    if (key === written) return key;
    const message = `Helm and Quorate read the key ${bare(written)} as ${quote(key)}`;
    this.#report(node, { code: "Q118", message, remedy: `Write ${quote(key)} or ${quote(written)}, in quotes` });
    return key;
  }

  #scalar(node: Scalar, name: string): unknown {
    const source = node.source ?? "";
    const isUnquoted = node.tag === undefined ? node.type === "PLAIN" : typeof node.value !== "string";
    const value = isUnquoted && this.#dialect === "helm" ? helmValue(source) : node.value;
    if (typeof value === "number" && !(Math.abs(value) <= Number.MAX_SAFE_INTEGER)) return this.#report(node, inexact);
    if (typeof value === "string" && mangled.test(value)) return this.#report(node, notForHelm);
    // As a number, the version 1.10 is 1.1, and the commit 123e4 is 1230000.
    const losesText = typeof value === "number" && /^[0-9]+(\.[0-9]*0|e[0-9]+)$|^0[0-9]+$/.test(source);
    if (value !== node.value || losesText) this.#report(node, isSecretName(name) ? unquoted : ambiguous(source, value));
    return value;
  }

  #report(node: unknown, problem: Problem): undefined {
    this.#findings.set(node, { offset: startOf(node) ?? 0, problem });
  }
}

/** Helm reads its JSON as YAML: it refuses these characters, or takes them for line breaks and drops the spaces beside them. */
const mangled = /[\u007f-\u009f\ufffe\uffff\p{Cs}]| [\u2028\u2029]|[\u2028\u2029] /u;

function bare(text: string): string {
  return quote(text).slice(1, -1);
}

function ambiguous(source: string, value: unknown): Problem {
  const message = `Helm and Quorate read ${bare(source)} as ${quote(value)}`;
  const other = typeof value === "string" ? "a plain number" : quote(value);
  return { code: "Q118", message, remedy: `Write ${other}, or ${quote(source)} in quotes. ${kept}` };
}

/** Returns the problem of an alias that refers to nothing. */
export function noAnchor(name: string): Problem {
  return {
    code: "Q001",
    message: `The alias *${quote(name)} has no anchor before it`,
    remedy: "Write the value itself",
  };
}

const kept = "If the chart is installed already, its value does not change until you do";
const unquoted: Problem = { code: "Q118", message: "Helm does not read this as text", remedy: "Put it in quotes" };
const inexact: Problem = { code: "Q012", message: "JSON cannot hold this number exactly", remedy: "Put it in quotes" };
const circular: Problem = { code: "Q008", message: "This alias contains itself", remedy: "Write the value itself" };

const tooDeep: Problem = {
  code: "Q006",
  message: `With their aliases, the values are nested more than ${mostDepth} levels deep`,
  remedy: "Nest fewer aliases",
};

const tooLarge: Problem = {
  code: "Q113",
  message:
    "The values are far larger than the 96 KiB that a replica's metadata has for all charts. An alias counts in full",
  remedy: "Write only the values that differ from the chart's defaults",
};

const beforeMergeKey: Problem = {
  code: "Q008",
  message: "The merge key (<<) below brings this key, too. Helm lets the merged value win, other YAML readers this one",
  remedy: "Move the << line above this key to keep this value, or remove this key to get the merged one",
};

const notForHelm: Problem = {
  code: "Q007",
  message: "This text has a control character that would not reach Helm unchanged",
  remedy: "Remove the character, or encode the text as base64 if the chart takes that",
};
