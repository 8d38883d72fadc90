/**
 * Containers on their way from disk to disk. The store's record of a version is `[node, counter, tag, bytes]`, and a message has
 * `[[node, counter], [tag, bytes]]`. So the bytes of a container with one version are almost the same.
 */
import type { ContainerReader, ContainerWriter } from "@vclock/protocol";
import { Table } from "../state/keyspace.js";
import type { StorePut } from "../state/raw-writes.js";

/** msgpack: arrays of one and of four items. */
const ONE = 0x91;
const FOUR = 0x94;

/** Adds a record to a message. @returns the length of its value; `undefined` if it has several versions, or is unusual: then nothing was added */
export function addRecord(
  containers: ContainerWriter,
  storeKey: Uint8Array,
  record: Uint8Array,
): number | undefined {
  if (record[0] !== ONE || record[1] !== FOUR) return undefined;
  const idType = record[2] as number;
  if (idType < 0xa0 || idType >= 0xc0) return undefined;
  const counterAt = 3 + idType - 0xa0;
  const counterType = record[counterAt] as number;
  if (counterType >= 0x80 && (counterType < 0xcc || counterType > 0xce)) return undefined;
  const valueStart = counterAt + (counterType < 0x80 ? 1 : 1 + (1 << (counterType - 0xcc)));
  const bytesAt = valueStart + ((record[valueStart] as number) < 0x80 ? 1 : 2);
  const bytesType = record[bytesAt] as number;
  if (bytesType < 0xc4 || bytesType > 0xc6) return undefined;
  const valueBytes = record.length - bytesAt - 1 - (1 << (bytesType - 0xc4));
  const key = new Uint8Array(storeKey.buffer, storeKey.byteOffset + 1, storeKey.length - 1);
  containers.addOne(key, record, 2, valueStart, valueBytes);
  return valueBytes;
}

/**
 * What the store has of a container with one version.
 *
 * @param bytes a copy of the message's containers, of which this becomes a part
 * @param from stands at the version
 */
export function recordIn(bytes: Uint8Array, from: ContainerReader): StorePut {
  const { keyStart, keyEnd, dotStart, dotEnd, valueEnd } = from;
  bytes[keyStart - 1] = Table.containers;
  // The dot moves up to the value.
  for (let at = dotEnd; at > dotStart; at--) bytes[at] = bytes[at - 1] as number;
  bytes[dotStart] = FOUR;
  bytes[dotStart - 1] = ONE;
  const { buffer, byteOffset } = bytes;
  return [
    new Uint8Array(buffer, byteOffset + keyStart - 1, 1 + keyEnd - keyStart),
    new Uint8Array(buffer, byteOffset + dotStart - 1, valueEnd - dotStart + 1),
  ];
}
