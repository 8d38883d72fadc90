/**
 * Decides which requests go into an entry. Requests wait while more are in flight than queued, and
 * then share one. So entries grow with the load, and a lone request never waits.
 *
 * @see SPEC.md S-10
 */
import type { VersionVector } from "@vclock/clock";
import { ENTRY_CHANGES_MAX, type LogChange } from "@vclock/protocol";
import { partOfKey } from "@vclock/protocol/internal";
import type { WaitingRequest } from "../../requests/waiting-request.js";
import { allows } from "../../state/format-limit.js";
import type { SiteCore } from "../core.js";
import { InFlight } from "./in-flight.js";

/** Requests wait no longer than this, so that a lost entry delays only its own requests. */
const HOLD_MS = 50;
/** Logs drop a repeated entry for two minutes. So nothing is repeated for longer than this. */
const PUBLISH_MS_MAX = 60_000;
const FENCE_MS = 10_000;
const SWEEP_MS = 1_000;
/** The most that msgpack adds to a change, or to the id in a dot. */
const FRAMING_BYTES = 32;

/** What a request changes. */
export interface Write {
  readonly waiting: WaitingRequest;
  readonly changes: readonly LogChange[];
  /** The clock when it was accepted. The clock may go back afterwards, if the disk is full. */
  readonly deps: VersionVector;
}

interface Sent {
  readonly writes: readonly Write[];
  readonly untilMs: number;
}

export class Batcher {
  /** The updates that are queued, or have not come back from the log. */
  readonly inFlight: InFlight = new InFlight();
  /** The largest batch that the log takes; 0 if it takes none. */
  bytesMax = 0;
  readonly #core: SiteCore;
  #queue: Write[] = [];
  /** By their ids, the entries that are not on disk here. */
  readonly #sent = new Map<string, Sent>();
  /** The ids of those that have not come back. */
  readonly #awaited = new Set<string>();
  /** How many requests the awaited entries have. */
  #awaitedWrites = 0;
  /** The parts whose fences have not come back. */
  readonly #unfenced = new Set<number>();
  /** The part of each fence in flight, by the fence's id. */
  readonly #fences = new Map<string, number>();
  #sentMs = 0;
  #sweptMs = 0;
  #lastId = 0;

  constructor(core: SiteCore) {
    this.#core = core;
    const { first, last } = core.site.parts;
    for (let part = first; part <= last; part++) this.#unfenced.add(part);
  }

  /** When queued requests leave at the latest. */
  get wakeAtMs(): number {
    return this.#queue.length === 0 ? Number.POSITIVE_INFINITY : this.#sentMs + HOLD_MS;
  }

