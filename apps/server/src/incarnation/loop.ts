/**
 * Drives one replica: collects inputs, steps once per turn of the event loop, and carries out the
 * effects in order.
 *
 * All inputs of one turn share a step, and so a batch and one write per socket.
 */
// Not the globals: a test's fake timers would drop a step, and the loop would wait for it for ever.
import { clearImmediate, setImmediate } from "node:timers";
import type { ReadReply, ReadRequest, ServerStatus } from "@vclock/protocol";
import {
  StoreError,
  StoreFullError,
  type Batch,
  type Effects,
  type End,
  type Envelope,
  type Input,
  type Note,
  type Reply,
  type Store,
} from "@vclock/replica";
import type { IndexCounts, WallTime } from "@vclock/replica/internal";
import type { NodeId } from "@vclock/clock";
import { formatNote } from "./formats.js";
import type { BatchOutcome, Metrics } from "../telemetry/metrics/metrics.js";

/** Takes the inputs from clients, peers and the dashboard. */
export interface Front {
  put(input: Input): void;
  /** Answers a read at once. `undefined`: pass it on with `put`. */
  readNow(request: ReadRequest): ReadReply | undefined;
  /** The expected size of the reply to a read; 0 if unknown. */
  valueBytes(key: string): number;
}

/** The inputs that the loop itself generates. */
type LoopInput = Extract<Input, { readonly type: "tick" | "durable" | "storeFull" | "epoch" }>;

/** What the loop needs of a replica that takes the inputs `I`. */
export interface Steppable<I = Input> {
  readonly node: NodeId;
  readonly usage: ReadonlyMap<string, number>;
  /** Optional, because the published types of the replicas leave it out. */
  readonly indexCounts?: IndexCounts | undefined;
  step(nowMs: number, inputs: readonly (I | LoopInput)[]): Effects;
  status(nowMs: number): ServerStatus;
  valueBytes(key: string): number;
  readNow(nowMs: number, request: ReadRequest): ReadReply | undefined;
}

/** Receives a loop's effects. Must not step the replica. */
export interface LoopOutput {
  /** Called after each step, before its messages and replies are sent. */
  stepped(effects: Effects): void;
  /** All messages of a step, in order. */
  messages(envelopes: readonly Envelope[]): void;
  reply(reply: Reply): void;
  note(note: Note): void;
  /** The replica has ended; the loop takes no further input. */
  end(end: End): void;
  /** An unexpected error. The loop takes no further input, and the process should end. */
  failed(error: unknown): void;
}

export interface LoopParts<I = Input> {
  readonly replica: Steppable<I>;
  readonly store: Store & { readonly format?: number };
  readonly now: () => number;
  /**
   * Read for each step and each read, since it can jump at any time. `undefined`: not known yet.
   */
  readonly wall?: () => WallTime | undefined;
  readonly metrics: Metrics;
  readonly output: LoopOutput;
  /** Called for each batch. Throws if the store's folder was deleted. */
  readonly checkFolder?: () => void;
  /** Whether the process only runs this server. If so, a disk write may block the event loop. */
  readonly ownsProcess?: boolean;
  /** Whether the store must keep its layout, because the replica's format limit may still fall. */
  readonly keepsLayout?: () => boolean;
}

/** The longest sleep, in milliseconds: what a Node timer can hold. */
const SLEEP_MAX_MS = 2 ** 31 - 1;

/**
 * The replica is not notified of smaller changes of the wall clock: two clocks cannot be read at
 * the same instant.
 */
const WALL_GRAIN_MS = 20;

/**
 * The puts of a batch with one update: its container, its entry in the index, the clock, and an
 * expiry.
 */
const LONE_PUTS_MAX = 4;

