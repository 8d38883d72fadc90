/** An event of an execution. Its clock and its order are asked of the `Execution`. */
export interface TraceEvent {
  readonly host: string;
  /** The event's own counter, from 1: the entry of its host in its clock. */
  readonly index: number;
  /** As in the log, with control characters: see `showControls`. So are the host and the fields. */
  readonly text: string;
  /** Further values from the log, by name. The object has no prototype. */
  readonly fields: Readonly<Record<string, string>>;
  /**
   * The line of the log in which the event begins, from 1. Absent for events that come from no log.
   */
  readonly line?: number;
}
