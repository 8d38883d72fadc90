import { describe, expect, it } from "vitest";
import type { Branch } from "../../api/types.js";
import { close, countKeys, isOpen, open, type Row, rowsOf } from "./tree.js";

function branch(prefix: string, ...keys: readonly [string, ...string[]]): Branch {
  const [first] = keys;
  return { prefix, keys: keys.length, conflicts: 0, first, last: keys.at(-1) ?? first };
}

const names = (rows: readonly Row[]) => rows.map(({ type, name }) => `${type} ${name}`);

describe("a level of the tree", () => {
  it("has its branches first, and then its keys in order", () => {
    const keys = [
      { key: "a", siblings: 1 },
      { key: "c", siblings: 2 },
    ];
    const branches = [branch("b.", "b.png"), branch("z/", "z/1", "z/2")];
    const rows = rowsOf({ keys, branches });
    expect(names(rows)).toEqual(["branch z/", "key a", "key b.png", "key c"]);
    expect(rows.at(-1)).toMatchObject({ isConflict: true });
  });

  it.each([
    [branch("images/", "images/cat.png"), "key images/cat.png"],
    [branch("10.", "10.0.0.1", "10.0.0.2"), "branch 10.0.0."],
    [branch("user:", "user:1:mail", "user:1:name", "user:2:mail"), "branch user:"],
    [branch("a/", "a/", "a/b"), "branch a/"],
    [branch("s/", "s/{app:ann/1}/a", "s/{app:ann/2}/a"), "branch s/"],
    [branch("s/", "s/{app:ann/1}+files/a", "s/{app:ann/1}/a"), "branch s/{app:ann/1}"],
    [branch("cards/", "cards/{7}", "cards/{7}/title"), "branch cards/{7}"],
  ])("has no branch with one entry only: %#", (branch, row) => {
    expect(names(rowsOf({ keys: [], branches: [branch] }))).toEqual([row]);
  });
});

it("a partial branch keeps its prefix, because its other keys may share no longer one", () => {
  const branches = [branch("a/", "a/x/1"), branch("b/", "b/x/1", "b/x/2")];
  expect(countKeys(rowsOf({ keys: [], branches }))).toBe(3);
  for (const each of branches) {
    const rows = rowsOf({ keys: [], branches: [{ ...each, isPartial: true }] });
    expect(names(rows)).toEqual([`branch ${each.prefix}`]);
    expect(countKeys(rows)).toBeUndefined();
  }
});

it("a branch opens those around it, and closes those within it", () => {
  const opened = open([], "a/b/c");
  expect(["a/", "a/b/", "b/"].map((name) => isOpen(opened, name))).toEqual([true, true, false]);
  expect(close(opened, "a/b/")).toEqual([]);
  expect(isOpen(close(open(opened, "a/x"), "a/b/"), "a/")).toBe(true);
});
