/**
 * How one set of events relates to another, or one event to another: what every `compare` returns.
 *
 * - `"equal"`: the same events.
 * - `"before"`: the argument has all of the receiver's events, and more.
 * - `"after"`: the receiver has all of the argument's events, and more.
 * - `"concurrent"`: each has an event that the other lacks.
 *
 * @see Lamport 1978, Time, Clocks, and the Ordering of Events in a Distributed System, "The Partial
 *   Ordering"
 */
export type CausalOrder = "equal" | "before" | "after" | "concurrent";

/** The order, from whether each side has an event that the other lacks. */
export function orderOf(receiverHasMore: boolean, argumentHasMore: boolean): CausalOrder {
  if (receiverHasMore) return argumentHasMore ? "concurrent" : "after";
  return argumentHasMore ? "before" : "equal";
}

/** The total order of a difference. */
export function totalOrderOf(difference: number): Exclude<CausalOrder, "concurrent"> {
  if (difference === 0) return "equal";
  return difference < 0 ? "before" : "after";
}

/**
 * The order with both sides swapped.
 *
 * @example
 * reverseOrder("before") //=> "after"
 */
export function reverseOrder(order: CausalOrder): CausalOrder {
  if (order === "before") return "after";
  return order === "after" ? "before" : order;
}
