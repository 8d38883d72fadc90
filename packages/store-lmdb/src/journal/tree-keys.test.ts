import type { Range } from "@vclock/replica";
import { expect, it } from "vitest";

import { generator, randomSeed } from "../../test/support/random.js";
import { bytes, text } from "../../test/support/model.js";
import { TreeKeys } from "./tree-keys.js";

const SEED = randomSeed();

function treeOf(keys: readonly string[]) {
  const sorted = keys.toSorted();
  const tree = {
    searches: 0,
    has(key: Uint8Array) {
      tree.searches++;
      return keys.includes(text(key));
    },
    *range({ from }: Range) {
      for (const key of sorted) if (key >= text(from)) yield [bytes(key), undefined] as const;
    },
  };
  return tree;
}

it(`denies no key of LMDB and nearly all others, also for keys that begin with others (seed ${SEED})`, () => {
  const random = generator(SEED);
  const letter = () => "abc"[Math.floor(3 * random())];
  const draw = () => Array.from({ length: 1 + Math.floor(5 * random()) }, letter).join("");
  for (const count of [0, 1, 5, 60]) {
    const keys = Array.from({ length: count }, draw);
    const inTree = new TreeKeys(treeOf(keys));
    const asked = Array.from({ length: 5_000 }, draw);
    const wrong = asked.filter((key) => inTree.mayHave(bytes(key)) !== keys.includes(key));
    expect(wrong.filter((key) => keys.includes(key))).toEqual([]);
    expect(wrong.length).toBeLessThan(200);
  }
});

it("seldom searches for entries behind the last ones of several nodes", () => {
  const nodes = ["s1", "s2", "s3"];
  const tree = treeOf(nodes.map((node) => `v${node} 10000`));
  const inTree = new TreeKeys(tree);
  for (let counter = 10_001; counter <= 20_000; counter++)
    for (const node of nodes) expect(inTree.mayHave(bytes(`v${node} ${counter}`))).toBe(false);
  expect(tree.searches).toBeLessThan(300);
});

it("seldom searches while all keys are there, and again once one is not", () => {
  const keys = Array.from({ length: 3_000 }, (_, i) => `k${i}`);
  const tree = treeOf(keys);
  const inTree = new TreeKeys(tree);
  expect(keys.filter((key) => !inTree.mayHave(bytes(key)))).toEqual([]);
  expect(tree.searches).toBeLessThan(150);
  expect(keys.filter((key) => inTree.mayHave(bytes(`${key}!`))).length).toBeLessThan(64);
});
