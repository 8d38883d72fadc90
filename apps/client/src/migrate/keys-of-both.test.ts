import { expect, it } from "vitest";

import { keysOfBoth } from "./keys-of-both.js";

async function* listing(keys: readonly string[]) {
  for (const key of keys) yield { key, siblings: 1 };
}

it.each([
  [["a", "c"], ["b", "c", "d"], "a b c d"],
  [[], ["a"], "a"],
  [["a", "b"], [], "a b"],
  [[], [], ""],
  // In UTF-16, the order is another one.
  [["\uFF5E", "\u{1F600}"], ["\u{1F600}"], "\uFF5E \u{1F600}"],
])("%j and %j", async (a, b, both) => {
  const found: string[] = [];
  for await (const key of keysOfBoth(listing(a), listing(b))) found.push(key);
  expect(found.join(" ")).toBe(both);
});
