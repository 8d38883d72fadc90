/**
 * The replica of a worker: serves some parts of the keys of a site. It publishes what clients write
 * to the site's log, and applies what the logs of all sites deliver.
 *
 * Like `Replica`, it is a pure state machine, and it has the same surface.
 *
 * @example
 * const replica = SiteReplica.open(config, store);
 * const effects = replica.step(nowMs, [{ type: "tick" }]);
 */
import { type NodeId, VersionVector } from "@vclock/clock";
import type { ReadReply, ReadRequest, ServerStatus } from "@vclock/protocol";
import { DeleteCollector } from "../members/delete-collector.js";
import { Members } from "../members/members.js";
import { Expiries } from "../requests/expiries.js";
import { RequestTable } from "../requests/request-table.js";
import { describeStatus } from "../requests/replies/status.js";
import {
  beginStep,
  durableUsage,
  endIfDamaged,
  type Handlers,
  openCore,
  setFormatLimit,
  setWallClock,
  valueBytes,
} from "../state/core.js";
import { FullDisk } from "../state/full-disk.js";
import type { IndexCounts } from "../state/prefixes/prefix-indexes.js";
import type { Batch, Store } from "../store.js";
import { checkSite, checkSiteConfig, clusterOfOne } from "./config.js";
import type { SiteCore } from "./core.js";
import { SiteExpiries } from "./expiry-rules.js";
import type { SiteConfig, SiteEffects, SiteInput } from "./io.js";
import { Logs } from "./logs.js";
import { Parts } from "./parts.js";
import { SiteRequests } from "./requests.js";
import { encodeBookmarks, BOOKMARKS_KEY } from "./bookmarks.js";
import { describeSite, type SiteStatus } from "./status.js";
import { SiteWrites } from "./writes/writes.js";

/** How often the clock is written if nothing else is. A restart then has to pass fewer entries. */
const CLOCK_MS = 60_000;

/**
 * Reports that no delete has reached everyone, so a worker remembers deletes as long as there is
 * room. Clients that follow changes may come from other workers, and need them.
 */
class NoMembers extends Members {
  override everyoneHas(): VersionVector {
    return VersionVector.empty;
  }
}

export class SiteReplica {
  readonly #core: SiteCore;
  readonly #parts: Parts;
  readonly #writes: SiteWrites;
  readonly #logs: Logs;
  readonly #requests: SiteRequests;
  readonly #expiryRules: SiteExpiries;
  readonly #expiries: Expiries;
  readonly #deleteCollector: DeleteCollector;
  readonly #fullDisk: FullDisk;
  readonly #members: Members;
  /** The clock at the moment when all logs had caught up. */
  #startClock: VersionVector | undefined;
  #writtenClock: VersionVector;
  #writeClockAtMs = Number.NEGATIVE_INFINITY;

  /**
   * Continues from what the store has. An empty store starts with the first entries of the logs; to
   * start with copies, see `fillStore`.
   *
   * @throws InvalidConfigError when the configuration is invalid or does not fit the store.
   * @throws StoreReadError, StoreDamagedError
   */
  static open(config: SiteConfig, store: Store): SiteReplica {
    checkSiteConfig(config);
    const core = openCore(clusterOfOne(config), store);
    checkSite(core.state.identity, config);
    return new SiteReplica({ ...core, site: config, heard: new Map(), commands: [] });
  }

