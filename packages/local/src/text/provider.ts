/** Keeps a `Y.Doc` and a prefix of a local copy in sync. */
import { InvalidKeyError, type ReadResult } from "@vclock/sdk";
import * as Y from "yjs";
import type { Local, LocalEvent, RejectedChange } from "../api.js";
import { type Failure, failureOf, foundationOf, type Outcome } from "../foundation/index.js";
import { SyncedEvent } from "../synced-event.js";
import { cancelAfterClose, compactAfterClose } from "./after-close.js";
import { changeShown, merge } from "./apply.js";
import { Compactor, UPDATES_MIN } from "./compactor.js";
import { type Edit, observeEdits, takeOverHeld } from "./edits.js";
import { Feed } from "./feed.js";
import { GapFiller } from "./gap-filler.js";
import { mergePending } from "./net-update.js";
import { isReader, onPromotion } from "./reader.js";
import { Reclaimer } from "./reclaimer.js";
import { isDependent, retryRejected } from "./retry.js";
import { Saver } from "./saver.js";
import { lostOf, missingOf, rejectedOf, updatesIn } from "./set-aside.js";
import { nameOf, type StoredUpdate, Updates } from "./updates.js";

/** How long `close` waits for a snapshot that is on its way. */
const SNAPSHOT_WAIT_MS = 3_000;

/** The documents that have had a provider, and so may have updates that the servers have lost. */
const connected = new WeakSet<Y.Doc>();

export interface DocStatus {
  /** Why the servers have rejected a change of the document, or this device could not store one. */
  readonly error: Failure | undefined;
  /** How many stored values are not valid updates. The document leaves them out. */
  readonly skipped: number;
  /**
   * How many stored updates build on one that the copy lacks; absent if none does. Yjs holds them
   * back, so their text is invisible in a document that never had the missing one.
   */
  readonly heldBack?: number | undefined;
}

/** Connects a Yjs document to a local copy. It is the `origin` of the changes that it applies. */
export interface DocProvider {
  /**
   * Resolves when the document has what the copy has, even if it is closed first. It does not wait
   * for a server.
   */
  readonly loaded: Promise<void>;
  /** A new object after each change. */
  readonly status: DocStatus;
  /** Calls the listener when `status` changes. @returns removes the listener */
  onStatus(listener: (status: DocStatus) => void): () => void;
  /**
   * Calls the listener once, when the document has caught up with a server, or soon if it has
   * already. Editors such as TipTap use this.
   */
  on(event: "synced", listener: () => void): void;
  off(event: "synced", listener: () => void): void;
  /** Resolves when the edits so far are on this device's disk, and rejects if they cannot be. */
  flush(): Promise<void>;
  /** Puts the rejected edits back into the document, and sends them again. */
  retry(): Promise<void>;
  /** Disconnects the document, and stores its last edits. `doc.destroy()` does so too. */
  close(): Promise<void>;
}

/**
 * Loads a Yjs document from a prefix of the copy, stores its edits there, and applies those of
 * other tabs and devices.
 *
 * @param prefix ends with a slash. In a site, it needs a tag in braces, as a space has
 * @throws {InvalidKeyError} if the copy does not have the prefix
 * @example
 * const doc = new Y.Doc();
 * await syncDoc(local, "notes/17/", doc).loaded;
 */
export function syncDoc(local: Local, prefix: string, doc: Y.Doc): DocProvider {
  if (typeof prefix !== "string" || !prefix.endsWith("/"))
    throw new InvalidKeyError('The prefix of a document must end with a slash, as in "notes/17/"');
  return new Provider(local, prefix, doc);
}

class Provider implements DocProvider {
  readonly loaded: Promise<void>;
  status: DocStatus = { error: undefined, skipped: 0 };
  readonly #local: Local;
  readonly #prefix: string;
  readonly #doc: Y.Doc;
  readonly #updates: Updates;
  readonly #feed: Feed;
  readonly #saver: Saver;
  readonly #filler: GapFiller;
  readonly #compactor: Compactor;
  readonly #reclaimer: Reclaimer;
  readonly #synced: SyncedEvent;
  /** What Yjs or a reader's editor has changed by itself. It is stored with the next edit. */
  readonly #held: Uint8Array[];
  readonly #listeners = new Set<(status: DocStatus) => void>();
  readonly #stops: (() => void)[] = [];
  #rejected: readonly RejectedChange[] = [];
  #storeError: Failure | undefined;
  /** Whether the document may have edits that the servers lack, and that later edits build on. */
  #hasGap = false;
  /** Set when the servers accept an edit. So a user who only reads never attempts a snapshot. */
  #mayCompact = false;
  /** Whether the compactor has looked at what earlier visits have left. */
  #hasCaughtUp = false;
  #hasEdited = false;
  #hasSeenReset = false;

