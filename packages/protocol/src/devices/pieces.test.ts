import { expect, it } from "vitest";
import { ProtocolError } from "../base/errors.js";
import { pack } from "../msgpack/msgpack.js";
import { decodePiece } from "./pieces.js";

const bytes = Uint8Array.of(1);

it("leaves other frames to other decoders", () => {
  expect(decodePiece("piece", new Uint8Array())).toBeUndefined();
  expect(decodePiece("piece", pack([45, 7, 24]))).toBeUndefined();
  expect(decodePiece("pieceReply", pack([30, 7, "r", 1, 0, bytes]))).toBeUndefined();
});

it.each([
  ["a missing field", [30, 7, "r", 1, 0]],
  ["an empty sender", [30, 7, "", 1, 0, bytes]],
  ["a long sender", [30, 7, "r".repeat(1_000), 1, 0, bytes]],
  ["a negative size", [30, 7, "r", -1, 0, bytes]],
  ["a fraction as its offset", [30, 7, "r", 1, 0.5, bytes]],
  ["text as its bytes", [30, 7, "r", 1, 0, "a"]],
])("rejects a piece with %s", (_, plain) => {
  expect(() => decodePiece("piece", pack(plain))).toThrow(ProtocolError);
});
