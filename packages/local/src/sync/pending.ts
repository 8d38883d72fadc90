/** Lists pending changes, and discards them while any tab may be sending them. */
import { BadRequestError } from "@vclock/sdk";
import { discard, type DiscardResult } from "../device/outbox/discard.js";
import { findDiscarded } from "../device/outbox/traces.js";
import type { Change, StateChanges } from "../device/state.js";
import { listPending } from "../rules/unsaved.js";
import type { Engine } from "./engine.js";

const POLL_MS = 50;
/** How many timeouts a discard waits at the quota, where a long push may be on a slow link. */
const QUOTA_TIMEOUTS = 30;
/** As many as an outbox can have. */
const LISTED_MAX = 200_000;

export class PendingChanges {
  readonly #engine: Engine;
  /**
   * The keys of the changes that this tab has seen pending, by their serials. Discarding an unknown
   * id does nothing, but one of these may have been applied since.
   */
  readonly #listed = new Map<number, string>();

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  list(delta: StateChanges): Change[] {
    const changes = listPending(delta);
    for (const { serial, key } of changes) this.#listed.set(serial, key);
    for (const serial of this.#listed.keys()) {
      if (this.#listed.size <= LISTED_MAX) break;
      this.#listed.delete(serial);
    }
    return changes;
  }

  /**
   * If the change is in flight, this waits for the reply.
   *
   * @param run runs a step after the app's earlier changes, which may build on this one
   * @throws {BadRequestError}
   */
  async discard(
    serial: number,
    run: (step: (delta: StateChanges) => DiscardResult) => Promise<DiscardResult>,
  ): Promise<void> {
    const { database, monitor, options, platform } = this.#engine;
    const startMs = platform.now().nowMs;
    for (;;) {
      const isAtQuota = monitor.status.error?.detail === "quota";
      const timeouts = isAtQuota ? QUOTA_TIMEOUTS : 1;
      const mayWait = platform.now().nowMs < startMs + timeouts * options.timeoutMs;
      // A step that changes nothing would not notice what other tabs have stored.
      const [, result] = await Promise.all([
        database.refresh(),
        run((delta) => this.#step(delta, serial, mayWait)),
      ]);
      if (result === "maybe-applied") throw maybeApplied(serial);
      // The later changes need not wait for the end of the backoff.
      if (result === "discarded" && isAtQuota) this.#engine.retry();
      if (result !== "in-flight") return;
      await new Promise<void>((resolve) => void platform.after(POLL_MS, resolve));
    }
  }

  #step(delta: StateChanges, serial: number, mayWait: boolean): DiscardResult {
    const result = discard(delta, serial, mayWait);
    if (result === "in-flight" && !this.#listed.has(serial)) this.list(delta);
    const key = this.#listed.get(serial);
    if (result !== "absent" || key === undefined) return result;
    return findDiscarded(delta.meta, { key, serial }, 0) ? "discarded" : "maybe-applied";
  }
}

function maybeApplied(serial: number): BadRequestError {
  const message = `Change ${serial} may have been applied, or a later change has replaced it`;
  const hint = "List pending() again. To undo an applied change, update or delete its key.";
  return new BadRequestError(message, { detail: "maybe-applied", hint });
}
