import { dot, nodeId, VersionVector } from "@vclock/clock";
import { describe, expect, it } from "vitest";
import type { ChangedKey, ChangesReply, ChangesRequest } from "../messages/client-messages.js";
import { pack } from "../msgpack/msgpack.js";
import { RESERVED_MARK, RESERVED_TAG, RETRY_VALUE } from "../values/marked-values.js";
import type { Version } from "../messages/value.js";
import { abridged, bytesSent, digestOf, fingerprintOfValue, sliced, stubOf } from "./abridge.js";

const node = nodeId("s1~a");
const upTo = (counter: number): VersionVector => VersionVector.of([[node, counter]]);

function version(counter: number, size: number): Version {
  const bytes = Uint8Array.from({ length: size }, (_, at) => counter + at);
  return { dot: dot(node, counter), value: { tag: 1, bytes }, writtenAtMs: 1_000 };
}

function request(fields: Partial<ChangesRequest>): ChangesRequest {
  const plain = { id: 1, prefix: "", since: undefined, session: undefined, limit: 10 };
  return { type: "changes", ...plain, waitMs: 0, timeoutMs: 1, ...fields };
}

function reply(...changes: ChangedKey[]): ChangesReply {
  const clocks = { next: upTo(9), clock: upTo(9), floor: VersionVector.empty };
  return { type: "changesReply", id: 1, changes, ...clocks, server: "s1" };
}

function abridgedVersions(fields: Partial<ChangesRequest>, versions: Version[]): Version[] {
  return [...(abridged(request(fields), reply({ key: "k", versions })).changes[0]?.versions ?? [])];
}

describe("stubs", () => {
  const versions = [version(1, 100), version(2, 32), version(3, 100)];

  it.each([
    ["nothing, if the request asks for nothing", {}, [false, false, false]],
    ["long values whose dots the device knows", { known: upTo(2) }, [true, false, false]],
    ["nothing of a key that just fits", { bytesMax: 232 }, [false, false, false]],
    ["the long values of a key that does not fit", { bytesMax: 231 }, [true, false, true]],
  ])("stand for %s", (_, fields, expected) => {
    const sent = abridgedVersions(fields, versions);
    expect(sent.map(({ value }) => stubOf(value) !== undefined)).toEqual(expected);
    expect(sent.map((each) => each.dot)).toEqual(versions.map((each) => each.dot));
  });

  it("have the size and the fingerprint of their value, in bytes that never change", () => {
    const whole = version(1, 300);
    const [{ value } = whole] = abridgedVersions({ bytesMax: 1 }, [whole]);
    expect(stubOf(value)).toEqual({ size: 300, fingerprint: fingerprintOfValue(whole.value) });
    expect(Buffer.from(value.bytes).toString("hex")).toMatchInlineSnapshot(
      `"ac6e8aaa1f00233f0392cd012ccb4333e457b65d8d2b"`,
    );
  });

  it("are not confused with other values", () => {
    const bytes = Uint8Array.of(...RESERVED_MARK, 3, 0x92, 1, 1);
    expect(stubOf({ tag: RESERVED_TAG, bytes })).toEqual({ size: 1, fingerprint: 1 });
    expect(stubOf({ tag: 0, bytes })).toBeUndefined();
    expect(stubOf({ tag: RESERVED_TAG, bytes: bytes.subarray(0, -1) })).toBeUndefined();
    const huge = Uint8Array.of(...RESERVED_MARK, 3, ...pack([2 ** 40, 1]));
    expect(stubOf({ tag: RESERVED_TAG, bytes: huge })).toBeUndefined();
    expect(stubOf(RETRY_VALUE)).toBeUndefined();
  });

  it("count towards a page with their own size", () => {
    const count = (fields: Partial<ChangesRequest>): number =>
      bytesSent(request(fields), "k", [version(1, 10_000)]);
    expect(count({})).toBeGreaterThan(10_000);
    expect(count({ known: upTo(1) })).toBeLessThan(100);
    expect(count({ wantsDigest: true })).toBe(0);
  });
});

describe("a digest", () => {
  const [one, two] = [version(1, 5), version(2, 5)];
  const first = { key: "a", versions: [one] };
  const second = { key: "b", versions: [two] };
  const digest = (...keys: ChangedKey[]): number =>
    digestOf(keys, undefined, upTo(9).with(nodeId("s2~a"), 9));

  it("never changes, and does not depend on the order", () => {
    expect(digest(first, second)).toMatchInlineSnapshot(`1658245560182347`);
    expect(digest(second, first)).toBe(digest(first, second));
  });

  it("differs by key, dot, time, tag and bytes, and if a version is missing", () => {
    const others: Partial<Version>[] = [
      {},
      { dot: dot(node, 2) },
      { dot: dot(nodeId("s2~a"), 1) },
      { writtenAtMs: 1_001 },
      { value: { ...one.value, tag: 2 } },
      { value: two.value },
    ];
    const digests = others.map((fields) => digest({ key: "a", versions: [{ ...one, ...fields }] }));
    digests.push(digest({ ...first, key: "b" }), digest(first, second), digest());
    expect(new Set(digests).size).toBe(digests.length);
  });

  it("has only the versions of its page, and not the time that they have left", () => {
    const versions = [one, { ...two, ttlMs: 5 }, version(3, 5)];
    expect(digestOf([{ key: "b", versions }], upTo(1), upTo(2))).toBe(digest(second));
  });

  it("takes the place of a reply's changes", () => {
    const whole = { ...reply(first, second), merged: [["a", [one.dot]]] } as const;
    expect(abridged(request({ wantsDigest: true, since: upTo(1) }), whole)).toEqual({
      ...reply(),
      digest: digest(second),
    });
  });
});

describe("a slice", () => {
  const wanted = version(2, 10);
  const versions = [version(1, 10), wanted];
  const fingerprint = fingerprintOfValue(wanted.value);

  it.each([
    { offset: 0, length: 2, bytes: [2, 3] },
    { offset: 8, length: 5, bytes: [10, 11] },
    { offset: 11, length: 5, bytes: [] },
  ])(
    "from $offset has the bytes $bytes of the value with its fingerprint",
    ({ bytes, ...range }) => {
      const value = { tag: 1, bytes: Uint8Array.from(bytes) };
      expect(sliced(versions, { print: fingerprint, ...range })).toEqual([{ ...wanted, value }]);
    },
  );

  it("is missing if the key no longer has that value", () => {
    expect(sliced([version(2, 11)], { print: fingerprint, offset: 0, length: 5 })).toEqual([]);
  });
});
