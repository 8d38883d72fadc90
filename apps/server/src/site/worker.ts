/**
 * One incarnation of a worker: its store, the replica of its parts, and its connection to the site.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { type NodeId, VersionVector } from "@vclock/clock";
import { LogTrimmedError, type Serving, type Site } from "@vclock/nats";
import { decodeWorkerRequest, encodeWorkerReply } from "@vclock/protocol";
import { DamagedValueError, type Input } from "@vclock/replica";
import { lowestLimit } from "@vclock/replica/internal";
import {
  counterAfter,
  type PartRange,
  type SiteConfig,
  type SiteInput,
  SiteReplica,
  storedStamps,
} from "@vclock/replica/site";
import { checkFolder, type OpenedStore } from "../incarnation/data-dir.js";
import { askingOnce, type AskOnce } from "../clients/local-client.js";
import type { Edge, Incarnation } from "../incarnation/incarnation.js";
import { Loop } from "../incarnation/loop.js";
import { pageAddress, type Settings } from "../config/options.js";
import { siteFailure } from "./connect.js";
import { tooOld, type WorkerData } from "./data.js";
import type { AskForUsage } from "../telemetry/usage.js";
import { LoggedReplica } from "./logged-replica.js";
import { backNote, NatsHealth, withoutPassword } from "./nats-health.js";
import { partsOf, sourcesOf } from "./recovery.js";
import { RollCall } from "./roll-call.js";
import type { SiteWorkers, WorkerDocument } from "../telemetry/site-status.js";
import { Router } from "./router.js";
import { SiteClocks } from "./site-clocks.js";
import { SnapshotSaver } from "./snapshot-saver.js";
import { type SiteDocument, siteDocument } from "../telemetry/site-status.js";
import { formatOf, watchFormats } from "./worker-formats.js";
import { shareUsage } from "./usage.js";
import { Workers } from "./workers.js";
import type { Admission } from "../clients/admission.js";
import type { Usage } from "../usage/usage.js";

/** A worker also answers other workers. */
export interface WorkerEdge extends Edge {
  readonly admission: Admission;
  readonly usage: Usage;
}

export interface WorkerParts extends WorkerData {
  readonly settings: Settings;
  readonly edge: WorkerEdge;
  readonly site: Site;
  readonly config: SiteConfig;
}

const SNAPSHOT_MS = 6 * 60 * 60 * 1_000;
/** How often a worker that has stopped at a gap looks for snapshots. */
const RECOVER_MS = 5_000;

export class Worker implements Incarnation {
  readonly node: NodeId;
  readonly freshNode: NodeId;
  readonly run: string;
  readonly parts: PartRange;
  readonly store: OpenedStore;
  readonly front: Router;
  readonly askForUsage: AskForUsage;
  readonly loop: Loop<SiteInput>;
  readonly #parts: WorkerParts;
  readonly #replica: LoggedReplica;
  readonly #saver: SnapshotSaver;
  readonly #health: NatsHealth;
  readonly #rollCall: RollCall;
  #serving: Serving | undefined;
  #isOver = false;
  /** Whether the roll calls have shown that no other worker accepts less than this one. */
  #knowsFormats = false;
  /** Why copies of other sites' logs cannot be read any further. */
  readonly #gaps: string[] = [];
  /** The logs of retired sites. */
  readonly #ended = new Set<NodeId>();
  readonly #clocks = new SiteClocks();

