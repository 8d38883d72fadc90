/** The foundation of a local copy. The copy's own methods are built on it, as its layers are. */
import type { Dot, VersionVector } from "@vclock/clock";
import { isWithin } from "@vclock/protocol/internal";
import type { Values } from "@vclock/sdk/internal";
import type { LocalStatus, LocalWriteOptions } from "../api.js";
import { failureOf } from "../device/failure.js";
import { learnOwner } from "../device/files/jobs.js";
import { generationOf } from "../device/files/keeping.js";
import { hasPendingBarrier } from "../device/housekeeping.js";
import type { Range } from "../device/key-order.js";
import { listWantedPrefixes, type Owner, sessionOf, timeOf } from "../device/meta.js";
import { countRoom, fitsOneRequest } from "../device/outbox/check.js";
import { withdraw } from "../device/outbox/discard.js";
import { isHeld } from "../device/outbox/holds.js";
import { type Undone, undoneIn } from "../device/outbox/traces.js";
import { classifyPrefix, lease, unfollow } from "../device/prefixes.js";
import { StateChanges } from "../device/state.js";
import { versionsOf } from "../device/view.js";
import { type KeyVersions, type Page, Reader } from "../query/reader.js";
import { listLost, resendVersions } from "../rules/lost.js";
import { cancelEdit, findErasedEdit } from "../rules/records/cancel-edit.js";
import { cancelDelete } from "../rules/records/cancel-delete.js";
import { declareCollection, needsDeclaring } from "../rules/records/collections.js";
import { rescueAsBystander } from "../rules/records/rescue.js";
import { rememberRemovals } from "../rules/spaces/losses.js";
import { listLostRoles, type LostRole } from "../rules/spaces/review.js";
import { isUnsettled } from "../rules/spaces/unsettled.js";
import type { StepKind } from "../storage/database.js";
import { UnloadNotes } from "../storage/unload-notes.js";
import type { Engine } from "../sync/engine.js";
import type {
  Foundation,
  Lack,
  ShownVersion,
  Transaction,
  UnconfirmedChange,
  Write,
} from "./api.js";
import { changeOf } from "./encode.js";
import type { DeviceFileQueue } from "./file-queue.js";
import type { Housekeeper } from "./housekeeper.js";
import { Outcomes } from "./outcomes.js";
import { TransactionQueue, type Turn } from "./queue.js";
import { Writer } from "./writer.js";

export class DeviceFoundation implements Foundation {
  readonly engine: Engine;
  readonly reader: Reader;
  readonly unloadNotes: UnloadNotes | undefined;
  /** Differs for each copy that the storage has held. */
  readonly generation: string;
  /** Set by `parts.ts`, once a layer needs them. */
  fileQueue: DeviceFileQueue | undefined;
  housekeeper: Housekeeper | undefined;
  readonly #writer: Writer;
  readonly #queue = new TransactionQueue();
  readonly #closingJobs = new Set<() => Promise<void>>();
  readonly #syncingJobs = new Set<() => Promise<unknown>>();
  /** The prefixes whose data this tab has had. */
  readonly #downloaded = new Set<string>();
  #copied: readonly string[] = [];
  #owner: Owner;

  /** @param engine must be open */
  constructor(engine: Engine, values: Values) {
    this.engine = engine;
    this.reader = new Reader(engine, values);
    const outcomes = new Outcomes(engine);
    this.#writer = new Writer(engine, values, outcomes);
    this.generation = generationOf(engine.state.meta);
    const { storage } = engine.options;
    this.unloadNotes = typeof storage === "string" ? new UnloadNotes(storage) : undefined;
    this.#owner = engine.state.meta.owner;
    engine.onChange = (rows) => {
      this.#noteDownloads();
      outcomes.changed(rows);
      this.reader.changed(rows);
      this.housekeeper?.changed();
      const before = this.#owner;
      this.#owner = engine.state.meta.owner;
      const hasNewOwner =
        this.#owner.subject !== before.subject || this.#owner.user !== before.user;
      if (hasNewOwner) this.#updateOwnerOfFiles();
      this.fileQueue?.changed(rows, hasNewOwner);
    };
    this.#noteDownloads();
    this.#updateOwnerOfFiles();
  }

  get user(): string | undefined {
    return this.engine.state.meta.owner.user;
  }

  get hasServers(): boolean {
    return this.engine.options.servers > 0;
  }

  get hasOlderServer(): boolean {
    return this.engine.monitor.hasOlderServer;
  }

  get parts(): Foundation["parts"] {
    return this.engine.monitor.parts;
  }

  isUnreachable(key: string): boolean {
    return this.engine.monitor.isUnreachable(key);
  }

  get isStorageFull(): boolean {
    return this.engine.database.lacksRoom;
  }

  get closed(): AbortSignal {
    return this.engine.closed;
  }

  get session(): VersionVector {
    return sessionOf(this.engine.state.meta);
  }

