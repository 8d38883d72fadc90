/**
 * The bytes of matrix clocks. Each node id is written once; rows refer to ids by their place.
 *
 * ```
 * matrix clock = 0x61 names rows
 * names        = varint count, then that many ids, ascending
 * rows         = varint count, then that many (varint step, varint n, n × (varint step, varint counter))
 * ```
 *
 * A step leads from one place to the next, the first from -1, and is at least 1. No row is empty,
 * and every name is used.
 */
import type { ByteReader } from "../bytes/bytes.js";
import { decode, encode, readId, readPositive } from "../bytes/codec.js";
import { compareNodeIds, type NodeId } from "../core/node-id.js";
import type { NodeMap } from "../core/node-map.js";
import { MalformedBytesError, NonCanonicalBytesError } from "../errors.js";
import { entriesOf, fromEntries, type VersionVector } from "../version-vector/version-vector.js";

const FORMAT = 0x61;

/** An id of one character behind its length. */
const NAME_BYTES_MIN = 2;
/** A step, a count of 1, and one entry. */
const ROW_BYTES_MIN = 4;
/** A step and a counter. */
const ENTRY_BYTES_MIN = 2;

/** O(size log n). */
export function writeMatrix(rows: NodeMap<VersionVector>): Uint8Array {
  const vectors = rows.values.map(entriesOf);
  const names = [...new Set([...rows.ids, ...vectors.flatMap(({ ids }) => ids)])];
  names.sort(compareNodeIds);
  const places = new Map(names.map((id, place) => [id, place]));
  return encode(FORMAT, (writer) => {
    /** Writes ids as steps, and after each what belongs to it. */
    const writeSteps = (ids: readonly NodeId[], writeRest: (i: number) => void): void => {
      writer.varint(ids.length);
      let before = -1;
      ids.forEach((id, i) => {
        const place = places.get(id) as number;
        writer.varint(place - before);
        before = place;
        writeRest(i);
      });
    };
    writer.varint(names.length);
    for (const id of names) writer.text(id);
    writeSteps(rows.ids, (row) => {
      const { ids, values } = vectors[row] as (typeof vectors)[number];
      writeSteps(ids, (i) => writer.varint(values[i] as number));
    });
  });
}

/** O(bytes). @throws {InvalidBytesError} for all bytes that `writeMatrix` does not write. */
export function readMatrix(bytes: Uint8Array): NodeMap<VersionVector> {
  return decode(bytes, [FORMAT], (reader) => {
    const names: NodeId[] = [];
    const nameCount = reader.count(NAME_BYTES_MIN);
    while (names.length < nameCount) names.push(readId(reader, names.at(-1)));
    const used = new Set<number>();
    const rows = readSteps(reader, names, used, ROW_BYTES_MIN, () => {
      const start = reader.offset;
      const row = readSteps(reader, names, used, ENTRY_BYTES_MIN, () =>
        readPositive(reader, "A counter is 0"),
      );
      if (row.ids.length === 0) throw new NonCanonicalBytesError(start, "a row is empty");
      return fromEntries(row);
    });
    if (used.size === nameCount) return rows;
    throw new NonCanonicalBytesError(reader.offset, "a node is named and not used");
  });
}

function readSteps<T>(
  reader: ByteReader,
  names: readonly NodeId[],
  used: Set<number>,
  bytesMin: number,
  readRest: () => T,
): NodeMap<T> {
  const count = reader.count(bytesMin);
  const ids: NodeId[] = [];
  const values: T[] = [];
  for (let place = -1; ids.length < count;) {
    const start = reader.offset;
    place += readPositive(reader, "A place is repeated");
    const name = names[place];
    if (name === undefined) throw new MalformedBytesError(start, "A place is past the last name");
    used.add(place);
    ids.push(name);
    values.push(readRest());
  }
  return { ids, values };
}
