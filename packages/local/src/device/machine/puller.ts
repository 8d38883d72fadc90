/**
 * Keeps the cut current: runs one pull after the other, and decides what to do about a server that
 * lacks a part of it.
 *
 * @see SPEC.md D-5, D-10
 */
import { VersionVector } from "@vclock/clock";
import type { ChangesReply } from "@vclock/protocol";
import { FEW_PREFIXES_MAX, partOfKey, partOfPrefix, prefixesOf } from "@vclock/protocol/internal";
import { install } from "../cut/install.js";
import { Pull, type PullRequest } from "../cut/pull.js";
import { needsOtherWorker } from "../failure.js";
import { listActivePrefixes, sessionOf, timeOf, type Witness } from "../meta.js";
import { listLeftOut, listPaused } from "../paused.js";
import { refuse } from "../prefixes.js";
import type { Failure } from "../state.js";
import { isSteady } from "../timeline.js";
import type { Access } from "./access.js";
import type { Answer, Connection } from "../network/connection.js";
import { Backoff, type Core } from "../network/core.js";
import type { Now, Progress } from "../network/io.js";
import type { Connector } from "../network/connector.js";
import { MessageSizer } from "../network/message-sizer.js";
import { Downloads } from "./downloads.js";
import { PAGE_BYTES_MAX, type PageAnswer, Pages } from "./pages.js";
import type { Reach } from "./reach.js";
import { Stream } from "./stream.js";
import { isLive, isOtherCluster, type Survey, survey } from "./survey.js";
import { Timekeeper } from "./timekeeper.js";

/** How long a server may wait for a change. This is the heartbeat of an idle device. */
const WAIT_MS = 24_000;
/** How long a new server may take to catch up with the session. */
const CATCH_UP_MS = 2_500;
/** For this many timeouts, the device looks for a server that has its cut. */
const SEARCH_TIMEOUTS = 2;
/** For this many timeouts, servers that have nothing of the cut count as another cluster. */
const VISIT_TIMEOUTS = 20;
/** That wait starts over if the device has not reached such servers for this long. */
const VISIT_GAP_MS = 60_000;
/** How long a missing receipt proves a rollback. Servers keep a receipt for 90 days. */
const WITNESS_MS = 80 * 86_400_000;
/**
 * A cut with more keys is installed after a pause, so that the tab can run after the last reply.
 */
const LONG_INSTALL_KEYS = 20_000;

const BEHIND: Failure = {
  code: "VC_BEHIND",
  message: "The servers lack updates that this device has",
};

const OTHER_CLUSTER: Failure = {
  code: "VC_WRONG_CLUSTER",
  detail: "other-cluster",
  message: "The servers have none of this copy's data. They may be of another cluster",
};

/** A request in flight, and what was true when it left. */
interface Sent {
  readonly pull: Pull;
  readonly request: PullRequest;
  readonly connection: Connection;
  readonly now: Now;
  readonly ticket: number;
  readonly witness: Witness | undefined;
}

/**
 * Its states, and the fields that show them:
 *
 * - **Waiting:** there is no connection, `Access` or `Reach` is checking prefixes, or `#backoff`
 *   runs. A pull that has begun is kept, and continues at the next server.
 * - **Watching:** the cut is current, and `#watch` waits for changes. Its reply begins a pull.
 * - **Fetching:** `#pull` is incomplete, and `#pages` brings its next page. A pull also begins for
 *   a download that is ready, for a paused prefix that can be reached again, for a confirmed push
 *   that the cut lacks, and to _greet_: to ask for the device's receipts, on each new connection
 *   and after `want`.
 * - **Surveying:** `#doubt` is set, because the server lacks a part of the session. The device asks
 *   what a majority has. Then it fetches again, or leaves servers that seem to be another cluster.
 * - **Installing:** `#pull` is complete, and is being stored. Then the puller watches again. If
 *   another step has changed the cut, it starts over. If the new cut would go back, it tries other
 *   servers, and accepts that cut only when none can have more, or the search has timed out.
 *
 * `#isBusy` is set while it awaits a page, a survey or the storage. `#downloads` lists new
 * prefixes beside all this.
 */
