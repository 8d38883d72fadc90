/** Connects the storage, the tabs and the machine that syncs. */
import {
  AbortedError,
  ClosedError,
  InvalidOptionError,
  NotAllowedError,
  OutdatedServerError,
  StoreFullError,
} from "@vclock/sdk";
import { onAbort, pause } from "@vclock/sdk/internal";
import { Loss } from "../device/damage.js";
import { failureOf } from "../device/failure.js";
import { moveJobs } from "../device/files/jobs.js";
import type { Pair } from "../device/key-order.js";
import { destroy, open } from "../device/lifecycle.js";
import type { Effects, Input, MachineConfig, SyncStatus } from "../device/network/io.js";
import { Machine } from "../device/machine/machine.js";
import { union } from "../device/meta.js";
import { moveChanges, type Moves } from "../rules/guest.js";
import { isLeaseDue, lease, PREFIXES_MAX } from "../device/prefixes.js";
import type { StateChanges, Failure, Row, State } from "../device/state.js";
import { Database, randomId, type StepKind } from "../storage/database.js";
import { indexedDbStorage, resultOf } from "../storage/indexed-db.js";
import { type DeviceStorage, type OwnStorage, storageError } from "../storage/storage.js";
import type { Channel } from "./channel.js";
import { Monitor, OFFLINE } from "./monitor.js";
import { copyFiles } from "./move-files.js";
import { type Platform, Runner } from "./runner.js";
import { Tabs } from "./tabs.js";

const REFRESH_MS_FIRST = 20;
const REFRESH_MS_MAX = 60_000;
/** If a tab starts to sync this soon after it opens, its user is assumed to be unchanged. */
const JUST_OPENED_MS = 2_000;
const NO_NETWORK: Failure = { code: "VC_CONNECTION_LOST", message: "The browser is offline" };

export interface EngineOptions extends Omit<MachineConfig, "openedAt"> {
  /** Or the name of a database in IndexedDB, which tabs share. */
  readonly storage: DeviceStorage | string;
  readonly prefixes: readonly string[];
  readonly moves?: Moves | undefined;
}

interface Waiter {
  readonly end: (failure: Failure | undefined) => void;
  /** The runner that has received this wait. */
  runner?: Runner<Input, Effects>;
  hasTakenOver?: boolean;
}

export class Engine {
  readonly database: Database;
  /** Set once a layer needs it, so that other apps do not carry its code. */
  channel: Channel | undefined;
  readonly monitor: Monitor = new Monitor();
  /** Called after each stored change, with its rows in order. */
  onChange: (rows: readonly Pair<Row>[]) => void = () => {};
  /** The prefixes that this tab has opened. */
  own: readonly string[];
  readonly options: EngineOptions;
  readonly platform: Platform;
  readonly #closed = new AbortController();
  readonly #waiters = new Map<number, Waiter>();
  #lastWaiter = 0;
  #tabs: Tabs | undefined;
  #runner: Runner<Input, Effects> | undefined;
  #stopping: Promise<unknown> = Promise.resolve();
  #closing: Promise<unknown> | undefined;
  #isLeading = false;
  #syncStatus: SyncStatus = OFFLINE;
  /** Set once the copy is open. */
  #opened:
    | { node: State["meta"]["node"]; readonly serial: number; readonly atMs: number }
    | undefined;
  #isLeasing = false;
  /** The prefixes that a tab has read while they were loading, the latest first. */
  #preferred: readonly string[] = [];
  #isPreferring = false;
  /** The node id of the copy that another tab has destroyed. */
  #destroyedNode: string | undefined;

