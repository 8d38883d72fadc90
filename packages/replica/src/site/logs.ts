/**
 * Applies the entries of all logs in causal order. An entry that depends on another log waits for
 * it, and so does the rest of its own log.
 *
 * A worker gets only the entries of its parts. When it knows that nothing is left for them up to
 * some entry, its clock covers that entry, too.
 *
 * @see SPEC.md S-3
 */
import { type NodeId, VersionVector } from "@vclock/clock";
import { assert } from "../assert.js";
import { nameOfNode } from "../config.js";
import { type Applied, applyEntry, type EntryInput } from "./apply-entry.js";
import type { SiteCore } from "./core.js";
import type { LogInput } from "./io.js";
import { Log } from "./log.js";
import { PositionChecks } from "./position-checks.js";
import type { Parts } from "./parts.js";
import { counterAfter, dotOfChange, sequenceOf } from "./sequence.js";
import { storedStamps } from "./bookmarks.js";

/** Gets back what this worker has published. */
export interface Publisher {
  /** An entry is about to be applied. @returns whether a client waits for it */
  arrived(input: EntryInput): boolean;
  applied(input: EntryInput, outcome: readonly Applied[]): void;
}

export class Logs {
  readonly positionChecks: PositionChecks;
  readonly #core: SiteCore;
  readonly #parts: Parts;
  readonly #publisher: Publisher;
  readonly #logs: ReadonlyMap<NodeId, Log>;

  constructor(core: SiteCore, parts: Parts, publisher: Publisher) {
    this.#core = core;
    this.#parts = parts;
    this.#publisher = publisher;
    const { state, site, nowMs } = core;
    const bookmarks = storedStamps(core.store);
    const newLog = (id: NodeId): Log =>
      new Log(id, sequenceOf(state.open.clock.get(id)), nowMs, bookmarks);
    this.#logs = new Map(site.logs.map((id) => [id, newLog(id)]));
    this.positionChecks = new PositionChecks(core, site.logs);
  }

  get all(): readonly Log[] {
    return [...this.#logs.values()];
  }

  get(site: NodeId): Log | undefined {
    return this.#logs.get(site);
  }

  entry(input: EntryInput): void {
    this.#known(input.site).push(input, this.#core.nowMs);
  }

  looked(input: Extract<LogInput, { readonly type: "looked" }>): void {
    const { site, last, timeMs, first, passed } = input;
    const { outbox, nowMs } = this.#core;
    const log = this.#known(site);
    const before = log.lastBefore(first);
    if (before !== undefined) {
      const reason = `the log ${site} starts with entry ${first}, but this worker has only those up to ${before}`;
      const gap = VersionVector.of([[site, counterAfter(first - 1)]]);
      outbox.end = { type: "new-life", reason, gap };
      return;
    }
    log.looked(last, timeMs, passed, nowMs);
    this.positionChecks.answered(site, last);
  }

  /** A log gets no entry after `last`. @see SPEC.md S-17 */
  ended(site: NodeId, last: number): void {
    this.#known(site).counterMax = counterAfter(last);
  }

  /** Applies every entry that has all that it depends on. */
  advance(): void {
    const { state } = this.#core;
    let before: VersionVector;
    do {
      before = state.open.clock;
      for (const log of this.#logs.values()) this.#advance(log);
    } while (state.open.clock !== before);
    // Entries that the parts already had need no batch.
    this.durable();
  }

  /** Whether all entries have arrived that the logs had when they were first looked at. */
  get hasCaughtUp(): boolean {
    return this.all.every((log) => log.hasCaughtUp);
  }

  /** The logs that are to deliver nothing for now. */
  paused(): readonly NodeId[] {
    const paused = this.all.filter((log) => log.isPaused(this.#core.tuning));
    return paused.map(({ site }) => site);
  }

  /** Something waits until the clock covers this. */
  want(needed: VersionVector): void {
    const { clock } = this.#core.state.open;
    for (const [site, counter] of needed) {
      const isBlocked = this.#logs.get(site)?.next !== undefined;
      if (clock.get(site) < counter && !isBlocked) this.positionChecks.want(site);
    }
  }

  /** Checks the positions of the logs that something waits for. Called at the end of a step. */
  checkPositions(): void {
    for (const log of this.#logs.values()) {
      if (!log.hasCaughtUp) this.positionChecks.want(log.site);
      if (log.next !== undefined) this.want(this.lacks(log.next));
    }
    this.positionChecks.begin();
  }

  /** A batch is on disk. */
  durable(): void {
    const { clock } = this.#core.state.durable;
    for (const log of this.#logs.values()) log.durable(sequenceOf(clock.get(log.site)));
  }

  /** Batches were refused: their entries are applied again. */
  rolledBack(): void {
    for (const log of this.#logs.values()) log.rolledBack();
  }

  /**
   * What an entry depends on and is not here. Its own log needs no check, since it is read in
   * order.
   */
  lacks({ site, entry }: EntryInput): VersionVector {
    const { clock } = this.#core.state.open;
    return entry.deps.filter((node, counter) => {
      if (node === site || clock.get(node) >= counter) return false;
      const log = this.#logs.get(node);
      // If two sites are lost, the entries of one can depend on entries of the other that no
      // survivor has. They wait for all that is left of that log, and no longer.
      return log === undefined ? !this.#isGone(node, site) : clock.get(node) < log.counterMax;
    });
  }

  /**
   * Whether the missing entries of a log that this worker does not read will never arrive. That is
   * so if the log was once read here, or is a former log of this site or of the writer's.
   */
  #isGone(node: NodeId, writer: NodeId): boolean {
    const { state, site } = this.#core;
    const name = nameOfNode(node);
    const isFormer = name === nameOfNode(writer) || name === nameOfNode(site.site);
    return isFormer || state.open.clock.get(node) > 0;
  }

  #advance(log: Log): void {
    for (let next = log.next; next !== undefined; next = log.next) {
      const lacks = this.lacks(next);
      if (lacks.size > 0) {
        this.#reportHeld(log, next, lacks);
        this.#skipTo(log.site, next.sequence - 1);
        return;
      }
      this.#apply(next);
      this.#skipTo(log.site, next.sequence);
      log.applied();
    }
    this.#skipTo(log.site, log.passed);
  }

  #apply(input: EntryInput): void {
    const isOwn = this.#publisher.arrived(input);
    const outcome = applyEntry(this.#core, this.#parts, input, isOwn);
    if (isOwn) this.#publisher.applied(input, outcome);
  }

  #skipTo(site: NodeId, sequence: number): void {
    const { state } = this.#core;
    const counter = counterAfter(sequence);
    if (state.open.clock.get(site) < counter) state.skipTo(site, counter);
  }

  #reportHeld(log: Log, { sequence, entry }: EntryInput, lacks: VersionVector): void {
    if (log.heldAt === sequence) return;
    log.heldAt = sequence;
    const [change] = entry.changes;
    if (change === undefined) return;
    const dot = dotOfChange(log.site, sequence, 0);
    this.#core.outbox.event({ type: "held", key: change.key, dot, lacks });
  }

  #known(site: NodeId): Log {
    const log = this.#logs.get(site);
    assert(
      log !== undefined,
      () => `an input from the log ${site}, which this worker does not read`,
    );
    return log;
  }
}
