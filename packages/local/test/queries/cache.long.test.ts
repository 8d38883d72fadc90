/** What the queries of a collection share. These tests count the runs of the schema. */
import { expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";
import { foundationOf } from "../../src/foundation/index.js";
import { type Local, memoryStorage } from "../../src/index.js";
import { collection, type RecordQuery, type StoredRecord } from "../../src/records.js";
import { LIMITS } from "../../src/records/cache/caches.js";
import { engineOf } from "../support/engine.js";
import { all, eventually, open } from "../support/world.js";

const Item = z.object({ rank: z.number(), tags: z.array(z.string()).default([]) });
type Item = z.output<typeof Item>;

const idOf = (at: number): string => String(at).padStart(4, "0");
const idsOf = (records: readonly { id: string }[]): number[] => records.map(({ id }) => Number(id));

/** A collection whose record `at` has the rank `at`. */
async function filled(count: number, given?: Local, prefix = "a/items/") {
  const local = given ?? (await open());
  const plain = collection(local, prefix, { schema: Item });
  await plain.insertMany(Array.from({ length: count }, (_, at) => ({ id: idOf(at), rank: at })));
  let runs = 0;
  // A refinement that counts would be the app's own code, which runs for each query.
  const schema = Item.extend({});
  const { validate } = schema["~standard"];
  Object.assign(schema["~standard"], { validate: (value: unknown) => (runs++, validate(value)) });
  const items = () => collection(local, prefix, { schema, merge: { tags: "set" } });
  const follow = async (query: RecordQuery<Item>) => {
    const view = { shown: undefined as unknown as readonly StoredRecord<Item>[] };
    onTestFinished(items().subscribe((shown, isAll) => isAll && (view.shown = shown), query));
    await eventually(() => expect(view.shown).toBeDefined());
    return view;
  };
  const takeRuns = (): number => {
    const taken = runs;
    runs = 0;
    return taken;
  };
  return { local, plain, items, follow, takeRuns };
}

test("all queries decode a record once, even through new collection objects", async () => {
  const { plain, items, follow, takeRuns } = await filled(600);
  await all(items().list({ limit: 50 }));
  await all(items().list({ limit: 10, reverse: true }));
  expect(takeRuns()).toBe(60);
  await Promise.all([follow({ orderBy: "rank", limit: 5 }), follow({}), all(items().list())]);
  expect(takeRuns()).toBe(540);
  expect(idsOf(await all(items().list({ where: ({ rank }) => rank === 7 })))).toEqual([7]);
  expect(takeRuns()).toBe(0);
  await plain.update(idOf(300), { rank: 7 });
  expect(idsOf(await all(items().list({ where: ({ rank }) => rank === 7 })))).toEqual([7, 300]);
  expect(takeRuns()).toBe(1);
});

test("after an edit, each of 20 subscriptions looks only at that record", async () => {
  const { plain, follow, takeRuns } = await filled(600);
  let looks = 0;
  const where = (): boolean => ++looks > 0;
  const views = await Promise.all(
    Array.from({ length: 20 }, (_, at) =>
      follow({ where, limit: 10, orderBy: at % 2 ? "rank" : undefined }),
    ),
  );
  takeRuns();
  looks = 0;
  await plain.update(idOf(0), { rank: 1_000 });
  await eventually(() =>
    expect(views.map(({ shown }) => shown[0].rank).join("")).toBe("10001".repeat(10)),
  );
  expect(idsOf(views[1].shown)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  expect([takeRuns(), looks]).toEqual([1, 20]);
});

test.each(["rank", undefined] as const)("a limit by %s outlasts its reserve", async (orderBy) => {
  const { plain, follow } = await filled(400);
  const view = await follow({ orderBy, limit: 2, where: ({ tags }) => tags.length === 0 });
  const tag = (at: number, tags: string[]) => plain.update(idOf(at), { tags });
  for (const round of [1, 2]) {
    for (let at = 0; at < 150; at++) await tag(at, [`round ${round}`]);
    await eventually(() => expect(idsOf(view.shown)).toEqual([150, 151]));
    for (let at = 149; at >= 0; at--) await tag(at, []);
    await eventually(() => expect(idsOf(view.shown)).toEqual([0, 1]));
  }
});

test("a record that is changed in place is changed in no other result", async () => {
  const { items, follow } = await filled(1);
  const [one, other] = [await follow({}), await follow({})];
  one.shown[0].tags.push("red");
  one.shown[0].rank = 9;
  expect([other.shown, await all(items().list())].flat()).toEqual([
    { id: idOf(0), rank: 0, tags: [] },
    { id: idOf(0), rank: 0, tags: [] },
  ]);
  // Each has its own base, so the second has not seen the save of the first.
  const [first, second] = [one.shown[0], other.shown[0]];
  await items().update(first, { rank: first.rank });
  await items().update(second, { rank: 5 });
  const [stored] = await all(items().list());
  expect(stored.$conflicts?.rank?.map(({ value }) => value)).toEqual([5, 9]);
});

test("results share no instance of a class", async () => {
  const { local } = await filled(1);
  const schema = Item.transform((item) => ({ ...item, tags: new Set(item.tags) }));
  const items = collection(local, "a/items/", { schema });
  const [[first], [second]] = await Promise.all([all(items.list()), all(items.list())]);
  first.tags.add("red");
  expect([second.tags.size, (await all(items.list()))[0].tags.size]).toEqual([0, 0]);
});

test("an asynchronous schema runs for each query, because it may read other records", async () => {
  const { local, plain } = await filled(1);
  const schema = z.object({ item: z.string() });
  await collection(local, "a/notes/", { schema }).insert({ item: idOf(1) });
  const checked = schema.refine(async ({ item }) => (await plain.get(item)) !== undefined);
  const notes = collection(local, "a/notes/", { schema: checked, onInvalid() {} });
  expect(await all(notes.list())).toHaveLength(0);
  await plain.insert({ id: idOf(1), rank: 1 });
  expect(await all(notes.list())).toHaveLength(1);
});

test("collections that decode differently share nothing", async () => {
  const { local, plain } = await filled(1);
  onTestFinished(plain.subscribe(() => {}));
  const ranksOf = async (options: object) =>
    (
      await all(collection(local, "a/items/", { schema: Item, onInvalid() {}, ...options }).list())
    ).map(({ rank }) => rank);
  expect(await ranksOf({})).toEqual([0]);
  expect(await ranksOf({ upgrade: () => ({ rank: 1 }) })).toEqual([1]);
  expect(await ranksOf({ defaults: { x: { rank: 2 } } })).toEqual([0, 2]);
  expect(await ranksOf({ storedAs: { old: "rank" } })).toEqual([]);
});

test("a list shows the edit of another tab, and a write that was not awaited", async () => {
  const storage = memoryStorage();
  const { local, items } = await filled(1, await open({ storage }));
  const rank = async () => (await all(items().list()))[0].rank;
  expect(await rank()).toBe(0);
  await collection(await open({ storage }), "a/items/", { schema: Item }).update(idOf(0), {
    rank: 1,
  });
  await engineOf(local).database.refresh();
  expect(await rank()).toBe(1);
  void local.update(`a/items/{${idOf(0)}}/rank`, 2);
  expect(await rank()).toBe(2);
});

test("an edit that is stored while a page is read does not leave that page in memory", async () => {
  const { local, plain, items } = await filled(2);
  const foundation = foundationOf(local);
  const read = foundation.pageOfVersions.bind(foundation);
  vi.spyOn(foundation, "pageOfVersions").mockImplementationOnce(async (range, limit) => {
    const page = await read(range, limit);
    await plain.update(idOf(0), { rank: 7 });
    await plain.insert({ id: idOf(2), rank: 2 });
    return page;
  });
  await all(items().list());
  expect((await all(items().list())).map(({ rank }) => rank)).toEqual([7, 1, 2]);
});

test("a query rescues a record that one with neverWrites has decoded", async () => {
  const { local, plain, items, takeRuns } = await filled(1);
  await plain.delete(idOf(0));
  await local.update(`a/items/{${idOf(0)}}/rank`, 5);
  const foundation = foundationOf(local);
  const rescue = vi.spyOn(foundation, "rescue");
  // The time that readers leave to the editor is over at once.
  vi.spyOn(foundation, "after").mockImplementation((_, call) => (queueMicrotask(call), () => {}));
  await all(items().list({ neverWrites: true }));
  expect([takeRuns(), rescue.mock.calls.length]).toEqual([1, 0]);
  await all(items().list());
  expect([takeRuns(), rescue.mock.calls.length]).toEqual([0, 1]);
});

test("a record leaves the trash of a subscription when its TTL ends", async () => {
  const { local, follow } = await filled(1);
  const trash = await follow({ deleted: true });
  vi.useFakeTimers({ toFake: ["Date", "setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  await collection(local, "a/items/", { schema: Item, undoMs: 100_000 }).delete(idOf(0));
  await eventually(() => expect(trash.shown).toHaveLength(1));
  await vi.advanceTimersByTimeAsync(100_000);
  await eventually(() => expect(trash.shown).toHaveLength(0));
});

test("a collection gives its memory back after a minute without a query", async () => {
  const { items, takeRuns } = await filled(3);
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const runsAfter = async (ms: number): Promise<number> => {
    await vi.advanceTimersByTimeAsync(ms);
    await all(items().list());
    return takeRuns();
  };
  expect([await runsAfter(0), await runsAfter(50_000), await runsAfter(50_000)]).toEqual([3, 0, 0]);
  const stop = items().subscribe(() => {});
  expect(await runsAfter(100_000)).toBe(0);
  stop();
  expect(await runsAfter(60_000)).toBe(3);
});

test("at the limit, an unused collection goes, and a larger one is kept in part", async () => {
  const before = { ...LIMITS };
  onTestFinished(() => void Object.assign(LIMITS, before));
  LIMITS.recordsMax = 500;
  const small = await filled(10);
  const large = await filled(1_500, small.local, "a/large/");
  for (const { items } of [small, large]) await all(items().list());
  expect([small.takeRuns(), large.takeRuns()]).toEqual([10, 1_500]);
  expect(idsOf(await all(large.items().list()))).toEqual([...Array(1_500).keys()]);
  // It takes in whole pages.
  expect(large.takeRuns()).toSatisfy((runs: number) => runs > 600 && runs <= 1_000);
  await all(small.items().list());
  expect(small.takeRuns()).toBe(10);
});
