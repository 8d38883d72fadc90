/**
 * Dots and clocks from positions in a site's log.
 *
 * An entry can change many keys, and each change has a dot of its own. So entry `n` has the
 * counters from `n × 1000` on, and these functions are the only ones that know this.
 */
import type { Dot, NodeId } from "@vclock/clock";
import { ENTRY_CHANGES_MAX } from "@vclock/protocol";

/**
 * The dot of an entry's change.
 *
 * @param index the position of the change in its entry, from 0
 * @example
 * dotOfChange(eu, 7, 2) //=> { node: eu, counter: 7002 }
 */
export function dotOfChange(site: NodeId, sequence: number, index: number): Dot {
  return { node: site, counter: sequence * ENTRY_CHANGES_MAX + index };
}

/**
 * The site's counter in a clock that has everything up to an entry; 0 for none.
 *
 * @example
 * counterAfter(7) //=> 7999
 */
export function counterAfter(sequence: number): number {
  return sequence === 0 ? 0 : (sequence + 1) * ENTRY_CHANGES_MAX - 1;
}

/**
 * The entry that has a counter: that of a dot, or the newest of a clock. 0 for none.
 *
 * @example
 * sequenceOf(7002) //=> 7
 */
export function sequenceOf(counter: number): number {
  return Math.floor(counter / ENTRY_CHANGES_MAX);
}
