import { describe, expect, it } from "vitest";

import {
  byteCount,
  columns,
  count,
  duration,
  escapeControls,
  escapeInLine,
  list,
  shellWord,
  shorten,
} from "./text.js";

describe("control characters", () => {
  it("become visible, so that a value cannot command the terminal", () => {
    expect(escapeControls("\u001b[2Jgone\u0007")).toBe("\\x1b[2Jgone\\x07");
    expect(escapeControls("a\u009bb\u202ec")).toBe("a\\x9bb\\u202ec");
  });

  it("leave lines as they are, except in a list", () => {
    expect(escapeControls("a\n\tb\r")).toBe("a\n\tb\\r");
    expect(escapeInLine("a\n\tb\r\u2028")).toBe("a\\n\\tb\\r\\u2028");
  });

  it("are all there is to escape", () => {
    expect(escapeInLine("über 🎉 日本 __proto__")).toBe("über 🎉 日本 __proto__");
  });
});

it.each([
  ["color", "color"],
  ["a b", "'a b'"],
  ["it's", `'it'\\''s'`],
  ["", "''"],
  ["$HOME", "'$HOME'"],
  ["🎉", "'🎉'"],
  ["it's\\\n\u001b1\u200f", String.raw`$'it\047s\134\012\0331\342\200\217'`],
  ["a\0b", String.raw`$'a\1340b'`],
])("shellWord(%j)", (text, expected) => {
  expect(shellWord(text)).toBe(expected);
});

it.each([
  [0, "0 ms"],
  [999.4, "999 ms"],
  [1_440, "1.4 s"],
  [125_000, "2 min 5 s"],
  [3_599_990, "60 min 0 s"],
])("duration(%d)", (ms, expected) => expect(duration(ms)).toBe(expected));

it("counts", () => {
  expect(count(1, "key")).toBe("1 key");
  expect(count(100_000, "key")).toBe("100,000 keys");
  expect(byteCount(1 << 20)).toBe("1.0 MiB");
  expect(byteCount(1)).toBe("1 byte");
  expect([list([]), list(["a"]), list(["a", "b"]), list(["a", "b", "c"])]).toEqual([
    "none",
    "a",
    "a and b",
    "a, b and c",
  ]);
});

it("shortens by code points, not in the middle of one", () => {
  expect(shorten("🎉🎉🎉", 2)).toBe("🎉…");
  expect(shorten("abc", 3)).toBe("abc");
});

it("lines up columns", () => {
  const rows = [
    [{ text: "name" }, { text: "keys", right: true }, { text: "id" }],
    [{ text: "s1" }, { text: "12,345", right: true }, { text: "x" }],
  ];
  expect(columns(rows)).toBe("name    keys  id\ns1    12,345  x");
});
