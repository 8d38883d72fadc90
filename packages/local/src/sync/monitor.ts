/**
 * Derives the status and the events from the state, so that every tab has them, whichever tab
 * syncs.
 */
import { decodeVersion } from "@vclock/sdk";
import { isEqual } from "@vclock/sdk/internal";
import type { LocalEvent, LocalStatus, RejectedChange } from "../api.js";
import { localDot, type Rejected, type State } from "../device/state.js";
import type { Link } from "./syncer.js";

export class Monitor {
  readonly listeners: Set<(event: LocalEvent) => void> = new Set();
  #link: Link = { online: false, error: undefined };
  status: LocalStatus = { ...this.#link, pending: 0, rejected: 0, syncedAt: undefined };
  #resets = 0;
  /** The serials of the rejected changes that listeners know of. */
  #rejected: ReadonlySet<number> = new Set();

  /** A listener that throws must not stop the sync. */
  emit(event: LocalEvent): void {
    for (const listener of this.listeners) queueMicrotask(() => listener(event));
  }

  update(state: State, link: Link = this.#link): void {
    const { meta, pendingCount: pending, rejectedCount: rejected } = state;
    const { error } = link;
    if (error !== undefined && error.code !== this.#link.error?.code) {
      if (error.code === "VC_NOT_ALLOWED" && error.detail !== "no-permission")
        this.emit({ type: "signed-out", error });
      if (error.detail === "device-full") this.emit({ type: "storage-full", error });
    }
    if (meta.resets > this.#resets) this.emit({ type: "reset" });
    if (rejected !== this.status.rejected) {
      const all = [...state.edited].flatMap((key) => state.row(key).rejected);
      for (const change of all.filter(({ serial }) => !this.#rejected.has(serial)))
        this.emit({ type: "rejected", change: rejectedChange(state, change) });
      this.#rejected = new Set(all.map(({ serial }) => serial));
    }
    [this.#link, this.#resets] = [link, meta.resets];
    const syncedAt = meta.syncedAtMs === undefined ? undefined : new Date(meta.syncedAtMs);
    const status = { ...link, pending, rejected, syncedAt };
    if (isEqual(status, this.status)) return;
    this.status = status;
    this.emit({ type: "status", status });
  }
}

export function rejectedChange({ meta }: State, change: Rejected): RejectedChange {
  const { serial: id, key, amount, atMs, error } = change;
  const common = { id, key, writtenAt: new Date(atMs), error };
  if (amount !== undefined) return { type: "increment", value: amount, ...common };
  if (change.value === undefined) return { type: "delete", value: undefined, ...common };
  const version = decodeVersion({ dot: localDot(meta, change), value: change.value });
  return {
    type: "update",
    value: version.type === "value" ? version.value : version.raw,
    ...common,
  };
}
