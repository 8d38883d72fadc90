/** A large copy is stored and read in pages, between which other tasks run. @see SPEC.md D-8 */
import { expect, it, vi } from "vitest";
import { z } from "zod";
import { type DeviceStorage, memoryStorage } from "../src/index.js";
import { engineOf } from "./support/engine.js";
import { foundationOf } from "../src/foundation/index.js";
import { collection } from "../src/records.js";
import { fill } from "./support/device.js";
import { all, eventually, open, startWorld } from "./support/world.js";

const KEYS = 9_000;

/** A storage after the first sync of many keys. */
async function synced(storage: DeviceStorage = memoryStorage()): Promise<DeviceStorage> {
  const world = await startWorld();
  await fill(await world.client(), "a/", KEYS, 10);
  const { local } = await world.device({ storage });
  await local.synced();
  await local.close();
  return storage;
}

it("opening writes nothing, and a read decodes only the pages of its keys", async () => {
  const storage = await synced();
  const append = vi.fn(storage.append);
  const local = await open({ storage: { ...storage, append } });
  const { rows } = engineOf(local).state;
  expect([rows.recent(), append.mock.calls]).toEqual([[], []]);
  const reads = rows.pages.map(([, page]) => vi.spyOn(page, "pairs", "get"));
  expect(reads.length).toBeGreaterThan(100);

  expect(await all(local.entries("a/", { limit: 5, reverse: true }))).toHaveLength(5);
  await new Promise((resolve) => local.subscribe("a/4444", resolve));
  await local.update("a/7777", "edited");
  expect(reads.filter(({ mock }) => mock.calls.length > 0).length).toBeLessThanOrEqual(5);
}, 120_000);

it("a listing shows one moment, although the copy changes and is compacted meanwhile", async () => {
  const local = await open({ storage: await synced() });
  const before = await all(local.entries("a/"));
  const listing = local.entries("a/");
  const first = await listing.next();
  for (const { key } of before.slice(-3)) await local.update(key, "x".repeat(100_000));
  await local.update("a/new", 1);
  await local.delete("a/5000");
  const contentOf = (entries: typeof before) =>
    JSON.stringify(entries.map(({ key, dots }) => [key, dots]));
  expect(contentOf([first.value, ...(await all(listing))])).toBe(contentOf(before));
}, 120_000);

it("another tab is told all keys of a first sync, and only the edited one after a missed compaction", async () => {
  const storage = memoryStorage();
  const other = await open({ storage });
  const counts: number[] = [];
  other.subscribe("a/", ({ length }) => counts.push(length));
  const refresh = () => engineOf(other).database.refresh();
  const writer = await open({ storage: await synced(storage) });
  await refresh();
  for (let round = 0; round < 3; round++) await writer.update("a/1", `${round}`.padEnd(100_000));
  expect((await storage.read(0)).length).toBeLessThan(3);
  await refresh();
  await eventually(() => expect(counts).toEqual([0, KEYS, 1]));
  expect(await other.get("a/1")).toMatch(/^2/);
}, 120_000);

it("a compaction keeps another tab's edit from one of its pauses", async () => {
  const storage = memoryStorage();
  // Each pause is a call of `last`, which a browser answers in a task of its own.
  const last = vi.fn(() => storage.last());
  const writer = await open({ storage: { ...storage, last } });
  for (let first = 0; first < KEYS; first += 900)
    await writer.updateMany(Array.from({ length: 900 }, (_, at) => [`a/${first + at}`, at]));
  const other = await open({ storage });
  // After this, the writer has all entries, so its next call of `last` is a pause.
  await writer.update("a/0", 0);

  last.mockImplementationOnce(async () => {
    await other.update("a/other", "meanwhile");
    return storage.last();
  });
  // After enough bytes, one entry replaces all others.
  for (let round = 0; round < 100 && (await other.get("a/other")) === undefined; round++)
    await writer.update("a/0", `${round}`.padEnd(100_000));
  expect(await writer.get("a/other")).toBe("meanwhile");
  await Promise.all([writer.close(), other.close()]);

  const reader = await open({ storage });
  expect(await all(reader.entries("a/"))).toHaveLength(KEYS + 1);
  expect(await reader.get("a/899")).toBe(899);
}, 120_000);

it("a short list has a wide record from one moment", async () => {
  const local = await open();
  const wide = collection(local, "a/", { schema: z.record(z.string(), z.number()) });
  const names = Array.from({ length: 20 }, (_, at) => `f${at}`);
  await wide.insert({ ...Object.fromEntries(names.map((name) => [name, 0])), id: "1" });
  const store = foundationOf(local);
  const page = store.page.bind(store);
  let round = 0;
  vi.spyOn(store, "page").mockImplementation(async (...args) => {
    round++;
    await local.updateMany(names.map((name) => [`a/{1}/${name}`, round]));
    return page(...args);
  });
  const [record] = await all(wide.list({ limit: 1 }));
  expect(names.map((name) => record?.[name])).toEqual(names.map(() => round));
});
