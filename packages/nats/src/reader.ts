/**
 * Reads a stream in order, from a sequence on, as long as it is open. Lost connections, servers and consumers only delay it, and it
 * never skips a message silently.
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
  /** Called before each new consumer. @returns the sequence after which it begins: none later was given to `take` */
  readonly resume?: () => Promise<number>;
  /** Takes each message, in order. */
  readonly take: (message: StreamMessage) => void;
  /** The reader has ended, because the stream no longer has the next messages. */
  readonly failed: (error: LogTrimmedError | LogRewoundError) => void;
}

interface Goal {
  readonly sequence: number;
  readonly resolve: () => void;
}

const RETRY_MS = 100;

export class Reader {
  readonly #options: ReaderOptions;
  /** Everything up to here has arrived, or the filter keeps it out. */
  #received: number;
  #passed: number;
  /** What arrived while the reader was paused: messages, and sequences up to which there are no others. */
  #held: (StreamMessage | number)[] = [];
  #goals: Goal[] = [];
  #puller: Puller | undefined;
  #isPaused = false;
  #isClosed = false;

  private constructor(options: ReaderOptions) {
    this.#options = options;
    this.#received = options.after ?? 0;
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
    this.#puller?.flow(isPaused);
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
        if (error instanceof LogTrimmedError || error instanceof LogRewoundError) {
          this.#isClosed = true;
          this.#options.failed(error);
        } else {
          await delay(RETRY_MS);
        }
      }
    }
  }

  async #open(): Promise<void> {
    const { nats, stream, filters } = this.#options;
    const options = {
      nats,
      stream,
      filters,
      message: (message: StreamMessage) => this.#receive(message.sequence, message),
      reached: (sequence: number) => this.#receive(sequence, sequence),
      probed: () => this.#seek(),
    };
    const puller = await repeat(async () => {
      await this.#resume();
      return Puller.open({ ...options, after: this.#received });
    });
    if (this.#options.after === undefined && this.#received === 0) this.#received = puller.began;
    if (puller.began > this.#received || this.#isClosed) puller.close();
    if (puller.began > this.#received) {
      throw new LogTrimmedError(stream, this.#received + 1, puller.began + 1);
    }
    this.#puller = puller;
    puller.flow(this.#isPaused);
    this.#seek();
  }

  async #resume(): Promise<void> {
    const { resume } = this.#options;
    if (resume === undefined) return;
    this.#held = [];
    this.#passed = this.#received = await resume();
  }

  #receive(sequence: number, item: StreamMessage | number): void {
    // A consumer on a server that lags behind begins earlier than it should.
    if (sequence > this.#received) {
      this.#received = sequence;
      this.#held.push(item);
      this.#drain();
    }
    this.#seek();
  }

  #drain(): void {
    while (!this.#isPaused && this.#held.length > 0) {
      const items = this.#held;
      this.#held = [];
      for (const item of items) {
        if (typeof item !== "number") this.#options.take(item);
        this.#passed = typeof item === "number" ? item : item.sequence;
      }
    }
    this.#settle();
  }

  #settle(): void {
    if (this.#goals.length === 0) return;
    const isReached = ({ sequence }: Goal): boolean => sequence <= this.#passed;
    const reached = this.#goals.filter(isReached);
    this.#goals = this.#goals.filter((goal) => !isReached(goal));
    for (const { resolve } of reached) resolve();
  }

  /** If nothing shows that a goal is reached, asks how far the consumer is. While messages are to come, they show it. */
  #seek(): void {
    const isShort = this.#goals.some(({ sequence }) => sequence > this.#received);
    if (isShort && this.#puller?.pending === 0) this.#puller.probe();
  }
}
