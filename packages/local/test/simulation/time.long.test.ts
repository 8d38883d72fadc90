/** Wrong clocks, reloads and suspends (SPEC.md D-13). `VC_TIME_SEEDS=1-999` runs other seeds. */
import { expect, it } from "vitest";
import type { Canary } from "./canaries.js";
import { TTL_MS } from "./history.js";
import { play, storyOf } from "./time/story.js";

const SEEDS = process.env["FULL"] === undefined ? "1-10" : "1-200";
const [FIRST = 0, LAST = FIRST] = (process.env["VC_TIME_SEEDS"] ?? SEEDS).split("-").map(Number);

it.each([
  // The clock is right, or always wrong.
  "sync, edit, suspend 5",
  "sync, suspend 5, edit, reload, suspend 5, reload",
  "jump -2, sync, edit 2, suspend 5, reload",
  "sync, half-upload, suspend 5",
  // A fast clock is corrected.
  "jump 2, sync, wait 5, edit, jump -2, wait 5",
  "jump 2, sync, wait 5, jump -2, edit, wait 5",
  "jump 2, sync, suspend 5, edit, suspend 5, jump -2",
  "jump 2, sync, suspend 5, edit, suspend 5, reload, jump -2, reload",
  "jump 2, sync, suspend 5, jump -2, reload, edit, suspend 5, reload",
  "jump 2, sync, suspend 5, reload -2, edit, wait 5",
  "jump 2, sync, wait 5, edit 2, jump -2, wait 5",
  "jump 2, sync, wait 5, jump -2, edit 2, wait 5",
  "jump 2, sync, edit-without-ttl, wait 5, reload -2, deny",
  // A slow clock is corrected.
  "jump -2, sync, wait 5, edit, jump 2, wait 5",
  "jump -2, sync, wait 5, jump 2, edit, wait 5",
  "jump -2, sync, wait 5, edit 2, jump 2, suspend 5",
  "jump -2, sync, suspend 5, jump 2, edit 2, wait 5",
  // The clock goes wrong and is corrected, so the servers see no difference.
  "sync, wait 5, jump 2, edit, jump -2, wait 5",
  "sync, wait 5, jump -2, edit, jump 2, wait 5",
  // The device has never synced.
  "jump 2, edit, wait 5",
  "jump -2, edit, wait 5",
  "jump 2, edit, jump -2, wait 5",
])("an edit gets its true time and TTL: %s", async (story) => {
  expect(await play(story)).toEqual([[0, 0]]);
});

it.each([
  // The device cannot tell the stories of each pair apart.
  ["jump -2, edit, jump 2", -2, 0],
  ["edit, suspend 2", 0, 2],
  ["jump 2, sync, reload 0 5, edit, reload -2 5", 0, 2],
  ["jump 2, sync, reload -2 7, edit, reload 0 3", -2, 0],
  // It knows that the clock has jumped twice.
  ["sync, suspend 5, reload -30, edit, reload 30", -5, 0],
  ["sync, suspend 5, jump -2, edit, suspend 1, jump 2", -5, 1],
  ["sync, suspend 5, jump 2, edit, suspend 1, jump -2", -5, 1],
])("in doubt, the time is early and the TTL is long: %s", async (story, stamp, ttl) => {
  expect(await play(story)).toEqual([[stamp, ttl]]);
});

it(`no time is late, and no TTL short, in seeds ${FIRST} to ${LAST}`, async () => {
  for (let seed = FIRST; seed <= LAST; seed++) {
    const story = storyOf(seed);
    await expect(play(story), `seed ${seed}: ${story}`).resolves.toHaveLength(3);
  }
}, 36_000_000);

/** After a correction, the time and the TTL of a change both follow the guess for one of them. */
function oneGuess(kept: "time" | "TTL"): Canary {
  return {
    step: (delta) => {
      for (const change of delta.list("changes")) {
        const { atMs, expiresAtMs = 0 } = change;
        const fields =
          kept === "time"
            ? { expiresAtMs: atMs + TTL_MS.week }
            : { atMs: expiresAtMs - TTL_MS.week };
        if (expiresAtMs !== atMs + TTL_MS.week) delta.setChange(change, fields);
      }
    },
  };
}

it.each([
  ["the later guess orders an edit", /^late stamp: /, oneGuess("TTL")],
  ["the earlier guess starts a TTL", /^early TTL: /, oneGuess("time")],
])(
  "finds the canary of D-13: %s",
  async (_, check, canary) => {
    const search = async (): Promise<void> => {
      for (let seed = 1; seed <= 100; seed++) await play(storyOf(seed), canary);
    };
    await expect(search()).rejects.toThrow(check);
  },
  600_000,
);
