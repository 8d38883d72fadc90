/**
 * The incarnations of a server: the first at its start, and another whenever the replica needs a
 * new id or a new store.
 */
import type { NodeId, VersionVector } from "@vclock/clock";
import { type End, InvalidConfigError, Replica } from "@vclock/replica";
import type { WallTime } from "@vclock/replica/internal";
import type { PartRange } from "@vclock/replica/site";
import { replicaTuning } from "../config/limits.js";
import type { Settings } from "../config/options.js";
import type { SiteSettings } from "../config/site-options.js";
import { InvalidOptionsError, messageOf, TooManyLivesError } from "../errors/errors.js";
import type { SiteWorkers } from "../telemetry/site-status.js";
import type { SiteDocument } from "../telemetry/site-status.js";
import type { Log } from "../log/log.js";
import type { Metrics } from "../telemetry/metrics/metrics.js";
import type { EventTracer } from "../telemetry/trace/tracer.js";
import type { AskForUsage } from "../telemetry/usage.js";
import {
  checkFolder,
  checkProtected,
  forgetRestored,
  isRestored,
  markProtected,
  openStore,
  refused,
  setAside,
  type OpenedStore,
} from "./data-dir.js";
import { freshNode, randomName } from "../config/identity.js";
import { type Front, Loop, type LoopOutput } from "./loop.js";

/** One incarnation of a server: its store, the replica on it, and the loop that drives them. */
export interface Incarnation {
  readonly node: NodeId;
  /** The replica takes this id if it needs a new one. */
  readonly freshNode: NodeId;
  readonly run: string;
  /** The parts of the keys that a worker keeps. */
  readonly parts?: PartRange;
  readonly store: OpenedStore;
  readonly loop: Pick<Loop, "status" | "writingMs" | "usage" | "indexCounts">;
  readonly front: Front;
  /** Takes the first step. */
  start(): void;
  /**
   * Whether it has caught up with its peers since the start. Not set for a worker, whose phase
   * shows this.
   */
  readonly hasCaughtUp?: () => boolean;
  /** The status of a worker's site. */
  describeSite?(): SiteDocument;
  /** How far the clock of a worker's log is ahead of this machine's. */
  skewsMs?(): Record<string, number>;
  /** Asks the workers of its site for their status. */
  askWorkers?(): Promise<SiteWorkers>;
  readonly askForUsage?: AskForUsage;
  /** Hands over what a worker does for others. Called before a planned stop. */
  retire?(graceMs: number): Promise<void>;
  /** Takes no further step, and releases the store when no batch is in flight. */
  close(): Promise<void>;
}

/** What an incarnation uses, and where its effects go. */
export interface Edge {
  readonly now: () => number;
  readonly wall: () => WallTime | undefined;
  readonly metrics: Metrics;
  readonly output: LoopOutput;
  /** Whether the process does nothing but run this server. */
  readonly ownsProcess: boolean;
}

export interface IncarnationsParts {
  readonly settings: Settings;
  readonly edge: Edge;
  readonly beginWorker: (site: SiteSettings, gap?: VersionVector) => Promise<Incarnation>;
  readonly log: Log;
  readonly tracer: EventTracer | undefined;
  /**
   * Disconnects the peers, and fails all waiting requests except `kept`. Clients stay connected.
   */
  readonly disconnectPeers: (reason: string, kept: NonNullable<End["requests"]>) => void;
  /** Disconnects peers and clients, and fails all waiting requests. */
  readonly disconnectAll: (reason: string) => void;
  readonly isOver: () => boolean;
  readonly onStarted: (node: NodeId) => void;
}

/**
 * More restarts than this within {@link RESTARTS_WINDOW_MS} mean that the disk is faulty, and the
 * server gives up.
 */
const RESTARTS_MAX = 3;
const RESTARTS_WINDOW_MS = 60_000;

export class Incarnations {
  /** `undefined` until the first is open. */
  current: Incarnation | undefined;
  readonly #parts: IncarnationsParts;
  #restartsAtMs: number[] = [];

  constructor(parts: IncarnationsParts) {
    this.#parts = parts;
  }

  /** The current incarnation, for callers that run only after {@link open}. */
  get opened(): Incarnation {
    if (this.current === undefined) throw new Error(`${this.#parts.settings.name} has not started`);
    return this.current;
  }

