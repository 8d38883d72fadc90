/**
 * A _batch_ is a push with an increment and other changes.
 *
 * Earlier releases know no batches. They would send only the first change if it is an increment,
 * and any other as its `value`. So in a request and in the storage, each increment of a batch has
 * a value that stands for it, and a _lead_, which deletes nothing, comes before an increment that
 * would be first. An earlier release then repeats exactly the same request.
 *
 * @see SPEC.md D-3, D-18
 */
import { CausalContext } from "@vclock/clock";
import { incrementValue } from "@vclock/protocol/internal";
import type { Change, StateChanges } from "../state.js";

/** No other change has it. */
const LEAD_SERIAL = 0;

export function isBatch(changes: readonly Change[]): boolean {
  return changes.length > 1 && changes.some(({ amount }) => amount !== undefined);
}

/** Marks the increments of a new push, if it is a batch. */
export function markBatch(delta: StateChanges, changes: readonly Change[], push: number): void {
  if (!isBatch(changes)) return;
  // Earlier pushes are not repeated, and two leads would have the same serial.
  for (const change of delta.sent().filter((each) => each.push !== push)) {
    if (change.serial === LEAD_SERIAL) delta.setChange(change, undefined);
    else if (change.batch?.isFirst) delta.setChange(change, { batch: undefined });
  }
  for (const [at, change] of changes.entries())
    if (change.amount !== undefined)
      delta.setChange(change, { batch: { push, isFirst: at === 0 } });
}

/** Changes as they are sent and stored. */
export function spelledOut(changes: readonly Change[]): Change[] {
  return changes.flatMap((change) => {
    const { key, amount, id, atMs, push, batch, receipt } = change;
    if (batch === undefined || batch.push !== push) return [change];
    const increment = { ...change, value: incrementValue(amount as number, id as string) };
    const own = { serial: LEAD_SERIAL, group: [LEAD_SERIAL, 1], isCleanup: true } as const;
    const lead = { key, atMs, push, receipt, context: CausalContext.empty, ...own };
    return batch.isFirst ? [lead, increment] : [increment];
  });
}

/**
 * Undoes {@link spelledOut}, for the changes of one key. An earlier release that has split a batch
 * sends its lead in a push of its own. That lead stays, because the push may be in flight.
 */
export function asMade<C extends Change>(changes: readonly C[]): C[] {
  const withoutValue = (change: C): C =>
    change.amount === undefined ? change : { ...change, value: undefined };
  const isOwnPush = ({ push }: C): boolean =>
    push !== undefined && !changes.some(({ batch }) => batch?.push === push);
  return changes.filter((each) => each.serial !== LEAD_SERIAL || isOwnPush(each)).map(withoutValue);
}
