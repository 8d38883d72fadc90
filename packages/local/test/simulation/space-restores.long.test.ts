/** Many seeds of a restored space, and the canaries. `VC_RESTORE_SEEDS=1000-1999` runs others. */
import { it } from "vitest";
import { expectCanary, testSeeds } from "./seeds.js";
import { RESTORE_CANARIES } from "./spaces/restores/canaries.js";
import { simulateRestores } from "./spaces/restores/run.js";

const SEEDS = { variable: "VC_RESTORE_SEEDS", long: "1-3", full: "1-150" };

testSeeds("devices keep the membership and their edits", SEEDS, simulateRestores);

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