export class Puller {
  /** The last ticket of {@link want} whose receipts have arrived. */
  answered = 0;
  /** The last ticket whose cut is installed. */
  installed = 0;
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #access: Access;
  readonly #reach: Reach;
  readonly #backoff: Backoff;
  readonly #timekeeper: Timekeeper;
  readonly #sizer = new MessageSizer(PAGE_BYTES_MAX);
  readonly #pages: Pages;
  readonly #downloads: Downloads;
  #error: Failure | undefined;
  #pull: Pull | undefined;
  #isBusy = false;
  /** The stream that waits for changes. */
  #watch: Stream | undefined;
  /**
   * Whether a pull has run since the watch began. In a site, that pull can have keys that are newer
   * than its clock, so a reply of the watch could take them back.
   */
  #isWatchOutdated = false;
  /** The connection on which the device has got all its receipts. */
  #greeted: Connection | undefined;
  /** The connection on which it has got the servers' time, or has given up. Pushes wait for it. */
  #tried: Connection | undefined;
  #ticket = 0;
  #wanted = VersionVector.empty;
  /** Why the server may lack a part of the session. */
  #doubt: "behind" | "lost" | undefined;
  /** Whether no server can have what the pull's server lacks. */
  #isFinal = false;
  #unfitSinceMs = Infinity;
  /** From when to when the device has met servers that have nothing of its cut. */
  #visit: { readonly sinceMs: number; readonly untilMs: number } | undefined;
  /** The number of connection failures at the last install. */
  #onlineAt: number | undefined;
  #hasInstalled = false;

  constructor(core: Core, connector: Connector, access: Access, reach: Reach) {
    this.#core = core;
    this.#connector = connector;
    this.#access = access;
    this.#reach = reach;
    this.#backoff = new Backoff(core);
    this.#timekeeper = new Timekeeper(core);
    this.#pages = new Pages(core, connector, this.#sizer);
    this.#downloads = new Downloads(core, connector, access, reach);
  }

  get error(): Failure | undefined {
    return this.#error ?? this.#downloads.error;
  }

  get isOnline(): boolean {
    return this.#onlineAt === this.#connector.faults;
  }

