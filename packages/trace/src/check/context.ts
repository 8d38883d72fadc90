import type { EventIndex } from "../table/event-index.js";
import type { Findings } from "./findings.js";
import type { KeptEvents } from "./kept-events.js";
import type { Overcounts } from "./overcounts.js";

/** What the checks of one execution share. */
export interface CheckContext {
  readonly index: EventIndex;
  /**
   * All ids, each event after those that happened before it, as far as clocks do not contradict
   * each other.
   */
  readonly order: Uint32Array;
  readonly kept: KeptEvents;
  readonly overcounts: Overcounts;
  readonly findings: Findings;
}
