/** Limits of the format. One block holds more than fits into a metadata value. */
const blockBytes = 900_000;
const tableCount = 6;
const symbolsPerGroup = 50;
const longestCode = 17;

type Write = (bits: number, value: number) => void;

/**
 * Compresses data into a bzip2 stream of one block. Uses only integer arithmetic, so that every platform gives the same bytes.
 * Throws if the data is empty or needs a second block.
 */
export function bzip2(data: Uint8Array): Buffer {
  const block = shortenRuns(data);
  if (block.length === 0 || block.length >= blockBytes) throw new Error(`cannot compress ${data.length} bytes`);
  const { lastColumn, origin } = burrowsWheeler(block);
  const used = [...new Set(block)].sort((a, b) => a - b);
  const checksum = crc(data);
  return bitStream((write) => {
    const text = (letters: string) => {
      for (const byte of Buffer.from(letters, "latin1")) write(8, byte);
    };
    text("BZh91AY&SY");
    write(32, checksum);
    write(1, 0);
    write(24, origin);
    writeUsedBytes(write, used);
    writeSymbols(write, moveToFront(lastColumn, used), used.length + 2);
    text("\x17rE8P\x90");
    write(32, checksum);
  });
}

/** Replaces each run of 4 to 255 equal bytes by four of them and the count of the rest. */
function shortenRuns(data: Uint8Array): Uint8Array {
  const out: number[] = [];
  for (let at = 0, run = 0; at < data.length; at += run) {
    for (run = 1; run < 255 && data[at + run] === data[at]; ) run++;
    for (let copy = 0; copy < Math.min(run, 4); copy++) out.push(data[at] ?? 0);
    if (run >= 4) out.push(run - 4);
  }
  return Uint8Array.from(out);
}

/** Sorts the block's rotations. Returns their last bytes, and the row of the block itself. */
function burrowsWheeler(block: Uint8Array): { lastColumn: Uint8Array; origin: number } {
  const { length } = block;
  const twice = Buffer.concat([block, block]);
  const rows = Array.from(block.keys()).sort((a, b) => {
    let same = 0;
    while (same < length && twice[a + same] === twice[b + same]) same++;
    return same === length ? a - b : (twice[a + same] ?? 0) - (twice[b + same] ?? 0);
  });
  return { lastColumn: Uint8Array.from(rows, (row) => twice[row + length - 1] ?? 0), origin: rows.indexOf(0) };
}

/** Returns the block's symbols: 0 and 1 are digits of a run of repeats, n + 1 is rank n among the recent bytes, the last one ends. */
function moveToFront(bytes: Uint8Array, used: readonly number[]): number[] {
  const recent = [...used];
  const symbols: number[] = [];
  let repeats = 0;
  const endRun = () => {
    for (; repeats > 0; repeats = (repeats - 1) >> 1) symbols.push((repeats - 1) & 1);
  };
  for (const byte of bytes) {
    const rank = promote(recent, byte);
    if (rank === 0) repeats++;
    else {
      endRun();
      symbols.push(rank + 1);
    }
  }
  endRun();
  symbols.push(used.length + 1);
  return symbols;
}

/** Moves an item to the front of a list, and returns where it was. */
function promote(list: number[], item: number): number {
  const rank = list.indexOf(item);
  list.copyWithin(1, 0, rank)[0] = item;
  return rank;
}

function writeUsedBytes(write: Write, used: readonly number[]): void {
  const mask = (bits: readonly number[]) => bits.reduce((all, bit) => all | (0x8000 >> bit), 0);
  const rows = [...new Set(used.map((byte) => byte >> 4))];
  write(16, mask(rows));
  for (const row of rows) write(16, mask(used.filter((byte) => byte >> 4 === row).map((byte) => byte & 15)));
}

