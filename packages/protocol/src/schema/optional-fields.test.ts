import { describe, expect, it } from "vitest";
import { goldenPeerMessages, goldenReplies, goldenRequests } from "../../test/support/golden.js";
import { goldenFullReplies, goldenFullRequests } from "../../test/support/golden-full.js";
import { goldenOptionalReplies } from "../../test/support/golden-optional.js";
import { decodeClientReply, decodeClientRequest, decodePeerMessage } from "../codec/codec.js";
import { ProtocolError } from "../base/errors.js";
import { decodeWorkerReply, encodeWorkerReply } from "../codec/worker-messages.js";
import { pack, type Plain } from "../msgpack/msgpack.js";

const LONG = "x".repeat(5_000);
const ending = (plain: Plain, last: Plain): Uint8Array => pack([...(plain as Plain[]), last]);

describe.each([
  ["requests", { ...goldenRequests, ...goldenFullRequests }, decodeClientRequest],
  ["replies", { ...goldenReplies, ...goldenFullReplies }, decodeClientReply],
  ["messages between servers", goldenPeerMessages, decodePeerMessage],
] as const)("all %s", (_, table, decode) => {
  const goldens = Object.values<readonly [unknown, Plain]>(table);

  // Long messages take another path: their shape is checked first.
  it.each([1, LONG])("skip optional fields that they do not know %#", (value) => {
    for (const [message, plain] of goldens)
      expect(decode(ending(plain, ["later", value, "__proto__", null]))).toStrictEqual(message);
  });

  it.each<[Plain]>([[["odd"]], [[1, 2]], [["nested", []]], [["nested", [LONG]]], [LONG]])(
    "reject any other ending %#",
    (last) => {
      for (const [, plain] of goldens)
        expect(() => decode(ending(plain, last))).toThrow(ProtocolError);
    },
  );
});

const [error, plain] = goldenOptionalReplies["detailedErrorReply"]!;

it("checks the optional fields that it knows", () => {
  const body = ending((plain as Plain[]).slice(0, -1), ["detail", 5]);
  expect(() => decodeClientReply(body)).toThrow("errorReply.detail: expected text");
});

it("sends none to other workers, whose release is unknown", () => {
  const bytes = encodeWorkerReply({ type: "workerReply", reply: error, first: 0, last: 1 });
  expect(decodeWorkerReply(bytes).reply).toEqual({ ...error, detail: undefined });
});
