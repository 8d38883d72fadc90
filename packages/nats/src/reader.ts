/**
 * Reads a stream in order, from a sequence on, as long as it is open. Lost connections, servers and
 * consumers only delay it, and it never skips a message silently.
 *
 * A consumer passes over removed messages just as over those that its filter keeps out. So after a
 * jump in the sequences, the reader of a log holds messages back until it knows that the log still
 * had everything in between.
 */
import { setTimeout as delay } from "node:timers/promises";
import { repeat } from "./attempts.js";
import type { Nats } from "./connection.js";
import { LogRewoundError, LogTrimmedError } from "./errors.js";
import { Puller, type StreamMessage } from "./puller.js";

export interface ReaderOptions {
  readonly nats: Nats;
  readonly stream: string;
  /** See `PullerOptions`. */
  readonly filters: readonly string[];
  /** The sequence after which to begin; if it is left out, with the oldest message. */
  readonly after?: number;
  /**
   * Called before each new consumer.
   * @returns the sequence after which it begins: none later was given to `take`
   */
  readonly resume?: () => Promise<number>;
  /**
   * For a log, with `resume`: the filter that lets everything in, and whether it is a copy, which
   * may be appended to after a gap.
   */
  readonly log?: { readonly subjects: string; readonly isCopy: boolean };
  /** Takes each message, in order. */
  readonly take: (message: StreamMessage) => void;
  /** The reader has ended, because the stream no longer has the next messages. */
  readonly failed: (error: LogTrimmedError | LogRewoundError) => void;
}

interface Goal {
  readonly sequence: number;
  readonly resolve: () => void;
}

/** For how long an entry is certainly in its log. */
export const ENTRY_STAYS_MS = 2_000;
/** How long to wait at first for a reader that gets nothing. */
export const STALL_MS = 2_000;
const RETRY_MS = 100;
const HELD_MAX = 1_024;

export class Reader {
  readonly #options: ReaderOptions;
  /** Everything up to here has arrived, or the filter keeps it out. */
  #received: number;
  /** There is no gap up to here. */
  #checked: number;
  #passed: number;
  /** The log ended here a moment ago, so no later entry can be removed until that time. */
  #young = { after: 0, untilMs: 0 };
  #isChecking = false;
  /** The log has gaps in its middle, and only a consumer without a filter shows where. */
  #isUnfiltered = false;
  /** What is paused or not checked yet: messages, and sequences up to which there are no others. */
  #held: (StreamMessage | number)[] = [];
  #goals: Goal[] = [];
  #puller: Puller | undefined;
  #isPaused = false;
  #isClosed = false;

  private constructor(options: ReaderOptions) {
    this.#options = options;
    this.#received = options.after ?? 0;
    this.#checked = this.#received;
    this.#passed = this.#received;
  }

  /** @throws {LogTrimmedError} */
  static async open(options: ReaderOptions): Promise<Reader> {
    const reader = new Reader(options);
    await reader.#open();
    void reader.#run();
    return reader;
  }

  /** Every message up to this sequence that the filter lets in was given to `take`. */
  get passed(): number {
    return this.#passed;
  }

  /** Resolves when `passed` is at least `sequence`. Never, if the reader is closed before. */
  reach(sequence: number): Promise<void> {
    return new Promise((resolve) => {
      this.#goals.push({ sequence, resolve });
      this.#settle();
      this.#seek();
    });
  }

