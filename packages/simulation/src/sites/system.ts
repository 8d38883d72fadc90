/** The worker to simulate: that of `@vclock/replica/site`, or one with the same interface. */
import type { ReadReply, ReadRequest, ServerStatus } from "@vclock/protocol";
import type { Batch, Store } from "@vclock/replica";
import type { planEnd, removable } from "@vclock/replica/internal";
import {
  fillBatches,
  type SiteConfig,
  type SiteEffects,
  type SiteInput,
  SiteReplica,
} from "@vclock/replica/site";

/** A running worker. */
export interface SiteProcess {
  step(nowMs: number, inputs: readonly SiteInput[]): SiteEffects;
  status(nowMs: number): ServerStatus;
  readNow(nowMs: number, request: ReadRequest): ReadReply | undefined;
}

export interface SiteSystem {
  /** Starts a worker with the content of the store. */
  open(config: SiteConfig, store: Store): SiteProcess;
  /**
   * Fills an empty store from copies of others. Each batch is written before the next is asked for.
   */
  fill(store: Store, copies: readonly Store[], config: SiteConfig): Iterable<Batch>;
  /** The last entry that may leave a log. By default, the real rule. @internal */
  readonly removable?: typeof removable;
  /** Where the log of a lost site ends. By default, the real rule. @internal */
  readonly planEnd?: typeof planEnd;
}

/** The real worker. */
export const SITE_REPLICA: SiteSystem = {
  open: (config, store) => SiteReplica.open(config, store),
  fill: fillBatches,
};
