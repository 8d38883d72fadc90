/**
 * Seeds of apps with records, text and files, and the canaries. `VC_APP_SEEDS=1000-1999` runs other
 * seeds. With a single seed, it also prints the shortest story that fails.
 */
import { expect, it } from "vitest";
import { APP_CANARIES } from "./apps/canaries.js";
import { simulateApps } from "./apps/run.js";
import { shortestStory } from "./apps/shrink.js";
import { expectCanary, testSeeds } from "./seeds.js";

const SEEDS = { variable: "VC_APP_SEEDS", long: "1-40", full: "1-1000" };
const LATER_SEEDS = { ...SEEDS, long: "200001-200040", full: "200001-201000" };
const single = Number(process.env[SEEDS.variable]);

testSeeds("no save is lost", SEEDS, simulateApps);
// The variable chooses one range, which may also be of these seeds.
if (process.env[SEEDS.variable] === undefined)
  testSeeds("no save is lost with backends, tabs and authors", LATER_SEEDS, simulateApps);

it.each([
  [31_399, "a draft removes a field whose earlier removal was rejected"],
  [50_478, "an edit survives because the same user's delete is rejected"],
  [60_002, "the edit that a refused rescue was for is deleted before the resend"],
  [76_122, "a restore loses the edit that a refused rescue was for"],
  [85_860, "a restore brings back the head of a record that a user is deleting"],
  [91_732, "a record is purged before its insert has come back in a pull"],
  [97_435, "an older app resolves a record whose heads differ in a nested field"],
  [42_530, "a restore brings back a broken record that a user is deleting"],
  [94_818, "a user deletes what a restore and a rejected delete have left of a record"],
  [100_421, "a delete removes the edit that a resend is completing"],
  [101_035, "a draft saves a lost record whose other edit was rejected"],
  [110_165, "a delete by the release meets a lost record that is one key"],
  [112_033, "a form removes a rejected value of a purged record"],
  [116_108, "an app ignores that its rescue was refused"],
  [130_087, "a lost edit is resent after its user's delete has replaced other lost versions"],
  [151_346, "a rescue needs a spare for a key that also has a lost version"],
  [157_024, "an older app repairs a record that has a nested field it does not know"],
  [168_417, "a restore brings back a half deleted record whose rescue was refused"],
  [300_817, "the last request of a rescue arrives after a delete for good"],
  [404_983, "the rescue of a record that a restore has lost is refused"],
  [406_831, "a user inserts, edits and deletes a record offline, and the delete is rejected"],
  [505_453, "an admin's delete leaves an edit that its device has forgotten in a reset"],
  [613_839, "another tab installs a delete for good while an edit is planned"],
  [709_028, "a draft clears a field that a rejected undo has shown"],
  [717_668, "a delete that has expired offline meets the edit of a backend"],
  [720_422, "a form clears a field in conflict that a rejected undo has shown"],
  [801_105, "a delete for good comes between the requests of a backend's rescue"],
  [841_475, "a restore brings back the rest of a fragment that an admin is deleting"],
  [843_462, "a delete for good arrives after another delete, and its device rescues"],
])("seed %i, in which %s", async (seed) => {
  await expect(simulateApps(seed)).resolves.toBeDefined();
});

it.runIf(Number.isInteger(single))("prints the story", async () => {
  console.log((await shortestStory(single)).join("\n"));
});

it.each(APP_CANARIES)("finds the canary: %s", { timeout: 600_000 }, (_, check, canary, first) => {
  const withCanary = (seed: number): ReturnType<typeof simulateApps> => {
    const undo = canary.patch?.();
    return simulateApps(seed).finally(undo);
  };
  return expectCanary({ first, check, withCanary, without: simulateApps });
});

it("no save is lost, and the same seed gives the same run", async () => {
  const stories: string[][] = [[], []];
  for (const story of stories)
    for (const seed of [1, 2, 200_176]) await simulateApps(seed, { story });
  expect(stories[1]).toEqual(stories[0]);
});
