/**
 * Clocks to compare and merge, as plain objects: what every package can make its own clocks of.
 */
import { Random } from "@vclock/simulation";

/** Counters by node id. */
export type PlainClock = Readonly<Record<string, number>>;
export type Pair<T> = readonly [T, T];

/** How the second clock of a pair relates to the first. */
export type Relation = "equal" | "before" | "after" | "concurrent";
export const RELATIONS: readonly Relation[] = ["equal", "before", "after", "concurrent"];

/** Enough that a processor cannot learn them by heart, few enough to stay in its caches. */
const PAIRS = 32;
const COUNTER_MAX = 1_000_000;

/** Pairs over the same nodes, with these relations in turn. @param membersDiffer gives each clock a node that the other lacks */
export function pairs(
  entries: number,
  relations: readonly Relation[] = RELATIONS,
  membersDiffer = false,
): Pair<PlainClock>[] {
  const random = new Random(1n);
  const ids = Array.from({ length: entries }, (_, at) => nodeName(at + 1, random)).sort();
  const others = membersDiffer ? ids.with(0, nodeName(0, random)).sort() : ids;
  return Array.from({ length: PAIRS }, (_, at) => {
    const counters = ids.map(() => 2 + random.below(COUNTER_MAX));
    const changed = counters.map(
      (counter, place) => counter + step(relations[at % relations.length], place),
    );
    return [record(ids, counters), record(others, changed)];
  });
}

/** As servers have them: `s17~k3q9x7ab`. */
function nodeName(server: number, random: Random): string {
  const suffix = random.below(2 ** 32).toString(36);
  return `s${server}~${suffix.padStart(8, "k")}`;
}

function record(ids: readonly string[], counters: readonly number[]): PlainClock {
  return Object.fromEntries(ids.map((id, at) => [id, counters[at] ?? 0]));
}

/** Every third counter changes, and for concurrent clocks all do, in both directions. */
function step(relation: Relation | undefined, place: number): number {
  if (relation === "concurrent") return place % 2 === 0 ? 1 : -1;
  if (relation === "equal" || place % 3 !== 0) return 0;
  return relation === "after" ? 1 : -1;
}