  private constructor(core: SiteCore) {
    this.#core = core;
    const members = new NoMembers(core);
    this.#members = members;
    const parts = new Parts(core);
    this.#parts = parts;
    const table = new RequestTable(core, members);
    this.#fullDisk = new FullDisk(core);
    const writes = new SiteWrites(core, parts, table, this.#fullDisk);
    this.#writes = writes;
    const logs = new Logs(core, parts, writes);
    this.#logs = logs;
    const status = (): ServerStatus => this.status(core.nowMs);
    this.#requests = new SiteRequests({ core, parts, table, writes, logs, status });
    this.#expiryRules = new SiteExpiries(core, logs, writes);
    this.#expiries = new Expiries(core, this.#expiryRules, this.#requests.hasFollowers);
    this.#deleteCollector = new DeleteCollector(core, members);
    this.#writtenClock = core.state.durable.clock;
  }

  /** The id of the site, which all its workers have. */
  get node(): NodeId {
    return this.#core.site.site;
  }

  /** See `Replica.usage`. It counts only the parts of this worker. */
  get usage(): ReadonlyMap<string, number> {
    return durableUsage(this.#core);
  }

  /** @internal */
  get indexCounts(): IndexCounts {
    return this.#core.state.indexes.counts;
  }

  status(nowMs: number): ServerStatus {
    this.#core.nowMs = nowMs;
    return describeStatus({
      core: this.#core,
      members: this.#members,
      transfer: undefined,
      waitingOperations: this.#logs.all.reduce((sum, { waiting }) => sum + waiting, 0),
      waitingRequests: this.#requests.table.size,
      storeFull: this.#fullDisk.isFull,
      visible: (clock) => clock,
    });
  }

  /** The parts, and how far each log is applied. */
  siteStatus(nowMs: number): SiteStatus {
    this.#core.nowMs = nowMs;
    return describeSite(this.#core, this.#logs);
  }

  /** See `Replica.valueBytes`. @throws StoreReadError */
  valueBytes(key: string): number {
    return valueBytes(this.#core, key);
  }

  /** See `Replica.readNow`. @throws InvariantError on a bug */
  readNow(nowMs: number, request: ReadRequest): ReadReply | undefined {
    return this.#requests.readNow(nowMs, request);
  }

  /**
   * Takes inputs, and returns what the caller must do.
   *
   * @param nowMs of a clock that never goes back; where it begins does not matter.
   * @throws InvariantError on a bug, StoreError when the store fails outside of a single request.
   *   The caller stops the process.
   */
  step(nowMs: number, inputs: readonly SiteInput[]): SiteEffects {
    const core = this.#core;
    beginStep(core, nowMs);
    core.commands = [];
    try {
      return this.#step(inputs);
    } catch (error) {
      endIfDamaged(core, error);
      return this.#ended();
    }
  }

  #step(inputs: readonly SiteInput[]): SiteEffects {
    const { outbox, state } = this.#core;
    this.#logs.positionChecks.reset();
    for (const input of inputs) {
      (this.#inputs[input.type] as (input: SiteInput) => void)(input);
      if (outbox.end !== undefined) return this.#ended();
    }
    this.#logs.advance();
    this.#updatePhase();
    this.#requests.retry();
    this.#requests.expire();
    this.#requests.progressed();
    this.#writes.batcher.flush();
    const batch = state.batchIsOut ? undefined : this.#onStoreIdle();
    if (state.damaged.size > 0) {
      outbox.end = { type: "new-life", reason: "a value on the disk is damaged" };
      return this.#ended();
    }
    this.#logs.checkPositions();
    const effects = outbox.take(batch, this.#wakeAtMs());
    return { ...effects, log: this.#core.commands, paused: this.#logs.paused() };
  }

  readonly #inputs: Handlers<SiteInput> = {
    request: (input) => this.#requests.acceptAt(input),
    clientGone: ({ client }) => this.#requests.table.clientGone(client),
    cancel: ({ client, ids }) => this.#requests.table.cancel(client, ids),
    entry: (input) => this.#logs.entry(input),
    looked: (input) => this.#logs.looked(input),
    ended: ({ site, last }) => this.#logs.ended(site, last),
    notLooked: ({ site, detail, message }) =>
      this.#logs.positionChecks.answered(site, {
        code: "unavailable",
        detail,
        message,
        applied: "no",
      }),
    batches: ({ bytesMax }) => {
      this.#writes.batcher.bytesMax = bytesMax;
    },
    stamps: ({ isOn }) => {
      this.#core.isStamping = isOn;
    },
    formats: ({ others }) => setFormatLimit(this.#core, others),
    notPublished: (input) => this.#writes.notPublished(input),
    durable: () => {
      this.#core.state.settle();
      this.#logs.durable();
    },
    storeFull: () => {
      if (!this.#core.state.rollBack()) return;
      this.#fullDisk.refused();
      this.#logs.rolledBack();
      this.#writes.rolledBack();
    },
    epoch: (input) => {
      setWallClock(this.#core, input);
      this.#expiryRules.onWallClock();
    },
    tick: () => {},
  };

  /** A worker serves when it has everything that the logs had when it started. */
  #updatePhase(): void {
    const core = this.#core;
    if (core.phase === "serving" || !this.#logs.hasCaughtUp) return;
    this.#parts.progressed();
    this.#startClock ??= core.state.open.clock;
    if (!this.#parts.areEven || !core.state.durable.clock.dominates(this.#startClock)) return;
    core.outbox.note("info", "phase", { from: core.phase, to: "serving" });
    core.phase = "serving";
  }

  /** See `Replica`. */
  #onStoreIdle(): Batch | undefined {
    this.#fullDisk.tickIndexes();
    this.#requests.onStoreIdle();
    const batch = this.#fullDisk.nextBatch(() => {
      this.#deleteCollector.onStoreIdle();
      this.#expiries.onStoreIdle();
      this.#writeClock();
    });
    if (batch === undefined) return undefined;
    this.#writtenClock = this.#core.state.open.clock;
    const bookmarks = encodeBookmarks(this.#logs.all.flatMap((log) => log.bookmarks));
    return { ...batch, puts: [...batch.puts, [BOOKMARKS_KEY, bookmarks]] };
  }

  /** Writes the clock from time to time, because skipping entries does not cause a batch. */
  #writeClock(): void {
    const { state, nowMs } = this.#core;
    if (nowMs < this.#writeClockAtMs) return;
    this.#writeClockAtMs = nowMs + CLOCK_MS;
    if (state.open.clock !== this.#writtenClock) state.updateCut({});
  }

  #wakeAtMs(): number {
    const requestsAtMs = this.#requests.wakeAtMs(this.#expiries, this.#fullDisk);
    return Math.min(
      this.#logs.positionChecks.wakeAtMs(),
      this.#writes.batcher.wakeAtMs,
      requestsAtMs,
    );
  }

  #ended(): SiteEffects {
    const effects = this.#core.outbox.take(undefined, Number.POSITIVE_INFINITY);
    return { ...effects, log: [], paused: [] };
  }
}
