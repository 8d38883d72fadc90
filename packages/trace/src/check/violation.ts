/**
 * - `own-entry`: an event's clock counts the event itself.
 * - `own-counter`: the events of a host have the counters 1, 2, 3…
 * - `duplicate-event`: no two events of a host have the same counter.
 * - `unknown-host`: clocks have entries only for hosts that have events.
 * - `future-event`: no clock counts more events of a host than there are.
 * - `monotone`: no entry decreases between two events of a host.
 * - `transitive`: a clock includes the clocks of the events that it counts.
 * - `acyclic`: no two events happened before each other.
 */
export type Rule =
  | "own-entry"
  | "own-counter"
  | "duplicate-event"
  | "unknown-host"
  | "future-event"
  | "monotone"
  | "transitive"
  | "acyclic";

/** An event that breaks a rule. */
export interface Violation {
  readonly rule: Rule;
  /** The label of the execution. */
  readonly execution: string;
  /** Where the event begins in the log. Absent for events that come from no log. */
  readonly line?: number;
  readonly host: string;
  /** The event's own counter, 0 when its clock lacks it. */
  readonly index: number;
  /** The host whose entry in the event's clock is wrong. */
  readonly entry: string;
  /** What the entry should be: exactly, at least or at most, as the message says. */
  readonly expected: number;
  /** The entry, 0 when there is none. */
  readonly found: number;
  /**
   * The violation as a sentence. Text from the log is quoted, shortened and without control
   * characters.
   */
  readonly message: string;
  /** A possible cause. */
  readonly hint?: string;
}

export interface CheckOptions {
  /**
   * Whether the log may be cut off, as that of a ring buffer is. Events before the first and after
   * the last event of each host may then be missing, and all of hosts without events. Default:
   * `false`.
   */
  readonly partial?: boolean;
  /** The greatest number of violations to return. Default: 10,000. */
  readonly violationsMax?: number;
}
