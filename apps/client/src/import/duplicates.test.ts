import { formatDot, parseDot } from "@vclock/clock";
import { expect, it } from "vitest";

import { duplicatesOf } from "./duplicates.js";

it.each<readonly [string, Readonly<Record<string, unknown>>, readonly string[], readonly string[]]>(
  [
    ["one value", { "s1:1": "x" }, ["s1:1"], []],
    ["a copy by another import", { "s1:1": "x", "s2:1": "x" }, ["s1:1"], ["s2:1"]],
    ["the same, as the other import sees it", { "s1:1": "x", "s2:1": "x" }, ["s2:1"], ["s2:1"]],
    ["other values", { "s1:1": "x", "s2:1": "y" }, ["s1:1"], []],
    ["equal values of other clients", { "s1:1": "x", "s2:1": "x", "s3:1": "y" }, ["s3:1"], []],
    ["a conflict of equal values in the file", { "s1:1": "x", "s1:2": "x" }, ["s1:1", "s1:2"], []],
    [
      "objects with their fields in another order",
      { "s1:1": { a: 1, b: 2 }, "s2:1": { b: 2, a: 1 } },
      ["s1:1"],
      ["s2:1"],
    ],
  ],
)("%s", (_, values, written, duplicates) => {
  const versions = Object.entries(values).map(([dot, value]) => {
    return { type: "value" as const, value: value as string, dot: parseDot(dot) };
  });
  expect(duplicatesOf(versions, written.map(parseDot)).map(formatDot)).toEqual(duplicates);
});

it("a value that expires is no copy of one that stays", () => {
  const [first, second] = [parseDot("s1:1"), parseDot("s1:2")];
  const version = { type: "value", value: "x" } as const;
  const versions = [
    { ...version, dot: first },
    { ...version, dot: second, ttlMs: 60_000 },
  ];
  expect(duplicatesOf(versions, [first])).toEqual([]);
  expect(duplicatesOf(versions, [second])).toEqual([]);
});
