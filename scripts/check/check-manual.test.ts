import { expect, it } from "vitest";

import { checkPage, countWords, warningsOf } from "./check-manual.mjs";

const manual = {
  listed: new Set([
    "docs/apps/text.md",
    "docs/operate/upgrades.md",
    "docs/services/sdk.md",
    "docs/start/install.md",
  ]),
  readmes: new Set(["packages/sdk/README.md"]),
};
const words = (count: number) => "word ".repeat(count);

it.each([
  ["docs/apps/text.md", "A shortcut."],
  ["docs/services/sdk.md", "Each sibling has a dot."],
  ["docs/start/install.md", "It is not on npm yet."],
  ["docs/operate/upgrades.md", "From 403efd15"],
  ["docs/internals/decisions/0001-first.md", "c742ba8 had no receipts."],
])("accepts %s", (file, markdown) => {
  expect(checkPage(file, markdown, manual)).toEqual([]);
});

it.each([
  ["packages/sdk/README.md", "has 401 words", words(401)],
  ["docs/apps/new.md", "is missing in docs/README.md", ""],
  ["docs/apps/text.md", 'has "Receipts"', "Receipts expire."],
  ["README.md", 'has "on npm yet"', "It is not on npm yet."],
  ["packages/sdk/README.md", 'has "c9607f31"', "Since c9607f31"],
])("reports that %s %s", (file, problem, markdown) => {
  expect(checkPage(file, markdown, manual)).toEqual([expect.stringContaining(problem)]);
});

it("warns of a long page, and does not fail it", () => {
  const page = "docs/apps/text.md";
  expect(warningsOf(page, words(1_500))).toEqual([]);
  expect(warningsOf(page, words(1_501))).toEqual([expect.stringContaining("has 1501 words")]);
  expect(checkPage(page, words(1_501), manual)).toEqual([]);
  expect(warningsOf("spec/cluster.md", words(2_000))).toEqual([]);
});

it("does not count the lines of a table", () => {
  expect(countWords("| a   | `b` |\n| --- | --: |\n| 1   | é   |")).toBe(4);
});