  /**
   * Queues a request's changes for the log.
   *
   * @param id the entry's id, if other workers may publish the same entry. The request is then
   *   published at once, in an entry of its own
   */
  add(waiting: WaitingRequest, changes: readonly LogChange[], id?: string): void {
    const write = { waiting, changes, deps: this.#core.state.open.clock };
    if (id === undefined) this.#queue.push(write);
    else this.#publish([write], id);
    this.inFlight.count(changes, 1);
  }

  /** Publishes what is due. Called at the end of a step. */
  flush(): void {
    this.#sweep();
    const queue = this.#queue;
    if (queue.length === 0) return;
    const isBusy = queue.length < this.#awaitedWrites;
    const mayBatch = this.bytesMax > 0 && allows(this.#core.formatLimit, "batches");
    if (mayBatch && (isBusy || queue.length > 1)) this.#fence();
    const bytesMax = mayBatch && this.#unfenced.size === 0 ? this.bytesMax : 0;
    if (bytesMax > 0 && isBusy && this.#core.nowMs < this.wakeAtMs) return;
    this.#queue = [];
    for (const writes of split(queue, bytesMax)) this.#publish(writes);
  }

  /** The requests of an entry that this worker has published, in the order of its changes. */
  writesOf(id: string): readonly Write[] | undefined {
    return this.#sent.get(id)?.writes;
  }

  /** An entry has come back from the log. */
  arrived(id: string): void {
    const part = this.#fences.get(id);
    if (part !== undefined) this.#unfenced.delete(part);
    this.#land(id);
  }

  /** An entry is on disk, or was not published. */
  forget(id: string): void {
    this.#land(id);
    this.#sent.delete(id);
  }

  #land(id: string): void {
    this.#fences.delete(id);
    if (!this.#awaited.delete(id)) return;
    const writes = this.writesOf(id) ?? [];
    this.#awaitedWrites -= writes.length;
    for (const { changes } of writes) this.inFlight.count(changes, -1);
  }

  /**
   * Forgets the entries that have timed out. While the log cannot be read, they neither come back
   * nor fail.
   */
  #sweep(): void {
    const { nowMs } = this.#core;
    if (nowMs < this.#sweptMs + SWEEP_MS) return;
    this.#sweptMs = nowMs;
    for (const [id, { writes, untilMs }] of this.#sent)
      if (untilMs < nowMs && writes.every(({ waiting }) => waiting.done)) this.forget(id);
  }

  /**
   * A worker that does not know batches would miss them. So each part first gets an empty batch, a
   * _fence_, at which such a worker stops.
   */
  #fence(): void {
    if (this.#fences.size > 0) return;
    const { nowMs, state, commands } = this.#core;
    for (const part of this.#unfenced) {
      const id = this.#nextId();
      this.#fences.set(id, part);
      const entry = { type: "batch", deps: state.open.clock, changes: [] } as const;
      commands.push({ type: "publish", id, part, entry, untilMs: nowMs + FENCE_MS });
    }
  }

  #publish(writes: readonly Write[], id: string = this.#nextId()): void {
    const { nowMs, site, commands } = this.#core;
    const changes: LogChange[] = [];
    let { deps } = writes[0] as Write;
    let untilMs = 0;
    for (const write of writes) {
      changes.push(...write.changes);
      if (write.deps !== deps) deps = write.deps.merge(deps);
      untilMs = Math.max(untilMs, Math.min(write.waiting.deadlineMs, nowMs + PUBLISH_MS_MAX));
    }
    this.#sent.set(id, { writes, untilMs });
    this.#awaited.add(id);
    this.#awaitedWrites += writes.length;
    this.#sentMs = nowMs;
    const { first, last } = site.parts;
    const placed =
      writes.length === 1
        ? { part: partOfKey((changes[0] as LogChange).key, site.parts), entry: { deps, changes } }
        : { part: first, lastPart: last, entry: { type: "batch", deps, changes } as const };
    commands.push({ type: "publish", id, ...placed, untilMs });
  }

  #nextId(): string {
    return `${this.#core.config.run} ${++this.#lastId}`;
  }
}

/**
 * Cuts a queue into entries. A request that is too large for a batch is alone in its entry, so that
 * only this request can fail for it.
 */
function split(queue: readonly Write[], bytesMax: number): readonly (readonly Write[])[] {
  if (bytesMax === 0) return queue.map((write) => [write]);
  const entries: Write[][] = [];
  let writes = [] as Write[];
  let changes = 0;
  let bytes = Number.POSITIVE_INFINITY;
  for (const write of queue) {
    const own = bytesOf(write);
    changes += write.changes.length;
    bytes += own;
    if (changes > ENTRY_CHANGES_MAX || bytes > bytesMax) {
      writes = [];
      changes = write.changes.length;
      bytes = own;
      entries.push(writes);
    }
    writes.push(write);
  }
  return entries;
}

/** An upper bound on what a request adds to an encoded entry. A character has up to three bytes. */
function bytesOf({ changes, deps }: Write): number {
  let bytes = bytesOfClock(deps);
  for (const { key, value, context } of changes) {
    bytes += FRAMING_BYTES + 3 * key.length + (value?.bytes.length ?? 0);
    if (context === undefined) continue;
    bytes += bytesOfClock(context.cut);
    for (const { node } of context.dots) bytes += FRAMING_BYTES + 3 * node.length;
  }
  return bytes;
}

function bytesOfClock(clock: VersionVector): number {
  let bytes = 0;
  for (const [node] of clock) bytes += FRAMING_BYTES + 3 * node.length;
  return bytes;
}
