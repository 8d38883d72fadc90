/** Keeps a `Y.Doc` and a prefix of a local copy in sync. */
import { InvalidKeyError, type ReadResult } from "@vclock/sdk";
import * as Y from "yjs";
import type { Local, LocalEvent, RejectedChange } from "../api.js";
import { type Failure, failureOf, foundationOf, type Outcome } from "../foundation/index.js";
import { Compactor } from "./compactor.js";
import { applyDependents, isDependent } from "./dependents.js";
import { mergePending } from "./net-update.js";
import { Reclaimer } from "./reclaimer.js";
import { Saver } from "./saver.js";
import { bytesOf, isBytes, nameOf, tryApply, Updates } from "./updates.js";

/** How long `close` waits for a snapshot that is on its way. */
const SNAPSHOT_WAIT_MS = 3_000;

export interface DocStatus {
  /** Why the servers have rejected a change of the document, or this device could not store one. */
  readonly error: Failure | undefined;
  /** How many stored values are not valid updates. The document leaves them out. */
  readonly skipped: number;
}

/** Connects a Yjs document to a local copy. It is the `origin` of the changes that it applies. */
export interface DocProvider {
  /** Resolves when the document has what the copy has. It does not wait for a server. */
  readonly loaded: Promise<void>;
  /** A new object after each change. */
  readonly status: DocStatus;
  /** Calls the listener when `status` changes. @returns removes the listener */
  onStatus(listener: (status: DocStatus) => void): () => void;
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
  readonly #saver: Saver;
  readonly #compactor: Compactor;
  readonly #reclaimer: Reclaimer;
  readonly #listeners = new Set<(status: DocStatus) => void>();
  readonly #stops: (() => void)[] = [];
  #rejected: readonly RejectedChange[] = [];
  #storeError: Failure | undefined;
  /** Whether the document may have edits that the servers lack, and that later edits build on. */
  #hasGap = false;
  /** Set when the servers accept an edit. So a user who only reads never attempts a snapshot. */
  #mayCompact = false;

  constructor(local: Local, prefix: string, doc: Y.Doc) {
    const foundation = foundationOf(local);
    this.#local = local;
    this.#prefix = prefix;
    this.#doc = doc;
    this.#updates = new Updates(prefix);
    this.#compactor = new Compactor(foundation, prefix, doc, this.#updates);
    this.#saver = new Saver(foundation, prefix, {
      stored: (error) => {
        this.#storeError = error;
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
    let resolve = (): void => {};
    this.loaded = new Promise((given) => (resolve = given));
    const changed = (reads: readonly ReadResult<unknown>[]): void => {
      // Resolve first, in case an observer of the document throws. Callers of `loaded` still
      // continue only after this function.
      resolve();
      this.#changed(reads);
    };
    const edited = (update: Uint8Array, origin: unknown, _: Y.Doc, edit: Y.Transaction): void => {
      const deleted = deletedLength(edit);
      if (deleted > 0) this.#reclaimer.schedule();
      if (origin === this) return;
      this.#save(update);
      this.#compactor.noteDeleted(deleted);
      this.#reclaimer.edited(update.length, deleted);
    };
    const close = (): void => void this.close().catch(failureOf);
    this.#stops.push(
      local.subscribe(prefix, changed),
      local.onEvent((event) => this.#heard(event)),
      () => this.#compactor.stop(),
      () => doc.off("update", edited),
      () => doc.off("destroy", close),
      resolve,
    );
    doc.on("update", edited);
    doc.on("destroy", close);
    void this.loaded.then(() => this.#sweep());
    if (doc.store.clients.size > 0) this.#saver.saveMissing(Y.encodeStateAsUpdate(doc));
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

  flush(): Promise<void> {
    return this.#saver.flush();
  }

  async retry(): Promise<void> {
    await this.#readRejected();
    const rejected = this.#rejected;
    for (const { key, value } of rejected.filter((change) => !isDependent(change))) {
      if (!isBytes(value)) continue;
      // Resend a part of a split update under the same key, because the servers may have the other
      // parts.
      if (nameOf(this.#prefix, key)?.count !== 1) await this.#saver.savePart([key, value]);
      else if (tryApply(this.#doc, value, this)) this.#saver.save(value);
    }
    const dependents = rejected.filter(isDependent);
    const stuck = new Set(applyDependents(this.#doc, this.#prefix, dependents, this));
    // This also stores the discarded edit again, if the document still has it.
    if (dependents.length > 0) this.#saver.saveMissing(Y.encodeStateAsUpdate(this.#doc));
    await this.flush();
    const retried = rejected.filter((change) => !stuck.has(change));
    await Promise.all(retried.map(({ id }) => this.#local.discard(id)));
    await this.#readRejected();
    this.#sweep();
  }

  async close(): Promise<void> {
    for (const stop of this.#stops.splice(0)) stop();
    await this.flush();
    await this.#awaitSnapshot().catch(failureOf);
  }

  /** An app that deletes the document next would miss a snapshot that the copy does not show. */
  async #awaitSnapshot(): Promise<void> {
    if (!this.#local.status.online || !this.#compactor.isAheadOfCopy) return;
    const wait = new AbortController();
    const cancel = foundationOf(this.#local).after(SNAPSHOT_WAIT_MS, () => wait.abort());
    await this.#local.synced({ signal: wait.signal }).finally(cancel);
  }

  #changed(reads: readonly ReadResult<unknown>[]): void {
    const doc = this.#doc;
    const take = (): void => this.#updates.take(reads, (value) => tryApply(doc, value, this));
    const pendingBefore = this.#updates.pending;
    // In one transaction, so that an editor draws once.
    Y.transact(doc, take, this, false);
    // No outcome reports the discard of an update that another tab, or an earlier one, has stored.
    const hasDiscard = pendingBefore.some((update) => this.#updates.lacks(update));
    if (hasDiscard) {
      this.#hasGap = true;
      this.#sweep();
      this.#reclaimer.schedule();
    }
    this.#report();
    const { pending } = this.#updates;
    this.#reclaimer.changed(bytesOf(pending));
    if (!this.#mayCompact) return;
    // A confirmed edit counts as pending until a pull brings it back.
    this.#mayCompact = pending.length > 0;
    void this.#compactor.advance().catch(failureOf);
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
    if (event.type === "status") this.#reclaimer.changed();
    if (event.type === "reset") this.#hasGap = true;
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
    this.#rejected = (await this.#local.rejected()).filter((change) => this.#isOwn(change));
    this.#report();
  }

  /** Whether the servers have rejected an edit, and so would probably reject it again. */
  get #isRefused(): boolean {
    return !this.#rejected.every(isDependent);
  }

  #save(update: Uint8Array): void {
    if (!this.#hasGap || this.#isRefused) return this.#saver.save(update);
    this.#hasGap = false;
    this.#saver.saveMissing(Y.encodeStateAsUpdate(this.#doc));
  }

  async #mergePending(): Promise<boolean> {
    if (this.#isRefused) return false;
    this.#saver.endBatch();
    return mergePending(this.#local, this.#prefix, this.#doc);
  }

  #report(): void {
    const error = this.#storeError ?? this.#rejected[0]?.error;
    const status = { error, skipped: this.#updates.skipped.size };
    if (JSON.stringify(status) === JSON.stringify(this.status)) return;
    this.status = status;
    for (const listener of this.#listeners) queueMicrotask(() => listener(status));
  }
}

function deletedLength({ deleteSet }: Y.Transaction): number {
  return [...deleteSet.clients.values()].flat().reduce((sum, { len }) => sum + len, 0);
}
