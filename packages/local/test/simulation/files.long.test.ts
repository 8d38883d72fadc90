/** Seeds of files, and the canaries. `VC_FILE_SEEDS=1000-1999` runs other seeds. */
import { expect, it } from "vitest";
import { FILE_CANARIES } from "./files/canaries.js";
import { simulateFiles } from "./files/run.js";
import { expectCanary, runSeeds, testSeeds } from "./seeds.js";

const SEEDS = { variable: "VC_FILE_SEEDS", long: "4", full: "1-200" };

testSeeds("files keep their promises", SEEDS, simulateFiles);

it.each([
  [2_000_022, "two tabs on a slow link leave it idle between uploads that exceed the quota"],
  [74, "a small file fits only when a larger upload has released its chunks"],
  [2_100_540, "a restore loses a removal by the second user of a device"],
  [2_100_021, "a restore brings back the released chunks of an upload above the quota"],
])("seed %i: %s", async (seed) => {
  expect((await runSeeds(seed, 1, simulateFiles)).failures).toEqual([]);
});

it.each(FILE_CANARIES)("finds the canary: %s", { timeout: 1_200_000 }, (_, check, first, canary) =>
  expectCanary({
    first,
    check,
    withCanary: (seed) => simulateFiles(seed, canary),
    without: (seed) => simulateFiles(seed, { scene: canary.scene }),
  }),
);

it("the same seed gives the same run", { timeout: 120_000 }, async () => {
  expect(await simulateFiles(3)).toEqual(await simulateFiles(3));
});
