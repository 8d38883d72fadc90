/**
 * Notices fake timers that stand still. The server and the devices run in the test's process, and
 * would wait for them for ever.
 *
 * Test runners mark their fakes in different ways, or not at all, and fakes that advance by
 * themselves do no harm. So this tries whether a timer fires.
 */
import { access } from "node:fs/promises";
import { DevError } from "../errors.js";

/** Fakes that advance by themselves do so every 20 ms by default. */
const WAIT_SECONDS = 0.25;
/** So that a pause of the whole process does not count as waiting. */
const TURNS_MIN = 100;

/**
 * @param schedule sets a timer that is due at once
 * @throws DevError if it does not fire
 */
export async function checkTimer(schedule: (fire: () => void) => unknown): Promise<void> {
  const timer = { hasFired: false };
  schedule(() => (timer.hasFired = true));
  // Fake timers replace neither this clock nor the file system.
  const overdueAt = process.uptime() + WAIT_SECONDS;
  for (let lateTurns = 0; !timer.hasFired;) {
    if (process.uptime() > overdueAt && ++lateTurns > TURNS_MIN) {
      throw new DevError(
        "VC_DEV_STUCK",
        'The test app cannot run while fake timers stand still. Use real timers, let them advance, as with vi.useFakeTimers({ shouldAdvanceTime: true }), or fake only the date, with { toFake: ["Date"] }',
      );
    }
    await access(".").catch(() => undefined);
  }
}
