/** A server: sockets, store and timers around one replica. See `startServer`. */
import type { NodeId } from "@vclock/clock";
import type { ServerStatus } from "@vclock/protocol";
import { formatAddress } from "@vclock/protocol/internal";
import type { Effects, End, Input } from "@vclock/replica";
import { Access } from "./access/access.js";
import { loadJose } from "./access/sign-in/load-jose.js";
import { banWarning, dataWarning } from "./access/missing-issuers.js";
import { HttpPorts } from "./http/ports.js";
import { lastBackupOf } from "./backup/last-backup.js";
import { Admission } from "./clients/admission.js";
import { Clients } from "./clients/clients.js";
import { Complaints } from "./telemetry/complaints.js";
import { messageOf, ServerError, ServerStoppedError } from "./errors/errors.js";
import type { Self } from "./net/handshake.js";
import { Departure } from "./incarnation/departure.js";
import { describeFormat } from "./incarnation/formats.js";
import { Incarnations } from "./incarnation/incarnation.js";
import { Listener } from "./net/listener.js";
import { loadWebSockets } from "./net/websocket.js";
import type { Log } from "./log/log.js";
import type { LoopOutput } from "./incarnation/loop.js";
import type { Capacity } from "./telemetry/metrics/capacity.js";
import { Metrics } from "./telemetry/metrics/metrics.js";
import { logListening, logLostBatch, logNote } from "./incarnation/news.js";
import { LOOPBACK, type Settings } from "./config/options.js";
import { Peers } from "./peers/peers.js";
import { loadWorker } from "./site/load.js";
import { SteadyClock } from "./incarnation/steady-clock.js";
import { tracerFor, type EventTracer } from "./telemetry/trace/tracer.js";
import { TraceAnswers } from "./telemetry/trace/answers.js";
import { Trust } from "./trust/trust.js";
import { Usage } from "./usage/usage.js";
import { WallClocks } from "./http/wall-clocks.js";

/** How long a stopping server continues to acknowledge its peers' updates. */
const PEERS_MS = 500;
/** How long sending the last messages may take. */
const GOODBYE_MS = 500;
/** If closing the store takes longer, that is logged. This happens only after many updates. */
const CLOSE_MS = 1_000;

/** Why a server has stopped. */
export type ClosedReason =
  /** `stop` was called. */
  | { readonly type: "stopped" }
  /**
   * Another process uses its id, because a data directory was copied. A person decides which one
   * continues.
   */
  | { readonly type: "twin"; readonly reason: string }
  /**
   * The disk or an invariant failed. End the process: it recovers from the disk when it starts
   * again.
   */
  | { readonly type: "failed"; readonly error: unknown };

export class Server {
  readonly closed: Promise<ClosedReason>;
  port = 0;
  adminPort: number | undefined;
  readonly #settings: Settings;
  readonly #log: Log;
  readonly #clock: SteadyClock;
  readonly #wallClocks: WallClocks;
  readonly #metrics: Metrics;
  readonly #admission: Admission;
  readonly #clients: Clients;
  readonly #departure: Departure | undefined;
  readonly #usage: Usage;
  readonly #peers: Peers;
  readonly #trust: Trust;
  readonly #access: Access;
  readonly #listener: Listener;
  readonly #http: HttpPorts | undefined;
  readonly #tracer: EventTracer | undefined;
  readonly #traces: TraceAnswers;
  readonly #incarnations: Incarnations;
  /** The callers of `untilServing`. They get a reason if the server stops first. */
  readonly #servingWaiters: ((closed?: ClosedReason) => void)[] = [];
  #lastStatus: ServerStatus | undefined;
  #starting: Promise<void> | undefined;
  /** The latest change to a new incarnation. */
  #changing: Promise<void> | undefined;
  #stopping: Promise<void> | undefined;
  #over = false;
  #close: (reason: ClosedReason) => void = () => undefined;

