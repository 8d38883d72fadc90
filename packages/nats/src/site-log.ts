/** The logs of a site, as one worker uses them. */
import type { NodeId } from "@vclock/clock";
import { decodeLogEntry, encodeLogEntry } from "@vclock/protocol";
import type { LogCommand } from "@vclock/replica/site";
import { LogTrimmedError, LogUnreadableError } from "./errors.js";
import { History } from "./history.js";
import type { Log, LogSetup } from "./log-options.js";
import { LogWriter } from "./log-writer.js";
import { LogEndProbe } from "./log-end-probe.js";
import { batchSubject, entrySubject, filtersOf, rangeOfSubject } from "./names.js";
import type { StreamMessage } from "./puller.js";
import { Reader } from "./reader.js";

export class SiteLog {
  readonly #setup: LogSetup;
  readonly #own: Log;
  readonly #readers = new Map<NodeId, Reader>();
  readonly #probes = new Map<NodeId, LogEndProbe>();
  /** The history of the site's own log. */
  readonly #history: History;
  readonly #writer: LogWriter;
  #isClosed = false;

  private constructor(setup: LogSetup) {
    this.#setup = {
      ...setup,
      put: (input) => (this.#isClosed ? undefined : setup.put(input)),
      failed: (error) => {
        if (this.#isClosed) return;
        this.close();
        setup.failed(error);
      },
    };
    this.#own = setup.logs[0] as Log;
    this.#history = new History(this.#setup, this.#own);
    this.#writer = new LogWriter(setup.nats, this.#history);
  }

  /**
   * @throws {LogTrimmedError} if a log no longer has what the worker needs next
   * @throws {LogRewoundError}
   * @internal
   */
  static async open(setup: LogSetup): Promise<SiteLog> {
    const log = new SiteLog(setup);
    try {
      await Promise.all(setup.logs.map((each) => log.#read(each)));
    } catch (error) {
      log.close();
      throw error;
    }
    return log;
  }

  /** Carries out what the replica asks of the logs. */
  send(commands: readonly LogCommand[]): void {
    for (const command of commands) {
      if (command.type === "publish") void this.#publish(command);
      else void this.#probes.get(command.site)?.check(command.isRough);
    }
  }

  /** Pauses reading the logs of these sites, and resumes all others. */
  pause(sites: readonly NodeId[]): void {
    for (const [site, reader] of this.#readers) reader.pause(sites.includes(site));
  }

  /** How far each log was read. */
  get passed(): ReadonlyMap<NodeId, number> {
    return new Map([...this.#readers].map(([site, { passed }]) => [site, passed]));
  }

  /** @internal */
  get whyFull(): string | undefined {
    return this.#writer.whyFull;
  }

  /** Reads on with new consumers, because the connection was interrupted. */
  restart(): void {
    for (const reader of this.#readers.values()) reader.restart();
  }

  close(): void {
    this.#isClosed = true;
    for (const reader of this.#readers.values()) reader.close();
  }

  async #read(log: Log): Promise<void> {
    const { nats, range, parts, failed } = this.#setup;
    const isCopy = log !== this.#own;
    const history = isCopy ? new History(this.#setup, log) : this.#history;
    const stalled = isCopy ? this.#setup.stalled : undefined;
    const reader = await Reader.open({
      nats,
      stream: log.stream,
      filters: filtersOf(log.name, range, parts),
      after: history.newest.sequence,
      resume: () => history.check(),
      take: (message) => {
        history.pass(message.sequence, message.timeMs);
        this.#take(log, message);
      },
      isLog: true,
      failed: (error) =>
        stalled && error instanceof LogTrimmedError ? stalled(error) : failed(error),
    }).catch((error: unknown) => {
      if (stalled === undefined || !(error instanceof LogTrimmedError)) throw error;
      stalled(error);
    });
    if (reader === undefined) return;
    this.#readers.set(log.site, reader);
    const writer = isCopy ? undefined : this.#writer;
    const isClosed = (): boolean => this.#isClosed;
    this.#probes.set(
      log.site,
      new LogEndProbe({ ...this.#setup, log, reader, history, writer, isClosed }),
    );
    if (this.#isClosed) reader.close();
  }

  #take({ site, stream }: Log, message: StreamMessage): void {
    const { subject, sequence, id, data, timeMs } = message;
    const { range, put, failed } = this.#setup;
    const { first, last } = rangeOfSubject(subject);
    if (subject.endsWith(".m") || last < range.first || first > range.last) return;
    try {
      put({ type: "entry", site, sequence, timeMs, id, entry: decodeLogEntry(data) });
    } catch (cause) {
      const text = `entry ${sequence} of ${stream} cannot be read`;
      const hint = "check that this worker has the newest version of the site's workers";
      failed(new LogUnreadableError(text, { cause, hint }));
    }
  }

  async #publish({
    id,
    part,
    lastPart,
    entry,
    untilMs,
  }: Extract<LogCommand, { type: "publish" }>): Promise<void> {
    const { now, parts, put } = this.#setup;
    const subject =
      lastPart === undefined
        ? entrySubject(this.#own.name, part, parts, "k")
        : batchSubject(this.#own.name, { first: part, last: lastPart }, parts);
    const message = { subject, id, data: encodeLogEntry(entry) };
    const outcome = await this.#writer.append(message, () =>
      this.#isClosed ? 0 : untilMs - now(),
    );
    if (outcome.isAppended) return;
    const { isAppended: _, ...refusal } = outcome;
    put({ type: "notPublished", id, ...refusal });
  }
}
