import { createHash } from "node:crypto";
import { nodeId } from "@vclock/clock";
import {
  decodePeerMessage,
  encodePeerMessage,
  FRAME_HEADER_BYTES,
  type Operations,
  pack,
  type Plain,
  ProtocolError,
  ShapeError,
  type Value,
} from "@vclock/protocol";
import { RESERVED_MARK } from "@vclock/protocol/internal";
import { fuzz } from "@vclock/toolkit/fuzz";
import fc from "fast-check";
import { expect, it } from "vitest";
import { Patches } from "./patches.js";

function reserved(...pieces: Iterable<number>[]): Value {
  return {
    tag: 255,
    bytes: new Uint8Array(
      Buffer.concat([RESERVED_MARK, ...pieces].map((each) => Uint8Array.from(each))),
    ),
  };
}

const partOf = (ids: readonly string[]): Value =>
  reserved(pack([null, null, ids.length, ids.flatMap((id) => [id, 1])]));
const patchOf = (patch: Plain): Value => reserved([3], pack(patch));
const hashed = (n: number): string => createHash("md5").update(`${n}`).digest("hex");
const idsFrom = (first: number, count: number, idOf = hashed): string[] =>
  Array.from({ length: count }, (_, i) => idOf(first + i));

let counter = 0;

function operations(...changes: (readonly [string, Value | undefined])[]): Operations {
  const node = nodeId("s1~a");
  return {
    type: "operations",
    run: "run",
    operations: changes.map(([key, value]) => {
      return { key, value, dot: { node, counter: ++counter }, supersedes: [], deps: undefined };
    }),
  };
}

/** Carries messages, checks that they arrive unchanged, and returns the size of their frames. */
function connection(): (message: Operations) => number {
  const [sender, receiver] = [new Patches(), new Patches()];
  return (message) => {
    const frame = encodePeerMessage(sender.patch(message));
    const arrived = receiver.restore(decodePeerMessage(frame.subarray(FRAME_HEADER_BYTES)));
    expect(Buffer.compare(encodePeerMessage(arrived), encodePeerMessage(message))).toBe(0);
    return frame.length;
  };
}

it("restores any sequence of parts, other values and deletes", () => {
  const part = fc
    .array(fc.tuple(fc.nat(50), fc.nat(30)))
    .map((runs) => partOf(runs.flatMap(([first, count]) => idsFrom(first, count))));
  const value = fc.oneof(
    part,
    part.map(({ bytes }) => ({
      tag: 511,
      bytes: Uint8Array.from([...bytes, 0, 0, 0, 0, 0, 0, 9]),
    })),
    part.map(({ bytes }) => ({ tag: 0, bytes })),
    fc.constant(undefined),
  );
  const messages = fc.array(fc.array(fc.tuple(fc.constantFrom("a", "b"), value), { maxLength: 4 }));
  const property = fc.property(messages, (all) => {
    const carry = connection();
    for (const changes of all) carry(operations(...changes));
  });
  fc.assert(property);
});

it.each([
  ["random ids", hashed],
  ["ids that differ in their last digits", (n: number) => `${n}`.padStart(64, "shop/order/")],
  ["ids that differ in their first digits", (n: number) => `${n}`.padEnd(64, "/order/shop")],
])("sends little for an increment, with %s", (_, idOf) => {
  const carry = connection();
  const sizes = Array.from({ length: 120 }, (_, n) =>
    carry(operations(["k", partOf(idsFrom(n, 256, idOf))])),
  );
  expect(sizes[0]).toBeGreaterThan(8_000);
  expect(Math.max(...sizes.slice(1))).toBeLessThan(300);
});

it("keeps the same 256 bases at both ends", () => {
  const carry = connection();
  const part = partOf(idsFrom(0, 30));
  const isWhole = (key: number): boolean => carry(operations([`${key}`, part])) > 1_000;
  for (let key = 0; key < 256; key++) isWhole(key);
  expect([0, 256, 0, 2, 1].map(isWhole)).toEqual([false, true, false, false, true]);
});

it("leaves a message alone unless it has a part of the right size", () => {
  const expiring = reserved(pack([1, 1, 0, new Uint8Array(5_000)]));
  const values = [partOf(idsFrom(0, 2)), partOf(idsFrom(0, 2_000)), expiring];
  const message = operations(...values.map((value) => ["k", value] as const));
  expect(new Patches().patch(message)).toBe(message);
  expect(new Patches().restore(message)).toBe(message);
});

it("rejects a patch after one that did not arrive", () => {
  const [sender, receiver] = [new Patches(), new Patches()];
  const next = (n: number) => sender.patch(operations(["k", partOf(idsFrom(n, 30))]));
  receiver.restore(next(0));
  next(1);
  expect(() => receiver.restore(next(2))).toThrow(ShapeError);
  expect(() => new Patches().restore(next(3))).toThrow(ShapeError);
});

/** Restores these patches of a base of 40,000 bytes. Each gets the counter of its base. */
function restoreAll(...patches: ((base: number) => Value)[]): unknown {
  const first = counter + 1;
  const values = [
    patchOf([0, 255, new Uint8Array(40_000)]),
    ...patches.map((each, at) => each(first + at)),
  ];
  return new Patches().restore(operations(...values.map((value) => ["k", value] as const)));
}

it.each<[Plain[], string]>([
  [[0, [0, 1]], "a part's tag"],
  [[255, [0, 40_001]], "a run of the base"],
  [[255, [-1, 5]], "a run of the base"],
  [[255, [5, 4]], "a run of the base"],
  [[255, [0.5, 4]], "a run of the base"],
  [[255, "text"], "an array"],
  [[255, [0, 40_000], [0, 40_000]], "fewer bytes"],
])("rejects the patch %j", (rest, expected) => {
  expect(() => restoreAll((base) => patchOf([base, ...rest]))).toThrow(expected);
});

it("rejects a message that would grow beyond the largest frame", () => {
  const copies = Array.from(
    { length: 3_400 },
    () => (base: number) => patchOf([base, 255, [0, 40_000]]),
  );
  expect(() => restoreAll(...copies)).toThrow("fewer bytes");
});

it("throws only protocol errors", async () => {
  const sample = Buffer.from(pack([1, 255, Uint8Array.of(1, 2), [3, 90]])).toString("latin1");
  const parse = (text: string): unknown => {
    counter = 0;
    return restoreAll(() => reserved([3], Buffer.from(text, "latin1")));
  };
  await fuzz(parse, { samples: [sample], errors: [ProtocolError], rounds: 50 });
});
