/**
 * Finds the servers' time of the moments between two contacts with their clock.
 *
 * Neither clock of a device is enough. The wall clock can jump. A monotonic clock never runs ahead,
 * but it may stop during a suspend, and each opening of the copy has its own. So the monotonic
 * clocks give bounds, and the wall clock gives two guesses: one counts from the contact before, and
 * one back from the contact after. If it has jumped at most once, one of them is right.
 *
 * @see SPEC.md D-13
 */
import type { Moment } from "./meta.js";

/** Smaller differences are ignored, because the clocks of servers differ a little. */
export const TOLERANCE_MS = 2_000;
/** Drift and slow replies can put a right guess this far outside its bounds. */
const SLACK_MS = 60_000;

/** A moment whose time the servers have reported. */
export interface Contact extends Moment {
  readonly atMs: number;
}

export interface Estimate {
  /** Orders an edit. In doubt it is early, so that the edit wins over no later one. */
  readonly earlyMs: number;
  /** Starts a TTL. In doubt it is late, so that the value lives long enough. */
  readonly lateMs: number;
}

/** What the clocks say about the time between a contact and a moment. */
interface Distance {
  readonly moment: Moment;
  /** So much time has certainly passed. */
  readonly leastMs: number;
  /** The wall clock was certainly set back by this much. */
  readonly setBackMs: number;
}

/** The time of a moment, as seen from one contact. */
interface Guess {
  readonly atMs: number;
  readonly boundMs: number;
  readonly wasSetBack: boolean;
  /** Whether the contact's tab was open in between, and saw neither a jump nor a suspend. */
  readonly isWatched: boolean;
}

/** Whether both moments are of one tab, whose two clocks have advanced equally between them. */
export function isSteady(a: Moment, b: Moment): boolean {
  const awakeMs = awakeBetween(a, b);
  return awakeMs !== undefined && Math.abs(b.wallMs - a.wallMs - awakeMs) <= TOLERANCE_MS;
}

/**
 * O(n).
 * @param before `undefined` if the device has never had a contact
 * @param moments in the order in which they happened
 */
export function estimate(
  before: Contact | undefined,
  moments: readonly Moment[],
  after: Contact,
): Estimate[] {
  const forward = before && guessFrom(before, moments, 1);
  const backward = guessFrom(after, [...moments].reverse(), -1).reverse();
  return backward.map((back, at) => {
    const forth = forward?.[at];
    if (forth !== undefined) return combine(forth, back);
    // Nothing shows that the wall clock was ever right, so it cannot end a TTL.
    return { earlyMs: Math.min(back.atMs, back.boundMs), lateMs: back.boundMs };
  });
}

function combine(forth: Guess, back: Guess): Estimate {
  // If the one jump is known to be on one side, the other side's guess must allow for its size.
  const leastMs = forth.wasSetBack ? forth.atMs : forth.boundMs;
  const mostMs = back.wasSetBack ? back.atMs : back.boundMs;
  const possible = [forth, back].filter(
    ({ atMs, wasSetBack }) =>
      !wasSetBack && atMs >= leastMs - SLACK_MS && atMs <= mostMs + SLACK_MS,
  );
  const bounded = (atMs: number): number => Math.min(Math.max(atMs, forth.boundMs), back.boundMs);
  if (possible.length === 0) return { earlyMs: bounded(-Infinity), lateMs: bounded(Infinity) };
  const watched = possible.filter(({ isWatched }) => isWatched);
  const best = watched.length > 0 ? watched : possible;
  return {
    earlyMs: bounded(Math.min(...best.map(({ atMs }) => atMs))),
    lateMs: bounded(Math.max(...possible.map(({ atMs }) => atMs))),
  };
}

/** @param moments the nearest first @param direction -1 if they are before the contact */
function guessFrom(contact: Contact, moments: readonly Moment[], direction: 1 | -1): Guess[] {
  const watchedCount = countWatched(contact, moments);
  let previous: Distance = { moment: contact, leastMs: 0, setBackMs: 0 };
  const lastOfClock = new Map([[contact.clock, previous]]);
  return moments.map((moment, at) => {
    const byOrder = extend(previous, moment, direction);
    const byClock = extend(lastOfClock.get(moment.clock) ?? previous, moment, direction);
    const leastMs = Math.max(byOrder.leastMs, byClock.leastMs);
    const setBackMs = Math.max(byOrder.setBackMs, byClock.setBackMs);
    previous = { moment, leastMs, setBackMs };
    lastOfClock.set(moment.clock, previous);
    return {
      atMs: contact.atMs + (moment.wallMs - contact.wallMs) + direction * setBackMs,
      boundMs: contact.atMs + direction * leastMs,
      wasSetBack: setBackMs > SLACK_MS,
      isWatched: at < watchedCount,
    };
  });
}

function extend(from: Distance, moment: Moment, direction: 1 | -1): Distance {
  const awakeMs = direction * (awakeBetween(from.moment, moment) ?? 0);
  const missingMs = awakeMs - direction * (moment.wallMs - from.moment.wallMs);
  return {
    moment,
    leastMs: from.leastMs + awakeMs,
    setBackMs: from.setBackMs + (missingMs > TOLERANCE_MS ? missingMs : 0),
  };
}

function countWatched(contact: Contact, moments: readonly Moment[]): number {
  let count = 0;
  for (const [at, moment] of moments.entries()) {
    if (moment.clock !== contact.clock) continue;
    if (!isSteady(contact, moment)) break;
    count = at + 1;
  }
  return count;
}

/** `undefined` unless both moments have the same monotonic clock. */
function awakeBetween(a: Moment, b: Moment): number | undefined {
  if (a.clock !== b.clock || a.nowMs === undefined || b.nowMs === undefined) return undefined;
  return b.nowMs - a.nowMs;
}
