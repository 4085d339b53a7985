import { CST, type Document, isNode, Lexer, visit } from "yaml";
import type { Finding } from "./finding.ts";
import { isExtension, keyOf } from "./node.ts";

/** Other lines that a message names, at most. */
const mostLines = 5;

/** Marks between the lexemes, which are no part of the text. */
const marks = new Set(["\u0002", "\u0018", "\u001f"]);

/**
 * Finds the first character outside comments and free text that looks like another one or is invisible. Word processors, chats
 * and wikis write such characters, and messages about what they break look wrong.
 */
export function findLookAlike(text: string, document: Document | undefined): Finding | undefined {
  const [first, ...others] = lookAlikes(text, document);
  if (first === undefined) return undefined;
  const lineOf = (offset: number) => text.slice(0, offset).split("\n").length;
  const lines = [...new Set(others.slice(0, 100).map(({ offset }) => lineOf(offset)))];
  const named = `${lines.slice(0, mostLines).join(", ")}${lines.length > mostLines ? " and below" : ""}`;
  const more = lines.length === 0 ? "" : `; there are more such characters on line ${named}`;
  const { offset, character, meaning } = first;
  const code = `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
  const { what, remedy } = meaning;
  return { offset, problem: { code: "Q017", message: `The character here is ${code}, ${what}${more}`, remedy } };
}

interface Meaning {
  /** Goes on after the character's number. */
  readonly what: string;
  readonly remedy: string;
}

interface LookAlike {
  readonly offset: number;
  readonly character: string;
  readonly meaning: Meaning;
}

function lookAlikes(text: string, document: Document | undefined): LookAlike[] {
  const foreign = /[^\0-\x7f]/gu;
  if (text.search(foreign) === -1) return [];
  const free = freeText(text, document);
  const found: LookAlike[] = [];
  let offset = 0;
  for (const lexeme of new Lexer().lex(text)) {
    if (marks.has(lexeme)) continue;
    const type = CST.tokenType(lexeme);
    if (type !== "comment" && type !== "anchor" && type !== "alias") {
      for (const { 0: character, index } of lexeme.matchAll(foreign)) {
        const meaning = free[offset + index] && !lineBreak.test(character) ? undefined : meaningOf(character);
        if (meaning !== undefined) found.push({ offset: offset + index, character, meaning });
      }
    }
    offset += lexeme.length;
  }
  return found;
}

/** Keys below which people write text of their own, in any script. */
const freeKeys = new Set(["values", "requiredClaims", "users", "userGroups", "resourceNames"]);
/** Helm takes these for line breaks, and YAML 1.2 does not. */
const lineBreak = /[\u0085\u2028\u2029]/;
/** Unquoted text that was meant as YAML: indented or ended by an invisible character, or one word in smart quotes. */
const mangledSyntax = /^[\p{Z}\u200b\ufeff]|[\p{Z}\u200b\ufeff]$|^[\u2018\u201c][!-~]*[\u2019\u201d]$/u;

/** Marks the offsets of a text that are in free text. */
function freeText(text: string, document: Document | undefined): Uint8Array {
  const free = new Uint8Array(text.length);
  visit(document ?? null, {
    Pair: (_, pair, path) => {
      const isFree = freeKeys.has(keyOf(pair) ?? "") || (path.length === 2 && isExtension(pair));
      if (!isFree || !isNode(pair.value)) return undefined;
      visit(pair.value, {
        Scalar: (_, { type, source = "", range }) => {
          if (range && !(type === "PLAIN" && mangledSyntax.test(source))) free.fill(1, range[0], range[1]);
        },
      });
      return visit.SKIP;
    },
  });
  return free;
}

/** What a character is taken for; undefined for one that is only itself, such as an umlaut. */
function meaningOf(character: string): Meaning | undefined {
  if (/\p{Default_Ignorable_Code_Point}/u.test(character)) {
    return { what: "which is invisible", remedy: "Delete it, or write the line again by hand" };
  }
  if (/[\p{Z}\u0085]/u.test(character)) {
    return {
      what: "which is not an ordinary space",
      remedy: "Write an ordinary space instead, or delete it at the end of a line",
    };
  }
  const plain = asciiOf(character);
  if (plain !== undefined) return { what: `which only looks like ${plain}`, remedy: `Write ${plain} instead` };
  if (/[\p{Script=Cyrillic}\p{Script=Greek}]/u.test(character)) {
    return { what: "which is not a Latin letter", remedy: "Write the Latin letter instead" };
  }
  return undefined;
}

function asciiOf(character: string): string | undefined {
  // Dashes, the minus sign, and what word processors put before the entries of a list.
  if (/[\p{Pd}\u2212\u2022\u2043]/u.test(character)) return "-";
  if (/[\u2018-\u201b\u2032\u00b4]/.test(character)) return "'";
  if (/[\p{Pi}\p{Pf}\u201e\u2033\u301d-\u301f]/u.test(character)) return '"';
  const plain = character.normalize("NFKC");
  return /^[!-~]+$/.test(plain) ? plain : undefined;
}
