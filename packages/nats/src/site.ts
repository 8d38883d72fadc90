/** A program's connection to a site. */
import { type NodeId, VersionVector } from "@vclock/clock";
import { counterAfter } from "@vclock/replica/site";
import { createInbox } from "@nats-io/transport-node";
import { type Attempts, attemptsWithin, isNoStream, repeat } from "./attempts.js";
import { compareClocks } from "./compare-clocks.js";
import { type Nats, natsAt, type NatsOptions, openNats } from "./connection.js";
import { copiedBy, sitesIn } from "./copies.js";
import { NatsRefusedError, type NatsUnavailableError, SiteMissingError } from "./errors.js";
import { healthOf, type SiteHealth } from "./health.js";
import {
  checkName,
  checkSamePatterns,
  type Description,
  parseDescription,
  rollCallSubject,
  streamOf,
} from "./names.js";
import { Requests } from "./requests.js";
import { guardLogs, type Retention } from "./retention.js";
import type { Log, LogOptions } from "./log-options.js";
import { isClosed } from "./retire/closed-copy.js";
import { SiteLog } from "./site-log.js";
import { Snapshots } from "./snapshots.js";
import { refusing } from "./storage.js";
import type { Warning } from "./warnings.js";

export interface SiteOptions extends NatsOptions {
  /** The name of the site. */
  readonly site: string;
  /** The name of the program, for operators of NATS. */
  readonly name?: string | undefined;
  /** For how long NATS may be out of reach, or elect leaders, in milliseconds. Default 60,000. */
  readonly waitMs?: number | undefined;
  /** Called once, with the error of the last attempt, if that takes more than two seconds. */
  readonly onWait?: ((error: NatsUnavailableError) => void) | undefined;
  /** Ends the wait. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Connects to a site that `initSite` has created. A connection that is lost later is retried
 * forever.
 *
 * @throws {NatsUnavailableError}, {NatsRefusedError}
 * @throws {SiteMissingError}
 */
export async function connectSite(options: SiteOptions): Promise<Site> {
  const name = checkName(options.site);
  const attempt = attemptsWithin(options);
  const nats = await attempt(() => openNats(options, options.name ?? "vclock"));
  try {
    return await Site.find(nats, name, attempt);
  } catch (error) {
    await nats.connection.close();
    throw error;
  }
}

export class Site {
  readonly name: string;
  /**
   * The site's id: its name and random bits. A site whose log was created again has another one.
   */
  readonly id: NodeId;
  readonly parts: number;
  /** The keys that start with the same match of a pattern are in one part. Absent if none. */
  readonly patterns: readonly string[] | undefined;
  /** The site's own log, then the copies of others'. */
  readonly logs: readonly Log[];
  /** Requests to the other workers, and from them. */
  readonly requests: Requests;
  /** Copies of workers' stores, from which new workers begin. */
  readonly snapshots: Snapshots;
  /** Called when the connection to NATS is interrupted, and when it is back. */
  onConnection: ((isConnected: boolean) => void) | undefined;
  /** Called when another worker compares its clock, which it does before it serves. */
  onWorker: ((id: string) => void) | undefined;
  readonly #nats: Nats;
  /** A dot of each cluster that has moved into this site, or into one that it copies. */
  readonly #origins: VersionVector;
  readonly #open = new Set<SiteLog>();
  #isConnected = true;

  private constructor(
    nats: Nats,
    name: string,
    logs: readonly Log[],
    { parts, patterns }: Description,
    origins: VersionVector,
  ) {
    this.#origins = origins;
    this.#nats = nats;
    this.name = name;
    this.id = (logs[0] as Log).site;
    this.parts = parts;
    this.patterns = patterns;
    this.logs = logs;
    this.requests = new Requests(nats, name, parts);
    this.snapshots = new Snapshots(nats, this.id);
    void this.#watch();
  }

  /** @internal */
  static async find(nats: Nats, name: string, attempt: Attempts): Promise<Site> {
    const { streams } = nats.manager;
    const read = async (stream: string) => {
      const { config } = await attempt(() => streams.info(stream));
      return parseDescription(config.description);
    };
    const own = await read(streamOf(name)).catch((error: unknown) => {
      if (isMissing(error)) return undefined;
      throw error;
    });
    if (own === undefined) {
      const sites = await sitesIn(nats.manager).catch(() => []);
      const hint = "create the site first";
      throw new SiteMissingError(`site ${name} has no log yet`, { hint, sites });
    }
    const logs: Log[] = [{ site: own.site, name, stream: streamOf(name) }];
    let origins = originOf(own);
    for (const copied of await copiedBy(name, nats.manager, attempt)) {
      const stream = streamOf(copied, name);
      const other = await read(stream);
      if (other === undefined) continue;
      checkSamePatterns({ name: copied, ...other }, { name, ...own });
      logs.push({ site: other.site, name: copied, stream });
      origins = origins.merge(originOf(other));
    }
    return new Site(nats, name, logs, own, origins);
  }

  /**
   * Starts to read the logs for a worker.
   *
   * @throws {LogTrimmedError} if a log no longer has what the worker needs next. Start it from a
   *   newer snapshot
   * @throws {LogRewoundError} if a log has lost entries that the worker has
   */
  async open(options: LogOptions): Promise<SiteLog> {
    const log = await SiteLog.open({
      ...options,
      nats: this.#nats,
      logs: this.logs,
      parts: this.parts,
    });
    this.#open.add(log);
    return log;
  }

