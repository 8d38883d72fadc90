/**
 * A follower's position in the stream of changes. Detects gaps and creates tokens, which must mean
 * the same to every client and over HTTP.
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import type { ChangedKey, ChangesReply } from "./client-messages.js";

/** What a follower reports next. */
export interface CursorItem {
  /** `undefined` for a gap: deletes may be missing, because the server has forgotten them. */
  readonly change: ChangedKey | undefined;
  /** Continues after this item. */
  readonly token: string;
}

/** Whether a reply has all changes that the server had. */
export function isComplete({ next, clock }: ChangesReply): boolean {
  return next.dominates(clock);
}

/** @see SPEC.md R-10 */
export class ChangeCursor {
  /** For the next request. All changes up to here were reported. `undefined`: from now on. */
  since: VersionVector | undefined;
  /** For the next request. Changes beyond `since` were read at this clock. */
  session: VersionVector | undefined;
  /**
   * Continues after the items that were taken. The token covers only complete replies: a token for
   * a partial reply would depend on the disk of the server that sent it.
   */
  token: string | undefined;
  /**
   * If the follower started with an empty clock: the clock of the first reply. Forgotten deletes up
   * to this clock cause no gap.
   */
  #begun = VersionVector.empty;

  constructor(since: VersionVector | undefined, session: VersionVector | undefined) {
    this.since = since;
    this.session = session;
    this.token = since && CausalContext.of(since).toToken();
  }

  /** Yields the items of a reply, and advances past each. */
  *take(reply: ChangesReply): Generator<CursorItem, void, undefined> {
    const { changes, next, clock, floor } = reply;
    const since = this.since ?? next;
    if (since.size === 0) this.#begun = clock;
    this.since = next;
    this.session = clock;
    const before = this.token ?? CausalContext.of(next).toToken();
    const after = isComplete(reply) ? CausalContext.of(next).toToken() : before;
    if (!since.merge(this.#begun).dominates(floor)) yield { change: undefined, token: before };
    for (const [at, change] of changes.entries()) {
      this.token = at === changes.length - 1 ? after : before;
      yield { change, token: this.token };
    }
    this.token = after;
  }
}
