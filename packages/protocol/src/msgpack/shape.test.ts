import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeClientReply, decodeClientRequest, decodePeerFrame } from "../codec/codec.js";
import { ForbiddenTypeError, ShapeError, UnknownMessageError } from "../base/errors.js";
import { SERVER_SCAN } from "../base/limits.js";
import { pack, type Plain } from "./msgpack.js";
import { scanMessage } from "./scan.js";
import { CLIENT_REQUESTS } from "../schema/requests.js";
import { CLIENT_REPLIES } from "../schema/all-replies.js";
import { PEER_FRAMES } from "../schema/peer.js";
import { peerMessages, replies, requests, tracedFrames } from "../../test/support/arbitraries.js";

/** So many items make a body long enough to be held to its shape. */
const MANY = 100_000;
const many = (item: Plain): Plain[] => Array.from({ length: MANY }, () => item);

/** A message whose code takes so many bytes: some libraries do not choose the shortest form. */
const recoded = (body: Uint8Array, ...prefix: number[]): Uint8Array =>
  Uint8Array.of(body[0] as number, ...prefix, ...body.subarray(1));

describe("a message has the shape that its table says", () => {
  it.each([
    ["requests", CLIENT_REQUESTS, fc.oneof(...Object.values(requests))],
    ["replies", CLIENT_REPLIES, fc.oneof(...Object.values(replies))],
    ["messages between servers", PEER_FRAMES, fc.oneof(...Object.values(peerMessages))],
    [
      "messages with a stamp",
      PEER_FRAMES,
      tracedFrames.map(({ stamp, message }) => ({ type: "traced", stamp, message })),
    ],
  ])("%s", (_, set, any) => {
    fc.assert(
      fc.property(any, (message) => {
        const body = pack(set.encode(message as never));
        scanMessage(body, SERVER_SCAN, set.shape);
        scanMessage(recoded(body, 0xcc), SERVER_SCAN, set.shape);
        scanMessage(recoded(body, 0xd3, 0, 0, 0, 0, 0, 0, 0), SERVER_SCAN, set.shape);
      }),
      { numRuns: 500 },
    );
  });
});

describe("a long body is rejected before it is decoded", () => {
  const vector = many([]);

  it.each<[string, (body: Uint8Array) => unknown, Plain]>([
    ["no code", decodePeerFrame, vector],
    ["an unknown code", decodePeerFrame, [99, vector]],
    ["a request's code", decodePeerFrame, [16, vector]],
    ["no reply within a message", decodePeerFrame, [71, 1, vector]],
    ["no code in a request", decodeClientRequest, vector],
    ["no code in a reply", decodeClientReply, vector],
  ])("by its code: %s", (_, decode, plain) => {
    const body = pack(plain).slice();
    body[body.length - 1] = 0xc1; // no msgpack: a look at the whole body would find it
    expect(() => decode(body)).toThrow(UnknownMessageError);
  });

  it.each<[string, (body: Uint8Array) => unknown, Plain, number]>([
    ["for a number", decodePeerFrame, [67, vector], 2],
    ["for operations", decodePeerFrame, [65, "r", vector], 9],
    ["for operations with a stamp", decodePeerFrame, [73, [], [65, "r", vector]], 12],
    ["in a clock", decodeClientRequest, [16, 1, "a", 1, vector, 0], 11],
    ["in a context", decodeClientRequest, [18, 1, "a", [[], [vector]], 1, null, 0, false], 13],
    ["for versions", decodeClientReply, [32, 1, vector, [], "a", [], []], 8],
    ["for fields that it does not have", decodeClientReply, [32, vector], 0],
  ])("at the first array that it does not have: %s", (_, decode, plain, offset) => {
    expect(() => decode(pack(plain))).toThrow(ForbiddenTypeError);
    expect(() => decode(pack(plain))).toThrow(`is not allowed (at byte ${offset})`);
  });

  it("but a wrong scalar is still reported by its field", () => {
    const request = [16, 1, "a", 1, many("s1"), 0];
    expect(() => decodeClientRequest(pack(request))).toThrow(ShapeError);
    expect(() => decodeClientRequest(pack(request))).toThrow("read.session[0]: expected integer");
  });
});
