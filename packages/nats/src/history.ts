/**
 * Makes sure that a log still has the entries that a worker has passed. No consumer outlasts a
 * restore of NATS, so a check before each new consumer is enough. It appends nothing.
 *
 * @see SPEC.md S-11
 */
import type { StreamInfo } from "@nats-io/jetstream";
import { millis } from "@nats-io/transport-node";
import { isLost } from "@vclock/replica/internal";
import { sequenceOf, type Stamp } from "@vclock/replica/site";
import { LogRewoundError } from "./errors.js";
import { logSubjects, parseDescription, streamOf } from "./names.js";
import { Puller } from "./puller.js";
import { dropsEntries, unlimit } from "./retention.js";
import { isClosed, recordedEnd } from "./retire/closed-copy.js";
import type { Log, LogSetup } from "./log-options.js";

/**
 * How long a log must stay too short, under a leader with a majority, before its entries count as
 * lost. A deposed or newly elected leader may lack the newest entries, but not for this long.
 */
const SHORT_MS = 5_000;
const HEARD_MS = 2_000;

export class History {
  /** The newest entry that the reader has passed. */
  newest: Stamp;
  /** False while the log is being checked: append nothing then. */
  isChecked = false;
  readonly #setup: LogSetup;
  readonly #log: Log;
  /** The store's bookmarks that the reader has not passed yet. */
  #stored: readonly Stamp[];
  #shortSinceMs = Number.POSITIVE_INFINITY;

  constructor(setup: LogSetup, log: Log) {
    const { site } = log;
    this.#setup = setup;
    this.#log = log;
    this.#stored = setup.stamps?.filter((bookmark) => bookmark.site === site) ?? [];
    this.newest = { site, sequence: sequenceOf(setup.clock.get(site)), timeMs: undefined };
  }

  /** Everything up to an entry was passed. */
  pass(sequence: number, timeMs: number | undefined): void {
    const { newest } = this;
    if (sequence < newest.sequence || (sequence === newest.sequence && newest.timeMs)) return;
    this.newest = { site: this.#log.site, sequence, timeMs };
    this.#stored = this.#stored.filter((bookmark) => bookmark.sequence > sequence);
  }

  /**
   * Checks the sequence number of a newly appended entry. If it was passed before, the log was
   * rewound.
   * @param before the newest entry that was passed when it was sent
   */
  appended(sequence: number, before: Stamp): void {
    if (sequence > before.sequence) return;
    this.#setup.failed(new LogRewoundError(this.#log.stream, before.sequence, sequence - 1));
  }

  /**
   * Checks that the log still has the entries that the worker has passed.
   *
   * @returns the sequence after which to continue reading. Later entries that a consumer has
   *   skipped may have been replaced
   * @throws {LogRewoundError} if entries are lost. After any other error, check again
   */
  async check(): Promise<number> {
    const { site, stream } = this.#log;
    this.isChecked = false;
    const info = await this.#setup.nats.manager.streams.info(stream).catch((error: unknown) => {
      // The next answer may be that of a new leader.
      this.#shortSinceMs = Number.POSITIVE_INFINITY;
      throw error;
    });
    const { last_seq: end, first_seq: first } = info.state;
    if (parseDescription(info.config.description)?.site !== site)
      throw new LogRewoundError(stream, this.newest.sequence, end);
    if (dropsEntries(info)) await unlimit(this.#setup.nats.manager, info);
    const isCopy = stream !== streamOf(this.#log.name);
    const isGrowing = isCopy && recordedEnd(info.config) === undefined;
    // The last entries of a lost site were appended to each copy anew, so their times differ.
    const hasTimes = !isCopy || !isClosed(info.config);
    for (const bookmark of [this.newest, ...this.#stored]) {
      const { sequence, timeMs } = bookmark;
      // A copy that was restored catches up by itself.
      if (sequence > end && isGrowing) continue;
      if (sequence > end && !this.#staysShort(info)) throw new Error(`${stream} is behind`);
      const isThere = hasTimes && timeMs !== undefined && sequence >= first && sequence <= end;
      const foundMs = isThere ? await this.#timeOf(sequence) : undefined;
      if (isLost(bookmark, end, foundMs)) throw new LogRewoundError(stream, sequence, end);
    }
    this.#shortSinceMs = Number.POSITIVE_INFINITY;
    this.isChecked = true;
    return this.newest.sequence;
  }

  #staysShort({ cluster, config }: StreamInfo): boolean {
    const heard = cluster?.replicas?.filter(
      ({ active }) => active > 0 && millis(active) < HEARD_MS,
    );
    const isLed = Boolean(cluster?.leader) && 2 * ((heard?.length ?? 0) + 1) > config.num_replicas;
    const nowMs = performance.now();
    this.#shortSinceMs = isLed ? Math.min(this.#shortSinceMs, nowMs) : Number.POSITIVE_INFINITY;
    return config.num_replicas === 1 || nowMs - this.#shortSinceMs > SHORT_MS;
  }

  /**
   * Uses a consumer, which also works while the log has no leader.
   * @returns `undefined` if the entry was removed
   */
  async #timeOf(sequence: number): Promise<number | undefined> {
    const { stream, name } = this.#log;
    let found: { readonly timeMs: number | undefined } | undefined;
    const take = (at: number, timeMs?: number): void => {
      if (at < sequence && timeMs !== undefined) return;
      if (at >= sequence) found ??= { timeMs: at === sequence ? timeMs : undefined };
      puller.close();
    };
    const puller = await Puller.open({
      nats: this.#setup.nats,
      stream,
      filters: [logSubjects(name)],
      after: sequence - 1,
      message: (message) => take(message.sequence, message.timeMs),
      reached: take,
      probed: () => undefined,
    });
    puller.flow(false);
    await puller.ended;
    if (found === undefined) throw new Error(`a server lacks entry ${sequence} of ${stream}`);
    return found.timeMs;
  }
}
