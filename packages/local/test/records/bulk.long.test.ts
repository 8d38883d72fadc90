/** Calls with very many records are counted before they are checked. @see SPEC.md D-7 */
import { createCollection } from "@tanstack/db";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import type { Local } from "../../src/index.js";
import { collection, transact } from "../../src/records.js";
import { collectionOptions } from "../../src/tanstack.js";
import { clientOf, startCluster } from "../support/servers.js";
import { all, eventually, open, startWorld } from "../support/world.js";

const FULL = { code: "VC_STORE_FULL", detail: "device-full" };
/** With its head, a record of these fields has 500 keys. */
const WIDE = Object.fromEntries(Array.from({ length: 499 }, (_, at) => [`f${at}`, at]));

const times = <T>(count: number, make: (at: number) => T): T[] =>
  Array.from({ length: count }, (_, at) => make(at));

function notesOf(store: Local, defaults: object = {}) {
  const checks = { count: 0 };
  const schema = z.looseObject({}).transform((fields) => {
    checks.count++;
    return { ...defaults, ...fields };
  });
  return { notes: collection(store, "a/notes/", { schema }), checks };
}

it("offline, insertMany refuses too many records without checking one, and reports that", async () => {
  const local = await open();
  const events: string[] = [];
  local.onEvent(({ type }) => type === "status" || events.push(type));
  const { notes, checks } = notesOf(local);
  const inserting = notes.insertMany(times(21_000, () => ({ a: 1, b: 2, c: 3, d: 4 })));
  await expect(inserting).rejects.toMatchObject(FULL);
  await expect(inserting).rejects.toThrow("at least 105000 keys");
  expect([checks.count, local.status.pending]).toEqual([0, 0]);
  await expect.poll(() => events).toEqual(["storage-full"]);
});

it("insertMany stops checking once the schema's defaults exceed the limit", async () => {
  const local = await open();
  const { notes, checks } = notesOf(local, WIDE);
  await expect(notes.insertMany(times(2_000, () => ({})))).rejects.toMatchObject(FULL);
  expect(checks.count).toBeLessThan(1_000);
  expect(local.status.pending).toBe(0);
});

it("no call takes the outbox above its limit, and deletes have twice the room", async () => {
  const local = await open();
  const { notes } = notesOf(local);
  const [first] = await notes.insertMany(times(199, () => WIDE));
  const keys = (count: number) => times(count, (at) => [`a/keys/${at}`, at] as const);
  await expect(local.updateMany(keys(501))).rejects.toMatchObject(FULL);
  await expect(notes.insert({ ...WIDE, more: 1 })).rejects.toMatchObject(FULL);
  await local.updateMany(keys(499));
  await notes.delete(first);
  expect(await all(notes.list({ deleted: true }))).toHaveLength(1);
  expect(local.status.pending).toBe(100_499);
}, 120_000);

it("TanStack DB refuses too many rows without checking one", async () => {
  const { notes, checks } = notesOf(await open());
  const rows = createCollection(collectionOptions(notes, { onError: () => undefined }));
  await rows.preload();
  const { isPersisted } = rows.insert(times(201, (at) => ({ ...WIDE, id: `${at}` })));
  await expect(isPersisted.promise).rejects.toMatchObject(FULL);
  expect(checks.count).toBe(0);
});

it.each(["device", "backend"])("a %s stops checking a transaction that cannot fit", async (by) => {
  const store = by === "device" ? await open() : await clientOf((await startCluster(1)).ports);
  const { notes, checks } = notesOf(store as Local);
  const storing = transact((tx) => times(20_000, () => tx.insert(notes, { a: 1, b: 2 })));
  await expect(storing).rejects.toMatchObject({
    code: "VC_TOO_LARGE",
    message: "A transaction of 20000 records is too large; about 333 such records fit",
  });
  expect(checks.count).toBeLessThan(5_000);
});

describe("online, an insertMany that exceeds the outbox", { timeout: 240_000 }, () => {
  const rows = times(21_000, (at) => ({ a: at, b: 2, c: 3, d: 4 }));

  it("stores all in parts, even just after the copy has opened", async () => {
    const world = await startWorld();
    const { local } = await world.device();
    let pendingMax = 0;
    local.onEvent(() => (pendingMax = Math.max(pendingMax, local.status.pending)));
    const { notes } = notesOf(local);
    const inserting = notes.insertMany([...rows, { id: "last", a: 0 }]);
    const editing = notes.update("last", { a: 1 });
    await local.update("a/other", 1);
    await Promise.all([editing, local.synced()]);
    expect(await inserting).toHaveLength(21_001);
    const stored = await all(notesOf((await world.client()) as never).notes.list());
    expect(stored.map(({ a }) => a)).toEqual([...rows.keys(), 1]);
    expect(pendingMax).toBeLessThan(50_000);
  });

  it("stores nothing if its last record is invalid", async () => {
    const { local } = await (await startWorld()).device();
    const { notes } = notesOf(local);
    await expect(notes.insertMany([...rows, { a: new Map() }])).rejects.toThrow("index 21000");
    expect(await all(notes.list())).toEqual([]);
  });

  it("says how many it has stored if the connection stays away", async () => {
    const { local, goOffline } = await (await startWorld()).device();
    const { notes } = notesOf(local);
    const failure = notes.insertMany(rows).catch((error) => error);
    await eventually(() => expect(local.status.pending).toBeGreaterThan(0)).then(goOffline);
    const { length } = await all(notes.list());
    expect(await failure).toMatchObject({ code: "VC_PARTLY_STORED", stored: length });
  });
});

it.each([
  ["fails the schema", { a: 1 }, "VC_INVALID_VALUE"],
  ["is no object", null, "VC_INVALID_VALUE"],
  ["cannot be stored", { a: "", b: new Map() }, "VC_INVALID_VALUE"],
  ["is too large", { a: "x".repeat(2 << 20) }, "VC_TOO_LARGE"],
  ["has a bad id", { id: "}", a: "" }, "VC_INVALID_KEY"],
  ["repeats an id", { id: "first", a: "" }, "VC_INVALID_OPTION"],
  ["exists", { id: "old", a: "" }, "VC_RECORD_EXISTS"],
])("insertMany names a record that %s", async (_, row, code) => {
  const notes = collection(await open(), "a/", { schema: z.looseObject({ a: z.string() }) });
  await notes.insert({ id: "old", a: "" });
  const inserting = notes.insertMany([{ id: "first", a: "" }, row as never, { a: "" }]);
  await expect(inserting).rejects.toMatchObject({
    code,
    message: expect.stringContaining("index 1"),
  });
  expect(await all(notes.list())).toHaveLength(1);
});
