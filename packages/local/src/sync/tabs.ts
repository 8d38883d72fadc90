/**
 * Lets one tab sync, and reports its progress to the others. This only saves work: two tabs that
 * sync at once are harmless.
 *
 * @see SPEC.md D-8
 */
import { isEqual } from "@vclock/sdk/internal";
import type { SyncStatus } from "../device/network/io.js";
import { OFFLINE } from "./monitor.js";

/** A tab takes over if the syncing one has not answered for this long, because it is frozen. */
const ASK_EVERY_MS = 3_000;

type Message = "stored" | "ask" | SyncStatus | { readonly destroyed: string };

export interface TabEvents {
  /** Whether this tab syncs from now on. */
  lead(isLeading: boolean): void;
  /** Another tab has added an entry to the storage. */
  stored(): void;
  /** Another tab has destroyed the copy with this node id. */
  destroyed(node: string): void;
  /** Another tab waits for this prefix. */
  prefer(prefix: string): void;
  syncStatus(syncStatus: SyncStatus): void;
}

export class Tabs {
  readonly #name: string;
  readonly #mayLead: boolean;
  readonly #events: TabEvents;
  readonly #channel: BroadcastChannel;
  /** A channel of its own, because earlier releases take any unknown message for a status. */
  readonly #preferences: BroadcastChannel;
  readonly #timer: ReturnType<typeof setInterval>;
  /** Ends the request for the lock, or the use of it. */
  #turn = new AbortController();
  #isLeading = false;
  #isAnswered = true;
  #syncStatus: SyncStatus = OFFLINE;

  /** @param mayLead `false` for a tab without servers, which leaves the lock to the others */
  constructor(database: string, mayLead: boolean, events: TabEvents) {
    // The name has the storage's format. A tab of an earlier release cannot read that, so it must
    // not be the one to sync. All releases with this format share the lock and the channel.
    const name = `${database}#4`;
    this.#name = name;
    this.#mayLead = mayLead;
    this.#events = events;
    this.#channel = new BroadcastChannel(name);
    this.#channel.addEventListener("message", ({ data }) => this.#receive(data as Message));
    this.#preferences = new BroadcastChannel(`${name}#prefer`);
    this.#preferences.addEventListener("message", ({ data }) => events.prefer(data as string));
    this.#timer = setInterval(() => this.#ask(), ASK_EVERY_MS);
    this.#queue(false);
    this.#ask();
  }

  report(syncStatus: SyncStatus): void {
    if (!isEqual(syncStatus, this.#syncStatus)) this.post((this.#syncStatus = syncStatus));
  }

  post(message: Message): void {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no target
    this.#channel.postMessage(message);
  }

  prefer(prefix: string): void {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no target
    this.#preferences.postMessage(prefix);
  }

  /** Makes this the tab that syncs. */
  takeOver(): void {
    if (!this.#isLeading) this.#queue(true);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#turn.abort();
    this.#channel.close();
    this.#preferences.close();
  }

  #receive(message: Message): void {
    if (message === "stored") this.#events.stored();
    else if (message === "ask") {
      if (this.#isLeading) this.post(this.#syncStatus);
    } else if ("destroyed" in message) this.#events.destroyed(message.destroyed);
    else if (!this.#isLeading) {
      this.#syncStatus = message;
      this.#isAnswered = true;
      this.#events.syncStatus(message);
    }
  }

  #ask(): void {
    // The tab that synced may be gone, and its last report with it.
    if (!this.#isAnswered && !this.#mayLead) this.#events.syncStatus(OFFLINE);
    if (!this.#isAnswered) this.takeOver();
    this.#isAnswered = this.#isLeading;
    if (!this.#isLeading) this.post("ask");
  }

  #queue(steal: boolean): void {
    if (!this.#mayLead) return;
    this.#turn.abort();
    this.#turn = new AbortController();
    const { signal } = this.#turn;
    const lead = async (): Promise<void> => {
      if (signal.aborted) return;
      this.#isLeading = true;
      this.#events.lead(true);
      await new Promise((resolve) => signal.addEventListener("abort", resolve));
    };
    // A page that is not served securely has no locks.
    if (navigator.locks === undefined) return void Promise.resolve().then(lead);
    navigator.locks.request(this.#name, steal ? { steal } : { signal }, lead).catch((error) => {
      if ((error as Error).name !== "AbortError") throw error;
      if (signal.aborted) return;
      // Another tab took the lock.
      this.#isLeading = false;
      this.#isAnswered = true;
      this.#events.lead(false);
      this.#queue(false);
    });
  }
}
