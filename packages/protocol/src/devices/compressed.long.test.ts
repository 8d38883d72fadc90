import { deflateRawSync, inflateRawSync } from "node:zlib";
import { dot, nodeId, VersionVector } from "@vclock/clock";
import { fuzz } from "@vclock/toolkit/fuzz";
import fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import { replies } from "../../test/support/arbitraries.js";
import { ProtocolError, ShapeError } from "../base/errors.js";
import { COMPRESSED_KEYS_MAX, FRAME_HEADER_BYTES, INFLATED_BYTES_MAX } from "../base/limits.js";
import { decodeClientReply, encodeClientReply } from "../codec/codec.js";
import type { ChangedKey, ChangesReply, ChangesRequest } from "../messages/client-messages.js";
import { pack } from "../msgpack/msgpack.js";
import { bytesSent } from "./abridge.js";
import { type Columns, columns, toColumns } from "./columns.js";
import {
  decodeDeviceReply,
  encodeCompressed,
  type Inflate,
  type PackedSection,
  packSections,
  sectionsOf,
} from "./compressed.js";

const inflate: Inflate = (bytes, { out }) =>
  new Uint8Array(inflateRawSync(bytes, { maxOutputLength: out.length }));

const { empty } = VersionVector;
const rest = { id: 7, next: empty, clock: empty, floor: empty, server: "s1", receipts: [] };
const replyOf = (changes: readonly ChangedKey[]): ChangesReply => ({
  type: "changesReply",
  changes,
  ...rest,
});

function changeOf(key: string, counter = 1): ChangedKey {
  const value = { tag: 1, bytes: Uint8Array.of(counter) };
  const stamp = { writtenAtMs: 1_800_000_000_000 + counter, user: "app:ann" };
  return { key, versions: [{ dot: dot(nodeId("s1~a"), counter), value, ...stamp }] };
}

function bodyOf(sections: readonly PackedSection[] = [], reply = replyOf([])): Uint8Array {
  return encodeCompressed(reply, sections).subarray(FRAME_HEADER_BYTES);
}

function stored(changed: Partial<Columns> = {}): PackedSection {
  const given = toColumns({ changes: [changeOf("a/1"), changeOf("a/2", 2)], merged: [] });
  const bytes = pack(columns.encode({ ...given, ...changed }));
  return [bytes.length, bytes];
}

function expectRoundTrip(reply: ChangesReply): void {
  const body = bodyOf(packSections(sectionsOf(reply, [""]), deflateRawSync), reply);
  const plain = encodeClientReply(reply).subarray(FRAME_HEADER_BYTES);
  expect(decodeDeviceReply(body, inflate)).toEqual(decodeClientReply(plain));
}

describe("a compressed reply", () => {
  it("law: it decodes as the plain reply does", () => {
    const all = fc.oneof(...Object.values(replies)).filter(({ type }) => type === "changesReply");
    const property = fc.property(all, (reply) =>
      expectRoundTrip({ ...(reply as ChangesReply), receipts: [] }),
    );
    fc.assert(property, { numRuns: 300 });
  });

  it("has keys that differ within a character, deletes, stamps, and merged values", () => {
    const keys = ["a/😀", "a/😁", "a/😁😀", "a/", "\uFEFFa", "\uFEFF\uFEFF", "b".repeat(1_024)];
    const changes = keys.map((key, at) => changeOf(key, 100 - at));
    const merged = [["a/", [dot(nodeId("s2~b"), 3)]]] as const;
    expectRoundTrip({ ...replyOf([...changes, { key: "gone", versions: [] }]), merged });
  });

  it("has these bytes", () => {
    expect(Buffer.from(bodyOf([stored()])).toString("hex")).toMatchInlineSnapshot(
      `"9330992c0790909090a27331c09091923fc43f9e91a473317e6191a76170703a616e6e92000292a3612f31a13292010192000092010192cb427a3185c50010000192000092c0c0920101920101c402010290"`,
    );
  });

  it("has a section for each space, and for each other prefix", () => {
    const groups = [
      ["s/{app:ann/1}/a", "s/{app:ann/1}+presence/a", "s/{app:ann/1}/b"],
      ["s/{app:ann/2}/a"],
      ["a/{1}", "a/{2}"],
      ["a/b/1"],
    ];
    const mixed = [0, 1, 2].flatMap((at) => groups.flatMap((keys) => keys[at] ?? []));
    const reply = replyOf(mixed.map((key) => changeOf(key)));
    const sections = sectionsOf(reply, ["s/{app:ann/", "a/", "a/b/"]);
    expect(sections.map(({ changes }) => changes.map(({ key }) => key))).toEqual(groups);
  });

  it.each([
    ["one space", (at: number) => `s/{app:ann/1}/cards/{${at}}/title`],
    ["many spaces", (at: number) => `s/{app:${"a".repeat(36)}/${at}}/title`],
  ])("with keys of %s has about the bytes that count towards bytesMax", (_, keyOf) => {
    const changes = Array.from({ length: 200 }, (_each, at) => changeOf(keyOf(at), at + 1));
    const request = { wantsCompression: true } as ChangesRequest;
    let counted = 0;
    for (const [at, { key, versions }] of changes.entries())
      counted += bytesSent(request, key, versions, changes[at - 1]?.key);
    const { length } = bodyOf(packSections(sectionsOf(replyOf(changes), []), () => undefined));
    expect(length / counted).toBeGreaterThan(0.7);
    expect(length / counted).toBeLessThan(1.3);
  });

  it("is not made beyond its limits", () => {
    const many = Array.from({ length: COMPRESSED_KEYS_MAX + 1 }, () => changeOf("a"));
    const value = { tag: 0, bytes: new Uint8Array(INFLATED_BYTES_MAX) };
    const large = [{ key: "a", versions: [{ dot: dot(nodeId("s1~a"), 1), value }] }];
    for (const changes of [many, large])
      expect(packSections([{ changes, merged: [] }], deflateRawSync)).toBeUndefined();
  });
});

