import { type Document, isAlias, isMap, isScalar, isSeq, type Pair } from "yaml";
import * as z from "zod";
import { refusals } from "../file/value-refusal.ts";
import { nearest } from "../nearest.ts";
import type { Problem } from "../problem.ts";
import { either } from "../quote.ts";
import type { Draft } from "./draft.ts";
import type { Finding } from "./finding.ts";
import { type Dialect, noAnchor, ValuesReader } from "./free-value.ts";
import { leafProblem, missingKey, notAllowed, notOfType } from "./leaf.ts";
import { merged } from "./merge-key.ts";
import { isExtension, pairsOf, plain, resolved, startOf } from "./node.ts";
import { type Kind, type KindChoice, kindsOf } from "./union.ts";
import { judgeKeys } from "./unknown-key.ts";

/** What a schema made of a document: the valid part, defaults filled in, and every place that does not fit. */
export interface Shape<T> {
  readonly draft: Draft<T> | undefined;
  readonly findings: readonly Finding[];
}

/**
 * Holds a document against a schema, field by field, so that one mistake hides no other. Does what `safeParse` does,
 * but keeps positions and what is valid. Understands objects, records, arrays, discriminated unions and single values.
 */
export function readShape<S extends z.ZodType>(
  schema: S,
  document: Document,
  dialect: Dialect = "helm",
): Shape<z.output<S>> {
  const reader: Reader = { document, root: schema, findings: [], values: new ValuesReader(document, dialect) };
  const draft = read(reader, schema, { node: document.contents, offset: startOf(document.contents) ?? 0, path: "" });
  return {
    draft: draft as Draft<z.output<S>> | undefined,
    findings: [...new Set([...reader.findings, ...reader.values.findings])],
  };
}

interface Reader {
  readonly document: Document;
  readonly root: z.ZodType;
  readonly findings: Finding[];
  readonly values: ValuesReader;
}

/** A place in the document; `node` is undefined where the file says nothing and defaults speak. */
interface Place {
  readonly node: unknown;
  readonly offset: number;
  readonly path: string;
  /** True if the key may be left out. */
  readonly optional?: boolean;
}

function report(reader: Reader, place: Place, problem: Problem): undefined {
  const message = place.path === "" ? problem.message : `${place.path}: ${problem.message}`;
  reader.findings.push({ offset: place.offset, problem: { ...problem, message } });
}

function read(reader: Reader, schema: z.ZodType, place: Place): unknown {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodDefault || schema instanceof z.ZodPrefault) {
    const inner = schema.unwrap() as z.ZodType;
    if (place.node !== undefined) return read(reader, inner, { ...place, optional: true });
    if (schema instanceof z.ZodDefault) return schema.def.defaultValue;
    return schema instanceof z.ZodPrefault ? read(reader, inner, place) : undefined;
  }
  const node = resolved(place.node, reader.document);
  if (isAlias(place.node) && node === undefined) return report(reader, place, noAnchor(place.node.source));
  const here = { ...place, node };
  if (schema instanceof z.ZodObject) return readObject(reader, schema, here);
  if (schema instanceof z.ZodArray) return readArray(reader, schema.element as z.ZodType, here);
  if (schema instanceof z.ZodDiscriminatedUnion) return readUnion(reader, schema, here);
  if (schema instanceof z.ZodRecord) return readRecord(reader, schema.valueType as z.ZodType, here);
  return readLeaf(reader, schema, here);
}

/** `choice` is there where the mapping is one of several kinds. */
function readObject(reader: Reader, schema: z.ZodObject, place: Place, choice?: KindChoice): unknown {
  if (plain(place.node) === true && schema.safeParse({}).success)
    return wrongType(reader, place, "a mapping", "Write {} for the defaults, or a mapping of keys to values");
  const pairs = pairsAt(reader, place);
  if (pairs === undefined) return undefined;
  const judged = place.path === "" ? pairs.filter((pair) => !isExtension(pair)) : pairs;
  const { meant, problems } = judgeKeys(judged, schema, reader.root, choice);
  for (const [pair, problem] of problems) {
    report(reader, { ...place, offset: startOf(pair.key) ?? place.offset }, problem);
  }
  const draft: Record<string, unknown> = {};
  for (const [key, field] of Object.entries(schema.shape)) {
    const pair = pairsOf(pairs, key)[0] ?? meant.get(key);
    const meantKind = key === choice?.discriminator ? choice.meant : undefined;
    const value = meantKind ?? readField(reader, field as z.ZodType, pair, { ...place, path: join(place.path, key) });
    if (pair !== undefined || value !== undefined) draft[key] = value;
  }
  return draft;
}

