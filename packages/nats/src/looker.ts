/**
 * Answers a worker's looks: finds out where a log ends, and reports it when the worker has read that far.
 *
 * A server that says where the log ends may have been replaced as its leader without knowing it. So a look that must not miss anything
 * appends a mark, a message that changes nothing: a majority acknowledges it, behind all that was acknowledged before. A mark has no id,
 * because the acknowledgement of a duplicate proves nothing.
 *
 * @see SPEC.md S-6
 */
import { setTimeout as delay } from "node:timers/promises";
import type { StreamInfo } from "@nats-io/jetstream";
import { batchBytesMax } from "./batches.js";
import type { History } from "./history.js";
import type { LogWriter, Outcome } from "./log-writer.js";
import { entrySubject } from "./names.js";
import type { StreamMessage } from "./puller.js";
import type { Reader } from "./reader.js";
import type { Log, LogSetup } from "./site-log.js";

const RETRY_MS = 100;
const MARK_MS = 2_000;
/** How long a look first waits for a reader that gets nothing. */
const STALL_MS = 2_000;
const STALL_MS_MAX = 600_000;
/** How often the log's clock is read. */
const CLOCK_MS = 60_000;
const CLOCK_SAMPLES = 3;

export class Looker {
  readonly #setup: LogSetup;
  readonly #own: Log;
  readonly #writer: LogWriter;
  /** Where the site's own log began when it was last asked. */
  #first = 1;
  #clockDueMs = Number.NEGATIVE_INFINITY;
  /** What to add to our clock for the log's: by the newest mark, and measured several times. */
  #epochMs = 0;
  #epochs: number[] = [];
  #isClosed = false;

  constructor(setup: LogSetup, writer: LogWriter) {
    this.#setup = setup;
    this.#own = setup.logs[0] as Log;
    this.#writer = writer;
  }

  async look(log: Log, reader: Reader, history: History, isRough = false): Promise<void> {
    const { site } = log;
    const isFresh = log === this.#own && !isRough;
    for (let stallMs = STALL_MS, isRetry = false; !this.#isClosed; isRetry = true) {
      if (isRetry) await delay(RETRY_MS);
      const isClockDue = log === this.#own && performance.now() >= this.#clockDueMs;
      const info =
        isFresh && !isRetry && !isClockDue ? undefined : await this.#ask(log, reader, history);
      const mark = isFresh || (isClockDue && hasLeader(info)) ? await this.#mark() : undefined;
      if (isFresh && mark?.isAppended === false && mark.detail !== undefined)
        return this.#put({ type: "notLooked", site, detail: mark.detail, message: mark.message });
      const last = mark?.isAppended ? mark.sequence : isFresh ? undefined : info?.state.last_seq;
      if (last === undefined) continue;
      if (!(await reaches(reader, last, stallMs))) {
        stallMs = Math.min(2 * stallMs, STALL_MS_MAX);
        continue;
      }
      // The answer may be that of a rewound log.
      if (!history.isChecked) continue;
      const isEnd = info?.state.last_seq === last && info.state.messages > 0;
      history.pass(last, isEnd ? Date.parse(info.state.last_ts) : undefined);
      if (isClockDue) this.#setClock(mark?.isAppended === true, info);
      const first = info?.state.first_seq ?? this.#first;
      const { sequence, timeMs } = history.newest;
      return this.#put({ type: "looked", site, last: sequence, timeMs, first, passed: true });
    }
  }

  /** A mark of the site's own log has come back. */
  takeMark({ timeMs }: StreamMessage): void {
    this.#epochMs = timeMs - this.#setup.now();
  }

  close(): void {
    this.#isClosed = true;
  }

  /** @returns `undefined` if no server answers */
  async #ask(log: Log, reader: Reader, { newest }: History): Promise<StreamInfo | undefined> {
    const { nats } = this.#setup;
    const info = await nats.manager.streams.info(log.stream).catch(() => undefined);
    if (log !== this.#own) return info;
    // A new consumer makes the reader check the log.
    if (info !== undefined && info.state.last_seq < newest.sequence) reader.restart();
    this.#first = info?.state.first_seq ?? this.#first;
    if (info) this.#put({ type: "batches", bytesMax: batchBytesMax(nats, info.config) });
    this.#writer.noteLeaderless(info !== undefined && !hasLeader(info));
    return info;
  }

  #mark(): Promise<Outcome> {
    const { range, parts } = this.#setup;
    const subject = entrySubject(this.#own.name, range.first, parts, "m");
    const untilMs = performance.now() + MARK_MS;
    const leftMs = (): number => (this.#isClosed ? 0 : untilMs - performance.now());
    return this.#writer.append({ subject, data: new Uint8Array() }, leftMs);
  }

  /**
   * The log's time is never ahead of its leader's, because a message takes some time to come back. The fastest was the closest. While
   * the log takes no marks, the time of a server's answer has to do, which NATS 2.9 leaves out.
   */
  #setClock(isMarked: boolean, info: StreamInfo | undefined): void {
    if (isMarked) this.#clockDueMs = performance.now() + CLOCK_MS;
    const epochMs = isMarked ? this.#epochMs : Date.parse(info?.ts ?? "") - this.#setup.now();
    if (Number.isNaN(epochMs)) return;
    this.#epochs = [...this.#epochs, epochMs].slice(-CLOCK_SAMPLES);
    this.#put({ type: "epoch", epochMs: Math.floor(Math.max(...this.#epochs)) });
  }

  #put(input: Parameters<LogSetup["put"]>[0]): void {
    if (!this.#isClosed) this.#setup.put(input);
  }
}

function hasLeader(info: StreamInfo | undefined): boolean {
  return info !== undefined && (info.cluster === undefined || Boolean(info.cluster.leader));
}

/** Waits as long as the reader advances. If it does not, its consumer may be on a server that is cut off, and is replaced. */
async function reaches(reader: Reader, sequence: number, stallMs: number): Promise<boolean> {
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
