/** Seeds of a user at the quota, and the canaries. `VC_QUOTA_SEEDS=1000-1999` runs other seeds. */
import { expect, it, onTestFinished } from "vitest";
import { QUOTA_CANARIES } from "./quota/canaries.js";
import { simulateQuota } from "./quota/run.js";
import { runSeeds, testSeeds } from "./seeds.js";

const SEEDS = { variable: "VC_QUOTA_SEEDS", long: "1-5", full: "1-300" };
/** Each canary must be found within so many seeds. */
const SEEDS_MAX = 300;

testSeeds("an outbox that fits drains", SEEDS, simulateQuota);

it.each(QUOTA_CANARIES)("finds the canary: %s", { timeout: 600_000 }, async (_, check, canary) => {
  const expected = new RegExp(`: (?:${check}): `);
  const undo = canary.patch?.();
  onTestFinished(() => undo?.());
  let failure = "";
  for (let seed = 1; seed <= SEEDS_MAX && !expected.test(failure); seed++)
    failure = (await runSeeds(seed, 1, simulateQuota)).failures.join();
  expect(failure).toMatch(expected);
});
