/**
 * A change that leaves the outbox without being accepted leaves a trace: in the change that
 * replaces it, or in the list of discarded changes. So any tab can tell later what has become of
 * it.
 *
 * @see SPEC.md D-2
 */
import { CausalContext } from "@vclock/clock";
import type { Discarded, Meta, Span } from "../meta.js";
import type { Change, StateChanges, Failure, State } from "../state.js";

/**
 * Beyond these limits, the oldest traces are joined, and then name more changes than they should.
 */
const SPANS_MAX = 16;
const DISCARDED_MAX = 64;

export type ChangeId = Pick<Change, "key" | "serial">;
type Traced = Pick<Change, "serial" | "replaces" | "merged">;

/** The serials of the changes of its key that share the fate of a change, its own included. */
export function spansOf({ serial, replaces = [[0, serial]], merged }: Traced): Span[] {
  return [...replaces, [serial, serial], ...(merged?.others.flatMap(spansOf) ?? [])];
}

export function hasSerial(spans: readonly Span[], serial: number): boolean {
  return spans.some(([first, last]) => first <= serial && serial <= last);
}

/**
 * Joins adjacent spans, and the oldest ones if there are too many.
 * @param kept the other changes of the key, which have fates of their own
 */
export function joinSpans(spans: readonly Span[], kept: readonly Traced[]): Span[] {
  const joined: Span[] = [];
  const sorted = [...spans].sort(([a], [b]) => a - b);
  for (const [at, span] of sorted.entries()) {
    const last = joined.at(-1);
    const isExcess = sorted.length - at >= SPANS_MAX;
    const joins = ([, end]: Span): boolean =>
      span[0] <= end + 1 ||
      (isExcess && !kept.some(({ serial }) => end < serial && serial < span[0]));
    if (last && joins(last)) joined[joined.length - 1] = [last[0], Math.max(last[1], span[1])];
    else joined.push(span);
  }
  return joined;
}

export function noteDiscarded(delta: StateChanges, change: Change, error?: Failure): void {
  const number = countDiscarded(delta.meta) + 1;
  const trace: Discarded = { number, key: change.key, spans: spansOf(change), error };
  const discarded = [...(delta.meta.discarded ?? []), trace];
  const [first, second] = discarded;
  if (first && second && discarded.length > DISCARDED_MAX) {
    const spans = joinSpans([...first.spans, ...second.spans], []);
    discarded.splice(0, 2, { number: second.number, spans });
  }
  delta.setMeta({ discarded });
}

export function countDiscarded({ discarded }: Meta): number {
  return discarded?.at(-1)?.number ?? 0;
}

/** @param after a count of discarded changes that did not include this one yet */
export function findDiscarded(meta: Meta, id: ChangeId, after: number): Discarded | undefined {
  const names = ({ number, key = id.key, spans }: Discarded): boolean =>
    number > after && key === id.key && hasSerial(spans, id.serial);
  return [...(meta.discarded ?? [])].reverse().find(names);
}

export interface Undone {
  /** What the change had replaced. A discard leaves no context. */
  readonly context: CausalContext;
  /** `false` if the user has discarded it while it was pending. */
  readonly isRejected: boolean;
}

/**
 * Finds a change that was rejected or discarded.
 * @param serial `undefined` stands for any change of the key
 */
export function undoneIn(state: State, key: string, serial?: number): Undone | undefined {
  const isMeant = (spans: readonly Span[]): boolean =>
    serial === undefined || hasSerial(spans, serial);
  const rejected = state.row(key).rejected.find((each) => isMeant(spansOf(each)));
  if (rejected !== undefined) return { context: rejected.context, isRejected: true };
  const trace = state.meta.discarded?.find((each) => each.key === key && isMeant(each.spans));
  return trace && { context: CausalContext.empty, isRejected: trace.error !== undefined };
}
