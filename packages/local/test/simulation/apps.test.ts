/** A few seeds of apps. `apps.long.test.ts` has more, and the canaries. */
import { expect, it } from "vitest";
import { simulateApps } from "./apps/run.js";

it("no save is lost, and the same seed gives the same run", async () => {
  const stories: string[][] = [[], []];
  for (const story of stories) for (const seed of [1, 2]) await simulateApps(seed, { story });
  expect(stories[1]).toEqual(stories[0]);
});
