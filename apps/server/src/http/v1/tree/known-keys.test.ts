import fc from "fast-check";
import { expect, it } from "vitest";
import { FakeKeys, numbered } from "../../../../test/support/fake-keys.js";
import { KnownKeys } from "./known-keys.js";
import { sortKeys } from "./sorted-keys.js";

const name = fc.string({ unit: fc.constantFrom("a", "b"), minLength: 1, maxLength: 4 });
const round = fc.record({
  changes: fc.array(fc.tuple(name, fc.nat(3))),
  isForgotten: fc.constantFrom(false, false, false, true),
  prefixes: fc.constantFrom([""], ["a"], ["ab"], ["b", "aa"]),
});

it("has the present keys after any changes, whatever was read before", () =>
  fc.assert(
    fc.asyncProperty(fc.array(round), fc.boolean(), async (rounds, conflictsOnly) => {
      const store = new FakeKeys([], 2);
      const known = new KnownKeys(store.ask, { conflictsOnly });
      for (const { changes, isForgotten, prefixes } of rounds) {
        for (const [key, siblings] of changes) store.set(key, siblings);
        if (isForgotten) store.forgetChanges();
        const expected = [...store.siblings]
          .map(([key, siblings]) => ({ key, siblings }))
          .filter(({ key }) => prefixes.some((prefix) => key.startsWith(prefix)))
          .filter(({ siblings }) => !conflictsOnly || siblings > 1);
        expect(await known.read(prefixes)).toEqual(sortKeys(expected));
      }
    }),
  ));

/** Three prefixes of ten pages each. */
const largeStore = () =>
  new FakeKeys(
    ["a/", "b/", "c/"].flatMap((prefix) => numbered(prefix, 100)),
    10,
  );

it.each([
  ["prefixes that are read in turns", 300, ["a/", "b/", "a/", "b/"], [110, 110, 0, 0]],
  ["the prefixes within a cached one", 300, ["a/", "", "a/", "b/"], [110, 310, 10, 10]],
  ["the last ones that fit", 200, ["a/", "b/", "a/", "c/", "a/", "b/"], [110, 110, 0, 110, 0, 110]],
])("caches %s", async (_, keysMax, prefixes, expected) => {
  const store = largeStore();
  const known = new KnownKeys(store.ask, { keysMax });
  const reads: number[] = [];
  for (const prefix of prefixes) {
    store.reads = 0;
    await known.read([prefix]);
    reads.push(store.reads);
  }
  expect(reads).toEqual(expected);
});

it("does not make a small prefix wait for a large one", async () => {
  const known = new KnownKeys(largeStore().ask);
  const { keys } = await Promise.race([known.read([""]), known.read(["a/007"])]);
  expect(keys).toEqual(["a/007"]);
});

it("limits only the keys that a request is about", async () => {
  const store = largeStore();
  store.set("c/007", 2);
  const known = new KnownKeys(store.ask, { keysMax: 150 });
  await expect(known.read([""])).rejects.toMatchObject({ reason: "too-large" });
  await expect(known.read(["a/", "b/"])).rejects.toMatchObject({ reason: "too-large" });
  expect((await known.read(["a/"])).keys).toHaveLength(100);
  const conflicts = new KnownKeys(store.ask, { keysMax: 150, conflictsOnly: true });
  expect((await conflicts.read([""])).keys).toEqual(["c/007"]);
});

it("gives up a long search for conflicts when its client has left", async () => {
  const store = new FakeKeys(numbered("a/", 9_000));
  const conflicts = new KnownKeys(store.ask, { keysMax: 2_000, conflictsOnly: true });
  await expect(conflicts.read([""], { isClosed: true })).rejects.toMatchObject({
    reason: "stopped",
  });
  expect(store.reads).toBe(3_000);
  expect((await conflicts.read([""], { isClosed: false })).keys).toEqual([]);
});
