import { nodeId } from "@vclock/clock";
import { ContainerReader, ContainerWriter, unpackContainer } from "@vclock/protocol";
import { expect, it } from "vitest";
import type { Container } from "../../state/container.js";
import { encodeContainer } from "../../state/layout/container-record.js";
import { Table, textKey } from "../../state/layout/keyspace.js";
import { addRecord, recordIn } from "./packed-records.js";

const node = nodeId("a~00000001");

/** The container is packed after another one. */
function packed(key: string, container: Container): Uint8Array | undefined {
  const writer = new ContainerWriter();
  writer.add({ key: "before", versions: [] });
  const added = addRecord(writer, textKey(Table.containers, key), encodeContainer(container));
  if (added === undefined) return undefined;
  expect(added).toBe(container[0]?.value.bytes.length);
  return writer.finish().bytes;
}

it.each([
  [1, 1, 0, 0],
  [31, 127, 1, 127],
  [32, 128, 255, 128],
  [255, 65_535, 256, 255],
  [256, 65_536, 65_535, 1],
  [1024, 2 ** 32 - 1, 65_536, 1],
])(
  "go from disk to disk as they are: a key of %i bytes, counter %i, %i bytes, tag %i",
  (keyBytes, counter, size, tag) => {
    const key = keyBytes < 2 ? "k" : `é${"k".repeat(keyBytes - 2)}`;
    const container = [
      { dot: { node, counter }, value: { tag, bytes: new Uint8Array(size).fill(counter) } },
    ];
    const bytes = packed(key, container) as Uint8Array;
    const reader = new ContainerReader(bytes);
    expect(reader.next()).toBe(true);
    const start = reader.at;
    expect(reader.next() && reader.nextVersion()).toBe(true);
    expect(reader).toMatchObject({ node, counter, tag, valueBytes: size, isWhole: true });
    expect(unpackContainer(bytes.subarray(start, reader.at))).toEqual({ key, versions: container });
    const [storeKey, record] = recordIn(bytes.slice(), reader);
    expect(Buffer.from(storeKey)).toEqual(Buffer.from(textKey(Table.containers, key)));
    expect(Buffer.compare(record, encodeContainer(container))).toBe(0);
  },
);

it("are left to others when a container has several versions, or a long id or counter", () => {
  const value = { tag: 0, bytes: new Uint8Array(3) };
  const one = { dot: { node, counter: 1 }, value };
  const long = { dot: { node: nodeId("a".repeat(40)), counter: 1 }, value };
  const late = { dot: { node, counter: 2 ** 40 }, value };
  expect(packed("k", [one])).toBeDefined();
  for (const container of [[], [one, late], [long], [late]])
    expect(packed("k", container)).toBeUndefined();
});
