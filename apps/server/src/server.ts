/** A server: sockets, store and timers around one replica. See `startServer`. */
import type { NodeId } from "@vclock/clock";
import type { ServerStatus } from "@vclock/protocol";
import type { Effects, End, Input } from "@vclock/replica";
import { Access } from "./access/access.js";
import { Admin } from "./http/server.js";
import { Births } from "./incarnation/births.js";
import { Clients } from "./clients/clients.js";
import { type ClosedReason, stoppedError } from "./incarnation/closed-reason.js";
import { Complaints } from "./telemetry/complaints.js";
import { setAside } from "./incarnation/data-dir.js";
import { messageOf, ServerError } from "./errors.js";
import type { Self } from "./net/handshake.js";
import type { Edge, Life } from "./incarnation/incarnation.js";
import { beginLife, lifeOn } from "./incarnation/life.js";
import { Listener } from "./net/listener.js";
import type { Log } from "./telemetry/log.js";
import type { LoopOutput } from "./incarnation/loop.js";
import { Metrics } from "./telemetry/metrics/metrics.js";
import { announce, logNote, tellOfLost } from "./telemetry/news.js";
import type { Settings } from "./config/options.js";
import { LOCAL_CLIENT } from "./clients/local-client.js";
import { Page } from "./http/page/page.js";
import { Peers } from "./peers/peers.js";
import { ServingWaiters } from "./incarnation/serving-waiters.js";
import { SteadyClock } from "./incarnation/steady-clock.js";
import { tracerFor, type EventTracer } from "./telemetry/trace/tracer.js";
import { TraceAnswers } from "./telemetry/trace/answers.js";
import { Trust } from "./trust/trust.js";
import { WallClocks } from "./incarnation/wall-clocks.js";

/** How long a stopping server continues to acknowledge its peers' updates. */
const PEERS_MS = 500;
/** How long sending the last messages may take. */
const GOODBYE_MS = 500;
/** Closing the store takes longer only after many updates. */
const CLOSE_MS = 1_000;

export class Server {
  readonly closed: Promise<ClosedReason>;
  port = 0;
  adminPort: number | undefined;
  readonly #settings: Settings;
  readonly #log: Log;
  readonly #clock: SteadyClock;
  readonly #wallClocks: WallClocks;
  readonly #metrics: Metrics;
  readonly #clients: Clients;
  readonly #peers: Peers;
  readonly #trust: Trust;
  readonly #access: Access;
  readonly #listener: Listener;
  readonly #admin: Admin | undefined;
  readonly #page: Page;
  readonly #tracer: EventTracer | undefined;
  readonly #traces: TraceAnswers;
  readonly #servingWaiters = new ServingWaiters();
  #life: Life | undefined;
  #lastStatus: ServerStatus | undefined;
  readonly #edge: Edge;
  readonly #births = new Births();
  #starting: Promise<void> | undefined;
  /** The latest change to a new incarnation. */
  #changing: Promise<void> | undefined;
  #stopping: Promise<void> | undefined;
  #over = false;
  #close: (reason: ClosedReason) => void = () => undefined;

