/**
 * Saves snapshots of a worker's store: new workers start with them, and the logs can then remove
 * old entries.
 */
import type { Retention, Site } from "@vclock/nats";
import { DamagedValueError } from "@vclock/replica";
import { inspectCut } from "@vclock/replica/inspect";
import { hasChangesIn } from "@vclock/replica/internal";
import type { PartRange } from "@vclock/replica/site";
import type { OpenedStore } from "../incarnation/data-dir.js";
import { messageOf } from "../errors/errors.js";
import type { LoopOutput } from "../incarnation/loop.js";

export interface SnapshotSaverParts {
  readonly site: Pick<Site, "snapshots" | "guardLogs" | "trimmed">;
  readonly range: PartRange;
  readonly store: OpenedStore;
  /** How old the newest snapshot may become. */
  readonly everyMs: number;
  readonly output: Pick<LoopOutput, "note">;
  /** A value of the store is damaged, so it cannot be copied. */
  readonly damaged: (error: DamagedValueError) => void;
}

/**
 * How many checks to make within `everyMs`. If several workers have the same parts, the first to
 * find the snapshot old saves one for all.
 */
const LOOKS = 6;
/**
 * A conservative rate of saving a snapshot. It limits the size that a stopping worker attempts in
 * its grace period.
 */
const BYTES_PER_MS = 20_000;

/** Start it when the worker has caught up: an older state must not replace a snapshot. */
export class SnapshotSaver {
  /** Whether the logs remove old entries, and why not. `undefined` before the first check. */
  retention: Retention | undefined;
  readonly #parts: SnapshotSaverParts;
  #timer: NodeJS.Timeout | undefined;
  #saving: Promise<void> = Promise.resolve();
  /** The deadline for saving, by `performance.now()`. Infinite until the worker stops. */
  #untilMs = Number.POSITIVE_INFINITY;

  constructor(parts: SnapshotSaverParts) {
    this.#parts = parts;
  }

  /** Saves a snapshot at once if the logs need one, and then from time to time. */
  start(): void {
    this.#saving = this.#work(Number.POSITIVE_INFINITY);
  }

  /** Saves a snapshot, however new the last one is. */
  saveNow(): void {
    this.#enqueue(() => this.#look(0));
  }

  /** Trims the logs, and stops NATS from doing so by age. */
  async guard(): Promise<void> {
    try {
      this.retention = await this.#parts.site.guardLogs();
    } catch (error) {
      if (this.#untilMs !== Number.POSITIVE_INFINITY) return;
      const fields = { reason: messageOf(error) };
      this.#parts.output.note({ level: "warn", event: "trimming failed", fields });
    }
  }

  /**
   * Saves a last snapshot before the worker stops, if there is something to save and the time
   * suffices.
   */
  async finish(graceMs: number): Promise<void> {
    await this.#end(graceMs);
    await this.#look(this.#parts.everyMs / LOOKS, graceMs * BYTES_PER_MS);
  }

  /** Resolves when the store is not used any more. */
  async stop(): Promise<void> {
    await this.#end(0);
  }

  /** Runs one task after the other, unless the worker stops. */
  #enqueue(task: () => Promise<void>): void {
    const run = () => (this.#untilMs === Number.POSITIVE_INFINITY ? task() : undefined);
    this.#saving = this.#saving.then(run);
  }

  async #work(ageMs: number): Promise<void> {
    const { everyMs } = this.#parts;
    await this.#look(ageMs);
    if (this.#untilMs !== Number.POSITIVE_INFINITY) return;
    const next = (): void => this.#enqueue(() => this.#work(everyMs));
    const pauseMs = (everyMs / LOOKS) * (0.5 + Math.random());
    void this.guard().then(() => (this.#timer = setTimeout(next, pauseMs).unref()));
  }

  async #end(graceMs: number): Promise<void> {
    clearTimeout(this.#timer);
    this.#untilMs = performance.now() + graceMs;
    await this.#saving;
  }

  /** @param ageMs the age from which on a snapshot is old */
  async #look(ageMs: number, bytesMax = Number.POSITIVE_INFINITY): Promise<void> {
    const { site, range, store, output } = this.#parts;
    try {
      const all = await site.snapshots.list();
      const newest = all.find(({ first, last }) => first <= range.first && last >= range.last);
      const { savedMs = 0, bytes = 0 } = newest ?? {};
      const trimmed = await site.trimmed();
      const clock = inspectCut(store)?.clock;
      const isOld =
        Date.now() - savedMs >= ageMs || (trimmed.size > 0 && !newest?.clock?.dominates(trimmed));
      // Saves only if the logs still have all entries after the store's clock. Otherwise an
      // unusable snapshot could replace a usable one.
      if (store.copyData !== undefined && clock?.dominates(trimmed) && isOld && bytes <= bytesMax) {
        const beganMs = performance.now();
        // Carries over the range of skipped entries, so that a stopped worker that has those
        // updates is still refused after this snapshot replaces the older ones.
        const { skippedFrom: from, skippedTo: to = newest?.clock } = newest ?? {};
        const lacks = from && to && !hasChangesIn(store, range, { from, to });
        const skipped = lacks ? { skippedFrom: from, skippedTo: to } : {};
        await site.snapshots.save({ ...range, clock, ...skipped }, this.#pieces(store.copyData()));
        const ms = Math.round(performance.now() - beganMs);
        output.note({ level: "info", event: "snapshot saved", fields: { ms } });
      }
    } catch (error) {
      if (performance.now() > this.#untilMs) return;
      if (error instanceof DamagedValueError && this.#untilMs === Number.POSITIVE_INFINITY)
        this.#parts.damaged(error);
      const fields = { reason: messageOf(error) };
      output.note({ level: "warn", event: "snapshot failed", fields });
    }
  }

  async *#pieces(copy: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void> {
    for await (const piece of copy) {
      if (performance.now() > this.#untilMs) throw new Error("the worker stops");
      yield piece;
    }
  }
}