  /** Opens an incarnation on the data directory. Its loop does not run yet. */
  async open(gap?: VersionVector): Promise<void> {
    this.current = await openIncarnation(this.#parts, gap);
  }

  /**
   * Continues under a new id, with the same store and the same client connections. Peers reconnect.
   */
  renew({ reason, requests = [] }: End): void {
    const { settings, edge, log, tracer, disconnectPeers, onStarted } = this.#parts;
    const { node: former, freshNode: fresh, store, hasCaughtUp } = this.opened;
    const what = "continues under a new id";
    log.warn({ event: "new-id", node: former, reason }, `${what}: ${reason}`);
    this.#countRestart(reason);
    const next = incarnationOn(store, settings, edge, fresh);
    // The data stays, so a server that was ready stays ready.
    this.current = hasCaughtUp?.() === true ? { ...next, hasCaughtUp: () => true } : next;
    tracer?.record({ kind: "new-id", node: next.node, former, reason });
    disconnectPeers(`this server ${what}`, requests);
    next.start();
    for (const request of requests) next.front.put(request);
    onStarted(next.node);
  }

  /**
   * Sets the data aside, and starts an incarnation with an empty store. After a gap in a log, the
   * worker decides itself whether to set its data aside. Clients and peers reconnect.
   */
  async startOver({ reason, gap }: End): Promise<void> {
    const { settings, log, tracer, disconnectAll, isOver, onStarted } = this.#parts;
    const { node: former } = this.opened;
    const what = "starts a new incarnation";
    log.warn({ event: "life-over", node: former, reason }, `${what}: ${reason}`);
    this.#countRestart(reason);
    disconnectAll(`this server ${what}`);
    await this.opened.close();
    if (settings.dataDir !== undefined && gap === undefined) {
      const path = await setAside(settings.dataDir, new Date());
      log.warn({ event: "set-aside", path }, `moved the old data to ${path}`);
    }
    await this.open(gap);
    if (isOver()) return;
    const next = this.opened;
    tracer?.record({ kind: "new-life", node: next.node, former, reason });
    // Connections made meanwhile have received the old id.
    disconnectAll(`this server ${what}`);
    next.start();
    onStarted(next.node);
  }

  /** @throws TooManyLivesError if restarts follow each other too quickly */
  #countRestart(reason: string): void {
    const now = performance.now();
    this.#restartsAtMs = [...this.#restartsAtMs.filter((at) => now - at < RESTARTS_WINDOW_MS), now];
    if (this.#restartsAtMs.length <= RESTARTS_MAX) return;
    throw new TooManyLivesError(`${RESTARTS_MAX + 1} new incarnations within a minute: ${reason}`, {
      hint: "check the disk, and that no other program writes to the data directory",
    });
  }
}

/**
 * Opens the store and a replica on it. The loop does not run yet.
 *
 * @throws InvalidOptionsError when the store belongs to another server or cluster, or lacks its
 *   access file
 * @throws DataDirectoryError when the store, or what is in it, cannot be used
 * @throws SiteFailedError when the site of a worker cannot be used
 */
async function openIncarnation(
  parts: IncarnationsParts,
  gap?: VersionVector,
): Promise<Incarnation> {
  const { settings, edge, beginWorker } = parts;
  const { dataDir, accessFile, site } = settings;
  if (dataDir !== undefined) checkProtected(dataDir, accessFile);
  if (site !== undefined) return beginWorker(site, gap);
  const store = await openStore(dataDir, settings.holdFormat);
  try {
    if (dataDir !== undefined && accessFile !== undefined) markProtected(dataDir);
    return incarnationOn(store, settings, edge, freshNode(settings.name));
  } catch (error) {
    await store.close();
    if (error instanceof InvalidConfigError) {
      const hint = "give each server its own data directory, and keep its name and cluster";
      throw new InvalidOptionsError(messageOf(error), { cause: error, hint });
    }
    throw refused(dataDir, error);
  }
}

/**
 * Creates a replica on an open store. The loop is not running yet.
 *
 * @param fresh the id to use if the replica needs one; after an end of type `new-id`, that of the
 *   previous incarnation
 */
function incarnationOn(
  store: OpenedStore,
  settings: Settings,
  edge: Edge,
  fresh: NodeId,
): Incarnation {
  const { cluster, name, members, traceEvents, dataDir, mergeRules } = settings;
  const run = randomName();
  const config = {
    cluster,
    name,
    members: members.map((member) => member.name),
    freshNode: fresh,
    run,
    tuning: replicaTuning(settings),
    storeWentBack: store.lostBatch !== undefined || isRestored(dataDir),
    events: traceEvents > 0,
    mergeRules,
    stamps: true,
    countsUsage: settings.accessFile !== undefined,
    holdFormat: settings.holdFormat,
  };
  const replica = Replica.open(config, store);
  if (replica.node === fresh) forgetRestored(dataDir);
  const loop = new Loop({ replica, store, ...edge, checkFolder: () => checkFolder(dataDir) });
  return {
    node: replica.node,
    freshNode: fresh,
    run,
    store,
    loop,
    front: loop,
    start: () => loop.start(),
    hasCaughtUp: () => replica.hasCaughtUp,
    close: async () => {
      await loop.halt();
      await store.close();
    },
  };
}