  /**
   * @param ownsProcess whether the process does nothing but run this server. The metrics then cover
   *   the whole process.
   */
  constructor(settings: Settings, log: Log, ownsProcess: boolean) {
    this.#settings = settings;
    this.#log = log;
    this.closed = new Promise((resolve) => (this.#close = resolve));
    this.#clock = new SteadyClock((gapMs) => {
      this.#metrics.stall();
      log.warn({ event: "stall", gapMs }, `process paused for ${gapMs} ms; timeouts extended`);
    });
    const now = () => this.#clock.now();
    const put = (input: Input) => this.#incarnations.current?.front.put(input);
    const { name, limits, tuning, members } = settings;
    const site = () => this.#incarnations.current?.describeSite?.();
    const format = () => describeFormat(settings, this.#incarnations.current?.store);
    const skewsMs = () => this.#incarnations.current?.skewsMs?.() ?? this.#wallClocks.skewsMs();
    const lastBackup = lastBackupOf(settings, log);
    this.#metrics = new Metrics({
      skewsMs,
      status: () => this.#currentStatus(),
      clients: () => this.#clients.count,
      issuers: () => this.#access.keyring.states(),
      isAccessStale: () => this.#access.isStale,
      indexes: () => this.#incarnations.current?.loop.indexCounts,
      lastBackup,
      capacity: this.#capacity(),
      site: settings.site && site,
      processMetrics: ownsProcess,
    });
    const wall = () => this.#wallClocks.read();
    this.#tracer = tracerFor(settings);
    const complaints = new Complaints(log, this.#metrics, now);
    const shared = { limits, log, complaints, metrics: this.#metrics, put, now };
    const self = () => this.#self();
    const status = () => this.status();
    const trust = (this.#trust = new Trust(settings, log));
    const { accessFile: path, dataDir } = settings;
    const access = (this.#access = new Access({ path, dataDir, log, complaints, now }));
    const traces = (this.#traces = new TraceAnswers(name, this.#tracer));
    const front = () => this.#incarnations.current?.front;
    const admission = (this.#admission = new Admission({
      ...shared,
      settings,
      access,
      front,
      traces,
    }));
    const bytes = () => this.#incarnations.current?.loop.usage ?? new Map<string, number>();
    const usage = (this.#usage = new Usage({ access, watches: admission.pools.watches, bytes }));
    const edge = {
      now,
      wall,
      admission,
      usage,
      metrics: this.#metrics,
      output: this.#output(),
      ownsProcess,
    };
    this.#incarnations = new Incarnations({
      settings,
      log,
      edge,
      beginWorker: async (site, gap) => (await loadWorker())(settings, site, edge, gap),
      tracer: this.#tracer,
      disconnectPeers: (reason, kept) => {
        this.#peers.hangUpAll(reason);
        this.#admission.failAll(reason, kept);
      },
      disconnectAll: (message) => this.#hangUpOnAll(message),
      isOver: () => this.#over,
      onStarted: (node) => this.#logListening(node),
    });
    this.#clients = new Clients({
      ...shared,
      server: name,
      access,
      valueBytesMax: tuning.valueBytesMax,
      compression: settings.compression,
      site,
      format,
      admission,
    });
    const refuseClients = (message: string): void => {
      admission.stop(message);
      void this.#clients.dismiss(message, GOODBYE_MS);
    };
    if (dataDir !== undefined && settings.site === undefined)
      this.#departure = new Departure({ dataDir, log, refuseClients });
    this.#wallClocks = new WallClocks(settings, trust, log);
    this.#peers = new Peers({
      ...shared,
      self,
      name,
      members,
      trust,
      silenceMs: tuning.silenceMs,
      status: () => this.#currentStatus(),
      onNameTaken: (error) => this.#fail(error),
      tracer: this.#tracer,
    });
    this.#listener = new Listener({
      ...shared,
      self,
      trust,
      access,
      hasRoomFor: (user) => this.#clients.hasRoomFor(user),
      onClient: (connection, guest) => this.#clients.admit(connection, guest),
      onPeer: (...peer) => this.#peers.accept(...peer),
      refusalOf: (peer) => this.#peers.refusalOf(peer),
    });
    this.#http =
      (settings.admin ?? settings.publicListen) &&
      new HttpPorts({
        ...shared,
        settings,
        access,
        trust,
        admission,
        status,
        site,
        format,
        skewsMs,
        lastBackup,
        wallClock: () => this.#wallClocks.report(),
        workers: () => this.#incarnations.current?.askWorkers?.(),
        usage,
        askForUsage: (...asked) => this.#incarnations.current?.askForUsage?.(...asked),
        writingMs: () =>
          this.#over ? undefined : (this.#incarnations.current?.loop.writingMs ?? 0),
        hasCaughtUp: () => this.#incarnations.current?.hasCaughtUp?.() ?? true,
        isStopping: () => this.#stopping !== undefined,
        departure: this.#departure,
        upgrade: (request, head) => this.#listener.upgrade(request, head),
        store: () => this.#incarnations.current?.store,
      });
  }

  get name(): string {
    return this.#settings.name;
  }

  get node(): NodeId {
    return this.#self().node;
  }

  get address(): string {
    const self = this.#settings.members.find(({ name }) => name === this.name);
    return formatAddress({ host: self?.host ?? LOOPBACK, port: this.port });
  }

  /** Opens the store, binds the ports and begins to serve. Cleans up if it throws. */
  start(): Promise<void> {
    this.#starting ??= this.#start();
    return this.#starting;
  }

  async #start(): Promise<void> {
    try {
      await this.#trust.certificates?.verify();
      await this.#wallClocks.start(() => this.#currentStatus()?.peers ?? []);
      await this.#incarnations.open();
      this.#departure?.start();
      await this.#access.keyring.start();
      // The devices of end users return right after a restart, and would wait for these modules.
      if (this.#access.keyring.states().length > 0)
        await Promise.all([loadJose(), loadWebSockets()]);
      this.port = await this.#listener.listen(this.#settings.listen);
      this.adminPort = await this.#http?.listen();
    } catch (error) {
      this.#over = true;
      this.#listener.close();
      await this.#incarnations.current?.close();
      this.#finish({ type: "failed", error });
      throw error;
    }
    const incarnation = this.#incarnations.opened;
    const { lostBatch } = incarnation.store;
    if (lostBatch !== undefined)
      logLostBatch(this.#log, lostBatch, this.#settings.members.length === 1);
    this.#clock.start();
    incarnation.start();
    this.#peers.start();
    this.#logListening(incarnation.node);
    this.#warnOfMissingIssuers();
    this.#access.onChange(() => this.#warnOfMissingIssuers());
  }

  status(): ServerStatus {
    const status = this.#currentStatus();
    if (status === undefined) throw new Error(`${this.name} has not started`);
    return status;
  }

  async untilServing(): Promise<void> {
    if (this.#isServing()) return;
    const closed = this.#over
      ? await this.closed
      : await new Promise<ClosedReason | undefined>((done) => this.#servingWaiters.push(done));
    if (closed !== undefined) throw stoppedError(this.name, closed);
  }

  #isServing(): boolean {
    return this.#currentStatus()?.phase === "serving";
  }

  /**
   * Stops accepting connections, answers requests in flight while clients move to other servers,
   * finishes the batch, and closes the store. Further calls return the same promise.
   */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  async #stop(): Promise<void> {
    await this.#starting?.catch(() => undefined);
    if (this.#over) return;
    this.#log.info({ event: "stopping", waiting: this.#admission.waiting }, "stopping");
    this.#listener.close();
    this.#traces.stop();
    const { stopGraceMs } = this.#settings.limits;
    await Promise.all([
      this.#clients.dismiss("this server stops", stopGraceMs),
      this.#peers.untilQuiet(Math.min(PEERS_MS, stopGraceMs)),
      this.#incarnations.current?.retire?.(stopGraceMs),
    ]);
    await this.#end({ type: "stopped" });
  }

  async #end(reason: ClosedReason): Promise<void> {
    if (this.#over) return;
    this.#goOver();
    await this.#changing?.catch(() => undefined);
    this.#listener.close();
    this.#admission.stop("this server stops");
    const slow = setTimeout(() => {
      const what = "still writing the latest updates from the journal to the data file";
      this.#log.info({ event: "closing-store" }, what);
    }, CLOSE_MS);
    await Promise.all([
      this.#clients.dismiss("this server stops", GOODBYE_MS),
      this.#peers.stop(GOODBYE_MS),
      this.#incarnations.current?.close(),
    ]);
    clearTimeout(slow);
    this.#log.info({ event: "stopped" }, "stopped");
    this.#finish(reason);
  }

  /**
   * Marks the server as stopped, and freezes its status, because the store may be closed from now
   * on.
   */
  #goOver(): void {
    const status = this.#currentStatus();
    this.#lastStatus = status && { ...status, phase: "stopped" };
    this.#over = true;
  }

  #finish(reason: ClosedReason): void {
    this.#http?.close();
    this.#access.close();
    this.#trust.close();
    this.#clock.stop();
    this.#wallClocks.stop();
    this.#metrics.close();
    this.#close(reason);
    for (const done of this.#servingWaiters.splice(0)) done(reason);
  }

  /** Stops immediately and sends nothing more: the data in memory cannot be trusted. */
  #fail(error: unknown): void {
    if (this.#over) return;
    this.#goOver();
    const hint =
      error instanceof ServerError && error.hint !== undefined ? `. To do: ${error.hint}` : "";
    this.#log.fatal(
      { event: "failed", err: error },
      `stopping immediately: ${messageOf(error).replace(/\.$/, "")}${hint}`,
    );
    this.#listener.close();
    this.#clients.destroyAll("this server has failed");
    this.#admission.stop("this server has failed");
    this.#peers.destroy("this server has failed");
    this.#finish({ type: "failed", error });
    void this.#abandon();
  }

  /** Closes the store if that is still possible. */
  async #abandon(): Promise<void> {
    try {
      await this.#incarnations.current?.close();
    } catch (error) {
      const message = `cannot close the store: ${messageOf(error)}`;
      this.#log.error({ event: "close-failed", err: error }, message);
    }
  }

  #capacity(): Capacity {
    return {
      pools: () => ({
        ...this.#admission.pools,
        clients: this.#clients.pool,
        streams: this.#http?.streams,
        buffer_bytes: this.#admission.memory,
      }),
      devices: () => this.#clients.devices,
      usersNearQuota: () => this.#usage.countNearQuota(),
      dataDir: this.#settings.dataDir,
    };
  }

  #output(): LoopOutput {
    return {
      stepped: (effects) => this.#stepped(effects),
      messages: (envelopes) => this.#peers.send(envelopes),
      reply: (reply) => this.#admission.reply(reply),
      note: (note) => logNote(this.#log, note),
      end: (end) => void this.#ended(end),
      failed: (error) => this.#fail(error),
    };
  }

  #stepped(effects: Effects): void {
    this.#tracer?.stepped(effects);
    if (this.#servingWaiters.length === 0 || !this.#isServing()) return;
    for (const done of this.#servingWaiters.splice(0)) done();
  }

  async #ended(end: End): Promise<void> {
    const { type, reason } = end;
    try {
      if (type === "new-id") this.#incarnations.renew(end);
      else if (type === "new-life") await (this.#changing = this.#startOver(end));
      else await this.#endAsDuplicate(reason);
    } catch (error) {
      this.#fail(error);
    }
  }

  async #startOver(end: End): Promise<void> {
    await this.#incarnations.startOver(end);
    // The new data folder must not serve either.
    if (this.#departure?.site !== undefined) await this.#departure.moveTo(this.#departure.site);
  }

  async #endAsDuplicate(reason: string): Promise<void> {
    const message = `duplicate id ${this.node}: ${reason}. Stop the server that runs on the copied data directory, and delete that directory`;
    this.#log.fatal({ event: "twin", node: this.node, reason }, message);
    await this.#end({ type: "twin", reason });
  }

  #hangUpOnAll(message: string): void {
    this.#admission.failAll(message);
    void this.#clients.dismiss(message, 0);
    this.#peers.hangUpAll(message);
  }

  #warnOfMissingIssuers(): void {
    const { bans = [], data = [] } = this.#usage.missingIssuers() ?? {};
    for (const { issuer, message, hint } of [...bans.map(banWarning), ...data.map(dataWarning)])
      this.#log.warn({ event: "missing-issuer", issuer }, `${message} ${hint}`);
  }

  #logListening(node: NodeId): void {
    logListening(this.#log, this.#settings, { node, port: this.port, adminPort: this.adminPort });
  }

  #currentStatus(): ServerStatus | undefined {
    return this.#over ? this.#lastStatus : this.#incarnations.current?.loop.status();
  }

  #self(): Self {
    const { cluster, name, holdFormat } = this.#settings;
    const members = this.#settings.members.map((member) => member.name);
    const { node, run, parts } = this.#incarnations.opened;
    return { cluster, name, members, node, run, parts, holdFormat };
  }
}

/** For callers that wait for a server that has stopped. */
function stoppedError(name: string, reason: ClosedReason): ServerStoppedError {
  if (reason.type === "stopped") return new ServerStoppedError(`${name} has stopped`);
  const why = reason.type === "failed" ? messageOf(reason.error) : reason.reason;
  const cause = reason.type === "failed" ? { cause: reason.error } : {};
  return new ServerStoppedError(`${name} has stopped: ${why}`, cause);
}