export class Loop<I extends { readonly type: string } = Input> {
  readonly #parts: LoopParts<I>;
  #inputs: (I | LoopInput)[] = [];
  #turn: NodeJS.Immediate | undefined;
  #alarm: NodeJS.Timeout | undefined;
  #alarmAt = Number.POSITIVE_INFINITY;
  #wakeAtMs = Number.POSITIVE_INFINITY;
  #halted = false;
  #writing: Promise<void> | undefined;
  #writingSince: number | undefined;
  /** How many requests have arrived since the last batch began. */
  #requests = 0;
  /**
   * Whether the last batch had only one update. Under load, some batches do, but seldom two in a
   * row.
   */
  #wasLone = true;
  #wall = { epochMs: Number.NEGATIVE_INFINITY, leadMs: 0, stampLeadMs: 0 };
  /** Whether `#wall` has changed since the replica last received it. */
  #isWallNew = false;

  constructor(parts: LoopParts<I>) {
    this.#parts = parts;
  }

  /** Takes the first step. */
  start(): void {
    this.put({ type: "tick" });
  }

  /**
   * Queues an input for the step at the end of this turn of the event loop. Dropped once the loop
   * has halted.
   */
  put(input: I | LoopInput): void {
    if (this.#halted) return;
    this.#inputs.push(input);
    if (input.type === "request") this.#requests++;
    this.#turn ??= setImmediate(this.#step);
  }

  status(): ServerStatus {
    return this.#parts.replica.status(this.#parts.now());
  }

  /** How many bytes each user has on disk here. Empty without an access file. */
  get usage(): ReadonlyMap<string, number> {
    return this.#parts.replica.usage;
  }

  get indexCounts(): IndexCounts | undefined {
    return this.#parts.replica.indexCounts;
  }

  /** The size of the reply to a read. 0 if unknown; the read itself then reports why. */
  valueBytes(key: string): number {
    if (this.#halted) return 0;
    try {
      return this.#parts.replica.valueBytes(key);
    } catch (error) {
      if (error instanceof StoreError) return 0;
      throw error;
    }
  }

  /** Answers a read without a step. `undefined`: it needs one. */
  readNow(request: ReadRequest): ReadReply | undefined {
    if (this.#halted) return undefined;
    this.#requests++;
    try {
      const nowMs = this.#readClocks();
      return this.#isWallNew ? undefined : this.#parts.replica.readNow(nowMs, request);
    } catch (error) {
      this.#fail(error);
      return undefined;
    }
  }

  /** How long the batch in flight has been at the store, in milliseconds; 0 when none is. */
  get writingMs(): number {
    return this.#writingSince === undefined ? 0 : performance.now() - this.#writingSince;
  }

  /**
   * Takes no further step, and resolves when no batch is in flight: the store may be closed then.
   */
  async halt(): Promise<void> {
    this.#halted = true;
    this.#inputs = [];
    clearImmediate(this.#turn);
    clearTimeout(this.#alarm);
    await this.#writing;
  }

  readonly #step = (): void => {
    this.#turn = undefined;
    if (this.#halted) return;
    const inputs = this.#inputs;
    this.#inputs = [];
    try {
      const nowMs = this.#readClocks();
      if (this.#isWallNew) inputs.unshift({ type: "epoch", ...this.#wall });
      this.#isWallNew = false;
      this.#carryOut(this.#parts.replica.step(nowMs, inputs));
      this.#parts.metrics.step(inputs.length);
    } catch (error) {
      this.#fail(error);
    }
  };

  /**
   * Notes for the next step if the wall clock has changed.
   * @returns the time of the server's own clock
   */
  #readClocks(): number {
    const nowMs = this.#parts.now();
    const wall = this.#parts.wall?.();
    if (wall === undefined) return nowMs;
    const { timeMs, leadMs, stampLeadMs } = wall;
    const reported = this.#wall;
    const hasJumped = differ(timeMs - nowMs, reported.epochMs);
    if (
      !hasJumped &&
      !differ(leadMs, reported.leadMs) &&
      !differ(stampLeadMs, reported.stampLeadMs)
    )
      return nowMs;
    this.#wall = { epochMs: hasJumped ? timeMs - nowMs : reported.epochMs, leadMs, stampLeadMs };
    this.#isWallNew = true;
    return nowMs;
  }

  #carryOut(effects: Effects): void {
    const { output } = this.#parts;
    if (effects.batch !== undefined) {
      const isAlone = effects.messages.length + effects.replies.length === 0;
      this.#writing = this.#write(this.#marked(effects.batch), isAlone);
      // Checking after the write has begun is safe: the batch becomes durable only in a later step.
      this.#parts.checkFolder?.();
    }
    output.stepped(effects);
    if (effects.messages.length > 0) output.messages(effects.messages);
    for (const reply of effects.replies) output.reply(reply);
    for (const note of effects.notes) output.note(note);
    if (effects.end === undefined) {
      this.#wakeAt(effects.wakeAtMs);
    } else {
      void this.halt();
      output.end(effects.end);
    }
  }

  /**
   * Lets the store block for a lone update. On a busy server, other requests would have to wait
   * meanwhile.
   */
  #marked(batch: Batch): Batch {
    const isLone = this.#requests <= 1 && batch.puts.length <= LONE_PUTS_MAX;
    const isIdle = isLone && this.#wasLone;
    this.#requests = 0;
    this.#wasLone = isLone;
    if (!isIdle || this.#parts.ownsProcess !== true) return batch;
    return {
      puts: batch.puts,
      deletes: batch.deletes,
      reserve: batch.reserve === true,
      mayBlock: true,
      formatLimit: batch.formatLimit,
    };
  }

  /**
   * Never rejects: a full disk becomes an input of the replica, and any other error ends the loop.
   *
   * @param isAlone whether the batch's step sends nothing. Otherwise its messages and replies are
   *   sent before the write starts
   */
  async #write(batch: Batch, isAlone: boolean): Promise<void> {
    const { store, metrics, keepsLayout } = this.#parts;
    const since = performance.now();
    this.#writingSince = since;
    const { format } = store;
    let outcome: BatchOutcome = "durable";
    try {
      // Yields, so that the step's messages and replies are written to the sockets first.
      if (!isAlone) await Promise.resolve();
      await store.write(keepsLayout?.() === true ? { ...batch, formatLimit: undefined } : batch);
    } catch (error) {
      outcome = error instanceof StoreFullError ? "full" : "failed";
      if (outcome === "failed") this.#fail(error);
    }
    if (store.format !== format) this.#parts.output.note(formatNote(format, store.format));
    const seconds = (performance.now() - since) / 1_000;
    this.#writingSince = undefined;
    if (outcome !== "failed") this.put({ type: outcome === "full" ? "storeFull" : "durable" });
    metrics.batch(outcome, batch.puts.length + batch.deletes.length, seconds);
  }

  #fail(error: unknown): void {
    if (this.#halted) return;
    void this.halt();
    this.#parts.output.failed(error);
  }

  /**
   * Moves the timer only if the new time is earlier. A timer that fires early sets the next one.
   */
  #wakeAt(atMs: number): void {
    this.#wakeAtMs = atMs;
    if (this.#alarm !== undefined && this.#alarmAt <= atMs) return;
    clearTimeout(this.#alarm);
    this.#alarm = undefined;
    if (atMs === Number.POSITIVE_INFINITY) return;
    this.#alarmAt = atMs;
    // At least a millisecond, so that a replica that wants to run at once leaves time for the
    // sockets.
    const sleepMs = Math.min(SLEEP_MAX_MS, Math.max(1, atMs - this.#parts.now()));
    this.#alarm = setTimeout(() => this.#ring(), sleepMs);
  }

  #ring(): void {
    this.#alarm = undefined;
    if (this.#parts.now() >= this.#wakeAtMs) this.put({ type: "tick" });
    else this.#wakeAt(this.#wakeAtMs);
  }
}

function differ(aMs: number, bMs: number): boolean {
  return Math.abs(aMs - bMs) > WALL_GRAIN_MS;
}
