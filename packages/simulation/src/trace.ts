/**
 * The events of a simulated cluster, in order. The same schedule gives the same trace, byte for
 * byte.
 */

export interface TraceEntry {
  /**
   * The action that caused it, counted from 1. 0 before the first; one more than the last during
   * healing.
   */
  readonly step: number;
  /** Simulated time. */
  readonly atMs: number;
  /** `undefined` if the entry concerns no server. */
  readonly server: string | undefined;
  readonly kind:
    | "request"
    | "reply"
    | "send"
    | "deliver"
    | "lose"
    | "coordinated"
    | "applied"
    | "held"
    | "pulled"
    | "batch"
    | "durable"
    | "refused"
    | "up"
    | "down"
    | "fault"
    | "note"
    | "end"
    | "violation";
  readonly text: string;
  /** The message that was sent, delivered or lost; counted from 1 over the whole run. */
  readonly message: number | undefined;
  /** The other end of a message. */
  readonly peer: string | undefined;
}
