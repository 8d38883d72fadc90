/**
 * The bytes of causal contexts, alone and inside other types.
 *
 * ```
 * causal context = 0x21 entries runs
 * runs           = varint count, then that many (id, varint n, n × varint gap), ids ascending
 * ```
 *
 * A run holds the dots of one node, ascending. Its first gap counts from the counter of the cut,
 * each other from the dot before. The first gap of a run is at least 2: a dot next to the cut
 * belongs into it.
 */
import type { ByteReader, ByteWriter } from "../bytes/bytes.js";
import { readEntries, readId, readPositive, writeEntries } from "../bytes/codec.js";
import type { Dot } from "../core/dot.js";
import type { NodeId } from "../core/node-id.js";
import { MalformedBytesError, NonCanonicalBytesError } from "../errors.js";
import { entriesOf, fromEntries, type VersionVector } from "../version-vector/version-vector.js";

/** An id of one character behind its length, the number of dots, and one gap. */
const RUN_BYTES_MIN = 4;

/** The parts of a causal context. */
export interface Seen {
  readonly cut: VersionVector;
  /** Beyond the cut, sorted by `compareDots`. */
  readonly dots: readonly Dot[];
}

/**
 * Writes a cut, and the dots beyond it if there are some: types for which those are rare have a
 * format without them.
 */
export function writeSeen(writer: ByteWriter, { cut, dots }: Seen): void {
  writeEntries(writer, entriesOf(cut));
  if (dots.length > 0) writeRuns(writer, dots, (node) => cut.get(node));
}

/** Reads what `writeSeen` writes. @throws {InvalidBytesError} */
export function readSeen(reader: ByteReader, hasDots: boolean): Seen {
  const cut = fromEntries(readEntries(reader));
  if (!hasDots) return { cut, dots: [] };
  const start = reader.offset;
  const dots = readRuns(reader, (node) => cut.get(node));
  if (dots.length > 0) return { cut, dots };
  throw new NonCanonicalBytesError(start, "the format for gaps has no gaps");
}

/** Writes sorted dots, all beyond the cut. */
export function writeRuns(
  writer: ByteWriter,
  dots: readonly Dot[],
  cutOf: (node: NodeId) => number,
): void {
  writer.varint(dots.filter(({ node }, i) => node !== dots[i - 1]?.node).length);
  for (let start = 0; start < dots.length;) {
    const { node } = dots[start] as Dot;
    let end = start + 1;
    while (dots[end]?.node === node) end++;
    writer.text(node);
    writer.varint(end - start);
    let before = cutOf(node);
    for (; start < end; start++) {
      const { counter } = dots[start] as Dot;
      writer.varint(counter - before);
      before = counter;
    }
  }
}

/** Reads sorted dots that are neither in the cut nor next to it. @throws {InvalidBytesError} */
export function readRuns(reader: ByteReader, cutOf: (node: NodeId) => number): Dot[] {
  const count = reader.count(RUN_BYTES_MIN);
  const dots: Dot[] = [];
  let node: NodeId | undefined;
  for (let i = 0; i < count; i++) {
    node = readId(reader, node);
    readRun(reader, node, cutOf(node), dots);
  }
  return dots;
}

function readRun(reader: ByteReader, node: NodeId, cut: number, dots: Dot[]): void {
  const length = reader.count(1);
  if (length === 0) {
    throw new NonCanonicalBytesError(reader.offset - 1, "a node is listed without dots");
  }
  let counter = cut;
  for (let i = 0; i < length; i++) {
    const start = reader.offset;
    const gap = readPositive(reader, "A dot is repeated, or in the cut");
    if (i === 0 && gap === 1) throw new NonCanonicalBytesError(start, "a dot is next to the cut");
    if (gap > Number.MAX_SAFE_INTEGER - counter) {
      throw new MalformedBytesError(start, "A dot's counter is larger than 2^53 - 1");
    }
    counter += gap;
    dots.push({ node, counter });
  }
}