/** `parent` has the path of the field, but the offset of the mapping around it. */
function readField(reader: Reader, schema: z.ZodType, pair: Pair | undefined, parent: Place): unknown {
  if (pair !== undefined) {
    const offset = startOf(pair.value) ?? startOf(pair.key) ?? parent.offset;
    return read(reader, schema, { path: parent.path, node: pair.value ?? null, offset });
  }
  if (schema.safeParse(undefined, { jitless: true }).success)
    return read(reader, schema, { ...parent, node: undefined });
  return report(reader, parent, missingKey(`Add ${parent.path} to the file`));
}

function readArray(reader: Reader, element: z.ZodType, place: Place): unknown {
  if (!isSeq(place.node)) return wrongType(reader, place, "a list", "Write a list, each entry after a hyphen");
  return place.node.items.map((node, index) => {
    const offset = startOf(node) ?? place.offset;
    return read(reader, element, { node: node ?? null, offset, path: `${place.path}[${index}]` });
  });
}

/** A mapping whose keys are for people to choose. Which ones there may be is for a rule to say. */
function readRecord(reader: Reader, value: z.ZodType, place: Place): unknown {
  if (value instanceof z.ZodUnknown && isMap(place.node)) return reader.values.read(place.node);
  const entries = pairsAt(reader, place)?.map((pair) => {
    const key = String(plain(pair.key));
    return [key, readField(reader, value, pair, { ...place, path: join(place.path, key) })];
  });
  return entries && Object.fromEntries(entries);
}

function readUnion(reader: Reader, union: z.ZodDiscriminatedUnion, place: Place): unknown {
  const pairs = pairsAt(reader, place);
  if (pairs === undefined) return undefined;
  const { discriminator } = union.def;
  const kinds = kindsOf(union);
  const names = kinds.map(({ name }) => name);
  const readAs = ({ schema }: Kind, meant?: string) =>
    readObject(reader, schema, place, { discriminator, kinds, meant });
  const path = join(place.path, discriminator);
  const pair = pairsOf(pairs, discriminator)[0];
  if (pair === undefined) {
    const usual = kinds.find((kind) => kind.usual);
    if (usual !== undefined) return readAs(usual);
    return report(reader, { ...place, path }, missingKey(`Write ${discriminator}: ${either(names)}`));
  }
  const node = resolved(pair.value, reader.document);
  const value = isScalar(node) ? node.value : undefined;
  const at = { node, offset: startOf(pair.value) ?? place.offset, path };
  if (typeof value !== "string") return wrongType(reader, at, "text", `Write ${either(names)}`);
  const named = (name: string | undefined) => kinds.find((kind) => kind.name === name);
  const kind = named(value);
  if (kind !== undefined) return readAs(kind);
  const refused = refusals.get(union)?.refuse(value);
  report(reader, at, refused ?? notAllowed(value, names));
  // The keys of a kind that is only misspelt are still read; those of a planned kind are unknown.
  const meant = refused === undefined ? named(nearest(value, names)) : undefined;
  return meant && readAs(meant, meant.name);
}

function readLeaf(reader: Reader, schema: z.ZodType, place: Place): unknown {
  const value = plain(place.node);
  const source = isScalar(place.node) ? String(place.node.source ?? place.node.value) : "";
  const problem = leafProblem(schema, { value, source });
  return problem === undefined ? value : report(reader, place, problem);
}

function pairsAt(reader: Reader, place: Place): readonly Pair[] | undefined {
  if (place.node === undefined) return [];
  if (!isMap(place.node)) {
    const remedy = `Write a mapping of keys to values${place.optional ? ", or remove the key" : ""}`;
    return wrongType(reader, place, "a mapping", remedy);
  }
  const { pairs, findings } = merged(place.node, reader.document);
  for (const finding of findings) reader.findings.push(finding);
  return pairs;
}

function wrongType(reader: Reader, place: Place, expected: string, remedy: string): undefined {
  return report(reader, place, notOfType(plain(place.node), expected, remedy));
}

function join(path: string, key: string): string {
  return path === "" ? key : `${path}.${key}`;
}
