/**
 * The bytes of dotted version vector sets.
 *
 * ```
 * dotted version vector set = 0x81 entries values
 * entries                   = varint count, then that many (id, varint counter, values), ids ascending
 * values                    = varint count, then that many values
 * ```
 *
 * Values of an entry are newest first; those without a dot, at the end, ascend by their bytes. When
 * a writer's context had gaps, the set may know single superseded events. It then has another first
 * byte, and more at the end:
 *
 * ```
 * set with gaps = 0x82 entries values steps runs
 * steps         = for each value of each entry a varint: how many events it is before the value before it, the first one before the
 *                 event after the latest
 * runs          = superseded events beyond the entries, as in a causal context
 * ```
 */
import type { ByteReader, ByteWriter } from "../bytes/bytes.js";
import {
  decode,
  encode,
  readId,
  readPositive,
  readValue,
  writeValue,
  type ValueCodec,
} from "../bytes/codec.js";
import { readRuns, writeRuns } from "../causal-context/codec.js";
import { NO_DOTS } from "../causal-context/dots.js";
import type { Dot } from "../core/dot.js";
import type { NodeId } from "../core/node-id.js";
import { valueOf } from "../core/node-map.js";
import { MalformedBytesError, NonCanonicalBytesError } from "../errors.js";
import { hasGaps, latestEntry, type Entries, type Entry } from "./entry.js";

const FORMAT = 0x81;
const FORMAT_WITH_GAPS = 0x82;

/** An id of one character behind its length, a counter, and a count of values. */
const ENTRY_BYTES_MIN = 4;
/** A length. */
const VALUE_BYTES_MIN = 1;

/** The parts of a dotted version vector set. */
export interface SetParts<V> {
  readonly entries: Entries<V>;
  /** Values without a dot, in any order. */
  readonly anonymous: readonly V[];
  /** Superseded events beyond the entries, sorted. */
  readonly ahead: readonly Dot[];
}

export function writeSet<V>(
  { entries, anonymous, ahead }: SetParts<V>,
  codec: Pick<ValueCodec<V>, "encode">,
): Uint8Array {
  const isPlain = ahead.length === 0 && !entries.values.some(hasGaps);
  return encode(isPlain ? FORMAT : FORMAT_WITH_GAPS, (writer) => {
    writer.varint(entries.ids.length);
    entries.ids.forEach((id, i) => {
      const { counter, values } = entries.values[i] as Entry<V>;
      writer.text(id);
      writer.varint(counter);
      writeValues(
        writer,
        values.map((value) => codec.encode(value)),
      );
    });
    writeValues(writer, anonymous.map((value) => codec.encode(value)).sort(compareBytes));
    if (!isPlain) writeGaps(writer, entries, ahead);
  });
}

/** @throws {InvalidBytesError} for all bytes that `writeSet` does not write. */
export function readSet<V>(bytes: Uint8Array, codec: ValueCodec<V>): SetParts<V> {
  return decode(bytes, [FORMAT, FORMAT_WITH_GAPS], (reader, format) => {
    const count = reader.count(ENTRY_BYTES_MIN);
    const ids: NodeId[] = [];
    const values: Entry<V>[] = [];
    for (let i = 0; i < count; i++) {
      ids.push(readId(reader, ids[i - 1]));
      const counter = readPositive(reader, "A counter is 0");
      const start = reader.offset;
      const own = readValues(reader, codec);
      if (own.length > counter) {
        throw new MalformedBytesError(start, "A node has more values than events");
      }
      values.push(latestEntry(counter, own));
    }
    const entries = { ids, values };
    const anonymous = readValues(reader, codec, refuseUnsorted());
    if (format === FORMAT) return { entries, anonymous, ahead: NO_DOTS };
    return { anonymous, ...readGaps(reader, entries) };
  });
}

function writeGaps(writer: ByteWriter, entries: Entries<unknown>, ahead: readonly Dot[]): void {
  for (const { counter, events } of entries.values) {
    events.forEach((event, i) => writer.varint((events[i - 1] ?? counter + 1) - event));
  }
  writeRuns(writer, ahead, (node) => valueOf(entries, node)?.counter ?? 0);
}

function readGaps<V>(
  reader: ByteReader,
  { ids, values }: Entries<V>,
): Pick<SetParts<V>, "entries" | "ahead"> {
  const start = reader.offset;
  const complete = values.map((entry): Entry<V> => {
    let event = entry.counter + 1;
    const events = entry.values.map(() => (event -= readPositive(reader, "An event is repeated")));
    if (event < 1) throw new MalformedBytesError(start, "A value's event is less than 1");
    return { ...entry, events };
  });
  const entries = { ids, values: complete };
  const ahead = readRuns(reader, (node) => valueOf(entries, node)?.counter ?? 0);
  if (ahead.length > 0 || complete.some(hasGaps)) return { entries, ahead };
  throw new NonCanonicalBytesError(start, "the format for gaps has no gaps");
}

function writeValues(writer: ByteWriter, values: readonly Uint8Array[]): void {
  writer.varint(values.length);
  for (const bytes of values) writeValue(writer, bytes);
}

function readValues<V>(
  reader: ByteReader,
  codec: ValueCodec<V>,
  check?: (bytes: Uint8Array, offset: number) => void,
): V[] {
  const count = reader.count(VALUE_BYTES_MIN);
  return Array.from({ length: count }, () => readValue(reader, codec, check));
}

function refuseUnsorted(): (bytes: Uint8Array, offset: number) => void {
  let previous = new Uint8Array();
  return (bytes, offset) => {
    if (compareBytes(previous, bytes) > 0) {
      throw new NonCanonicalBytesError(offset, "values without a dot are not sorted");
    }
    // A copy: the codec may keep the bytes.
    previous = bytes.slice();
  };
}

function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length);
  for (let i = 0; i < length; i++) {
    const difference = (a[i] as number) - (b[i] as number);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}