  /** @param ownsProcess whether the process does nothing but run this server. The metrics then tell of all of it. */
  constructor(settings: Settings, log: Log, ownsProcess: boolean) {
    this.#settings = settings;
    this.#log = log;
    this.closed = new Promise((resolve) => (this.#close = resolve));
    this.#clock = new SteadyClock((gapMs) => {
      this.#metrics.stall();
      log.warn({ event: "stall", gapMs }, `process paused for ${gapMs} ms; timeouts extended`);
    });
    const now = () => this.#clock.now();
    const put = (input: Input) => this.#life?.front.put(input);
    const { name, limits, tuning, members } = settings;
    const site = () => this.#life?.describeSite?.();
    const skewsMs = () => this.#life?.skewsMs?.() ?? this.#wallClocks.skewsMs();
    this.#metrics = new Metrics({
      skewsMs,
      status: () => this.#currentStatus(),
      clients: () => this.#clients.count,
      site: settings.site && site,
      processMetrics: ownsProcess,
    });
    const wall = () => this.#wallClocks.read();
    this.#edge = { now, wall, metrics: this.#metrics, output: this.#output(), ownsProcess };
    this.#tracer = tracerFor(settings);
    const complaints = new Complaints(log, this.#metrics, now);
    const shared = { limits, log, complaints, metrics: this.#metrics, put, now };
    const self = () => this.#self();
    const status = () => this.status();
    const trust = (this.#trust = new Trust(settings, log));
    const access = (this.#access = new Access({ path: settings.accessFile, log, complaints, now }));
    const traces = (this.#traces = new TraceAnswers(name, this.#tracer));
    this.#clients = new Clients({
      ...shared,
      server: name,
      access,
      valueBytesMax: tuning.valueBytesMax,
      front: () => this.#life?.front,
      traces,
    });
    const workers = () => this.#life?.askWorkers?.();
    const described = { status, site, skewsMs, workers };
    this.#page = new Page({ ...shared, ...described, settings, access, trust, traces });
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
      hasRoom: () => !this.#clients.isFull,
      onClient: (connection, guest) => this.#clients.admit(connection, guest),
      onPeer: (...peer) => this.#peers.accept(...peer),
      refusalOf: (peer) => this.#peers.refusalOf(peer),
    });
    this.#admin =
      settings.admin &&
      new Admin({
        name,
        registry: this.#metrics.registry,
        log,
        status,
        writingMs: () => (this.#over ? undefined : (this.#life?.loop.writingMs ?? 0)),
        isStopping: () => this.#stopping !== undefined,
        page: this.#page,
        store: () => this.#life?.store,
        isProtected: settings.accessFile !== undefined,
        trust,
        complaints,
      });
  }

  get name(): string {
    return this.#settings.name;
  }

  get node(): NodeId {
    return this.#self().node;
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
      this.#life = await beginLife(this.#settings, this.#edge);
      this.port = await this.#listener.listen(this.#settings.listen);
      if (this.#settings.admin !== undefined) {
        this.adminPort = await this.#admin?.listen(this.#settings.admin);
      }
    } catch (error) {
      this.#over = true;
      this.#listener.close();
      await this.#life?.close();
      this.#finish({ type: "failed", error });
      throw error;
    }
    const { lostBatch } = this.#life.store;
    if (lostBatch !== undefined)
      tellOfLost(this.#log, lostBatch, this.#settings.members.length === 1);
    this.#clock.start();
    this.#life.start();
    this.#peers.start();
    this.#announce(this.#life);
  }

  status(): ServerStatus {
    const status = this.#currentStatus();
    if (status === undefined) throw new Error(`${this.name} has not started`);
    return status;
  }

  async untilServing(): Promise<void> {
    if (this.#isServing()) return;
    await this.#servingWaiters.wait();
  }

  #isServing(): boolean {
    return this.#currentStatus()?.phase === "serving";
  }

  /**
   * Stops accepting connections, answers requests in flight while clients move to other servers, finishes the batch, and
   * closes the store. Calling it again waits for the same.
   */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  async #stop(): Promise<void> {
    await this.#starting?.catch(() => undefined);
    if (this.#over) return;
    this.#log.info({ event: "stopping", waiting: this.#clients.waiting }, "stopping");
    this.#listener.close();
    this.#traces.stop();
    const { stopGraceMs } = this.#settings.limits;
    await Promise.all([
      this.#clients.dismiss("this server stops", stopGraceMs),
      this.#peers.untilQuiet(Math.min(PEERS_MS, stopGraceMs)),
      this.#life?.retire?.(stopGraceMs),
    ]);
    await this.#end({ type: "stopped" });
  }

  async #end(reason: ClosedReason): Promise<void> {
    if (this.#over) return;
    this.#goOver();
    await this.#changing?.catch(() => undefined);
    this.#listener.close();
    this.#clients.failWaiting("this server stops");
    this.#page.client.failAll("this server stops");
    const slow = setTimeout(() => {
      const what = "still writing the latest updates from the journal to the data file";
      this.#log.info({ event: "closing-store" }, what);
    }, CLOSE_MS);
    await Promise.all([
      this.#clients.dismiss("this server stops", GOODBYE_MS),
      this.#peers.stop(GOODBYE_MS),
      this.#life?.close(),
    ]);
    clearTimeout(slow);
    this.#log.info({ event: "stopped" }, "stopped");
    this.#finish(reason);
  }

  /** The store may be closed from now on, so the status is frozen. */
  #goOver(): void {
    const status = this.#currentStatus();
    this.#lastStatus = status && { ...status, phase: "stopped" };
    this.#over = true;
  }

  #finish(reason: ClosedReason): void {
    this.#admin?.close();
    this.#access.close();
    this.#trust.close();
    this.#clock.stop();
    this.#wallClocks.stop();
    this.#metrics.close();
    this.#close(reason);
    this.#servingWaiters.stopped(stoppedError(this.name, reason));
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
    this.#page.client.failAll("this server has failed");
    this.#peers.destroy("this server has failed");
    this.#finish({ type: "failed", error });
    void this.#abandon();
  }

  /** Closes the store if that is still possible. */
  async #abandon(): Promise<void> {
    try {
      await this.#life?.close();
    } catch (error) {
      this.#log.error(
        { event: "close-failed", err: error },
        `cannot close the store: ${messageOf(error)}`,
      );
    }
  }

  #output(): LoopOutput {
    return {
      stepped: (effects) => this.#stepped(effects),
      messages: (envelopes) => this.#peers.send(envelopes),
      reply: (reply) =>
        reply.client === LOCAL_CLIENT ? this.#page.client.reply(reply) : this.#clients.reply(reply),
      note: (note) => logNote(this.#log, note),
      end: (end) => this.#ended(end),
      failed: (error) => this.#fail(error),
    };
  }

  #stepped(effects: Effects): void {
    this.#tracer?.stepped(effects);
    if (this.#servingWaiters.some && this.#isServing()) this.#servingWaiters.serves();
  }

  #ended(end: End): void {
    const { type, reason } = end;
    if (type === "new-id") {
      this.#renew(end);
      return;
    }
    const ended = type === "twin" ? this.#twin(reason) : (this.#changing = this.#beginAnew(reason));
    ended.catch((error: unknown) => this.#fail(error));
  }

  /** Continues under a new id, with the same store and the same client connections. Peers reconnect. */
  #renew({ reason, requests = [] }: End): void {
    const { node, freshNode, store } = this.#alive();
    const what = "continues under a new id";
    this.#log.warn({ event: "new-id", node, reason }, `${what}: ${reason}`);
    try {
      this.#births.count(reason);
      this.#life = lifeOn(store, this.#settings, this.#edge, freshNode);
    } catch (error) {
      this.#fail(error);
      return;
    }
    this.#tracer?.record({ kind: "new-id", node: this.#life.node, former: node, reason });
    this.#peers.hangUpAll(`this server ${what}`);
    this.#clients.failWaiting(`this server ${what}`, requests);
    this.#life.start();
    for (const request of requests) this.#life.front.put(request);
    this.#announce(this.#life);
  }

  async #twin(reason: string): Promise<void> {
    const told = `duplicate id ${this.node}: ${reason}. Stop the server that runs on the copied data directory, and delete that directory`;
    this.#log.fatal({ event: "twin", node: this.node, reason }, told);
    await this.#end({ type: "twin", reason });
  }

  /** Starts a new incarnation. Clients and peers reconnect. */
  async #beginAnew(reason: string): Promise<void> {
    const life = this.#alive();
    const { node } = life;
    const what = "starts a new incarnation";
    this.#log.warn({ event: "life-over", node, reason }, `${what}: ${reason}`);
    this.#births.count(reason);
    this.#hangUpOnAll(`this server ${what}`);
    await life.close();
    await this.#setAside();
    this.#life = await beginLife(this.#settings, this.#edge);
    if (this.#over) return;
    this.#tracer?.record({ kind: "new-life", node: this.#life.node, former: node, reason });
    // Connections made meanwhile have received the old id.
    this.#hangUpOnAll(`this server ${what}`);
    this.#life.start();
    this.#announce(this.#life);
  }

  async #setAside(): Promise<void> {
    if (this.#settings.dataDir === undefined) return;
    const target = await setAside(this.#settings.dataDir, new Date());
    this.#log.warn({ event: "set-aside", path: target }, `moved the old data to ${target}`);
  }

  #hangUpOnAll(message: string): void {
    this.#clients.failWaiting(message);
    this.#page.client.failAll(message);
    void this.#clients.dismiss(message, 0);
    this.#peers.hangUpAll(message);
  }

  #announce({ node }: Life): void {
    announce(this.#log, this.#settings, { node, port: this.port, adminPort: this.adminPort });
  }

  #currentStatus(): ServerStatus | undefined {
    return this.#over ? this.#lastStatus : this.#life?.loop.status();
  }

  #self(): Self {
    const { cluster, name, members } = this.#settings;
    const { node, run, parts } = this.#alive();
    return { cluster, name, members: members.map((member) => member.name), node, run, parts };
  }

  #alive(): Life {
    if (this.#life === undefined) throw new Error(`${this.name} has not started`);
    return this.#life;
  }
}
