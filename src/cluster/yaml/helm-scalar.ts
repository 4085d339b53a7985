/** How Helm reads unquoted scalars. Its parser, go-yaml v2, follows neither YAML 1.1 nor YAML 1.2 exactly. */

type Value = string | number | boolean | null;

const words: readonly (readonly [spellings: string, value: Value])[] = [
  ["y Y yes Yes YES on On ON true True TRUE", true],
  ["n N no No NO off Off OFF false False FALSE", false],
  [" ~ null Null NULL", null],
  [".nan .NaN .NAN", Number.NaN],
  [".inf .Inf .INF +.inf +.Inf +.INF", Number.POSITIVE_INFINITY],
  ["-.inf -.Inf -.INF", Number.NEGATIVE_INFINITY],
];
const byWord = new Map(words.flatMap(([all, value]) => all.split(" ").map((word) => [word, value] as const)));

const integer = /^([-+]?)(0x[0-9a-f]+|0o[0-7]+|0b[01]+|0[0-7]*|[1-9][0-9]*)$/i;
const float = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)(e[-+]?[0-9]+)?$/i;

/** Returns the value that Helm gives an unquoted scalar. */
export function helmValue(source: string): Value {
  const word = byWord.get(source);
  if (word !== undefined) return word;
  // After a leading dot, an underscore may stand only between digits.
  if (!/^[-+.0-9]/.test(source) || (source.startsWith(".") && /[^0-9]_|_(?![0-9])/.test(source))) return source;
  const digits = source.replaceAll("_", "");
  const number = integerOf(digits) ?? (float.test(digits) ? Number(digits) : Number.NaN);
  return Number.isFinite(number) ? number : source;
}

/** Returns the text that Helm makes of an unquoted key. Helm refuses null keys; here they stay text. */
export function helmKey(source: string): string {
  const value = helmValue(source);
  if (typeof value !== "number") return String(value ?? source);
  const exact = bigIntegerOf(source.replaceAll("_", ""));
  return exact === undefined ? float32Text(value) : String(exact);
}

function integerOf(digits: string): number | undefined {
  const exact = bigIntegerOf(digits);
  return exact === undefined ? undefined : Number(exact);
}

/** Parses an integer of 64 bits, in which a leading zero means octal. */
function bigIntegerOf(digits: string): bigint | undefined {
  const [, sign, body] = integer.exec(digits.replace(/^0b([-+])/, "$10b")) ?? [];
  if (body === undefined || body.length > 100) return undefined;
  const size = BigInt(body.replace(/^0(?=[0-7])/, "0o"));
  if (sign === "-") return size <= 2n ** 63n ? -size : undefined;
  return size < 2n ** (sign === "+" ? 63n : 64n) ? size : undefined;
}

/** Formats a number as Go's `%g` formats a float32. */
function float32Text(value: number): string {
  const single = Math.fround(value);
  if (!Number.isFinite(single)) return Number.isNaN(single) ? ".nan" : `${single < 0 ? "-" : ""}.inf`;
  if (Object.is(single, -0)) return "-0";
  const candidates = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((precision) => Number(single.toPrecision(precision)));
  const shortest = candidates.find((each) => Math.fround(each) === single) ?? single;
  const size = Math.abs(shortest);
  if (size === 0 || (size >= 1e-4 && size < 1e6)) return String(shortest);
  return shortest.toExponential().replace(/(?<=e[-+])[0-9]$/, "0$&");
}
