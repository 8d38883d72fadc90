/**
 * Answers a worker's position checks: finds out where a log ends, and reports it when the
 * worker has read that far.
 *
 * A server that says where the log ends may have been replaced as its leader without knowing it. So
 * a check that must not miss anything appends a mark, a message that changes nothing: a majority
 * acknowledges it, behind all that was acknowledged before. A mark has no id, because the
 * acknowledgement of a duplicate proves nothing.
 *
 * @see SPEC.md S-6
 */
import { setTimeout as delay } from "node:timers/promises";
import type { StreamInfo } from "@nats-io/jetstream";
import { hasLeader } from "./attempts.js";
import { batchBytesMax, takes } from "./features.js";
import type { History } from "./history.js";
import type { LogWriter, Outcome } from "./log-writer.js";
import { entrySubject } from "./names.js";
import { reaches, type Reader, STALL_MS } from "./reader.js";
import { recordedEnd } from "./retire/closed-copy.js";
import { dropsEntries } from "./retention.js";
import type { Log, LogSetup } from "./log-options.js";

const RETRY_MS = 100;
const MARK_MS = 2_000;
const STALL_MS_MAX = 600_000;
/** How often the log's clock is read. */
const CLOCK_MS = 60_000;
const CLOCK_SAMPLES = 3;

export interface LogEndProbeSetup extends LogSetup {
  readonly log: Log;
  readonly reader: Reader;
  readonly history: History;
  /**
   * `undefined` for the copy of another site's log, for which any server's answer is good enough.
   */
  readonly writer: LogWriter | undefined;
  readonly isClosed: () => boolean;
}

export class LogEndProbe {
  readonly #setup: LogEndProbeSetup;
  /** The first sequence of the log, as last reported. */
  #first = 1;
  #clockDueMs = Number.NEGATIVE_INFINITY;
  /** Recent samples of the offset from this worker's clock to the log's. */
  #epochs: number[] = [];

  constructor(setup: LogEndProbeSetup) {
    this.#setup = setup;
  }

  async check(isRough = false): Promise<void> {
    const { log, reader, history, writer, put, isClosed } = this.#setup;
    const { site } = log;
    const isFresh = writer !== undefined && !isRough;
    for (let stallMs = STALL_MS, isRetry = false; !isClosed(); isRetry = true) {
      if (isRetry) await delay(RETRY_MS);
      const isClockDue = writer !== undefined && performance.now() >= this.#clockDueMs;
      const askedMs = this.#setup.now();
      const info = isFresh && !isRetry && !isClockDue ? undefined : await this.#ask();
      const mark = isFresh || (isClockDue && hasLeader(info)) ? await this.#mark() : undefined;
      if (isFresh && mark?.isAppended === false && mark.detail !== undefined)
        return put({ type: "notLooked", site, detail: mark.detail, message: mark.message });
      const last = mark?.isAppended ? mark.sequence : isFresh ? undefined : info?.state.last_seq;
      if (last === undefined) continue;
      const isReached = await reaches(reader, last, stallMs);
      if (!isReached) stallMs = Math.min(2 * stallMs, STALL_MS_MAX);
      // While the history is being checked, the answer may come from a rewound log.
      if (!isReached || !history.isChecked) continue;
      const isEnd = info?.state.last_seq === last && info.state.messages > 0;
      history.pass(last, isEnd ? Date.parse(info.state.last_ts) : undefined);
      const { sequence, timeMs } = history.newest;
      if (isClockDue && mark?.isAppended) this.#clockDueMs = performance.now() + CLOCK_MS;
      // If no mark can be appended, uses the timestamp of the server's answer instead.
      if (isClockDue)
        this.#setClock(mark?.isAppended ? timeMs : Date.parse(info?.ts ?? ""), askedMs);
      return put({
        type: "looked",
        site,
        last: sequence,
        timeMs,
        first: this.#first,
        passed: true,
      });
    }
  }

  /** @returns `undefined` if no server answers */
  async #ask(): Promise<StreamInfo | undefined> {
    const { nats, log, reader, history, writer, put } = this.#setup;
    const { sequence } = history.newest;
    const info = await nats.manager.streams.info(log.stream).catch(() => undefined);
    writer?.noteLeaderless(info !== undefined && !hasLeader(info));
    this.#first = info?.state.first_seq ?? this.#first;
    // A new consumer makes the reader check the log.
    if (info !== undefined && dropsEntries(info)) reader.restart();
    const last = info && recordedEnd(info.config);
    if (last !== undefined) put({ type: "ended", site: log.site, last });
    if (writer === undefined || info === undefined) return info;
    if (info.state.last_seq < sequence) reader.restart();
    put({ type: "batches", bytesMax: batchBytesMax(nats, info.config) });
    put({ type: "stamps", isOn: takes("stamps", info.config) });
    return info;
  }

  async #mark(): Promise<Outcome | undefined> {
    const { log, range, parts, writer, isClosed } = this.#setup;
    const subject = entrySubject(log.name, range.first, parts, "m");
    const untilMs = performance.now() + MARK_MS;
    const leftMs = (): number => (isClosed() ? 0 : untilMs - performance.now());
    return writer?.append({ subject, data: new Uint8Array() }, leftMs);
  }

  /**
   * Estimates the offset of the log's clock. Each sample is too low by the time that its reply
   * took, so the highest is the best. Samples that are impossibly high are dropped: the leader's
   * clock was set back.
   */
  #setClock(timeMs: number | undefined, askedMs: number): void {
    const { now, put } = this.#setup;
    if (!timeMs) return;
    const possible = this.#epochs.filter((epochMs) => epochMs <= timeMs - askedMs);
    this.#epochs = [...possible, timeMs - now()].slice(-CLOCK_SAMPLES);
    put({ type: "epoch", epochMs: Math.floor(Math.max(...this.#epochs)) });
  }
}
