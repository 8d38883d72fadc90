/**
 * Which increments a server's part of a counter names. It needs a name as long as the same
 * increment may be in a part that is not here yet.
 *
 * Between the names are marks, two for each other server: the last one that the server has passed,
 * and the next. It has seen all names before a mark that it has passed.
 *
 * @see SPEC.md R-15
 */
import { Names } from "./names.js";

export interface NamesKept {
  /** How many of the newest names to keep. */
  readonly newest: number;
  /** How many names to keep after each mark, because clients retry an increment soon. */
  readonly afterMark: number;
  /** A counter of this server's operations: all names but the newest were added at or before it. */
  readonly before: number;
  /**
   * For each other server: the last operation of this server in a clock of that server that is
   * fully covered here. -1 if none is known.
   */
  readonly seen: ReadonlyMap<string, number>;
}

/**
 * Starts a mark. The server follows, and then the last operation before the mark. Older releases
 * write only the server. No id of an increment has a tab.
 */
const MARK = "away~\t";

export function isMark(name: string): boolean {
  return name.startsWith(MARK);
}

/**
 * Prefixes the id of an increment that a retry has counted. The first request may still arrive at
 * any time, so both names stay. A part that {@link mayHaveForgotten} takes no further ones, which
 * limits their number.
 */
export const RETRIED = "retried\t";

/**
 * Whether a part may have counted an increment that it does not name. Marks appear when it first
 * has too many names.
 */
export function mayHaveForgotten(
  names: ReadonlyMap<string, number>,
  { newest }: NamesKept,
): boolean {
  return names.size >= newest || Names.of(names).startingWith(MARK).size > 0;
}

/**
 * Drops the names that are no longer needed.
 *
 * @param names is modified, and must not be used afterwards
 * @param isNeeded whether a name must be kept regardless of its age
 */
export function withoutOld(
  names: Names,
  isNeeded: (name: string) => boolean,
  { newest, afterMark, before, seen }: NamesKept,
): Names {
  if (names.size <= newest) return names;
  const last = names.nameAt(names.size - 1);
  const markAt = names.startingWith(MARK);
  const marks = [...markAt.values()];
  const staying = new Set<string>();
  const first: [string, number][] = [];
  const next: string[] = [];
  for (const [server, lastSeen] of seen) {
    const own = marks.filter((mark) => mark.split("\t")[1] === server);
    const passed = own.findLastIndex((mark) => Number(mark.split("\t")[2] ?? 0) <= lastSeen);
    for (const mark of own.slice(Math.max(0, passed))) staying.add(mark);
    if (own.length === 0) first.push([`${MARK}${server}\t0`, 0]);
    if (passed === own.length - 1) next.push(`${MARK}${server}\t${before}`);
  }
  let excess = names.size - marks.length - newest;
  let left = first.length > 0 ? afterMark : 0;
  const stays = (name: string): boolean =>
    name.startsWith(RETRIED) || names.has(RETRIED + name) || isNeeded(name);
  const old: string[] = [];
  for (let at = 0; excess > 0; at++) {
    const mark = markAt.get(at);
    if (mark !== undefined && staying.has(mark)) left = afterMark;
    if (mark !== undefined) continue;
    excess--;
    if (left-- <= 0) old.push(names.nameAt(at));
  }
  for (const name of old) if (!stays(name)) names.delete(name);
  for (const mark of marks) if (!staying.has(mark)) names.delete(mark);
  const kept = first.length === 0 ? names : Names.of([...first, ...names]).copy();
  // The next marks come before the newest name.
  const amount = kept.get(last);
  kept.delete(last);
  for (const mark of next) kept.set(mark, 0);
  if (amount !== undefined) kept.set(last, amount);
  return kept;
}