/** Writes the Huffman tables, the table that each group of symbols selects, and the symbols. */
function writeSymbols(write: Write, symbols: readonly number[], alphabet: number): void {
  const groups = Array.from({ length: Math.ceil(symbols.length / symbolsPerGroup) }, (_, index) =>
    symbols.slice(index * symbolsPerGroup, (index + 1) * symbolsPerGroup),
  );
  const { tables, selectors } = fitTables(groups, alphabet);
  write(3, tables.length);
  write(15, groups.length);
  const recent = [...tables.keys()];
  for (const selector of selectors) {
    const rank = promote(recent, selector);
    write(rank + 1, (2 << rank) - 2);
  }
  for (const lengths of tables) {
    let current = lengths[0] ?? 0;
    write(5, current);
    for (const length of lengths) {
      for (; current !== length; current += Math.sign(length - current)) write(2, current < length ? 2 : 3);
      write(1, 0);
    }
  }
  const codes = tables.map(canonicalCodes);
  for (const [index, table] of selectors.entries()) {
    for (const symbol of groups[index] ?? []) write(tables[table]?.[symbol] ?? 0, codes[table]?.[symbol] ?? 0);
  }
}

/** Clusters the groups: fits each table to its groups, then gives each group its cheapest table, a few times over. */
function fitTables(groups: readonly number[][], alphabet: number): { tables: number[][]; selectors: number[] } {
  let selectors = groups.map((_, index) => Math.floor((index * tableCount) / groups.length));
  let tables: number[][] = [];
  for (let round = 0; round < 20; round++) {
    tables = Array.from({ length: tableCount }, (_, table) => {
      const counts = new Array<number>(alphabet).fill(1);
      for (const group of groups.filter((_, index) => selectors[index] === table)) {
        for (const symbol of group) counts[symbol] = (counts[symbol] ?? 0) + 1;
      }
      return codeLengths(counts);
    });
    let previous = 0;
    selectors = groups.map((group) => {
      // Selecting another table than the previous one takes about three more bits.
      const costs = tables.map((lengths, table) =>
        group.reduce((sum, symbol) => sum + (lengths[symbol] ?? 0), table === previous ? 0 : 3),
      );
      previous = costs.indexOf(Math.min(...costs));
      return previous;
    });
  }
  return { tables, selectors };
}

/** Returns Huffman's code length for each symbol. Flattens the counts if a code would be too long. */
function codeLengths(counts: readonly number[]): number[] {
  const lengths = counts.map(() => 0);
  const trees = counts.map((weight, symbol) => ({ weight, symbols: [symbol] }));
  while (trees.length > 1) {
    const lightest = trees.sort((a, b) => a.weight - b.weight).splice(0, 2);
    const symbols = lightest.flatMap((tree) => tree.symbols);
    for (const symbol of symbols) lengths[symbol] = (lengths[symbol] ?? 0) + 1;
    trees.push({ weight: lightest.reduce((sum, tree) => sum + tree.weight, 0), symbols });
  }
  return Math.max(...lengths) <= longestCode ? lengths : codeLengths(counts.map((count) => 1 + (count >> 1)));
}

function canonicalCodes(lengths: readonly number[]): number[] {
  const codes = lengths.map(() => 0);
  for (let length = 1, next = 0; length <= longestCode; length++, next <<= 1) {
    for (const [symbol, own] of lengths.entries()) if (own === length) codes[symbol] = next++;
  }
  return codes;
}

/** Returns CRC-32 with the highest bit first, unlike zlib's. */
function crc(data: Uint8Array): number {
  let value = -1;
  for (const byte of data) {
    value ^= byte << 24;
    for (let bit = 0; bit < 8; bit++) value = (value << 1) ^ (value < 0 ? 0x04c11db7 : 0);
  }
  return ~value;
}

/** Collects what `fill` writes, highest bit first, and pads the last byte with zeros. */
function bitStream(fill: (write: Write) => void): Buffer {
  const bytes: number[] = [];
  let written = 0;
  fill((bits, value) => {
    for (let bit = bits - 1; bit >= 0; bit--, written++) {
      bytes[written >> 3] = (bytes[written >> 3] ?? 0) | (((value >>> bit) & 1) << (7 - (written & 7)));
    }
  });
  return Buffer.from(bytes);
}
