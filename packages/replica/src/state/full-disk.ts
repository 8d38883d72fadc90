/**
 * While the disk is full, clients' updates are rejected. Deletes and what other servers send still
 * work, in batches that may use the reserve of the store: otherwise nothing could free room. An
 * empty batch, the *probe*, tests from time to time whether the store has room without its reserve.
 *
 * @see SPEC.md R-12
 */
import { type Core, wallMs } from "./core.js";
import type { Batch } from "../store.js";

/** The pause after a refused batch. Without it, the process would be busy with writes that fail. */
const RETRY_MS = 50;
const PROBE_MS = 1_000;
/** Clients get the last room of a disk: indexes would fill it again, and fail their writes. */
const INDEX_PAUSE_MS = 30_000;

export class FullDisk {
  readonly #core: Core;
  #isFull = false;
  #retryAtMs = 0;
  #probeAtMs = 0;
  /** Another refusal before this time means that the disk is persistently full. */
  #doubtUntilMs = Number.NEGATIVE_INFINITY;
  #isStuck = false;
  #indexAtMs = Number.NEGATIVE_INFINITY;

  constructor(core: Core) {
    this.#core = core;
  }

  get isFull(): boolean {
    return this.#isFull;
  }

  /** Whether batches are refused again and again. What other servers have may then never arrive. */
  get isStuck(): boolean {
    return this.#isStuck && this.#core.nowMs < this.#doubtUntilMs;
  }

  /** Whether the next batch has to wait. */
  get isResting(): boolean {
    return this.#isFull && this.#core.nowMs < this.#retryAtMs;
  }

  /**
   * The next batch to write, if there is one: what has changed, or a probe.
   *
   * @param prepare adds to the batch what needs an idle store
   */
  nextBatch(prepare: () => void): Batch | undefined {
    if (this.isResting) return undefined;
    const probe = this.#probe();
    if (probe !== undefined) return probe;
    prepare();
    // That may have begun an install.
    this.tickIndexes();
    const { state, formatLimit } = this.#core;
    const batch = state.seal(formatLimit.format);
    return batch !== undefined && this.#isFull ? { ...batch, reserve: true } : batch;
  }

  /** Sets what the prefix indexes may write. Called while no batch is in flight. */
  tickIndexes(): void {
    const { state, phase, nowMs } = this.#core;
    const isTight = this.#isFull || nowMs < this.#indexAtMs;
    const mode = phase === "serving" ? "active" : "passive";
    state.indexes.tick(isTight ? "frugal" : mode, wallMs(this.#core));
  }

  /** A batch was refused, and its changes are lost. */
  refused(): void {
    const { nowMs, outbox, tuning } = this.#core;
    this.#retryAtMs = nowMs + RETRY_MS;
    this.#isStuck = nowMs < this.#doubtUntilMs;
    // By then, a pull that was refused has been tried again.
    this.#doubtUntilMs = nowMs + tuning.pullTimeoutMs + PROBE_MS;
    // A probe needs little room, so it proves nothing while other batches are refused.
    if (this.#isStuck) this.#probeAtMs = this.#doubtUntilMs;
    else if (!this.#isFull) this.#probeAtMs = this.#retryAtMs;
    if (this.#isFull) return;
    this.#isFull = true;
    outbox.note("warn", "the disk is full: updates fail, reads go on");
  }

  /**
   * A survey is running in place of a transfer, so the lack of refusals says nothing about the
   * disk.
   */
  stillFull(): void {
    if (!this.#isFull) return;
    this.#doubtUntilMs = this.#core.nowMs + this.#core.tuning.pullTimeoutMs + PROBE_MS;
    this.#probeAtMs = this.#doubtUntilMs;
  }

  /** When there is something to do next. */
  wakeAtMs(): number {
    if (!this.#isFull) return Number.POSITIVE_INFINITY;
    return this.isResting ? this.#retryAtMs : Math.max(this.#probeAtMs, this.#core.nowMs);
  }

  #probe(): Batch | undefined {
    const { nowMs, state } = this.#core;
    if (!this.#isFull || nowMs < this.#probeAtMs) return undefined;
    this.#probeAtMs = nowMs + PROBE_MS;
    return state.probe(() => {
      this.#isFull = false;
      this.#indexAtMs = nowMs + INDEX_PAUSE_MS;
      this.#core.outbox.note("info", "the disk has room again");
    });
  }
}
