/** Many seeds of a space, and the canaries. `VC_SPACE_SEEDS=1000-1999` runs other seeds. */
import { expect, it } from "vitest";
import { expectCanary, runSeeds, testSeeds } from "./seeds.js";
import { SPACE_CANARIES } from "./spaces/canaries.js";
import { simulateSpaces } from "./spaces/run.js";

const SEEDS = { variable: "VC_SPACE_SEEDS", long: "1-3", full: "1-150" };

testSeeds("a removed member gets no secret", SEEDS, simulateSpaces);

it.each([
  [1_045, "a device recovers from a restore although its first prefix is denied"],
  [8_056, "a demoted admin who alone knows of a lost removal goes on when it is repeated"],
  [2_000_441, "a removal reaches a server that takes a new id after healing"],
])("seed %i: %s", async (seed) => {
  expect((await runSeeds(seed, 1, simulateSpaces)).failures).toEqual([]);
});

it.each(SPACE_CANARIES)("finds the canary: %s", { timeout: 1_200_000 }, (_, first, canary) =>
  expectCanary({
    first,
    check: "removed",
    withCanary: (seed) => simulateSpaces(seed, canary),
    without: simulateSpaces,
  }),
);
