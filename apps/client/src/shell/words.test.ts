import { fuzz } from "@vclock/toolkit/fuzz";
import { shellWord } from "@vclock/toolkit/text";
import { expect, it } from "vitest";

import { UsageError } from "../cli/errors.js";
import { splitWords } from "./words.js";

it.each([
  ["", []],
  ["   ", []],
  ["read color", ["read", "color"]],
  ["  read\tcolor  ", ["read", "color"]],
  ['update "my key" value', ["update", "my key", "value"]],
  ["update 'it\\n' x", ["update", "it\\n", "x"]],
  ["update it\\'s x", ["update", "it's", "x"]],
  ['"a \\"b\\" \\\\ \\n"', ['a "b" \\ \\n']],
  ['update k ""', ["update", "k", ""]],
  ['a"b c"d', ["ab cd"]],
  ["update __proto__ 🎉", ["update", "__proto__", "🎉"]],
])("%j", (line, words) => {
  expect(splitWords(line)).toEqual(words);
});

it("reads every word that vc suggests", () => {
  const words = ["a\u001b[1m\n\t7", "it's \\ \u009b\u202e🎉", "$", "$'"];
  expect(splitWords(words.map(shellWord).join(" "))).toEqual(words);
});

it("survives fuzzing", async () => {
  const samples = [String.raw`update "a \" b" 'c' d\ e $'\033x'`];
  await fuzz(splitWords, { samples, errors: [UsageError] });
});

it("refuses a quote that is not closed", () => {
  expect(() => splitWords("read 'color")).toThrow("Missing closing quote: '");
});