  constructor(options: EngineOptions, platform: Platform) {
    const { storage } = options;
    this.options = options;
    this.platform = platform;
    this.own = options.prefixes;
    const opened =
      typeof storage === "string" ? indexedDbStorage(storage, () => void this.#refresh()) : storage;
    this.database = new Database(opened, {
      changed: (rows, isOwn) => this.#changed(rows, isOwn),
      evicted: () => {
        if (this.#isDestroyed(this.state)) return;
        // While the copy opens, the app cannot listen yet.
        if (this.#opened) this.monitor.emit({ type: "evicted" });
        else this.monitor.emitLasting({ type: "evicted" });
      },
      damaged: (loss) =>
        this.monitor.emitLasting({ type: "damaged", mayHaveLostChanges: loss >= Loss.changes }),
      outdated: (error) => this.#retire(failureOf(error)),
      rewound: () => this.#runner?.input({ type: "rewound" }),
    });
  }

  get state(): State {
    return this.database.state;
  }

  get closed(): AbortSignal {
    return this.#closed.signal;
  }

  /** The prefixes that this tab shows. */
  get prefixes(): readonly string[] {
    return union(this.own, this.state.meta.followed);
  }

  /** @returns `false` if the copy would have too many prefixes */
  async open(): Promise<boolean> {
    const { nowMs, wallMs } = this.platform.now();
    const step = (delta: StateChanges): boolean => {
      open(delta, this.options.valueBytesMax);
      // A lease also puts this tab's prefixes before the others, which are evicted first.
      const hasOthers = delta.meta.opened.length > this.own.length;
      const isDue = hasOthers || isLeaseDue(delta.meta, this.own, wallMs);
      return !isDue || lease(delta, this.own, wallMs, { mayEvict: true });
    };
    // A full device still opens: it has no other way to send its changes.
    if (!(await this.database.run(step, "sync"))) return false;
    if (this.options.moves?.length) await this.#move(this.options.moves);
    const { node, serial } = this.state.meta;
    this.#opened = { node, serial, atMs: nowMs };
    this.monitor.update(this.state, this.prefixes);
    const { storage } = this.options;
    if (typeof storage === "string") this.#joinTabs(storage);
    else this.lead(this.options.servers > 0);
    return true;
  }

  /** Runs a step, unless the copy was destroyed. */
  run<R>(step: (delta: StateChanges) => R, kind: StepKind): Promise<R> {
    return this.database.run((delta) => {
      if (this.#isDestroyed(delta)) throw new ClosedError("The local copy was destroyed");
      return step(delta);
    }, kind);
  }

  /** Runs a step of the app, which may add changes to the outbox. */
  edit<R>(step: (delta: StateChanges) => R, kind: StepKind): Promise<R> {
    const stored = this.run(step, kind);
    this.#runner?.input({ type: "editing" });
    return stored;
  }

  /** Sets whether this is the tab that syncs. */
  lead(isLeading: boolean): void {
    this.#isLeading = isLeading;
    if (isLeading) this.#report(this.#runner ? this.#syncStatus : OFFLINE);
    this.#reconcile();
  }

  retry(): void {
    this.#runner?.input({ type: "retry" });
    this.channel?.retry();
  }

  /** Lets the loading prefix of a key go first, in whichever tab syncs. */
  prefer(key: string): void {
    if (this.closed.aborted) return;
    for (const [prefix, state] of this.monitor.prefixes) {
      if (state !== "loading" || !key.startsWith(prefix) || prefix === this.#preferred[0]) continue;
      this.#tabs?.prefer(prefix);
      this.#prefer(prefix);
    }
  }

  /** Changes that wait at the quota may fit now, so they need not wait out the backoff. */
  madeRoom(): void {
    if (this.monitor.status.error?.detail === "quota") this.retry();
  }

  async synced(given: AbortSignal | undefined): Promise<void> {
    if (this.options.servers === 0) throw new InvalidOptionError("This copy has no servers");
    // An idle tab may not have noticed a later release yet. The sync reports any other error.
    await this.database.refresh().catch(failureOf);
    if (this.database.outdated) throw this.database.outdated;
    const id = ++this.#lastWaiter;
    const forgets: (() => void)[] = [];
    const signals = [this.#closed.signal, ...(given ? [given] : [])];
    const failure = await new Promise<Failure | undefined | "aborted">((end) => {
      if (signals.some(({ aborted }) => aborted)) return end("aborted");
      forgets.push(...signals.map((signal) => onAbort(signal, () => end("aborted"))));
      this.#waiters.set(id, { end });
      this.#reconcile();
    });
    for (const forget of forgets) forget();
    this.#waiters.delete(id);
    this.#runner?.input({ type: "cancel", id });
    this.#reconcile();
    if (failure === undefined) return;
    if (failure !== "aborted") throw this.database.outdated ?? buildSyncedError(failure);
    if (this.#closed.signal.aborted) throw new ClosedError("The local copy is closed");
    throw new AbortedError("The caller aborted the wait", { cause: given?.reason });
  }

  async close(): Promise<void> {
    this.#closed.abort();
    this.#reconcile();
    // The other tabs must learn of the last changes.
    const store = (): Promise<void> => this.database.close().finally(() => this.#tabs?.close());
    await (this.#closing ??= Promise.all([store(), this.#stopping, this.channel?.close()]));
  }

  /** Removes the content of all files, even if this tab has not opened them. */
  async removeFiles(): Promise<void> {
    const { storage } = this.options;
    if (typeof storage !== "string") return (storage as OwnStorage).files?.clear();
    await resultOf(indexedDB.deleteDatabase(`files:${storage}`)).catch((error: unknown) => {
      throw storageError(error);
    });
  }

  #prefer(prefix: string): void {
    this.#preferred = union([prefix], this.#preferred).slice(0, PREFIXES_MAX);
    // A screen makes its reads in one go. Each of them would otherwise begin a download.
    if (this.#isPreferring) return;
    this.#isPreferring = true;
    this.platform.after(0, () => {
      this.#isPreferring = false;
      this.#runner?.input({ type: "prefer", prefixes: this.#preferred });
    });
  }

  async #move(moves: Moves): Promise<void> {
    const { storage, valueBytesMax } = this.options;
    const wallMs = (): number => this.platform.now().wallMs;
    const fileKeys = await copyFiles(storage, this.state.meta, moves, wallMs);
    const step = (delta: StateChanges): void => {
      moveChanges(delta, moves);
      moveJobs(delta, fileKeys);
      // With longer keys, a group may be too large to send.
      open(delta, valueBytesMax);
    };
    await this.database.run(step, "sync");
  }

  #joinTabs(name: string): void {
    const { signal } = this.#closed;
    addEventListener("online", () => this.retry(), { signal });
    // Fail the connection at once. Otherwise it would stay silent until the pull times out.
    addEventListener(
      "offline",
      () => {
        this.#runner?.input({ type: "closed", failure: NO_NETWORK });
        this.channel?.interrupt(NO_NETWORK);
      },
      { signal },
    );
    // A page in the back/forward cache misses messages.
    addEventListener("pageshow", () => void this.#refresh(), { signal });
    this.#tabs = new Tabs(name, this.options.servers > 0, {
      lead: (isLeading) => this.lead(isLeading),
      stored: () => void this.#refresh(),
      prefer: (prefix) => this.#prefer(prefix),
      destroyed: (node) => {
        this.#destroyedNode = node;
        void this.#refresh();
      },
      syncStatus: (syncStatus) => {
        this.monitor.update(this.state, this.prefixes, syncStatus);
        this.#reconcile();
      },
    });
    // Another tab may have stored something before this one listened.
    void this.#refresh();
  }

  /** Leaves the sync to the tabs of a later release (D-18). */
  #retire(error: Failure): void {
    // This makes the other tabs look at the storage too.
    this.#tabs?.post("stored");
    this.#tabs?.close();
    this.#tabs = undefined;
    this.lead(false);
    this.#report({ ...OFFLINE, error });
    void this.channel?.close(this.database.outdated);
    for (const { end } of this.#waiters.values()) end(error);
    this.monitor.emitLasting({ type: "outdated", error });
  }

  #isDestroyed({ meta }: Pick<State, "meta">): boolean {
    return this.#opened !== undefined && meta.destroyed.includes(this.#opened.node);
  }

  #changed(rows: readonly Pair<Row>[], isOwn: boolean): void {
    if (isOwn && this.#opened && this.#isDestroyed(this.state))
      this.#tabs?.post({ destroyed: this.#opened.node });
    if (isOwn) this.#tabs?.post("stored");
    this.onChange(rows);
    this.monitor.reportRejected(this.state, rows);
    if (this.#opened === undefined) return;
    this.monitor.update(this.state, this.prefixes);
    if (this.#closed.signal.aborted) return;
    if (this.#isDestroyed(this.state)) {
      this.monitor.emit({ type: "destroyed" });
      return void this.close().catch(failureOf);
    }
    this.#opened.node = this.state.meta.node;
    this.#keepLeases();
    this.#runner?.input({ type: "tick" });
    this.#reconcile();
  }

  #keepLeases(): void {
    const { wallMs } = this.platform.now();
    if (this.#isLeasing || !isLeaseDue(this.state.meta, this.own, wallMs)) return;
    this.#isLeasing = true;
    void this.run((delta) => lease(delta, this.own, wallMs, { mayEvict: false }), "sync")
      .catch(failureOf)
      .then(() => (this.#isLeasing = false));
  }

  /**
   * Starts or stops the sync in this tab. The leading tab always syncs. Another tab syncs for a
   * call of `synced`, once the leader has drained the outbox or has an error.
   */
  #reconcile(): void {
    const { online, pending, error } = this.monitor.status;
    const isTurn = this.#runner !== undefined || error !== undefined || (online && pending === 0);
    const mayRun = !this.#closed.signal.aborted && this.database.outdated === undefined;
    const runs = mayRun && (this.#isLeading || (this.#waiters.size > 0 && isTurn));
    if (!runs) {
      const stopped = this.#runner?.stop();
      if (stopped) this.#stopping = this.#stopping.then(() => stopped);
      this.#runner = undefined;
      return;
    }
    const runner = this.#runner ?? this.#startRunner();
    for (const [id, waiter] of this.#waiters) {
      // This tab may have a token that the syncing one lacks.
      if (error !== undefined && !waiter.hasTakenOver) this.#tabs?.takeOver();
      waiter.hasTakenOver ||= error !== undefined;
      if (waiter.runner === runner) continue;
      waiter.runner = runner;
      runner.input({ type: "wait", id, prefixes: this.own });
    }
  }

  #startRunner(): Runner<Input, Effects> {
    const { serial, atMs = 0 } = this.#opened ?? {};
    const openedAt = this.platform.now().nowMs < atMs + JUST_OPENED_MS ? serial : undefined;
    const machine = new Machine({ ...this.options, openedAt }, this.database);
    const runner = new Runner<Input, Effects>(machine, this.platform, {
      store: (step) => this.run(step, "sync"),
      stepped: ({ syncStatus, effects }) => {
        this.#syncStatus = syncStatus;
        if (this.#isLeading) this.#report(syncStatus);
        for (const effect of effects)
          if (effect.type === "synced") this.#waiters.get(effect.id)?.end(effect.failure);
      },
    });
    this.#runner = runner;
    runner.input({ type: "prefer", prefixes: this.#preferred });
    return runner;
  }

  #report(syncStatus: SyncStatus): void {
    this.#tabs?.report(syncStatus);
    this.monitor.update(this.state, this.prefixes, syncStatus);
  }

  /**
   * Reloads the state, with retries: a browser that is still clearing a database refuses to open
   * it. If all attempts fail, the next step fails too and reports the error.
   */
  async #refresh(): Promise<void> {
    const { signal } = this.#closed;
    for (let pauseMs = REFRESH_MS_FIRST; pauseMs < REFRESH_MS_MAX; pauseMs *= 2) {
      if (signal.aborted || this.database.outdated) return;
      if (!(await this.#load().catch(failureOf))) return;
      await pause(pauseMs, signal);
    }
  }

  /**
   * Reloads the state. If another tab destroyed the copy and the storage was then cleared, it
   * destroys the copy again.
   */
  async #load(): Promise<void> {
    const repeat = (delta: StateChanges): void => {
      if (delta.meta.node === this.#destroyedNode) destroy(delta, randomId());
    };
    // The two steps share an entry, so this load does not write the copy back.
    await Promise.all([this.database.refresh(), this.database.run(repeat, "sync")]);
  }
}

/** The error for a call of `synced` that could never succeed. */
function buildSyncedError({ detail, message }: Failure): Error {
  if (detail === "no-permission" || detail === "not-signed-in")
    return new NotAllowedError(message, { detail });
  return detail === "device-full"
    ? new StoreFullError(message, { detail })
    : new OutdatedServerError(message);
}