  /**
   * Removes the entries that all snapshots and all other sites have. Call it at the start, and
   * after each snapshot.
   */
  async guardLogs(): Promise<Retention> {
    return guardLogs(this.#nats, this.logs, this.parts, () => this.snapshots.list());
  }

  /**
   * What was removed from the logs, or came before them. A store or a snapshot can only continue if
   * its clock covers this.
   */
  async trimmed(): Promise<VersionVector> {
    const firsts = this.logs.map(async ({ site, stream }) => {
      const { state } = await repeat(() => this.#nats.manager.streams.info(stream));
      return [site, counterAfter(Math.max(0, state.first_seq - 1))] as const;
    });
    const removed = (await Promise.all(firsts)).filter(([, counter]) => counter > 0);
    return this.#origins.merge(VersionVector.of(removed));
  }

  /** The snapshots of the site that writes a log. Requests fail if that site cannot be reached. */
  async snapshotsOf({ site, name, stream }: Log): Promise<Pick<Snapshots, "list" | "load">> {
    const { config } = await this.#nats.manager.streams.info(stream);
    // Snapshots of a retired site may have entries after the end of its log.
    if (site !== this.id && isClosed(config))
      throw new SiteMissingError(`site ${name} was retired`);
    const nats = await natsAt(this.#nats, config.mirror?.external?.api);
    return new Snapshots(nats, site, (once) => once());
  }

  /** What operators should know of NATS. Resolves within seconds, even if NATS does not answer. */
  health(): Promise<SiteHealth> {
    return healthOf(this.#nats, this.logs);
  }

  /**
   * The warning that NATS has no room for the entries of this process, as of now. `health` knows
   * only the limits that NATS shows.
   */
  get refusal(): Warning | undefined {
    const why = [...this.#open].find((log) => log.whyFull)?.whyFull;
    return why !== undefined && this.#isConnected ? refusing(why) : undefined;
  }

  /**
   * Takes part in the roll call of the site's workers.
   *
   * @param describe what this worker answers when one of them asks
   * @param hear takes the answers of all workers, also of this one
   * @returns a function that asks them, unless the connection is interrupted
   */
  rollCall(describe: () => Uint8Array, hear: (answer: Uint8Array) => void): () => void {
    const { connection } = this.#nats;
    const subject = rollCallSubject(this.name);
    const inbox = createInbox();
    connection.subscribe(inbox, {
      callback: (error, { data }) => {
        // Without data, it is the notice of NATS that no worker listens.
        if (error === null && data.length > 0) hear(data);
      },
    });
    connection.subscribe(subject, {
      callback: (error, { reply }) => {
        if (error === null && reply !== undefined) connection.publish(reply, describe());
      },
    });
    return () => {
      if (this.#isConnected) connection.publish(subject, "", { reply: inbox });
    };
  }

  /**
   * Takes part in surveys, in which one worker asks all a question.
   *
   * @returns a function that asks them. It resolves to the answers, this worker's included, when
   *   `count` have arrived or the time is over
   */
  survey(
    answer: (question: Uint8Array) => Uint8Array,
  ): (question: Uint8Array, until: { count: number; timeoutMs: number }) => Promise<Uint8Array[]> {
    const { connection } = this.#nats;
    const subject = `${rollCallSubject(this.name)}.survey`;
    connection.subscribe(subject, {
      callback: (error, { data, reply }) => {
        if (error === null && reply !== undefined) connection.publish(reply, answer(data));
      },
    });
    return async (question, { count, timeoutMs }) => {
      const answers: Uint8Array[] = [];
      if (!this.#isConnected) return answers;
      const until = { strategy: "count", maxMessages: count, maxWait: timeoutMs } as const;
      for await (const { data } of await connection.requestMany(subject, question, until))
        answers.push(data);
      return answers;
    };
  }

  /**
   * Takes part in comparing the wall clocks of the site's workers, and that of its log.
   *
   * @param id of this worker; no other has it
   * @returns a function that asks all clocks, and resolves when their replies are over. `hear`
   *   takes each time, with the id of its worker, or without one for the log. NATS 2.9 gives no
   *   time
   */
  compareClocks(
    id: string,
  ): (hear: (timeMs: number, worker: string | undefined) => void) => Promise<void> {
    const ask = compareClocks(this.#nats, this.name, id, (worker) => this.onWorker?.(worker));
    return (hear) => (this.#isConnected ? ask(hear) : Promise.resolve());
  }

  async close(): Promise<void> {
    this.#isConnected = false;
    for (const log of this.#open) log.close();
    await this.#nats.connection.close();
  }

  async #watch(): Promise<void> {
    for await (const { type } of this.#nats.connection.status()) {
      if (type === "disconnect") this.#setConnected(false);
      if (type !== "reconnect") continue;
      this.#setConnected(true);
      for (const log of this.#open) log.restart();
    }
  }

  #setConnected(isConnected: boolean): void {
    if (this.#isConnected === isConnected) return;
    this.#isConnected = isConnected;
    this.onConnection?.(isConnected);
  }
}

function originOf({ origin }: Description): VersionVector {
  return VersionVector.of(origin === undefined ? [] : [[origin.node, origin.counter]]);
}

function isMissing(error: unknown): boolean {
  return error instanceof NatsRefusedError && isNoStream(error.cause);
}
