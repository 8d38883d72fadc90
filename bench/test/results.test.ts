import { expect, it } from "vitest";
import { BENCHMARKS } from "../src/benchmarks.js";
import { sectionsOf, tableOf } from "./support/markdown.js";
import { isRoundingOf, ratiosOf, wrongRatios } from "./support/printed-ratios.js";

const results = sectionsOf("bench/RESULTS.md")
  .slice(1)
  .map((section) => ({ title: section.slice(0, section.indexOf("\n")), table: tableOf(section) }));

// smoke.long.test.ts checks the other benchmarks, on the terminal.
it("each ratio in RESULTS.md is the quotient of two printed figures, unless those are left out", () => {
  const partial = BENCHMARKS.filter(({ unpublished }) => unpublished);
  const complete = results.filter(({ title }) => !partial.some((each) => each.title === title));
  expect(complete.length).toBeGreaterThan(0);
  expect(complete.flatMap(({ table }) => wrongRatios(table))).toEqual([]);
});

it("the check finds a ratio that contradicts its row, or its range", () => {
  const table = [
    ["measure", "ours", "theirs", "ratio"],
    ["right", "3.71", "3.60", "0.97 (0.90–1.30)"],
    ["wrong", "3.71", "3.60", "1.28"],
    ["outside", "3.71", "3.60", "0.97 (1.10–1.30)"],
  ];
  expect(wrongRatios(table)).toEqual(["wrong: 1.28", "outside: 0.97 (1.10–1.30)"]);
});

it.each(["README.md", "docs/start/why.md", "docs/reference/benchmarks.md"])(
  "each ratio in %s is from a table that its section links to",
  (file) => expect(sectionsOf(file).flatMap(misquotedRatios)).toEqual([]),
);

it("the check finds a ratio that is wrong, or has no source", () => {
  const link = "[source](RESULTS.md#waiting-for-confirmed-removals)";
  const { table = [] } = results.find(({ title }) => title.includes("removals")) ?? {};
  const right = `${ratiosOf(table)[0]?.toFixed(1)}×`;
  expect(misquotedRatios(`${right}, not 77.7×: ${link}`)).toEqual(["77.7×"]);
  expect(misquotedRatios(right)).toEqual([right]);
});

/** The pages write a measured ratio as `1.8×`. */
function misquotedRatios(section: string): string[] {
  const anchorOf = (title: string): string =>
    title.toLowerCase().replaceAll(",", "").replaceAll(" ", "-");
  const known = results
    .filter(({ title }) => section.includes(`RESULTS.md#${anchorOf(title)})`))
    .flatMap(({ table }) => ratiosOf(table));
  const quoted = section.match(/\d[\d.]*×/g) ?? [];
  return quoted.filter((ratio) => !isRoundingOf(ratio.slice(0, -1), known));
}
