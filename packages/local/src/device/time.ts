/** Corrects the device's clock by the servers' time. @see SPEC.md D-13 */
import type { Mark, Meta, Moment, Time } from "./meta.js";
import {
  bySerial,
  type Change,
  type StoredVersion,
  type StateChanges,
  type State,
} from "./state.js";
import { type Contact, type Estimate, estimate, isSteady, TOLERANCE_MS } from "./timeline.js";

/** How many marks the device stores between two contacts with the servers' clock. */
const MARKS_MAX = 32;

/** A server's time, and the moment at which its reply arrived. */
export interface Reading extends Moment {
  readonly timeMs: number;
  /** The round-trip time. The server read its clock at some moment within it. */
  readonly tookMs: number;
}

/** The offset of the device's clock after a reading: the same as before, unless that is wrong. */
export function offsetAfter({ time }: Meta, { timeMs, wallMs, tookMs }: Reading): number {
  const offsetMs = time?.offsetMs ?? 0;
  const leastMs = timeMs - wallMs;
  const fits = offsetMs >= leastMs - TOLERANCE_MS && offsetMs <= leastMs + tookMs + TOLERANCE_MS;
  return fits ? offsetMs : Math.round(leastMs);
}

/** Takes the offset of a reading, and corrects what the device has timed by a wrong clock. */
export function correctTime(delta: StateChanges, reading: Reading): void {
  const { time: last, serial, marks = [] } = delta.meta;
  const { clock, nowMs, wallMs } = reading;
  const offsetMs = offsetAfter(delta.meta, reading);
  const time = { offsetMs, atMs: wallMs + offsetMs, serial, clock, nowMs };
  correctChanges(delta, buildContact(time));
  delta.setMeta(marks.length > 0 ? { time, marks: [] } : { time });
  // Until the first reading, the TTLs of the cut were timed by the device's clock, too.
  for (const key of last === undefined && offsetMs !== 0 ? delta.keys() : []) {
    const { versions } = delta.row(key);
    if (versions.some((each) => each.expiresAtMs))
      delta.setRow(key, { versions: versions.map((each) => moved(each, offsetMs)) });
  }
}

/** Corrects the times of the changes that were made since the last contact. */
function correctChanges(delta: StateChanges, contact: Contact): void {
  const { time: last, serial } = delta.meta;
  const checked = last?.serial ?? 0;
  if (serial <= checked) return;
  const events: { serial: number; moment: Moment; change?: Change }[] = [];
  for (const change of [...delta.sent(), ...delta.unsent(checked + 1)]) {
    const { made, atMs, wasSent, replaces } = change;
    // A change that the device itself has made, or made again, has its time from elsewhere.
    const isDerived = made === undefined && (wasSent || replaces !== undefined);
    if (change.serial <= checked || isDerived) continue;
    const moment = made ?? { wallMs: atMs - (last?.offsetMs ?? 0) };
    if (made?.isAdopted) retime(delta, change, estimate(undefined, [made], contact)[0] as Estimate);
    else events.push({ serial: change.serial, moment, change });
  }
  // The sort is stable, so a mark comes after the change whose serial it has.
  for (const mark of listMarks(delta.meta)) events.push({ serial: mark.serial, moment: mark });
  events.sort(bySerial);
  const moments = events.map(({ moment }) => moment);
  const estimates = estimate(last && buildContact(last), moments, contact);
  for (const [at, { change }] of events.entries())
    if (change !== undefined) retime(delta, change, estimates[at] as Estimate);
}

function retime(delta: StateChanges, change: Change, { earlyMs, lateMs }: Estimate): void {
  const shiftTo = (atMs: number): number =>
    Math.abs(atMs - change.atMs) > TOLERANCE_MS ? Math.round(atMs - change.atMs) : 0;
  const atMs = change.atMs + shiftTo(earlyMs);
  const { expiresAtMs } = moved(change, shiftTo(lateMs));
  if (atMs !== change.atMs || expiresAtMs !== change.expiresAtMs)
    delta.setChange(change, { atMs, expiresAtMs });
}

function buildContact(time: Time): Contact & Time {
  return { ...time, wallMs: time.atMs - time.offsetMs };
}

/** The marks since the last contact. Earlier releases do not remove the older ones. */
function listMarks({ marks = [], time }: Meta): Mark[] {
  return marks.filter(({ contactMs }) => contactMs === (time?.atMs ?? 0));
}

export function addMark(delta: StateChanges, now: Moment): void {
  const { serial, time } = delta.meta;
  const marks = [...listMarks(delta.meta), { ...now, serial, contactMs: time?.atMs ?? 0 }];
  // Fewer marks only widen the bounds. Those near a contact say the most.
  if (marks.length > MARKS_MAX) marks.splice(MARKS_MAX / 2, 1);
  delta.setMeta({ marks });
}

/** The last mark or contact that has this monotonic clock. */
export function findLastMark(meta: Meta, clock: string): Omit<Mark, "contactMs"> | undefined {
  const contacts = meta.time ? [buildContact(meta.time)] : [];
  return [...contacts, ...listMarks(meta)].reverse().find((each) => each.clock === clock);
}

/** The moment of a change whose time is not corrected yet. */
function uncorrected({ time }: Meta, { serial, made }: Change): Moment | undefined {
  return serial > (time?.serial ?? 0) ? made : undefined;
}

/** `made` for the copy of a change that is taken from an evicted state. */
export function adoptedMoment(former: Meta, change: Change): Change["made"] {
  const made = uncorrected(former, change);
  return made && { ...made, isAdopted: true };
}

/** Whether the next correction moves both changes equally, so that one can take the other's TTL. */
export function isTimedAlike(meta: Meta, earlier: Change, later: Change): boolean {
  const made = uncorrected(meta, earlier);
  return made !== undefined && later.made !== undefined && isSteady(made, later.made);
}

/** Whether a pending change has a TTL. */
export function hasTtl({ edited, rows }: State): boolean {
  return [...edited].some((key) => rows.get(key).changes.some((each) => each.expiresAtMs));
}

function moved<Timed extends Pick<StoredVersion, "expiresAtMs">>(each: Timed, ms: number): Timed {
  return each.expiresAtMs === undefined ? each : { ...each, expiresAtMs: each.expiresAtMs + ms };
}
