/** Answers a worker's looks: finds out where a log ends, and reports it when the worker has read that far. */
import { setTimeout as delay } from "node:timers/promises";
import { nuid } from "@nats-io/transport-node";
import { repeat } from "./attempts.js";
import { LogRewoundError } from "./errors.js";
import { LeaderWatch } from "./leader-watch.js";
import { append } from "./log-writer.js";
import { entrySubject, parseDescription } from "./names.js";
import type { StreamMessage } from "./puller.js";
import type { Reader } from "./reader.js";
import type { Log, LogSetup } from "./site-log.js";

const RETRY_MS = 100;
/** How often the log's clock is read. */
const CLOCK_MS = 60_000;
const CLOCK_SAMPLES = 3;

export class Looker {
  readonly #setup: LogSetup;
  readonly #own: Log;
  readonly #leader = new LeaderWatch();
  #markId = "";
  #markedMs = Number.NEGATIVE_INFINITY;
  /** What to add to our clock for the log's, measured several times. */
  #epochs: number[] = [];
  #isClosed = false;

  constructor(setup: LogSetup) {
    this.#setup = setup;
    this.#own = setup.logs[0] as Log;
  }

  async look(log: Log, reader: Reader, isRough = false): Promise<void> {
    const { nats, put, failed } = this.#setup;
    const { site } = log;
    try {
      const askedMs = performance.now();
      const { state, cluster, config } = await repeat(() => nats.manager.streams.info(log.stream));
      let last = state.last_seq;
      // The log was created again, and may be longer than the one before.
      if (parseDescription(config.description)?.site !== site)
        return failed(new LogRewoundError(log.stream, reader.passed, last));
      if (log === this.#own) {
        const isSteady = isRough || this.#leader.isSteady(cluster, askedMs);
        if (!isSteady || askedMs - this.#markedMs > CLOCK_MS) last = await this.#mark(reader);
      }
      await reader.reach(last);
      if (this.#isClosed) return;
      put({ type: "looked", site, last: reader.passed, first: state.first_seq, passed: true });
    } catch {
      await delay(RETRY_MS);
      if (!this.#isClosed) await this.look(log, reader, isRough);
    }
  }

  /** The log's time is never ahead of its leader's, because a message takes some time to come back. The fastest was the closest. */
  takeMark({ id, timeMs }: StreamMessage): void {
    if (id !== this.#markId) return;
    const { now, put } = this.#setup;
    this.#epochs = [...this.#epochs, timeMs - now()].slice(-CLOCK_SAMPLES);
    put({ type: "epoch", epochMs: Math.floor(Math.max(...this.#epochs)) });
  }

  close(): void {
    this.#isClosed = true;
  }

  /** Appends a message that changes nothing. Its way back to this worker shows the time of the log. @returns its sequence */
  async #mark({ passed }: Reader): Promise<number> {
    const { nats, range, parts, failed } = this.#setup;
    const subject = entrySubject(this.#own.name, range.first, parts, "m");
    this.#markId = `mark ${nuid.next()}`;
    this.#markedMs = performance.now();
    for (;;) {
      const message = { subject, id: this.#markId, data: new Uint8Array() };
      const outcome = await append(nats, message, () =>
        this.#isClosed ? 0 : Number.POSITIVE_INFINITY,
      );
      if (outcome.isAppended) {
        if (outcome.isNew && outcome.sequence <= passed)
          failed(new LogRewoundError(this.#own.stream, passed, outcome.sequence));
        return outcome.sequence;
      }
      if (this.#isClosed) throw new Error(outcome.message);
      await delay(RETRY_MS);
    }
  }
}
