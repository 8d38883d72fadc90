import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import {
  decodeClientReply,
  decodeClientRequest,
  decodeHello,
  decodeHelloReply,
  decodeOpening,
  decodePeerFrame,
  decodePeerMessage,
  decodeProof,
  encodeClientReply,
  encodeClientRequest,
  encodeCredentials,
  encodeHello,
  encodePeerMessage,
} from "./codec/codec.js";
import { decodePiece, encodePiece } from "./devices/pieces.js";
import { decodeStreamMessage, encodeStreamMessage } from "./devices/stream-messages.js";
import { FRAME_HEADER_BYTES } from "./base/limits.js";
import {
  goldenCredentials,
  goldenDenials,
  goldenFrames,
  goldenHellos,
  goldenPeerMessages,
  goldenProofs,
  goldenReplies,
  goldenRequests,
  type Golden,
} from "../test/support/golden.js";
import {
  goldenDeviceHellos,
  goldenDeviceReplies,
  goldenDeviceRequests,
  goldenPieces,
} from "../test/support/golden-devices.js";
import { goldenStreams } from "../test/support/golden-streams.js";
import {
  goldenFullCredentials,
  goldenFullReplies,
  goldenFullRequests,
} from "../test/support/golden-full.js";
import {
  goldenListingCredentials,
  goldenOptionalHellos,
  goldenOptionalReplies,
} from "../test/support/golden-optional.js";
import { goldenReceiptReplies, goldenReceiptRequests } from "../test/support/golden-receipts.js";
import { readNaively } from "../test/support/naive-msgpack.js";

const hex = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
const unhex = (text: string): Uint8Array =>
  Uint8Array.from(text.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));

type Row = readonly [
  name: string,
  golden: Golden<never>,
  (m: never) => Uint8Array,
  (body: Uint8Array) => unknown,
];
// With UPDATE_WIRE=1 the bytes of new messages are recorded. Those on record never change: other
// bytes are another version of the protocol.
const file = new URL("../testdata/golden.json", import.meta.url);
const update = process.env["UPDATE_WIRE"] === "1";

const decodeAnyHello = (body: Uint8Array): unknown =>
  body[1] === 1 ? decodeHello(body) : decodeHelloReply(body);

/** One row for each message of a table, with the functions that write and read it. */
function rowsOf<M>(
  table: Readonly<Record<string, Golden<M>>>,
  encode: (message: M) => Uint8Array,
  decode: (body: Uint8Array) => unknown,
): Row[] {
  return Object.entries(table).map(([name, golden]) => [
    name,
    golden as Golden<never>,
    encode,
    decode,
  ]);
}

const rows: readonly Row[] = [
  ...rowsOf(goldenHellos, encodeHello, decodeAnyHello),
  ...rowsOf(goldenRequests, encodeClientRequest, decodeClientRequest),
  ...rowsOf(goldenReplies, encodeClientReply, decodeClientReply),
  ...rowsOf(goldenPeerMessages, encodePeerMessage, decodePeerMessage),
  ...rowsOf(
    goldenFrames,
    ({ message, stamp }) => encodePeerMessage(message, stamp),
    decodePeerFrame,
  ),
  ...rowsOf(goldenCredentials, encodeCredentials, decodeOpening),
  ...rowsOf(goldenProofs, encodeCredentials, decodeProof),
  ...rowsOf(goldenDenials, encodeClientReply, decodeClientReply),
  ...rowsOf(goldenFullCredentials, encodeCredentials, decodeOpening),
  ...rowsOf(goldenFullRequests, encodeClientRequest, decodeClientRequest),
  ...rowsOf(goldenFullReplies, encodeClientReply, decodeClientReply),
  ...rowsOf(goldenListingCredentials, encodeCredentials, decodeOpening),
  ...rowsOf(goldenOptionalHellos, encodeHello, decodeAnyHello),
  ...rowsOf(goldenOptionalReplies, encodeClientReply, decodeClientReply),
  ...rowsOf(goldenReceiptRequests, encodeClientRequest, decodeClientRequest),
  ...rowsOf(goldenReceiptReplies, encodeClientReply, decodeClientReply),
  ...rowsOf(goldenDeviceHellos, encodeHello, decodeAnyHello),
  ...rowsOf(goldenDeviceRequests, encodeClientRequest, decodeClientRequest),
  ...rowsOf(goldenDeviceReplies, encodeClientReply, decodeClientReply),
  ...rowsOf(
    goldenPieces,
    encodePiece,
    (body) => decodePiece("piece", body) ?? decodePiece("pieceReply", body),
  ),
  ...rowsOf(
    goldenStreams,
    encodeStreamMessage,
    (body) => decodeStreamMessage("credit", body) ?? decodeStreamMessage("streamEnd", body),
  ),
];

const read = (url: URL): unknown => JSON.parse(readFileSync(url, "utf8"));
if (update) {
  const before = read(file) as Readonly<Record<string, string>>;
  const recorded = rows.map(([name, [message], encode]) => [
    name,
    before[name] ?? hex(encode(message)),
  ]);
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(recorded), undefined, 2)}\n`);
}
const frames = read(file) as Readonly<Record<string, string>>;
/**
 * Several frames of each type as the first released version wrote them, of random messages. Nothing
 * writes this file.
 */
const released = read(new URL("../testdata/released.json", import.meta.url)) as Readonly<
  Record<string, readonly string[]>
>;

describe.each(rows)("%s", (name, [message, plain], encode, decode) => {
  it("is the documented array", () => {
    expect(readNaively(encode(message).subarray(FRAME_HEADER_BYTES))).toEqual(plain);
  });

  it("has the recorded bytes", () => {
    expect(hex(encode(message))).toBe(frames[name]);
  });

  it("is decoded from the recorded bytes", () => {
    expect(decode(unhex(frames[name] ?? "").subarray(FRAME_HEADER_BYTES))).toStrictEqual(message);
  });
});

describe("frames of the released version", () => {
  it.each(Object.entries(released))(
    "%s: read, and written again byte by byte",
    (name, recorded) => {
      const [, , encode, decode] = rows.find(([other]) => other === name) as Row;
      expect(recorded).not.toHaveLength(0);
      for (const frame of recorded) {
        const message = decode(unhex(frame).subarray(FRAME_HEADER_BYTES));
        expect(hex(encode(message as never))).toBe(frame);
      }
    },
  );
});

it("every recorded message is among them", () => {
  expect(rows.map(([name]) => name)).toEqual(Object.keys(frames));
});