  /** @throws InvalidConfigError, StoreError if the store cannot be used */
  constructor(parts: WorkerParts) {
    const { settings, edge, site, config, store } = parts;
    const range = config.parts;
    this.#parts = parts;
    this.run = config.run;
    this.parts = range;
    this.node = site.id;
    this.freshNode = site.id;
    this.store = store;
    this.#replica = new LoggedReplica(SiteReplica.open(config, store), this.run, () =>
      this.#serve(),
    );
    const loop = new Loop<SiteInput>({
      ...edge,
      wall: () => this.#clocks.read(),
      replica: this.#replica,
      store,
      checkFolder: () => checkFolder(settings.dataDir),
      keepsLayout: () => !this.#knowsFormats,
    });
    this.loop = loop;
    const askOwn = this.#asking("part");
    const isServing = (): boolean => this.#replica.isServing;
    const post = site.requests;
    const hasStrictWorker = (): boolean =>
      this.#rollCall.answers.some((each) => formatOf(each) === 1);
    const workers = new Workers({
      name: settings.name,
      range,
      askOwn,
      post,
      isServing,
      hasStrictWorker,
    });
    this.front = new Router({ ...edge.output, range, loop, workers, isServing });
    const everyMs = settings.site?.snapshotMs ?? SNAPSHOT_MS;
    const damaged = (error: Error): void => this.#failed(error);
    this.#saver = new SnapshotSaver({ site, range, store, everyMs, output: edge.output, damaged });
    this.#health = new NatsHealth(site);
    this.#rollCall = new RollCall(site, { name: settings.name, run: this.run }, () =>
      this.#describe(),
    );
    this.askForUsage = shareUsage(site, edge.usage, { server: settings.name, parts: range });
  }

  start(): void {
    const { site, config, edge } = this.#parts;
    this.loop.start();
    // Otherwise a watch would notice only at the end of its wait that no reply is coming.
    this.#clocks.onSilence = () => site.requests.abandonWaits();
    site.onConnection = (isConnected) => {
      if (isConnected) site.requests.abandonWaits();
      if (isConnected) void this.#noteBack();
      else edge.output.note({ level: "warn", event: "NATS is lost: updates fail", fields: {} });
    };
    void this.#health.watch();
    void this.#saver.guard();
    void watchFormats(
      config,
      this.#rollCall,
      (input) => this.loop.put(input),
      () => this.#isOver,
    ).then(() => (this.#knowsFormats = true));
    const options = {
      range: config.parts,
      clock: this.loop.status().clock,
      stamps: storedStamps(this.store),
      now: edge.now,
      put: (input: SiteInput) => {
        if (input.type === "ended") this.#noteEnd(input.site);
        if (input.type !== "epoch") this.loop.put(input);
        else this.#clocks.sawEntryAt(input.epochMs + edge.now());
      },
      failed: (error: unknown) => this.#failed(error),
      stalled: (error: LogTrimmedError) => void this.#stalled(error),
    };
    Promise.all([site.open(options), this.#clocks.start(site, this.run)]).then(
      ([log]) => this.#replica.attach(log),
      options.failed,
    );
  }

  skewsMs(): Record<string, number> {
    return this.#clocks.skewsMs();
  }

  /**
   * If a site was just retired, another survivor may wait for its entries, which this site has
   * trimmed. It can only use a snapshot that also covers what it has trimmed itself: a new one.
   */
  #noteEnd(log: NodeId): void {
    if (!this.#ended.has(log) && this.#replica.isServing) this.#saver.saveNow();
    this.#ended.add(log);
  }

  async #noteBack(): Promise<void> {
    const { site, edge } = this.#parts;
    edge.output.note(backNote(await site.health().catch(() => undefined)));
  }

  describeSite(): SiteDocument {
    const { site, edge, settings } = this.#parts;
    const { latest } = this.#health;
    const { nats = [], credentialsFile, tls } = settings.site ?? {};
    const connection = {
      addresses: nats.map(withoutPassword),
      hasCredentials: credentialsFile !== undefined,
      ...(tls && { tlsFiles: Object.keys(tls) }),
    };
    return {
      ...siteDocument(site, this.#replica.replica.siteStatus(edge.now())),
      updates: this.#replica.updates,
      gaps: this.#gaps,
      retention: this.#saver.retention,
      nats: latest && { ...latest, ...connection },
    };
  }

  askWorkers(): Promise<SiteWorkers> {
    return this.#rollCall.call();
  }

  async retire(graceMs: number): Promise<void> {
    // After a failure, the store may have what the log has lost, and must not become a snapshot.
    if (!this.#replica.isServing || this.#isOver) return;
    const handedOver = Promise.all([this.#serving?.close(), this.#saver.finish(graceMs)]);
    // Without NATS, the handover never finishes, so it needs a timeout.
    await Promise.race([handedOver, sleep(graceMs, undefined, { ref: false })]);
  }

  async close(): Promise<void> {
    this.#isOver = true;
    this.front.close();
    this.#health.stop();
    this.#clocks.stop();
    await this.loop.halt();
    await this.#parts.site.close();
    await this.#saver.stop();
    await this.store.close();
  }

  #describe(): WorkerDocument {
    const { name, traceEvents } = this.#parts.settings;
    // Leaves out the health of NATS, which the asking worker checks itself.
    const site = { ...this.describeSite(), nats: undefined };
    return {
      name,
      run: this.run,
      page: pageOf(this.#parts.settings),
      isTracing: traceEvents > 0,
      format: lowestLimit(this.#parts.config).format,
      status: { ...this.loop.status(), site },
    };
  }

  /** Answers requests that other workers pass on. */
  #serve(): void {
    const { site, config } = this.#parts;
    const { first, last } = config.parts;
    const ask = this.#asking("worker", (signal) => site.requests.flush(signal));
    this.#saver.start();
    this.#serving = site.requests.serve(config.parts, async (bytes, signal, user?: string) => {
      const { request: sent, at, storageBytes, lastPart = last } = decodeWorkerRequest(bytes);
      const request = lastPart > last && sent.type === "changes" ? { ...sent, waitMs: 0 } : sent;
      const reply = await ask(request, signal, at, { user, storageBytes, bytes: bytes.length });
      return encodeWorkerReply({ type: "workerReply", reply, first, last });
    });
  }

  /** These requests are for this worker's own parts, so they bypass the router. */
  #asking(kind: "worker" | "part", sent?: (signal: AbortSignal) => Promise<void>): AskOnce {
    const put = (input: Input): void => this.loop.put(input as SiteInput);
    return askingOnce(this.#parts.edge.admission, { kind, put }, sent);
  }

  /**
   * The copy of another site's log has a gap. The worker goes on without that log, as in a
   * partition, until snapshots have the entries.
   */
  async #stalled(gap: LogTrimmedError): Promise<void> {
    const { site, edge, config, settings } = this.#parts;
    const fields = { reason: gap.message };
    edge.output.note({ level: "warn", event: "waiting for a snapshot", fields });
    this.#gaps.push(gap.message);
    const hasSources = async () => {
      const needed = this.#gapOf(gap).merge(await site.trimmed());
      return (
        settings.site?.skipsLostEntries || sourcesOf(site, partsOf(config.parts), needed, true)
      );
    };
    do await sleep(RECOVER_MS, undefined, { ref: false });
    while (!this.#isOver && !(await hasSources().catch(() => false)));
    this.#failed(gap, false);
  }

  #gapOf({ stream, first }: LogTrimmedError): VersionVector {
    const logs = this.#parts.site.logs.filter((log) => log.stream === stream);
    return VersionVector.of(logs.map(({ site }) => [site, counterAfter(first - 1)]));
  }

  /** Handles a log that cannot be read any further, or a store that is too damaged to copy. */
  #failed(error: unknown, isBehind = this.#parts.isBehind): void {
    if (this.#isOver) return;
    this.#isOver = true;
    const { edge } = this.#parts;
    void this.loop.halt();
    const isTrimmed = error instanceof LogTrimmedError;
    const gap = isTrimmed ? this.#gapOf(error) : undefined;
    if (isTrimmed && isBehind) edge.output.failed(tooOld(error.message, error));
    else if (isTrimmed || error instanceof DamagedValueError)
      edge.output.end({ type: "new-life", reason: error.message, gap });
    else edge.output.failed(siteFailure(error));
  }
}

/** The URL of this worker's dashboard. */
function pageOf({ members: [self], admin, tls }: Settings): string | undefined {
  if (self === undefined || admin === undefined) return undefined;
  return `${tls === undefined ? "http" : "https"}://${pageAddress(self)}/`;
}