  /** While the reader is paused, `take` is not called. */
  pause(isPaused: boolean): void {
    if (this.#isPaused === isPaused) return;
    this.#isPaused = isPaused;
    this.#drain();
  }

  /** Starts again at the same place, with a new consumer. For a connection that was interrupted. */
  restart(): void {
    this.#puller?.close();
  }

  close(): void {
    this.#isClosed = true;
    this.#puller?.close();
  }

  async #run(): Promise<void> {
    while (!this.#isClosed) {
      await this.#puller?.ended;
      this.#puller = undefined;
      try {
        if (!this.#isClosed) await this.#open();
      } catch (error) {
        if (error instanceof LogTrimmedError || error instanceof LogRewoundError) this.#fail(error);
        else await delay(RETRY_MS);
      }
    }
  }

  async #open(): Promise<void> {
    const { nats, stream, filters, log } = this.#options;
    const isUnfiltered = this.#isUnfiltered;
    const receive = (item: StreamMessage | number): void => {
      if (isUnfiltered === this.#isUnfiltered) this.#receive(item);
    };
    const options = {
      nats,
      stream,
      filters: isUnfiltered && log ? [log.subjects] : filters,
      message: receive,
      reached: receive,
      probed: () => this.#seek(),
    };
    const puller = await repeat(async () => {
      await this.#resume();
      return Puller.open({ ...options, after: this.#received });
    });
    if (this.#isClosed || isUnfiltered !== this.#isUnfiltered) return puller.close();
    if (this.#options.after === undefined && this.#received === 0)
      this.#passed = this.#checked = this.#received = puller.began;
    if (puller.began > this.#received) {
      puller.close();
      throw new LogTrimmedError(stream, this.#received + 1, puller.began + 1);
    }
    this.#puller = puller;
    this.#drain();
    this.#seek();
  }

  async #resume(): Promise<void> {
    const { resume } = this.#options;
    if (resume === undefined) return;
    this.#held = [];
    this.#passed = this.#checked = this.#received = await resume();
  }

  #receive(item: StreamMessage | number): void {
    const sequence = sequenceOf(item);
    // A consumer on a server that lags behind begins earlier than it should.
    if (sequence > this.#received) {
      const next = typeof item === "number" ? item + 1 : sequence;
      const isJump = next > this.#received + 1;
      if (isJump && this.#isUnfiltered)
        return this.#fail(new LogTrimmedError(this.#options.stream, this.#received + 1, next));
      if (!isJump && this.#checked === this.#received) this.#checked = sequence;
      this.#received = sequence;
      this.#held.push(item);
      void this.#check();
      this.#drain();
    }
    this.#seek();
  }

  /** Makes sure that the jumps in what has arrived are no gaps. */
  async #check(): Promise<void> {
    const { nats, stream, log } = this.#options;
    const { after, untilMs } = this.#young;
    const askedMs = performance.now();
    if (!log || (this.#checked >= after && askedMs < untilMs)) this.#checked = this.#received;
    if (this.#checked === this.#received || this.#isChecking || this.#isClosed) return;
    const [received, held] = [this.#received, this.#held];
    this.#isChecking = true;
    const info = await nats.manager.streams.info(stream).catch(() => delay(RETRY_MS));
    this.#isChecking = false;
    // The reader may have resumed meanwhile, further back.
    if (info && held === this.#held && this.#checked < received) {
      const { first_seq: first, last_seq: last, num_deleted: deleted } = info.state;
      if (first > this.#checked + 1)
        return this.#fail(new LogTrimmedError(stream, this.#checked + 1, first));
      this.#isUnfiltered = deleted > 0;
      if (this.#isUnfiltered) return this.restart();
      this.#checked = received;
      if (!log?.isCopy && askedMs >= untilMs)
        this.#young = { after: last, untilMs: askedMs + ENTRY_STAYS_MS / 2 };
    }
    void this.#check();
    this.#drain();
  }

  #fail(error: LogTrimmedError | LogRewoundError): void {
    if (this.#isClosed) return;
    this.close();
    this.#options.failed(error);
  }

  #drain(): void {
    while (!this.#isPaused && sequenceOf(this.#held[0] ?? Infinity) <= this.#checked) {
      const item = this.#held.shift() as StreamMessage | number;
      if (typeof item !== "number") this.#options.take(item);
      this.#passed = sequenceOf(item);
    }
    if (!this.#isClosed) this.#puller?.flow(this.#isPaused || this.#held.length > HELD_MAX);
    this.#settle();
  }

  #settle(): void {
    if (this.#goals.length === 0) return;
    const isReached = ({ sequence }: Goal): boolean => sequence <= this.#passed;
    const reached = this.#goals.filter(isReached);
    this.#goals = this.#goals.filter((goal) => !isReached(goal));
    for (const { resolve } of reached) resolve();
  }

  /**
   * If nothing shows that a goal is reached, asks how far the consumer is. While messages are to
   * come, they show it.
   */
  #seek(): void {
    const isShort = this.#goals.some(({ sequence }) => sequence > this.#received);
    if (isShort && this.#puller?.pending === 0) this.#puller.probe();
  }
}

function sequenceOf(item: StreamMessage | number): number {
  return typeof item === "number" ? item : item.sequence;
}

/**
 * Waits as long as the reader advances. If it does not, its consumer may be on a server that is cut
 * off, and is replaced.
 */
export async function reaches(reader: Reader, sequence: number, stallMs: number): Promise<boolean> {
  let { passed } = reader;
  let timer: NodeJS.Timeout | undefined;
  await new Promise<void>((resolve) => {
    const check = (): void => (reader.passed > passed ? void (passed = reader.passed) : resolve());
    timer = setInterval(check, stallMs).unref();
    void reader.reach(sequence).then(resolve);
  });
  clearInterval(timer);
  if (reader.passed < sequence) reader.restart();
  return reader.passed >= sequence;
}