  constructor(local: Local, prefix: string, doc: Y.Doc) {
    const foundation = foundationOf(local);
    foundation.prefer(prefix);
    this.#local = local;
    this.#prefix = prefix;
    this.#doc = doc;
    this.#synced = new SyncedEvent(doc);
    this.#held = takeOverHeld(doc);
    this.#updates = new Updates(prefix);
    this.#filler = new GapFiller(local, prefix, doc);
    this.#compactor = new Compactor(foundation, prefix, doc, this.#updates);
    this.#saver = new Saver(foundation, prefix, {
      stored: (error) => {
        this.#storeError = error;
        // After the document has closed, no later write could clear this.
        foundation.setUnstored(this, error !== undefined && this.#stops.length > 0);
        this.#report();
      },
      outcome: (outcome) => this.#tookOutcome(outcome),
    });
    this.#reclaimer = new Reclaimer(local, {
      mergePending: () => this.#mergePending(),
      compact: () => {
        this.#sweep();
        return this.#compactor.makeRoom();
      },
    });
    this.#feed = new Feed(local, prefix, (reads) => this.#changed(reads));
    this.loaded = this.#feed.loaded;
    const close = (): void => void this.close().catch(failureOf);
    this.#stops.push(
      observeEdits(
        doc,
        this.#held,
        () => isReader(foundation, prefix),
        (edit) => this.#edited(edit),
      ),
      onPromotion(foundation, prefix, () => this.#saveHeld()),
      local.onEvent((event) => this.#heard(event)),
      () => this.#leaveWork(),
      () => foundation.setUnstored(this, false),
      () => this.#feed.stop(),
      () => this.#compactor.stop(),
      () => this.#synced.clear(),
      () => doc.off("destroy", close),
    );
    doc.on("destroy", close);
    cancelAfterClose(foundation, prefix);
    void this.loaded.then(() => this.#sweep());
    if (doc.store.clients.size > 0) this.#saveMissing({ skipsLost: connected.has(doc) });
    connected.add(doc);
    void this.#readRejected().catch(failureOf);
  }

  /** Keeps Vue from wrapping this object in a proxy, which would hide its private fields. */
  get [Symbol.toStringTag](): string {
    return "DocProvider";
  }

  onStatus(listener: (status: DocStatus) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  on(event: "synced", listener: () => void): void {
    this.#synced.on(event, listener);
  }

  off(event: "synced", listener: () => void): void {
    this.#synced.off(event, listener);
  }

  flush(): Promise<void> {
    return this.#saver.flush();
  }

  async retry(): Promise<void> {
    await Promise.all([this.flush(), retryRejected(this.#local, this.#prefix, this.#doc, this)]);
    // The copy may have closed meanwhile, which does not undo the retry.
    await this.#readRejected().catch(failureOf);
    this.#filler.startOver();
    this.#sweep();
  }

  async close(): Promise<void> {
    for (const stop of this.#stops.splice(0)) stop();
    const jobs = foundationOf(this.#local).settled(this.#prefix);
    await Promise.all([this.flush(), this.loaded, jobs]);
    await this.#awaitSnapshot().catch(failureOf);
  }

  /** Starts what the last edits would have caused if the document had stayed open. */
  #leaveWork(): void {
    const hasRejected = this.#rejected.length > 0;
    if (hasRejected || (this.#hasEdited && this.#hasSeenReset))
      void this.#filler.attempt({ usesDoc: hasRejected, isLastChance: true });
    const { all, pending } = this.#updates;
    const mayBecomeDue = all.length >= UPDATES_MIN && (this.#hasEdited || pending.length > 0);
    if (mayBecomeDue && !this.#compactor.isAheadOfCopy)
      compactAfterClose(foundationOf(this.#local), this.#prefix, this.#doc);
  }

  /** An app that deletes the document next would miss a snapshot that the copy does not show. */
  async #awaitSnapshot(): Promise<void> {
    if (!this.#local.status.online || !this.#compactor.isAheadOfCopy) return;
    const wait = new AbortController();
    const cancel = foundationOf(this.#local).after(SNAPSHOT_WAIT_MS, () => wait.abort());
    await this.#local.synced({ signal: wait.signal }).finally(cancel);
  }

  #edited({ update, origin, deleted }: Edit): void {
    if (deleted > 0) this.#reclaimer.schedule();
    // Under React's StrictMode, a document has two providers for a moment.
    const isStored =
      origin instanceof Provider &&
      origin.#local === this.#local &&
      origin.#prefix === this.#prefix;
    if (isStored) return;
    this.#hasEdited = true;
    this.#save(update);
    this.#compactor.noteDeleted(deleted);
    this.#reclaimer.edited(update.length, deleted);
  }

  #changed(reads: readonly ReadResult<unknown>[]): void {
    const pendingBefore = this.#updates.pending;
    let taken: StoredUpdate[] = [];
    changeShown(this.#doc, this, () => (taken = this.#updates.take(reads, this.#doc)));
    // No outcome reports the discard of an update that another tab, or an earlier one, has stored.
    const hasDiscard = pendingBefore.some((update) => this.#updates.lacks(update));
    if (hasDiscard) {
      this.#hasGap = true;
      this.#sweep();
      this.#reclaimer.schedule();
    }
    const edits = this.#isRefused ? [] : taken.filter(({ isConfirmed }) => !isConfirmed);
    this.#filler.changed(this.#updates.all, edits);
    this.#report();
    const { pending } = this.#updates;
    this.#reclaimer.changed(pending);
    this.#reportSynced();
    this.#catchUp();
    if (!this.#mayCompact) return;
    // A confirmed edit counts as pending until a pull brings it back.
    this.#mayCompact = pending.length > 0;
    void this.#compactor.advance().catch(failureOf);
  }

  /** A copy can be online before it has a space that is new. */
  get #isCurrent(): boolean {
    const { status, prefixes } = this.#local;
    const isCopied = ([prefix, state]: readonly [string, string]): boolean =>
      state === "current" &&
      !status.unreachable?.includes(prefix) &&
      this.#prefix.startsWith(prefix);
    return status.online && this.#feed.isCurrent && [...prefixes].some(isCopied);
  }

  /** Resolves `doc.whenSynced`. */
  #reportSynced(): void {
    if (!this.#doc.isSynced && this.#isCurrent) this.#doc.emit("sync", [true, this.#doc]);
  }

  /** Waits for a current copy. A snapshot of an old one could bring back a deleted document. */
  #catchUp(): void {
    if (this.#hasCaughtUp || !this.#isCurrent || this.#updates.pending.length > 0) return;
    this.#hasCaughtUp = true;
    void this.#compactor.catchUp().catch(failureOf);
  }

  #sweep(): void {
    void this.#sweepUnlessRejected().catch(failureOf);
  }

  /** A rejected part can be retried, and then needs the other parts. */
  async #sweepUnlessRejected(): Promise<void> {
    const rejected = this.#local.status.rejected === 0 ? [] : await this.#local.rejected();
    if (!rejected.some((change) => this.#isOwn(change))) await this.#compactor.sweep();
  }

  #tookOutcome({ type }: Outcome): void {
    if (type === "stored") return;
    this.#mayCompact = type === "confirmed";
    this.#hasGap ||= type !== "confirmed";
  }

  #heard(event: LocalEvent): void {
    if (event.type === "status") {
      this.#reclaimer.statusChanged();
      this.#reportSynced();
      this.#catchUp();
    }
    if (event.type === "reset") {
      this.#hasSeenReset = true;
      this.#filler.startOver();
    }
    const mayBeDiscarded = event.type === "status" && this.#rejected.length > 0;
    if (mayBeDiscarded || (event.type === "rejected" && this.#isOwn(event.change))) {
      this.#hasGap ||= event.type === "rejected";
      void this.#readRejected().catch(failureOf);
    }
  }

  #isOwn({ key }: RejectedChange): boolean {
    return nameOf(this.#prefix, key) !== undefined;
  }

  async #readRejected(): Promise<void> {
    const rejected = await rejectedOf(this.#local, this.#prefix);
    const ids = new Set(rejected.map(({ id }) => id));
    const hasDiscard = this.#rejected.some(({ id }) => !ids.has(id));
    this.#rejected = rejected;
    if (hasDiscard && this.#filler.heldBack.length > 0)
      void this.#filler.attempt({ usesDoc: true });
    this.#report();
  }

  /** Whether the servers have rejected an edit, and so would probably reject it again. */
  get #isRefused(): boolean {
    return !this.#rejected.every(isDependent);
  }

  #save(update: Uint8Array): void {
    if (!this.#hasGap || this.#isRefused) return this.#saver.save(update);
    this.#hasGap = false;
    this.#saveMissing({ skipsLost: true });
  }

  #saveHeld(): void {
    if (this.#held.length > 0) this.#save(merge(this.#held.splice(0)));
  }

  /** Stores what the copy lacks of the document. The filler adds the lost updates that it needs. */
  #saveMissing({ skipsLost }: { readonly skipsLost: boolean }): void {
    const state = Y.encodeStateAsUpdate(this.#doc);
    const held = this.#held.map((value) => ({ value }));
    this.#saver.saveComputed(async (transaction) => {
      // If the copy has failed, the write reports that.
      const lost = skipsLost ? await lostOf(this.#local, this.#prefix).catch(() => []) : [];
      const skipped = updatesIn(this.#local, this.#prefix, lost);
      const edits = await missingOf(transaction, this.#prefix, state, [...skipped, ...held]);
      if (edits === undefined || held.length === 0) return edits;
      // The edits may build on what is held.
      return missingOf(transaction, this.#prefix, state, skipped);
    });
  }

  async #mergePending(): Promise<boolean> {
    if (this.#isRefused) return false;
    this.#saver.endBatch();
    return mergePending(this.#local, this.#prefix, this.#doc);
  }

  #report(): void {
    const error = this.#storeError ?? this.#rejected[0]?.error;
    const heldBack = this.#filler.heldBack.length;
    const status = {
      error,
      skipped: this.#updates.skipped.size,
      ...(heldBack > 0 && { heldBack }),
    };
    if (JSON.stringify(status) === JSON.stringify(this.status)) return;
    this.status = status;
    for (const listener of this.#listeners) queueMicrotask(() => listener(status));
  }
}
