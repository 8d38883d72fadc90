/** The values of a dotted version vector set, those with a dot and those without. */
import { formatDot } from "../core/dot.js";
import type { Show } from "../core/inspect.js";
import type { SetParts } from "./codec.js";
import { hasGaps, type Entry } from "./entry.js";

/** A value, and its entry when it has a dot. */
export interface FoundValue<V> {
  readonly entry: Entry<V> | undefined;
  readonly value: V;
}

/** The last in an order, among the newest values of each node and those without a dot. */
export function lastValue<V>(
  { entries, anonymous }: SetParts<V>,
  lessOrEqual: (a: V, b: V) => boolean,
): FoundValue<V> | undefined {
  const all = [
    ...entries.values.flatMap((entry) =>
      entry.values.slice(0, 1).map((value) => ({ entry, value })),
    ),
    ...anonymous.map((value): FoundValue<V> => ({ entry: undefined, value })),
  ];
  return all.length === 0
    ? undefined
    : all.reduce((x, y) => (lessOrEqual(x.value, y.value) ? y : x));
}

/** The values of both, one for each key; `a` itself when that is all. */
export function uniteValues<V>(
  a: readonly V[],
  b: readonly V[],
  keyOf: (value: V) => unknown,
): readonly V[] {
  const keys = new Set<unknown>();
  const isNew = (value: V): boolean => {
    const { size } = keys;
    return keys.add(keyOf(value)).size > size;
  };
  const first = a.filter(isNew);
  const added = b.filter(isNew);
  return first.length === a.length && added.length === 0 ? a : [...first, ...added];
}

/**
 * Text for people, such as `{a: 4 [5, 2], b: 1} + [10]`. Values with gaps between them follow the
 * numbers of their events.
 */
export function describeSet<V>({ entries, anonymous, ahead }: SetParts<V>, show: Show): string {
  const texts = entries.values.map((entry, n) => {
    const isNumbered = hasGaps(entry);
    const shown = entry.values.map((value, i) =>
      isNumbered ? `${entry.events[i]}: ${show(value)}` : show(value),
    );
    const values = shown.length === 0 ? "" : ` [${shown.join(", ")}]`;
    return `${entries.ids[n]}: ${entry.counter}${values}`;
  });
  const rest = anonymous.length === 0 ? "" : ` + [${anonymous.map(show).join(", ")}]`;
  const without = ahead.length === 0 ? "" : ` without ${ahead.map(formatDot).join(", ")}`;
  return `{${texts.join(", ")}}${rest}${without}`;
}
