/** Many seeds of a restored space, and the canaries. `VC_RESTORE_SEEDS=1000-1999` runs others. */
import { expect, it } from "vitest";
import { expectCanary, runSeeds, testSeeds } from "./seeds.js";
import { RESTORE_CANARIES } from "./spaces/restores/canaries.js";
import { simulateRestores } from "./spaces/restores/run.js";

const SEEDS = { variable: "VC_RESTORE_SEEDS", long: "1-3", full: "1-150" };

testSeeds("devices keep the membership and their edits", SEEDS, simulateRestores);

it.each([
  [101, "a link stays withdrawn after a rollback, although the servers' clocks differ"],
  [117, "a pull that began before a rollback does not trust its receipts"],
  [312, "nor does it if the servers have passed the device's clock"],
  [150, "a confirmed change is kept if its space is denied before the cut has it"],
  [364, "a demotion that is sent again and gets its old dot hides no other loss"],
])("seed %i: %s", async (seed) => {
  expect((await runSeeds(seed, 1, simulateRestores)).failures).toEqual([]);
});

it.each(RESTORE_CANARIES)(
  "finds the canary: %s",
  { timeout: 1_200_000 },
  (_, check, first, canary) =>
    expectCanary({
      first,
      check,
      withCanary: (seed) => simulateRestores(seed, canary),
      without: simulateRestores,
    }),
);
