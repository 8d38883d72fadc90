/** The JSON of dotted version vector sets, and checks of entries from callers. */
import { checkCounter, isCounter } from "../core/counter.js";
import { compareDots, formatDot, parseDot, type Dot } from "../core/dot.js";
import { checkArray, checkRecord } from "../core/json.js";
import type { NodeId } from "../core/node-id.js";
import { nodeMapOf } from "../core/node-map.js";
import { InvalidJsonError, TooManyValuesError } from "../errors.js";
import type { SetParts } from "./codec.js";
import { hasGaps, latestEntry, type Entries, type Entry } from "./entry.js";

/**
 * A node, its counter and its values, newest first; then the event of each value, unless they are
 * the latest.
 */
export type EntryInput<V> = readonly [
  node: string,
  counter: number,
  values: readonly V[],
  events?: readonly number[],
];

/**
 * @throws {InvalidNodeIdError}, {InvalidCounterError}, {DuplicateNodeIdError},
 *   {TooManyValuesError}, {InvalidJsonError}
 */
export function entriesFrom<V>(entries: Iterable<EntryInput<V>>): Entries<V> {
  const pairs = Array.from(entries, (entry) => [entry[0], entry] as const);
  return nodeMapOf(pairs, checkEntry);
}

function checkEntry<V>([, counter, values, events]: EntryInput<V>, node: NodeId): Entry<V> {
  if (values.length > checkCounter(counter)) {
    throw new TooManyValuesError(node, values.length, counter);
  }
  if (events === undefined) return latestEntry(counter, [...values]);
  const isDescending =
    Array.isArray(events) &&
    events.length === values.length &&
    events.every((event, i) => isCounter(event) && event < (events[i - 1] ?? counter + 1));
  if (isDescending) return { counter, events: [...events], values: [...values] };
  throw new InvalidJsonError(events, "the event of each value, descending");
}

export function setToJson<V>({ entries, anonymous, ahead }: SetParts<V>): {
  entries: [node: NodeId, counter: number, values: V[]][];
  anonymous: V[];
} {
  return {
    entries: entries.values.map((entry, i) => {
      const id = entries.ids[i] as NodeId;
      const json: [NodeId, number, V[]] = [id, entry.counter, entry.values.slice()];
      if (hasGaps(entry)) (json as unknown[]).push(entry.events.slice());
      return json;
    }),
    anonymous: [...anonymous],
    ...(ahead.length === 0 ? {} : { superseded: ahead.map(formatDot) }),
  };
}

/**
 * The result of `toJSON`, with entries still unchecked.
 * @throws {InvalidJsonError}, {InvalidDotError}
 */
export function checkSetJson(value: unknown): {
  readonly entries: readonly EntryInput<unknown>[];
  readonly anonymous: readonly unknown[];
  readonly superseded: readonly Dot[];
} {
  const keys = ["entries", "anonymous", "superseded"] as const;
  const set = checkRecord(value, keys, "an object of entries and anonymous");
  const { entries, anonymous, superseded = [] } = set;
  const dots = checkArray(superseded, "an array of dots") as string[];
  return {
    entries: checkArray(entries, "an array of entries").map(checkTuple),
    anonymous: checkArray(anonymous, "an array of values"),
    superseded: dots.map(parseDot).sort(compareDots),
  };
}

function checkTuple(value: unknown): EntryInput<unknown> {
  const isTuple = Array.isArray(value) && (value.length === 3 || value.length === 4);
  if (isTuple && Array.isArray(value[2])) return value as unknown as EntryInput<unknown>;
  throw new InvalidJsonError(value, "an array of a node id, a counter and an array of values");
}
