/** Connects the storage, the tabs and the sync. */
import { AbortedError, ClosedError, ConnectionLostError } from "@vclock/sdk";
import { onAbort, pause, type Settings } from "@vclock/sdk/internal";
import { Database } from "../storage/database.js";
import { indexedDbStorage } from "../storage/indexed-db.js";
import type { DeviceStorage } from "../storage/storage.js";
import { Monitor } from "./monitor.js";
import { failureOf, Syncer } from "./syncer.js";
import { Tabs } from "./tabs.js";

/** How long `synced` waits after an attempt that failed. */
const RETRY_MS = 1_000;
const REFRESH_MS = { first: 20, max: 60_000 };

export class Engine {
  readonly database: Database;
  readonly monitor: Monitor = new Monitor();
  /** Called with the keys of each stored change. */
  readonly watchers: Set<(keys: readonly string[]) => void> = new Set();
  readonly #name: string | undefined;
  readonly #syncer: Syncer;
  readonly #closed = new AbortController();
  #tabs: Tabs | undefined;
  #isStarted = false;

  /** @param storage or the name of a database in IndexedDB, which tabs share */
  constructor(storage: DeviceStorage | string, settings: Settings) {
    const isShared = typeof storage === "string";
    this.#name = isShared ? storage : undefined;
    const opened = isShared ? indexedDbStorage(storage, () => void this.#refresh()) : storage;
    this.database = new Database(opened, {
      changed: (keys, isOwn) => {
        if (isOwn) this.#tabs?.post("stored");
        this.#syncer.wake();
        this.monitor.update(this.database.state);
        for (const watcher of this.watchers) watcher(keys);
      },
      evicted: () => {
        const emit = (): void => this.monitor.emit({ type: "evicted" });
        // While the copy opens, the app cannot listen yet.
        if (this.#isStarted) emit();
        else setTimeout(emit);
      },
    });
    this.#syncer = new Syncer(this.database, settings, (link) => {
      this.#tabs?.post(link);
      this.monitor.update(this.database.state, link);
    });
  }

  start(): void {
    this.#isStarted = true;
    const { signal } = this.#closed;
    if (this.#name === undefined) return void this.#syncer.run(signal);
    addEventListener("online", () => this.#syncer.retryNow(), { signal });
    // The connection would only be silent, until the pull times out.
    const lost = new ConnectionLostError("The browser is offline");
    addEventListener("offline", () => this.#syncer.interrupt(lost), { signal });
    // A page in the back/forward cache misses messages.
    addEventListener("pageshow", () => void this.#refresh(), { signal });
    this.#tabs = new Tabs(this.#name, {
      // The turn outlasts the connections, until the last change is stored.
      lead: (turn) => this.#syncer.run(AbortSignal.any([turn, signal])),
      stored: () => void this.#refresh(),
      link: (link) => this.monitor.update(this.database.state, link),
    });
    // Another tab may have stored something before this one listened.
    void this.#refresh();
  }

  async synced(given: AbortSignal | undefined): Promise<void> {
    const signal = AbortSignal.any([this.#closed.signal, ...(given ? [given] : [])]);
    this.#syncer.retryNow();
    await this.database.idle;
    const isSettled = (): boolean =>
      this.monitor.status.online && this.monitor.status.pending === 0;
    for (let hasFailed = false; !signal.aborted;) {
      if (!hasFailed && this.monitor.status.error !== undefined) {
        hasFailed = true;
        // This tab may have a token that the syncing one lacks.
        this.#tabs?.takeOver();
      }
      // A denial may be over by now, so it is tried once more.
      const isDenied = this.monitor.status.error?.detail === "no-permission";
      if (!isSettled() && !isDenied) await this.#nextEvent(signal);
      else if (await this.#syncer.catchUp(signal).catch(unlessDenied))
        await pause(RETRY_MS, signal);
      else if (isDenied) await pause(RETRY_MS, signal);
      else return;
    }
    if (this.#closed.signal.aborted) throw new ClosedError("The local copy is closed");
    throw new AbortedError("The caller aborted the wait", { cause: signal.reason });
  }

  async close(): Promise<void> {
    if (this.#closed.signal.aborted) return;
    this.#closed.abort();
    // The other tabs must learn of the last changes.
    const stored = this.database.close().finally(() => this.#tabs?.close());
    await Promise.all([stored, this.#syncer.close()]);
  }

  #nextEvent(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        this.monitor.listeners.delete(end);
        forget();
        resolve();
      };
      const forget = onAbort(signal, end);
      this.monitor.listeners.add(end);
    });
  }

  /**
   * A browser that is still clearing a database refuses to open it. If all attempts fail, so does
   * the next step, which reports it.
   */
  async #refresh(): Promise<void> {
    const { signal } = this.#closed;
    for (let pauseMs = REFRESH_MS.first; pauseMs < REFRESH_MS.max; pauseMs *= 2) {
      if (signal.aborted || !(await this.database.refresh().catch(failureOf))) return;
      await pause(pauseMs, signal);
    }
  }
}

/** Without a permission, the wait would never end. */
function unlessDenied(error: unknown): true {
  if (failureOf(error).detail === "no-permission") throw error;
  return true;
}
