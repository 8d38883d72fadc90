import { readFileSync } from "node:fs";
import { CausalContext, ClockError, parseDot, VersionVector } from "@vclock/clock";
import { fuzz } from "@vclock/toolkit/fuzz";
import { it } from "vitest";
import {
  decodeClientReply,
  decodeClientRequest,
  decodeHelloReply,
  decodeOpening,
  decodePeerFrame,
  decodeProof,
} from "./codec/codec.js";
import { stubOf } from "./devices/abridge.js";
import { decodePiece } from "./devices/pieces.js";
import { ProtocolError } from "./base/errors.js";
import { FrameDecoder } from "./connection/frame.js";
import { RESERVED_MARK, RESERVED_TAG } from "./values/marked-values.js";
import { packValue } from "./msgpack/pack-value.js";
import { unpackValue } from "./msgpack/unpack-value.js";

const errors = [ProtocolError];
const golden = readFileSync(new URL("../testdata/golden.json", import.meta.url), "utf8");
const frames = Object.values(JSON.parse(golden) as Record<string, string>).map((hex) =>
  Buffer.from(hex, "hex").toString("latin1"),
);
const bytesOf = (text: string): Uint8Array => Buffer.from(text, "latin1");
/** The heads of long lists, maps and strings. */
const fragments = ["\x91", "\x81\xa1a", "\xdc\x40\0", "\xdd\xff\xff\xff\xff", "\xda\x40\0"];

it.each(
  [
    decodeOpening,
    decodeHelloReply,
    decodeProof,
    decodeClientRequest,
    decodeClientReply,
    decodePeerFrame,
  ].map((decode) => [decode.name, (body: string): unknown => decode(bytesOf(body))] as const),
)("%s survives fuzzing", async (_, decode) => {
  const isValid = (body: string): boolean => {
    try {
      decode(body);
      return true;
    } catch {
      return false;
    }
  };
  const samples = frames.map((frame) => frame.slice(4)).filter(isValid);
  await fuzz(decode, { samples, fragments, errors });
});

it.each(["piece", "pieceReply"] as const)("a %s survives fuzzing", async (type) => {
  const decode = (body: string): unknown => decodePiece(type, bytesOf(body));
  const samples = frames.map((frame) => frame.slice(4)).filter(decode);
  await fuzz(decode, { samples, fragments, errors, rounds: 100 });
});

it("a stub survives fuzzing, without any error", async () => {
  const start = String.fromCharCode(...RESERVED_MARK, 3);
  const read = (text: string): unknown =>
    stubOf({ tag: RESERVED_TAG, bytes: bytesOf(start + text) });
  await fuzz(read, { samples: ["\x92\xcd\x01\0\x07"], fragments, rounds: 100 });
});

it("frames that come in small chunks survive fuzzing", async () => {
  const read = (text: string): void => {
    const [decoder, bytes] = [new FrameDecoder(1 << 20), bytesOf(text)];
    for (let at = 0; at < bytes.length; at += 7) {
      decoder.push(bytes.subarray(at, at + 7));
      while (decoder.next() !== undefined);
    }
  };
  await fuzz(read, { samples: ["\0\0\0\x01a\0\x08\0\0b"], errors, rounds: 50 });
});

it("a value survives fuzzing", async () => {
  const value = packValue({ a: [1.5, "ä", 2n ** 63n, Uint8Array.of(1)], b: { c: null } });
  const samples = [Buffer.from(value).toString("latin1"), "\xd6\xff\0\0\0\x01"];
  await fuzz((text) => unpackValue(bytesOf(text)), { samples, fragments, errors });
});

it("a context survives fuzzing, as a token and as bytes", async () => {
  const context = CausalContext.of(VersionVector.of({ a: 2 }), [
    parseDot("a:5"),
    parseDot("b:300"),
  ]);
  const options = { errors: [ClockError], rounds: 100 };
  await fuzz((token) => CausalContext.fromToken(token), {
    ...options,
    samples: [context.toToken()],
  });
  const samples = [Buffer.from(context.toBytes()).toString("latin1")];
  await fuzz((text) => CausalContext.fromBytes(bytesOf(text)), { ...options, samples });
});
