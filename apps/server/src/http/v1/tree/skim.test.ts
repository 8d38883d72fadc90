import fc from "fast-check";
import { expect, it } from "vitest";
import { FakeKeys, numbered } from "../../../../test/support/fake-keys.js";
import { levelOf } from "./key-tree.js";
import { skimLevel } from "./skim.js";
import { sortKeys } from "./sorted-keys.js";

const ROOT = { prefix: "", after: undefined, limit: 1_000, delimiters: "/", braces: true };

async function allPages({ ask }: FakeKeys, limit: number) {
  const pages = [];
  let after: string | undefined;
  do {
    const page = await skimLevel(ask, { ...ROOT, limit, after });
    expect(page.keys.length + page.branches.length).toBeLessThanOrEqual(limit);
    pages.push(page);
    after = page.after;
  } while (after !== undefined);
  return pages;
}

const name = fc.string({
  unit: fc.constantFrom("a", "0", "/", "{", "}"),
  minLength: 1,
  maxLength: 4,
});
const few = fc.integer({ min: 1, max: 4 });

it("has the rows of the exact level, and its counts unless a branch is partial", () =>
  fc.assert(
    fc.asyncProperty(fc.dictionary(name, few), few, few, async (stored, limit, pageKeys) => {
      const entries = Object.entries(stored).map(([key, siblings]) => ({ key, siblings }));
      const store = new FakeKeys([], pageKeys);
      for (const { key, siblings } of entries) store.set(key, siblings);
      const exact = levelOf(sortKeys(entries), ROOT);
      const pages = await allPages(store, limit);
      const branches = pages.flatMap((page) => page.branches);
      expect(pages.flatMap((page) => page.keys)).toEqual(exact.keys);
      expect(branches).toMatchObject(
        exact.branches.map((each, at) =>
          branches[at]?.isPartial && each.keys >= pageKeys
            ? { prefix: each.prefix, first: each.first }
            : each,
        ),
      );
    }),
  ));

it.each([1_000, 10_000])("reads two pages of a branch with %i keys", async (length) => {
  const store = new FakeKeys(["a", ...numbered("b/", length), "c"]);
  await skimLevel(store.ask, ROOT);
  expect(store.reads).toBe(201);
});

it("ends a long response early, but not within a branch", async () => {
  const store = new FakeKeys([...numbered("a", 999), "b/1", "b/2", "c"], 2);
  const [first, second] = await allPages(store, 2_000);
  expect(first?.branches).toMatchObject([{ prefix: "b/", keys: 1, isPartial: true }]);
  expect(second).toEqual({ keys: [{ key: "c", siblings: 1 }], branches: [], after: undefined });
});
