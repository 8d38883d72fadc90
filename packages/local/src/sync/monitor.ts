/**
 * Derives the status and the events from the state, so that every tab has them, whichever tab
 * syncs.
 */
import { type Partitioning, partOfKey, partOfPrefix } from "@vclock/protocol/internal";
import { isEqual } from "@vclock/sdk/internal";
import type { LocalEvent, LocalStatus } from "../api.js";
import type { Pair } from "../device/key-order.js";
import type { SyncStatus } from "../device/network/io.js";
import { findFirstHold } from "../device/outbox/holds.js";
import type { Meta } from "../device/meta.js";
import { ANONYMOUS } from "../device/owner.js";
import { listPaused } from "../device/paused.js";
import { explainSetAside, type PrefixState, classifyPrefix } from "../device/prefixes.js";
import { type Failure, type Row, type State, StateChanges } from "../device/state.js";
import { rejectedChange } from "../query/set-aside.js";
import { findUnsaved, type TabWork } from "../rules/unsaved.js";

export const OFFLINE: SyncStatus = { online: false, error: undefined, progress: undefined };

/** Signing in again does not help with these denials. */
const HAS_USER: ReadonlySet<Failure["detail"]> = new Set(["no-permission", "banned"]);

export class Monitor {
  readonly listeners: Set<(event: LocalEvent) => void> = new Set();
  status: LocalStatus = {
    online: false,
    error: undefined,
    pending: 0,
    rejected: 0,
    syncedAt: undefined,
  };
  prefixes: ReadonlyMap<string, PrefixState> = new Map();
  /** The layers of this tab that have edits which the device could not store. */
  readonly unstored: Set<object> = new Set();
  #syncStatus = OFFLINE;
  readonly #lasting = new Map<LocalEvent["type"], LocalEvent>();
  #meta: Meta | undefined;
  /** The serials of the rejected changes that listeners know of. */
  readonly #rejected = new Set<number>();

  get hasOlderServer(): boolean {
    return this.#syncStatus.hasOlderServer === true;
  }

  get parts(): Partitioning | undefined {
    return this.#syncStatus.parts;
  }

  /** Whether a key is in the same part as an unreachable prefix, as the files of a space are. */
  isUnreachable(key: string): boolean {
    const { parts, unreachable } = this.#syncStatus;
    if (parts === undefined || unreachable === undefined) return false;
    const part = partOfKey(key, parts);
    return unreachable.some((prefix) => partOfPrefix(prefix, parts) === part);
  }

  get tabWork(): TabWork {
    const isOutboxAtQuota = this.#syncStatus.error?.detail === "quota";
    return { unstored: this.unstored.size, isOutboxAtQuota };
  }

  /** @returns removes the listener */
  listen(listener: (event: LocalEvent) => void): () => void {
    this.listeners.add(listener);
    for (const event of this.#lasting.values())
      queueMicrotask(() => this.listeners.has(listener) && listener(event));
    return () => void this.listeners.delete(listener);
  }

  /** Also reports the event to later listeners, because it can occur before the app listens. */
  emitLasting(event: LocalEvent): void {
    this.#lasting.set(event.type, event);
    this.emit(event);
  }

  /** A listener that throws must not stop the sync. */
  emit(event: LocalEvent): void {
    for (const listener of this.listeners) queueMicrotask(() => listener(event));
  }

  /** @param prefixes those that this tab shows */
  update(
    state: State,
    prefixes: readonly string[],
    syncStatus: SyncStatus = this.#syncStatus,
  ): void {
    const { meta, pendingCount: pending, rejectedCount: rejected } = state;
    const { online, progress } = syncStatus;
    this.#reportError(syncStatus.error);
    this.#reportLosses(meta, prefixes);
    this.#syncStatus = syncStatus;
    this.#meta = meta;
    const states = new Map(prefixes.map((prefix) => [prefix, classifyPrefix(meta, prefix)]));
    const isSame = isEqual([...states], [...this.prefixes]);
    if (!isSame) this.prefixes = states;
    const syncedAt = meta.syncedAtMs === undefined ? undefined : new Date(meta.syncedAtMs);
    const error =
      syncStatus.error ??
      findFirstHold(state) ??
      explainSetAside(
        meta,
        prefixes.filter((each) => !meta.followed.includes(each)),
      );
    const { user = ANONYMOUS } = meta.owner;
    const unsaved = findUnsaved(new StateChanges(state), this.tabWork);
    // A paused prefix still waits after its worker is back, until it is compared.
    const waiting = new Set([...(syncStatus.unreachable ?? []), ...listPaused(meta)]);
    const unreachable = prefixes.filter((prefix) => waiting.has(prefix));
    const status = {
      online,
      error,
      pending,
      rejected,
      syncedAt,
      ...(unsaved && { unsaved }),
      ...(progress && { progress }),
      ...(unreachable.length > 0 && { unreachable }),
      ...(user !== ANONYMOUS && { user }),
    };
    if (isSame && isEqual(status, this.status)) return;
    this.status = status;
    this.emit({ type: "status", status });
  }

  /** Reports the changes of these rows that were rejected since the last call. */
  reportRejected(state: State, rows: readonly Pair<Row>[]): void {
    if (state.rejectedCount === 0) return this.#rejected.clear();
    for (const change of rows.flatMap(([, row]) => row.rejected)) {
      if (this.#rejected.has(change.serial)) continue;
      this.#rejected.add(change.serial);
      this.emit({ type: "rejected", change: rejectedChange(state.meta, change) });
    }
  }

  #reportError(error: Failure | undefined): void {
    const { code, detail } = this.#syncStatus.error ?? {};
    if (error === undefined || (error.code === code && error.detail === detail)) return;
    if (error.code === "VC_NOT_ALLOWED" && !HAS_USER.has(error.detail))
      this.emit({ type: "signed-out", error });
    if (error.detail === "device-full") this.emit({ type: "storage-full", error });
  }

  #reportLosses(meta: Meta, prefixes: readonly string[]): void {
    const { resets, lostCount, refused, notTakenBack } = meta;
    const before = this.#meta;
    if (before === undefined) return;
    if (resets > before.resets) this.emit({ type: "reset", lost: lostCount });
    if (notTakenBack && notTakenBack.count > (before.notTakenBack?.count ?? 0))
      this.emit({ type: "lost", key: notTakenBack.key, error: notTakenBack.error });
    for (const { prefix, isRevoked } of refused === before.refused ? [] : refused) {
      const wasRevoked = before.refused.some((each) => each.prefix === prefix && each.isRevoked);
      if (isRevoked && !wasRevoked && prefixes.includes(prefix))
        this.emit({ type: "revoked", prefix });
    }
  }
}