  get progress(): Progress | undefined {
    const running = [this.#downloads.current, this.#pull].filter((pull) => !pull?.isComplete);
    const overlay = running.find((pull) => pull?.overlay.received)?.overlay;
    return overlay && { keys: overlay.rows.size, bytes: overlay.received };
  }

  /** Whether the pull has found that the device or the servers went back in time. */
  get isSuspect(): boolean {
    const { meta } = this.#core;
    const pull = this.#pull;
    if (pull === undefined) return false;
    const isBehind = pull.isMoved && !pull.session.dominates(sessionOf(meta));
    return (
      isBehind ||
      pull.lacksWitness ||
      [...pull.receipts.values()].some(({ number }) => number > meta.push)
    );
  }

  /** The prefixes whose receipts may be missing, because their worker is down or was just now. */
  get leftOut(): readonly string[] {
    const { meta } = this.#core;
    const ofPull = this.#pull === undefined ? [] : listLeftOut(meta, this.#pull.prefixes);
    return [...this.#reach.unreachable, ...listPaused(meta), ...ofPull];
  }

  /**
   * A push waits until the device has the servers' time, and has compared its cut with this server.
   * A server that was restored may have given the dots in a context to other versions.
   */
  allowsPush(connection: Connection): boolean {
    const { copied, runs } = this.#core.meta;
    if (this.#doubt !== undefined || this.isSuspect || this.#tried !== connection) return false;
    return copied.length === 0 || !connection.hasDevices || runs.includes(connection.hello.run);
  }

  /** The prefixes that the device pulls over a connection. */
  prefixesAt({ hasDevices }: Connection): readonly string[] {
    return listActivePrefixes(this.#core.meta).slice(
      0,
      hasDevices ? undefined : FEW_PREFIXES_MAX + 1,
    );
  }

  /** Asks for a cut that covers a clock, with all receipts. @returns a ticket */
  want(clock: VersionVector): number {
    this.#wanted = this.#wanted.merge(clock);
    return ++this.#ticket;
  }

  /** A request has failed, because the server lacks a part of the session. */
  doubt({ code }: Failure): void {
    this.#doubt = code === "VC_LOST" ? "lost" : (this.#doubt ?? "behind");
  }

  /** @param prefixes those that the app has read, the latest first */
  prefer(prefixes: readonly string[]): void {
    this.#downloads.prefer(prefixes);
  }

  retry(): void {
    this.#downloads.retry();
    this.#backoff.reset();
  }

  /** Gives up the pull. The next one asks for all receipts again. */
  discard(): void {
    this.#pull = this.#greeted = this.#tried = undefined;
    this.answered = this.installed;
    this.#isFinal = false;
  }

  advance(): void {
    this.#watchClock();
    if (!this.isOnline && (this.#error ?? this.#connector.error)) this.#timekeeper.mark();
    const connection = this.#connector.ready;
    if (connection === undefined || this.#access.blocksPulls || this.#reach.isChecking) return;
    const prefixes = this.#reach.among(this.prefixesAt(connection));
    const download = this.#advanceDownloads(connection, prefixes);
    if (!this.#isBusy) this.#advancePull(connection, prefixes, download);
  }

  /** @returns the download that can join the cut */
  #advanceDownloads(connection: Connection, prefixes: readonly string[]): Pull | undefined {
    const { copied, runs } = this.#core.meta;
    const returning = this.#returning(prefixes);
    const missing = prefixes.filter((each) => !copied.includes(each) && !returning.includes(each));
    const loading = missing.length < prefixes.length ? missing : [];
    this.#downloads.narrow(loading);
    // The copied prefixes go first: pushes wait for the comparison at a new server, and a new
    // prefix must not delay it.
    const isNew = connection.hasDevices && !runs.includes(connection.hello.run);
    if (isNew || !this.#hasInstalled || this.#doubt !== undefined) return undefined;
    this.#downloads.advance(connection, loading);
    return returning.length > 0 ? undefined : this.#downloads.ready;
  }

  /** The paused ones among these prefixes. The next pull of the cut compares them. */
  #returning(prefixes: readonly string[]): string[] {
    return listPaused(this.#core.meta).filter((prefix) => prefixes.includes(prefix));
  }

  #advancePull(connection: Connection, prefixes: readonly string[], download?: Pull): void {
    const { meta } = this.#core;
    this.#pull?.narrow(prefixes);
    if (this.#pull?.isStale(meta) || this.#pull?.prefixes.length === 0) this.discard();
    if (prefixes.length === 0) {
      this.#watch?.end();
      this.#pages.end();
      this.#onlineAt = this.#connector.faults;
      this.#doubt = this.#error = undefined;
      this.#tried = connection;
      return;
    }
    if (!this.#backoff.isOver) return;
    if (this.#greeted === connection && this.#pull?.receiptsAt?.dominates(this.#wanted))
      this.answered = this.#ticket;
    const greets = this.#greeted !== connection || this.answered < this.#ticket;
    const copied = prefixes.filter((prefix) => meta.copied.includes(prefix));
    const grows = download !== undefined || this.#returning(prefixes).length > 0;
    const isFollowing = copied.length > 0 && !greets && !grows && this.#doubt === undefined;
    if (this.#pull === undefined && isFollowing) {
      this.#takeWatched(connection, copied);
      if (this.#pull !== undefined) return this.advance();
      if (meta.clock.dominates(meta.confirmed)) return this.#keepWatch(connection, copied);
    }
    const pull = (this.#pull ??= this.#begin(prefixes, download));
    this.#isBusy = true;
    if (this.#doubt !== undefined)
      return survey(this.#core, this.#connector, prefixes, (result) =>
        this.#surveyed(pull, connection, prefixes, result),
      );
    if (greets) pull.require(this.#wanted);
    if (pull.isComplete) this.#install(pull, connection);
    else this.#ask(pull, connection, greets);
  }

  /** After a jump of its clock, or a suspend, the device asks the servers for the time. */
  #watchClock(): void {
    if (!this.#timekeeper.noticeJump()) return;
    this.#greeted = undefined;
    this.#tried = undefined;
  }

  /**
   * A new prefix joins the cut when its download is ready. Without a cut, there is nothing to keep
   * current meanwhile, and one pull fetches all.
   */
  #begin(prefixes: readonly string[], download?: Pull): Pull {
    const copied = prefixes.filter((prefix) => this.#core.meta.copied.includes(prefix));
    if (copied.length === 0) return new Pull(this.#core, prefixes);
    const added = download?.prefixes ?? this.#returning(prefixes);
    const isPulled = (prefix: string): boolean => copied.includes(prefix) || added.includes(prefix);
    const pull = new Pull(this.#core, prefixes.filter(isPulled));
    if (download !== undefined) pull.join(download);
    return pull;
  }

  /** What is true now, for a request that leaves. */
  #asked(pull: Pull, connection: Connection): Omit<Sent, "request" | "now"> {
    return { pull, connection, ticket: this.#ticket, witness: this.#core.meta.witness };
  }

  /** Gets the next page, or slice. */
  #ask(pull: Pull, connection: Connection, greets: boolean): void {
    const { timeoutMs } = this.#core.config;
    const asked = this.#asked(pull, connection);
    this.#isWatchOutdated = connection.parts.count > 1;
    this.#pages.next(pull, {
      connection,
      greets,
      timeoutMs: this.#greeted === connection ? timeoutMs : Math.min(timeoutMs, CATCH_UP_MS),
      done: (answer, request, now) => {
        this.#isBusy = false;
        this.#take({ ...asked, request, now }, answer);
      },
    });
    // The page had arrived already.
    if (!this.#isBusy) this.advance();
  }

  /**
   * Begins a pull with the replies of the watch, which runs alongside other pulls. It skips those
   * that such a pull has overtaken.
   */
  #takeWatched(connection: Connection, prefixes: readonly string[]): void {
    const watch = this.#watch;
    if (watch?.connection !== connection || !watch.hasAnswer) return;
    if (this.#isWatchOutdated) return watch.end();
    const pull = this.#begin(prefixes);
    const request = pull.page(0, false);
    const sent = { ...this.#asked(pull, connection), request, now: watch.opened };
    const isOpen = (): boolean => this.#pull === undefined || pull.isComplete;
    while (watch.hasAnswer && isOpen() && watch.covers({ ...request, since: pull.since }))
      watch.take((answer) => {
        if (answer.type === "disconnected") return;
        if (answer.type === "reply" && !answer.reply.next.dominates(pull.since)) return;
        this.#pull = pull;
        this.#take(sent, answer);
      });
    if (this.#pull !== undefined && this.#connector.maySignIn) this.#connector.askToken();
  }

  /** Opens a watch, unless there is one that continues the cut. */
  #keepWatch(connection: Connection, prefixes: readonly string[]): void {
    const sizer = this.#sizer;
    const request = { ...this.#begin(prefixes).page(sizer.bytes, false), waitMs: WAIT_MS };
    if (this.#watch?.connection === connection && this.#watch.covers(request)) return;
    this.#watch?.end();
    this.#isWatchOutdated = false;
    this.#watch = new Stream(this.#core, request, {
      connector: this.#connector,
      connection,
      sizer,
    });
  }

  #take(sent: Sent, answer: PageAnswer): void {
    const { pull, request, connection } = sent;
    if (answer.type === "disconnected" || pull !== this.#pull) return;
    if (answer.type === "error") {
      this.#timekeeper.pullFailed();
      if (this.#timekeeper.allowsPush) this.#tried = connection;
      return this.#failed(pull.prefixes, answer.failure);
    }
    const { reply, tookMs } = answer;
    if (this.#unfitSinceMs === Infinity) {
      this.#error = undefined;
      this.#backoff.reset();
    }
    const { dot } = sent.witness ?? {};
    const wasBehind = pull.isMoved && dot !== undefined && !pull.session.covers(dot);
    if (reply.type === "readReply") pull.fill(reply);
    else
      pull.take(
        reply,
        connection.hasDevices ? connection.hello.run : undefined,
        this.#timeOf(sent, reply, tookMs),
      );
    // The servers have caught up, or have issued the dots again. Only the receipts tell which.
    if (wasBehind && pull.session.covers(dot)) this.#greeted = undefined;
    if (request.type === "changes" && reply.type === "changesReply" && request.wantsReceipts) {
      if (this.#tried === connection) this.#greeted = connection;
      this.answered = sent.ticket;
      pull.receiptsAt = reply.clock;
      pull.lacksWitness ||= this.#lacksWitness(sent, prefixesOf(request), reply);
    }
    if (pull.isComplete && pull.overlay.rows.size > LONG_INSTALL_KEYS) this.#backoff.pause(1);
    this.#checkSize(pull);
  }

  /** Corrects the device's clock by a reply. @returns the servers' time */
  #timeOf(sent: Sent, { timeMs }: ChangesReply, tookMs: number): number {
    const { meta, now } = this.#core;
    // A reply from before a suspend does not tell what time it is now.
    if (!isSteady(sent.now, now)) return timeMs ?? timeOf(meta, now.wallMs);
    const isFirst = this.#tried !== sent.connection;
    this.#tried = sent.connection;
    return this.#timekeeper.take(timeMs, tookMs, isFirst);
  }

  #lacksWitness(
    { witness, connection }: Sent,
    prefixes: readonly string[],
    reply: ChangesReply,
  ): boolean {
    const { timeMs, clock, receipts = [] } = reply;
    if (witness === undefined || timeMs === undefined || timeMs > witness.atMs + WITNESS_MS)
      return false;
    // In a site, the receipt is in the part of its key, which the request may not have reached.
    const { parts, hello } = connection;
    const part = partOfKey(witness.key, parts);
    const reachesPart = (prefix: string): boolean => (partOfPrefix(prefix, parts) ?? part) === part;
    const isVisible = witness.user === hello.user && prefixes.some(reachesPart);
    return (
      isVisible &&
      clock.covers(witness.dot) &&
      receipts.every(({ number }) => number < witness.number)
    );
  }

  /** Sets the largest prefix aside if the pull holds too much. */
  #checkSize(pull: Pull): void {
    const { config, wallMs } = this.#core;
    const prefix = pull.findTooLarge(config.pullBytesMax);
    if (prefix === undefined) return;
    this.#isBusy = true;
    this.#core.store(
      (delta) => refuse(delta, { prefix, state: "too-large", atMs: wallMs }),
      () => (this.#isBusy = false),
    );
  }

  #failed(prefixes: readonly string[], failure: Failure): void {
    this.#backoff.fail();
    if (needsOtherWorker(failure)) this.#missWorker(prefixes, failure);
    else if (failure.detail === "no-permission") this.#access.suspect(prefixes);
    else if (failure.code === "VC_BEHIND" || failure.code === "VC_LOST") this.doubt(failure);
    // A user's rate limit slows a device down, but does not take it offline.
    else if (failure.code === "VC_OVERLOADED") this.#error = failure;
    else {
      this.#error = failure;
      this.#onlineAt = undefined;
    }
  }

  /** The device stays online while any of its prefixes may be reachable. */
  #missWorker(prefixes: readonly string[], failure: Failure): void {
    this.#error = failure;
    this.#reach.suspect(prefixes);
    if (prefixes.some((prefix) => !this.#reach.unreachable.includes(prefix))) return;
    this.#onlineAt = undefined;
    this.#connector.leave();
  }

  #surveyed(
    pull: Pull,
    { hello }: Connection,
    prefixes: readonly string[],
    result: Survey | Exclude<Answer<never>, { type: "reply" }>,
  ): void {
    const { meta } = this.#core;
    const isLost = this.#doubt === "lost";
    this.#isBusy = false;
    if ("type" in result && result.type === "disconnected") return;
    this.#doubt = undefined;
    // The survey asks about the first prefix of the copy, which the pull may not have.
    if ("type" in result) return this.#failed(prefixes, result.failure);
    const { clock, isOfAll } = result;
    if (clock.dominates(pull.session.merge(meta.confirmed))) return;
    // A cluster replies `lost` only for a node id that it knows, so it is not another cluster.
    const isOther = !(isLost && !hello.parts) && isOtherCluster(meta, result);
    if (!isOther) this.#visit = undefined;
    else if (this.#isVisit()) return this.#moveOn(OTHER_CLUSTER);
    this.#wanted = clock;
    this.#isFinal = isLost || isOfAll || isOther;
    this.#greeted = undefined;
    this.#watch?.end();
    pull.move(clock, meta, (node) => isLive(result, node));
    this.#backoff.reset();
  }

  /**
   * Whether to still treat the servers as another cluster. They look the same as a cluster that has
   * lost all its data, so the device waits before it resets.
   */
  #isVisit(): boolean {
    const { nowMs, config } = this.#core;
    const { sinceMs = nowMs, untilMs = nowMs } = this.#visit ?? {};
    this.#visit = { sinceMs: nowMs > untilMs + VISIT_GAP_MS ? nowMs : sinceMs, untilMs: nowMs };
    return nowMs < this.#visit.sinceMs + VISIT_TIMEOUTS * config.timeoutMs;
  }

  #moveOn(failure: Failure): void {
    this.#error = failure;
    this.#onlineAt = undefined;
    this.discard();
    this.#backoff.fail();
    this.#connector.leave();
  }

  #install(pull: Pull, { parts }: Connection): void {
    const { config, nowMs, wallMs, inherited, firstOffsetMs } = this.#core;
    const isFinal = this.#isFinal;
    const mayReset = isFinal || nowMs >= this.#unfitSinceMs + SEARCH_TIMEOUTS * config.timeoutMs;
    const device = {
      inherited,
      firstOffsetMs,
      writer: this.#core.randomId(),
      resends: config.resends && !this.#visit,
    };
    const options = {
      ...device,
      mayReset,
      isFinal,
      parts,
      wallMs,
      reading: this.#timekeeper.reading,
    };
    const { faults } = this.#connector;
    this.#pages.end();
    const { answered } = this;
    this.#core.store(
      (delta) => install(delta, pull, options),
      (outcome) => {
        this.#isBusy = false;
        if (outcome === "stale") return this.discard();
        if (outcome === undefined) return;
        this.#unfitSinceMs = outcome === "unfit" ? Math.min(this.#unfitSinceMs, nowMs) : Infinity;
        if (outcome === "unfit") return this.#moveOn(BEHIND);
        this.#pull = this.#error = this.#visit = undefined;
        this.#isFinal = false;
        this.#onlineAt = faults;
        this.installed = answered;
        this.#hasInstalled = true;
        if (answered === this.#ticket) this.#wanted = VersionVector.empty;
      },
    );
  }
}
