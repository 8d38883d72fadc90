/** Many seeds, and the canaries. `VC_DEVICE_SEEDS=1000-1999` runs other seeds. */
import { expect, it } from "vitest";
import { CANARIES } from "./canaries.js";
import { simulateDevices } from "./run.js";
import { expectCanary, runSeeds, testSeeds } from "./seeds.js";

const SEEDS = { variable: "VC_DEVICE_SEEDS", long: "6-7", full: "1-300" };

testSeeds("devices keep their promises", SEEDS, simulateDevices);

it.each([
  [3_617, "a rollback while a prefix is set aside"],
  [1_000_176, "a rollback of two sites, of which one has caught up"],
  [1_002_385, "a restored device that corrects its clock"],
  [1_004_736, "a sign-in while a prefix is denied"],
  [1_005_641, "an expired version whose dot is issued again"],
  [1_006_213, "an edit in a tab that has missed a correction of the clock"],
  [1_007_656, "a jump of the clock, and then a pull that fails"],
  [1_016_236, "servers that pass the last receipt again during the pull after a rollback"],
  [1_018_194, "a TTL, and a clock that jumps forward before the first reply"],
  [1_024_745, "two tabs of a full device that count different receipts"],
])("devices keep their promises in seed %i: %s", async (seed) => {
  expect((await runSeeds(seed, 1)).failures).toEqual([]);
});

it.each(CANARIES)(
  "finds the canary of %s: %s",
  { timeout: 1_200_000 },
  (_rule, _fault, check, first, canary) =>
    expectCanary({
      first,
      check,
      withCanary: (seed) => simulateDevices(seed, canary),
      without: (seed) => simulateDevices(seed, { needs: canary.needs, scene: canary.scene }),
    }),
);