describe("a device", () => {
  it("inflates nothing if the sections announce too much", () => {
    const spy = vi.fn(inflate);
    const half = [INFLATED_BYTES_MAX / 2 + 1, Uint8Array.of(1)] as const;
    expect(() => decodeDeviceReply(bodyOf([half, half]), spy)).toThrow(ShapeError);
    expect(spy).not.toHaveBeenCalled();
  });

  const [size, bytes] = stored();
  const zeros = Array.from({ length: COMPRESSED_KEYS_MAX + 1 }, () => 0);
  it.each<[string, PackedSection]>([
    ["more bytes than announced", [size - 1, deflateRawSync(bytes, { level: 0 })]],
    ["fewer bytes than announced", [size + 1, deflateRawSync(bytes, { level: 0 })]],
    ["no deflate", [size, Uint8Array.of(7, 7, 7)]],
    ["too many keys", stored({ suffixes: zeros.map(() => "a"), shared: zeros, siblings: zeros })],
    ["an empty key", stored({ suffixes: ["", ""] })],
    ["a key that is too long", stored({ suffixes: ["abc", "a".repeat(1_024)] })],
    ["half a character", stored({ suffixes: ["😀", "a"], shared: [0, 1] })],
    ["more siblings than versions", stored({ siblings: [1, 2 ** 40] })],
    ["an unknown node", stored({ nodeAt: [0, 1] })],
    ["an unknown user", stored({ userAt: [0, 1] })],
    ["the counter 0", stored({ counterSteps: [1, -1] })],
    ["a negative time", stored({ timeSteps: [1, -2] })],
    ["a missing value", stored({ values: Uint8Array.of(1) })],
    ["a missing time", stored({ timeSteps: [1] })],
    ["a value too many", stored({ siblings: [1, 0] })],
  ])("rejects a section with %s", (_, section) => {
    expect(() => decodeDeviceReply(bodyOf([section]), inflate)).toThrow(ShapeError);
  });

  it("survives fuzzing of the frame, and of the columns in it", async () => {
    const decodeLatin1 = (given: Uint8Array): string => Buffer.from(given).toString("latin1");
    const options = { errors: [ProtocolError], fragments: ["\x91", "\xdd\xff\xff\xff\xff"] };
    const samples = [stored(), [size, deflateRawSync(bytes)] as const].map((each) =>
      decodeLatin1(bodyOf([each])),
    );
    await fuzz((text) => decodeDeviceReply(Buffer.from(text, "latin1"), inflate), {
      ...options,
      samples,
    });
    const decode = (text: string): unknown =>
      decodeDeviceReply(bodyOf([[text.length, Buffer.from(text, "latin1")]]), inflate);
    await fuzz(decode, { ...options, samples: [decodeLatin1(bytes)] });
  });
});
