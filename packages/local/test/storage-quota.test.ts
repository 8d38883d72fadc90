/** The database over a storage with a quota. */
import { expect, it } from "vitest";
import { edit } from "../src/device/outbox/edit.js";
import type { StoredVersion, StateChanges } from "../src/device/state.js";
import { Database } from "../src/storage/database.js";
import {
  type DeviceStorage,
  halvesKept,
  memoryStorage,
  type OwnEntry,
} from "../src/storage/storage.js";

const FULL = { code: "VC_STORE_FULL" };
const HALF_RESERVE = 1_500;
const value = (bytes: number) => ({ tag: 0, bytes: new Uint8Array(bytes).fill(120) }) as const;

/** Like a browser, it needs room for an entry before it frees the ones that this replaces. */
function device(quota: number) {
  const inner = memoryStorage();
  const limits = { quota, appends: Infinity };
  const stored = async (): Promise<Buffer> => Buffer.concat(await inner.read(0));
  const storage: DeviceStorage = {
    ...inner,
    async append(entry: OwnEntry) {
      if (limits.appends <= 0) throw new Error("crashed");
      const room = limits.quota - (await stored()).length - halvesKept(entry) * HALF_RESERVE;
      if (entry.after === (await inner.last()) && entry.bytes.length > room)
        throw new DOMException("no room", "QuotaExceededError");
      limits.appends--;
      return inner.append(entry);
    },
  };
  const tab = async () => {
    const events: string[] = [];
    const rewound = (): void => void events.push("rewound");
    const database = new Database(storage, { changed() {}, evicted() {}, rewound });
    await database.refresh();
    return Object.assign(database, { events });
  };
  return { limits, tab, stored };
}

const update = (key: string, bytes?: number) => (delta: StateChanges) =>
  void edit(delta, [{ key, value: bytes === undefined ? undefined : value(bytes), atMs: 1 }]);

/** Turns the changes of some keys into versions, as a sync does. */
const confirm = (keys: readonly string[], bytes: number) => (delta: StateChanges) => {
  const versions = [
    { dot: { node: "s1", counter: 1 }, value: value(bytes) } as unknown as StoredVersion,
  ];
  for (const key of keys) delta.setRow(key, { changes: [], versions });
  delta.setMeta({ copied: ["a/"] });
};

const keysOf = ({ state }: Database) => Array.from(state.rows, ([key]) => key);
const contentOf = ({ state }: Database) => [state.meta, [...state.rows], state.unsent, state.sent];

async function fill(database: Database): Promise<string[]> {
  await expect(async () => {
    for (let at = 0; ; at++) await database.run(update(`a/${at}`, 1_000));
  }).rejects.toMatchObject(FULL);
  return [...database.state.edited];
}

it("a refused edit does not fail the steps that share its entry", async () => {
  const { tab } = device(20_000);
  const database = await tab();
  const results = await Promise.allSettled([
    database.run(update("a/large", 30_000)),
    database.run(update("a/small", 10)),
    database.run(confirm(["a/theirs"], 10), "sync"),
  ]);
  expect(results).toMatchObject([{ reason: FULL }, { value: undefined }, { value: undefined }]);
  expect(keysOf(await tab())).toEqual(["a/small", "a/theirs"]);
});

it("a full storage keeps the sync in memory, and stores it when the outbox is empty", async () => {
  const { tab } = device(50_000);
  const database = await tab();
  const keys = await fill(database);
  await database.run(confirm(keys.slice(10), 900), "sync");
  expect([database.isFull, database.state.pendingCount]).toEqual([true, 10]);
  expect((await tab()).state.pendingCount).toBe(keys.length);
  await database.run(confirm(keys.slice(0, 10), 900), "sync");
  expect([database.isFull, database.events]).toEqual([false, []]);
  expect(contentOf(await tab())).toEqual(contentOf(database));
});

it("a storage recovers even if deletes have used up their reserve", async () => {
  const { tab } = device(50_000);
  const database = await tab();
  const keys = await fill(database);
  await expect(async () => {
    for (const key of keys) await database.run(update(key), "free");
  }).rejects.toMatchObject(FULL);
  await database.run(confirm(keys, 10), "sync");
  expect([database.isFull, (await tab()).state.pendingCount]).toEqual([false, 0]);
});

it("steps in memory are stored with the next entry that fits", async () => {
  const { tab, limits } = device(20_000);
  const database = await tab();
  await database.run(confirm(["a/large"], 30_000), "sync");
  await expect(database.run(update("a/1", 1))).rejects.toMatchObject(FULL);
  limits.quota = 100_000;
  await database.run(update("a/1", 1));
  expect(database.isFull).toBe(false);
  expect(contentOf(await tab())).toEqual(contentOf(database));
});

it.each(["this", "another"])("a delete in %s tab drops the steps in memory", async (which) => {
  const { tab } = device(50_000);
  const database = await tab();
  const keys = await fill(database);
  await database.run(confirm(keys.slice(0, 10), 900), "sync");
  await (which === "this" ? database : await tab()).run(update("a/20"), "free");
  await database.refresh();
  expect([database.isFull, database.events]).toEqual([false, ["rewound"]]);
  expect(database.state.pendingCount).toBe(keys.length);
  expect(contentOf(await tab())).toEqual(contentOf(database));
});

it("a crash during a rewrite loses no change, and leaves no cut that lacks versions", async () => {
  const outcomes = new Set<string>();
  for (let appends = 0; appends < 12; appends++) {
    const { tab, limits } = device(103_000);
    const database = await tab();
    const keys = Array.from({ length: 9 }, (_, at) => `a/${at}`);
    await database.run(confirm(keys, 10_000), "sync");
    await database.run(update("a/pending", 10));
    limits.appends = appends;
    // Its row is larger than the spare room.
    await database.run(update("a/0"), "free").catch(() => {});
    const { meta, rows, pendingCount } = (await tab()).state;
    const count = [...rows].filter(([, { versions }]) => versions.length > 0).length;
    outcomes.add(`${pendingCount} pending, ${meta.copied.length > 0 ? count : "no cut"}`);
  }
  expect([...outcomes]).toEqual(["1 pending, 9", "2 pending, no cut", "2 pending, 9"]);
});

it("a purge leaves nothing of removed rows in the storage, or in other tabs", async () => {
  const { tab, stored } = device(50_000);
  const [database, other] = [await tab(), await tab()];
  await database.run(confirm(["a/secret", "a/kept"], 10), "sync");
  await other.refresh();
  await database.run((delta) => {
    delta.setRow("a/secret", { versions: [] });
    delta.purges = true;
  }, "free");
  expect((await stored()).includes("secret")).toBe(false);
  await other.refresh();
  expect(keysOf(other)).toEqual(["a/kept"]);
});
