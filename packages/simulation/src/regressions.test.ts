/**
 * Replays every schedule that showed a bug in the code or in a design: `regressions/*.schedule`.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { judgeClients } from "./judge.js";
import { replay } from "./run.js";
import { parseSchedule } from "./schedule/text.js";

const dir = join(import.meta.dirname, "..", "regressions");
const files = readdirSync(dir).filter((name) => name.endsWith(".schedule"));

it.each(files)("%s", (file) => {
  const result = replay(parseSchedule(readFileSync(join(dir, file), "utf8")));
  expect(result.violation?.message).toBeUndefined();
  expect(judgeClients(result).findings).toEqual([]);
});

it("sets a disk aside that lacks only its last batch", () => {
  const text = readFileSync(join(dir, "25-disk-restored-by-one-batch.schedule"), "utf8");
  expect(replay(parseSchedule(text)).statistics.events["end: new-life"]).toBe(1);
});
