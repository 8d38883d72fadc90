/**
 * Every later release must open what a device has stored. Never change the files in `testdata`; add
 * one for a new format.
 *
 * Format 1 has an entry that replaces the earlier ones, and entries that follow it. They hold
 * versions, aliases, a rejected change, and changes that are unsent, in flight, acknowledged after
 * a repeat, and made to delete a duplicate. Its oversized variant has a push in flight that no
 * request can carry. Format 2 adds an owner, followed and denied prefixes, and lost versions.
 * Format 3 has the rows of a large entry in parts. Format 4 has the state of format 2, and 600 more
 * values, in sorted pages. Its variant with checksums has the same state.
 */
import { readFile } from "node:fs/promises";
import { gunzipSync } from "node:zlib";
import { unpackValue } from "@vclock/protocol";
import { expect, it, onTestFinished, vi } from "vitest";
import { type DeviceStorage, type Local, memoryStorage } from "../src/index.js";
import { all, open, startWorld } from "./support/world.js";

interface Stored {
  readonly nowMs: number;
  readonly entries: readonly { readonly position: number; readonly base64: string }[];
  readonly isGzipped?: boolean;
}

/** Also sets the date to that of the file, because it has TTLs. */
async function storageOf(name: string): Promise<DeviceStorage> {
  const text = await readFile(new URL(`../testdata/${name}.json`, import.meta.url), "utf8");
  const { nowMs, entries, isGzipped } = JSON.parse(text) as Stored;
  vi.useFakeTimers({ toFake: ["Date"], now: nowMs });
  onTestFinished(() => void vi.useRealTimers());
  const storage = memoryStorage();
  for (const { position, base64 } of entries) {
    const stored = Buffer.from(base64, "base64");
    const bytes = isGzipped ? gunzipSync(stored) : stored;
    await storage.append({ after: await storage.last(), position, bytes, replaces: false });
  }
  return storage;
}

async function versionsOf(local: Local): Promise<object> {
  const entries = await all(local.entries());
  return Object.fromEntries(entries.map(({ key, versions }) => [key, versions]));
}

it("format 1 opens with all its values and changes", async () => {
  const local = await open({ storage: await storageOf("format-1") });
  const ttlMs = expect.any(Number);
  expect(local.status).toMatchObject({ pending: 6, rejected: 1, syncedAt: expect.any(Date) });
  expect(await versionsOf(local)).toMatchObject({
    "a/m/acknowledged": [{ value: "twice sent" }],
    "a/m/bytes": [{ value: Uint8Array.of(1, 2), user: "ann", writtenAt: expect.any(Date) }],
    "a/m/conflict": [
      { value: "bob's", user: "bob" },
      { value: "ann's", user: "ann" },
    ],
    "a/m/sent": [{ value: "in flight", pending: true }],
    "a/m/ttl": [{ value: { a: [1] }, ttlMs }],
    "a/m/unsent": [{ value: "waiting", pending: true, ttlMs }],
  });
  expect(await local.get("a/m/deleted")).toBeUndefined();
  expect(await local.counter("a/m/n").value()).toBe(5);
  expect(await local.rejected()).toMatchObject([
    { type: "update", key: "a/theirs", value: "refused", error: { detail: "no-permission" } },
  ]);
});

it("the outbox of format 1 reaches a new server", async () => {
  const [storage, world] = [await storageOf("format-1"), await startWorld()];
  await (await world.device({ storage, timeoutMs: 20 })).sync();
  expect(await all((await world.client()).entries("a/"))).toMatchObject([
    { key: "a/m/acknowledged", value: "twice sent" },
    { key: "a/m/n", value: 3 },
    { key: "a/m/sent", value: "in flight" },
    { key: "a/m/unsent", value: "waiting" },
  ]);
}, 60_000);

it("format 1 rejects a group that is too large, and sends the changes behind it", async () => {
  const [storage, world] = [await storageOf("format-1-oversized"), await startWorld()];
  const { local, sync } = await world.device({ storage, timeoutMs: 20 }, { online: false });
  expect(local.status).toMatchObject({ pending: 2, rejected: 900 });
  expect((await local.rejected())[0]).toMatchObject({
    key: "a/notes/0",
    value: "x".repeat(2_048),
    error: { code: "VC_TOO_LARGE" },
  });
  await sync();
  expect(await all((await world.client()).entries("a/"))).toMatchObject([
    { key: "a/after", value: "waiting" },
    { key: "a/n", value: 3 },
  ]);
}, 60_000);

