import { randomBytes } from "node:crypto";
import { setImmediate as nextTurn } from "node:timers/promises";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { dot, nodeId, VersionVector } from "@vclock/clock";
import { type ChangedKey, type ChangesRequest, FRAME_HEADER_BYTES } from "@vclock/protocol";
import { decodeDeviceReply } from "@vclock/protocol/internal";
import { beforeEach, expect, it, vi } from "vitest";
import { Compressor } from "./compressor.js";

const deflate = vi.fn(deflateRawSync);
beforeEach(() => void deflate.mockClear());

const deflatedBytes = (): number =>
  deflate.mock.calls.reduce((sum, [bytes]) => sum + (bytes as Buffer).length, 0);

function changeOf(key: string, bytes: Uint8Array): ChangedKey {
  return { key, versions: [{ dot: dot(nodeId("s1~a"), 1), value: { tag: 0, bytes } }] };
}

function encode(compressor: Compressor, changes: ChangedKey[], id = 1): Uint8Array | undefined {
  const { empty } = VersionVector;
  const request = { prefix: "a/", device: { writer: "w", prefixes: ["b/", `users/${id}/`] } };
  const rest = { next: empty, clock: empty, floor: empty, server: "s1", receipts: [] };
  const reply = { type: "changesReply", id, changes, ...rest } as const;
  return compressor.encode(request as unknown as ChangesRequest, reply);
}

it("leaves a short reply as it is", () => {
  expect(encode(new Compressor(deflate), [changeOf("a/1", new Uint8Array(300))])).toBeUndefined();
});

it("deflates only a sample of random bytes", () => {
  const frame = encode(new Compressor(deflate), [changeOf("a/1", randomBytes(200_000))]);
  expect(frame?.length).toBeLessThan(200_100);
  expect(deflatedBytes()).toBeLessThan(5_000);
});

it("deflates a change once for all devices, and gives each its own id", () => {
  const compressor = new Compressor(deflate);
  const change = changeOf("a/1", new Uint8Array(2_000));
  for (let id = 0; id < 200; id++) {
    const body = (encode(compressor, [change], id) as Uint8Array).subarray(FRAME_HEADER_BYTES);
    const reply = decodeDeviceReply(body, (bytes) => new Uint8Array(inflateRawSync(bytes)));
    expect(reply).toMatchObject({ id, changes: [change] });
  }
  expect(deflate).toHaveBeenCalledOnce();
});

it("deflates a limited number of bytes in one turn", async () => {
  const compressor = new Compressor(deflate);
  const page = (): number | undefined =>
    encode(compressor, [changeOf("a/1", new Uint8Array(1 << 20))])?.length;
  for (let count = 0; count < 16; count++) page();
  expect(deflatedBytes()).toBeLessThan(3 << 20);
  await nextTurn();
  expect(page()).toBeLessThan(10_000);
});

it("a text under one prefix does not change the size of a secret under another", () => {
  const secret = randomBytes(1_000);
  const sizeWith = (key: string, guess: Uint8Array): number | undefined =>
    encode(new Compressor(deflate), [changeOf("a/1", secret), changeOf(key, guess)])?.length;
  expect(sizeWith("b/1", secret)).toBe(sizeWith("b/1", randomBytes(1_000)));
  expect(sizeWith("a/2", secret)).toBeLessThan(1_200);
});
