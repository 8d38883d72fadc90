/** A few seeds of files. `files.long.test.ts` has more, and the canaries. */
import { expect, it } from "vitest";
import { simulateFiles } from "./files/run.js";
import { runSeeds } from "./seeds.js";

it("files arrive, and deleted ones leave no chunks", { timeout: 120_000 }, async () => {
  expect((await runSeeds(1, 2, simulateFiles)).failures).toEqual([]);
});

it("the same seed gives the same run", { timeout: 120_000 }, async () => {
  expect(await simulateFiles(3)).toEqual(await simulateFiles(3));
});