it.each([2, 4, "4-checksums"])(
  "format %s opens with its values, changes, prefixes and lost versions",
  async (format) => {
    const local = await open({ storage: await storageOf(`format-${format}`) });
    const ttlMs = expect.any(Number);
    expect(local.status).toMatchObject({ pending: 4, rejected: 1, syncedAt: expect.any(Date) });
    expect(Object.fromEntries(local.prefixes)).toEqual({
      "a/": "current",
      "b/": "current",
      "denied/": "denied",
    });
    expect(await versionsOf(local)).toMatchObject({
      "a/m/bytes": [{ value: Uint8Array.of(1, 2), user: "ann", writtenAt: expect.any(Date) }],
      "a/m/conflict": [
        { value: "bob's", user: "bob" },
        { value: "ann's", user: "ann" },
      ],
      "a/m/replaced": [{ value: "old" }],
      "a/m/sent": [{ value: "in flight", pending: true }],
      "a/m/ttl": [{ value: { a: [1] }, ttlMs }],
      "a/m/unsent": [{ value: "waiting", pending: true, ttlMs }],
      "b/1": [{ value: "followed" }],
    });
    expect(await local.get("a/m/deleted")).toBeUndefined();
    expect(await local.counter("a/m/n").value()).toBe(5);
    expect(await local.rejected()).toMatchObject([
      { type: "update", key: "a/theirs", value: "refused", error: { detail: "no-permission" } },
    ]);
    const lost = (await local.lost()).map(({ key, value, isOwn }) => [key, [value, isOwn]]);
    expect(Object.fromEntries(lost)).toEqual({
      "a/bob's": ["lost", false],
      "a/m/replaced": ["new", true],
    });
    expect(await local.resend()).toBe(1);
    expect(await local.get("a/m/replaced")).toBe("new");
  },
);

it.each([2, 4])(
  "the outbox of format %i reaches a new server",
  async (format) => {
    const [storage, world] = [await storageOf(`format-${format}`), await startWorld()];
    await (await world.device({ storage, timeoutMs: 20 })).sync();
    expect(await all((await world.client()).entries("a/"))).toMatchObject([
      { key: "a/m/n", value: 3 },
      { key: "a/m/sent", value: "in flight" },
      { key: "a/m/unsent", value: "waiting" },
    ]);
  },
  60_000,
);

it("format 3 opens with all its pages", async () => {
  const local = await open({ storage: await storageOf("format-3") });
  expect(await all(local.entries("a/"))).toHaveLength(4_002);
  expect([await local.get("a/0"), await local.get("a/4000")]).toEqual([0, 4_000]);
});

it("format 4 opens with all its pages", async () => {
  const local = await open({ storage: await storageOf("format-4") });
  const entries = await all(local.entries("b/paged/"));
  expect(entries.map(({ versions }) => versions[0])).toMatchObject(
    Array.from({ length: 600 }, (_, at) => ({
      value: at,
      dot: { node: at < 300 ? "s1" : "s2", counter: 1_000 - at },
      writtenAt: new Date(1_700_000_000_000 + 7 * at),
      user: at % 3 === 0 ? "bob" : "ann",
    })),
  );
});

it.each([1, 2, 3])(
  "the first edit turns format %i into pages, and loses nothing",
  async (format) => {
    const storage = await storageOf(`format-${format}`);
    const before = await open({ storage });
    await before.update("a/new", 1);
    const [first = new Uint8Array()] = await storage.read(0);
    expect(unpackValue(first)).toMatchObject({ format: 4, pages: expect.any(Array) });
    const after = await open({ storage });
    expect(await versionsOf(after)).toEqual(await versionsOf(before));
    expect([await after.rejected(), await after.lost()]).toEqual([
      await before.rejected(),
      await before.lost(),
    ]);
  },
);
