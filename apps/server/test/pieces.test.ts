/** Requests in pieces, and the rate and permissions of their user. */
import {
  decodeClientReply,
  encodeClientRequest,
  FRAME_HEADER_BYTES,
  type UpdateRequest,
} from "@vclock/protocol";
import { decodePiece, encodePiece, type Piece } from "@vclock/protocol/internal";
import { expect, it } from "vitest";
import type { UserEntry } from "../src/access/access-list.js";
import { TestAccess } from "./support/access.js";
import { defaults, TestClient } from "./support/client.js";
import { alone } from "./support/http.js";

const SLOW = { write: ["a/"], requestsPerSecond: 1 };
const OVERLOADED = { type: "errorReply", code: "overloaded", applied: "no" };

/** @returns sends a piece, and waits for its reply */
async function senderOf(ann: UserEntry) {
  const access = await TestAccess.of({ ann });
  const { port } = await alone({ accessFile: access.path });
  const { raw } = await TestClient.withToken(port, access.token("ann"));
  return async (more: Partial<Piece>) => {
    const piece = { id: 1, sender: "r", size: 1_000, offset: 0, bytes: new Uint8Array(), ...more };
    raw.send(encodePiece({ type: "piece", ...piece }));
    const body = await raw.next("a reply");
    return decodePiece("pieceReply", body) ?? decodeClientReply(body);
  };
}

it("denies the first piece of a user who may write nothing", async () => {
  const send = await senderOf({ read: ["a/"] });
  expect(await send({})).toMatchObject({ reason: "not-allowed", applied: "no" });
});

it("counts the start of an upload for the rate, and lets one that has started continue", async () => {
  const send = await senderOf(SLOW);
  expect(await send({ bytes: Uint8Array.of(1) })).toMatchObject({ offset: 1 });
  const others = await Promise.all(
    Array.from({ length: 20 }, (_, at) => send({ sender: `${at}` })),
  );
  expect(others).toContainEqual(expect.objectContaining(OVERLOADED));
  expect(await send({})).toMatchObject({ offset: 1 });
  expect(await send({ offset: 1, bytes: Uint8Array.of(2) })).toMatchObject({ offset: 2 });
});

it("checks the rate before it decodes a complete upload again", async () => {
  const send = await senderOf(SLOW);
  const value = { tag: 0, bytes: new Uint8Array(100) };
  const update = { type: "update", id: 7, key: "b/1", value, returnVersions: false };
  const frame = encodeClientRequest({ ...update, ...defaults({}) } as UpdateRequest);
  const bytes = frame.subarray(FRAME_HEADER_BYTES);
  // Only the reply to a decoded request has its id, and not that of the pieces.
  expect(await send({ size: bytes.length, bytes })).toMatchObject({ id: 7 });
  const repeats = await Promise.all(Array.from({ length: 20 }, () => send({ size: bytes.length })));
  expect(repeats).toContainEqual(expect.objectContaining({ ...OVERLOADED, id: 1 }));
});
