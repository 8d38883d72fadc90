/**
 * Decides where the log of a lost site ends, and how each survivor gets there.
 *
 * Say `us` is lost. The copy at `eu` has its entries 1 to 9, and the copy at `ap` 1 to 5. The log
 * then ends at 9, and `ap` takes 6 to 9 from `eu`. If `eu` has trimmed its copy and starts at 8,
 * `ap` skips to 8, and its workers find the entries before that in the snapshots of `eu` (S-13).
 *
 * @see SPEC.md S-17
 */

/** What a survivor has of the log. Its copy gets no more entries from the lost site. */
export interface SurvivingCopy {
  /** The oldest entry that the copy still has. Above `last` if it has none. */
  readonly first: number;
  readonly last: number;
  /**
   * The newest entry in one of the survivor's snapshots. It is above `last` if a worker has loaded
   * a snapshot of the lost site that was ahead of the copy.
   */
  readonly saved: number;
}

/** What brings a copy closer to the end of the log. */
export type Repair<Copy> =
  /** Append the next entries of `source`. */
  | { readonly type: "append"; readonly target: Copy; readonly source: Copy }
  /** No copy has the next entry. Empty this one, so that it goes on with entry `first`. */
  | { readonly type: "skip"; readonly target: Copy; readonly first: number };

export interface EndPlan<Copy> {
  /** The last entry of the log. Record it only when no repair is left. */
  readonly end: number;
  /** The next repair of each copy that is too short. Plan again after any of them. */
  readonly repairs: readonly Repair<Copy>[];
}

/**
 * It depends only on the present state of the copies, and no repair changes `end`. So a command
 * that was interrupted can start over.
 *
 * @param copies those of all survivors
 */
export function planEnd<Copy extends SurvivingCopy>(copies: readonly Copy[]): EndPlan<Copy> {
  const end = Math.max(0, ...copies.flatMap(({ last, saved }) => [last, saved]));
  const short = copies.filter(({ last }) => last < end);
  return { end, repairs: short.map((target) => repairOf(target, copies, end)) };
}

function repairOf<Copy extends SurvivingCopy>(
  target: Copy,
  copies: readonly Copy[],
  end: number,
): Repair<Copy> {
  const longer = copies.filter(({ last }) => last > target.last);
  const source = longer.find(({ first }) => first <= target.last + 1);
  if (source !== undefined) return { type: "append", target, source };
  return { type: "skip", target, first: Math.min(end + 1, ...longer.map(({ first }) => first)) };
}