  async awaitsRemoval(key: string): Promise<boolean> {
    await this.stored();
    const { state } = this.engine;
    return hasPendingBarrier(state, [key]) || isHeld(state, key);
  }

  beforeClose(job: () => Promise<void>): () => void {
    this.#closingJobs.add(job);
    return () => void this.#closingJobs.delete(job);
  }

  setUnstored(layer: object, hasEdits: boolean): void {
    const { monitor, state, prefixes } = this.engine;
    if (monitor.unstored.has(layer) === hasEdits) return;
    if (hasEdits) monitor.unstored.add(layer);
    else monitor.unstored.delete(layer);
    monitor.update(state, prefixes);
  }

  beforeSynced(job: () => Promise<unknown>): () => void {
    this.#syncingJobs.add(job);
    return () => void this.#syncingJobs.delete(job);
  }

  async close(): Promise<void> {
    if (this.#closingJobs.size > 0) await Promise.all([...this.#closingJobs].map((job) => job()));
    await this.drained();
    await this.engine.close();
  }

  transact<R>(
    body: (transaction: Transaction) => Promise<R>,
    scope?: readonly string[],
  ): Promise<R> {
    return this.#queue.run((turn) => body(this.#transactionOf(turn)), scope);
  }

  settled(prefix: string): Promise<unknown> {
    return this.#queue.settled(prefix);
  }

  async page(range: Range, limit: number): Promise<Page> {
    await this.stored();
    return this.reader.page(range, limit);
  }

  async pageOfVersions(range: Range, limit: number): Promise<Page<KeyVersions>> {
    await this.stored();
    return this.reader.pageOfVersions(range, limit);
  }

  peek(key: string): readonly ShownVersion[] {
    const { state, platform } = this.engine;
    return versionsOf(state.meta, state.row(key), timeOf(state.meta, platform.now().wallMs));
  }

  unconfirmed(key: string): readonly UnconfirmedChange[] {
    const { state } = this.engine;
    const { flight, push } = state.meta;
    // A pull can bring the receipt before a majority has the push.
    return state
      .row(key)
      .changes.filter((each) => !each.receipt || (flight !== undefined && each.push === push))
      .map(({ serial, value, quotaError }) => ({ id: serial, value, isAtQuota: !!quotaError }));
  }

  hasVersions(prefix: string): boolean {
    return this.engine.state.hasVersions(prefix);
  }

  findLack(key: string): Lack | undefined {
    const { meta } = this.engine.state;
    if (!this.hasServers || isWithin(meta.copied, key)) return undefined;
    const prefixes = listWantedPrefixes(meta).filter((prefix) => key.startsWith(prefix));
    if (prefixes.some((prefix) => classifyPrefix(meta, prefix) !== "loading")) return undefined;
    // After an eviction, the screen may have the only copy of a record, and a save must store it.
    const hasHad = meta.syncedAtMs !== undefined && isWithin([...this.#downloaded], key);
    if (prefixes.length === 0) return hasHad ? "dropped" : undefined;
    return hasHad ? "reloading" : "loading";
  }

  prefer(key: string): void {
    this.engine.prefer(key);
  }

  follow(followed: readonly string[]): Promise<boolean> {
    const more = { followed, mayEvict: true };
    return this.step((delta) => lease(delta, this.engine.own, Date.now(), more), "edit");
  }

  unfollowSettled(space: string): Promise<boolean> {
    return this.lastStep((delta) => {
      if (isUnsettled(delta, space)) return false;
      rememberRemovals(delta, space);
      unfollow(delta, space);
      return true;
    }, "free");
  }

  keepsFiles(space: string): boolean {
    return this.engine.state.meta.filesKept?.some((prefix) => prefix.startsWith(space)) === true;
  }

  watch(prefix: string, listener: (keys: readonly string[]) => void): () => void {
    return this.reader.watch(prefix, (rows) => listener(rows.map(([key]) => key)));
  }

  async withdraw(ids: readonly number[]): Promise<boolean> {
    const areGone = await this.step((delta) => withdraw(delta, ids), "free");
    this.engine.madeRoom();
    return areGone;
  }

  async resend(ids: readonly number[]): Promise<void> {
    const wanted = new Set(ids);
    await this.step((delta) => {
      const chosen = listLost(delta).filter(({ serial }) => wanted.has(serial));
      resendVersions(delta, chosen, timeOf(delta.meta, this.now().wallMs));
    }, "edit");
  }

  async lostRoles(space: string): Promise<readonly LostRole[]> {
    await this.stored();
    return this.engine.run((delta) => listLostRoles(delta, space), "sync");
  }

  declareCollection(prefix: string, isEdited: boolean): void {
    if (!needsDeclaring(this.engine.state.meta, prefix, isEdited)) return;
    // If this fails, so does the next change, which reports the error.
    this.engine.run((delta) => declareCollection(delta, prefix, isEdited), "sync").catch(failureOf);
  }

  rescue(head: string): Promise<void> {
    const step = (delta: StateChanges): void =>
      rescueAsBystander(delta, head, timeOf(delta.meta, this.now().wallMs));
    return this.step(step, "edit");
  }

  undone(key: string, dot?: Dot): Undone | undefined {
    return undoneIn(this.engine.state, key, dot?.counter);
  }

  get resets(): number {
    return this.engine.state.meta.resets;
  }

  discardedKeys(): readonly string[] {
    const { discarded = [] } = this.engine.state.meta;
    return discarded.flatMap(({ key }) => key ?? []).filter((key) => this.peek(key).length === 0);
  }

  fitsOneRequest(writes: readonly Write[]): boolean {
    return fitsOneRequest(writes.map(changeOf), this.engine.options.valueBytesMax);
  }

  checkRoom(keys: number, areDeletes: boolean): void {
    this.#writer.checkRoom(keys, areDeletes);
  }

  checkWrites(writes: readonly Write[]): Promise<void> {
    return this.#writer.check(writes);
  }

  hasRoom(keys: number, areDeletes: boolean): boolean {
    return keys <= countRoom(this.engine.state, areDeletes);
  }

  async awaitStatus(
    passes: (status: LocalStatus) => boolean,
    timeoutMs: number,
  ): Promise<LocalStatus> {
    const { monitor } = this.engine;
    if (passes(monitor.status)) return monitor.status;
    return new Promise((resolve) => {
      const end = (): void => {
        cancel();
        stop();
        resolve(monitor.status);
      };
      const cancel = this.after(timeoutMs, end);
      const stop = monitor.listen(() => passes(monitor.status) && end());
    });
  }

  retry(): void {
    this.engine.retry();
  }

  now(): { readonly wallMs: number; readonly nowMs: number } {
    return this.engine.platform.now();
  }

  after(ms: number, call: () => void): () => void {
    return this.engine.platform.after(ms, call);
  }

  random(): number {
    return this.engine.options.random();
  }

  increment(key: string, amount: number, options: LocalWriteOptions | undefined): Promise<void> {
    return this.#queue.run((turn) => this.#writer.increment(turn, key, amount, options));
  }

  /** Runs a step of the state machine as a transaction. */
  step<R>(step: (delta: StateChanges) => R, kind: StepKind): Promise<R> {
    return this.#queue.run((turn) => this.#writer.step(turn, step, kind));
  }

  /** Like `step`, but also waits for the transactions that have stepped aside. */
  lastStep<R>(step: (delta: StateChanges) => R, kind: StepKind): Promise<R> {
    return this.#queue.run((turn) => this.#writer.step(turn, step, kind), this.#queue.scope);
  }

  /** Waits until reads show the transactions so far, except those that have stepped aside. */
  async stored(): Promise<void> {
    await this.#queue.passed;
    await this.engine.database.idle;
  }

  /** Waits until the storage has received all transactions so far. */
  async drained(): Promise<void> {
    await this.#queue.settled("");
    await this.#queue.passed;
  }

  /** Includes housekeeping, or a program that closes after each sync would never finish any. */
  async synced(signal: AbortSignal | undefined): Promise<void> {
    const countWrites = (): number => this.housekeeper?.confirmedCount ?? 0;
    const countBefore = countWrites();
    await this.drained();
    await this.engine.synced(signal);
    for (const job of this.#syncingJobs) await job();
    await this.housekeeper?.idle(signal);
    const isLoading = [...this.engine.monitor.prefixes.values()].includes("loading");
    const hasWritten = countWrites() > countBefore;
    // After an abort, this throws.
    if (hasWritten || isLoading || signal?.aborted) await this.engine.synced(signal);
  }

  #noteDownloads(): void {
    const { copied } = this.engine.state.meta;
    if (copied !== this.#copied) for (const prefix of copied) this.#downloaded.add(prefix);
    this.#copied = copied;
  }

  /** Any tab does this, because the user may sign in where the files are not open. */
  #updateOwnerOfFiles(): void {
    const { engine } = this;
    if (engine.state.meta.files.length > 0) void engine.run(learnOwner, "sync").catch(failureOf);
  }

  #transactionOf(turn: Turn): Transaction {
    return {
      ready: turn.ready,
      get isLast() {
        return turn.isLast();
      },
      page: async (range, limit) => {
        await Promise.all([turn.ready, turn.afterUnscoped]);
        return this.reader.page(range, limit);
      },
      write: (writes, options) => this.#writer.write(turn, [writes], options),
      writeAll: (sequences, options) => this.#writer.write(turn, sequences.flat(), options),
      cancelDelete: (head) => this.#writer.step(turn, (delta) => cancelDelete(delta, head), "free"),
      // An autosave asks at each keystroke, so the usual answer must not cost a step.
      cancelEdit: async (write) =>
        findErasedEdit(new StateChanges(this.engine.state), write) !== undefined &&
        this.#writer.step(turn, (delta) => cancelEdit(delta, write), "free"),
      stepAside: turn.stepAside,
    };
  }
}
