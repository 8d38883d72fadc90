/** The measuring of clocks keeps its rules, and each canary is found by the rule that it breaks. */
import { expect, it } from "vitest";
import { brokenClocks, CLOCKS } from "../test/support/canaries/clocks.js";
import { simulateClocks } from "../test/support/clocks/simulate-clocks.js";

const RUNS = process.env["FULL"] === undefined ? 30 : 3_000;
/** A canary must be found within so many seeds. */
const SEEDS_MAX = 100n;

it(`keeps all rules with ${RUNS} seeds`, { timeout: 900_000 }, () => {
  for (let seed = 1n; seed <= RUNS; seed++)
    expect(simulateClocks(seed)?.message, `seed ${seed}`).toBeUndefined();
});

it("finds nothing in a wrapper that breaks nothing", () => {
  const intact = brokenClocks(() => ({}));
  for (let seed = 1n; seed <= 5n; seed++) expect(simulateClocks(seed, intact)).toBeUndefined();
});

it.each(CLOCKS)("finds by %s a process that %s", (rule, _, system) => {
  let seed = 1n;
  while (seed < SEEDS_MAX && simulateClocks(seed, system)?.rule !== rule) seed++;
  expect(seed).toBeLessThan(SEEDS_MAX);
});
