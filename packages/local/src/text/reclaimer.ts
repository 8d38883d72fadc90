/** Decides when to free the room that deleted text and pending updates take. @see SPEC.md T-3 */
import type { Local } from "../api.js";
import { failureOf, foundationOf } from "../foundation/index.js";
import { BYTES_PER_UPDATE } from "./compactor.js";
import { bytesOf, type StoredUpdate } from "./updates.js";

/** Pending updates of this size are merged at once, if the user has deleted as many characters. */
const LARGE_BYTES = 4_096;
/** Without a connection, pending updates are merged when this many more have collected. */
const PENDING_MAX = 100;
/** At the quota, any deletion is reclaimed after this time, or up to twice as long. */
const DELAY_MS = 500;

export interface Remedies {
  /** @returns whether that has saved room */
  mergePending(): Promise<boolean>;
  compact(): Promise<void>;
}

export class Reclaimer {
  readonly #local: Local;
  readonly #remedies: Remedies;
  #isAtQuota = false;
  #isScheduled = false;
  #pendingBytes = 0;
  #pendingCount = 0;
  /** How many updates were pending at the last merge, and still are. */
  #triedCount = 0;
  /** How many characters the user has deleted since the pending updates were merged. */
  #deleted = 0;

  constructor(local: Local, remedies: Remedies) {
    this.#local = local;
    this.#remedies = remedies;
  }

  /** The stored updates have changed. */
  changed(pending: readonly StoredUpdate[]): void {
    this.#pendingBytes = bytesOf(pending);
    this.#pendingCount = pending.length;
    this.#triedCount = Math.min(this.#triedCount, pending.length);
    this.statusChanged();
  }

  statusChanged(): void {
    const wasAtQuota = this.#isAtQuota;
    this.#isAtQuota = this.#local.status.error?.detail === "quota";
    if (!wasAtQuota) this.schedule();
  }

  /** The user has made an update of this size, which deletes so many characters. */
  edited(bytes: number, deleted: number): void {
    this.#pendingBytes += bytes;
    this.#deleted += deleted;
    // An offline device does not know its quota, and the document may be closed when it learns it.
    const isLarge = this.#deleted >= LARGE_BYTES && this.#pendingBytes >= LARGE_BYTES;
    const countMax = this.#triedCount + PENDING_MAX + this.#pendingBytes / BYTES_PER_UPDATE;
    const areMany = this.#pendingCount >= countMax && !this.#local.status.online;
    if (!isLarge && !areMany) return;
    this.#deleted = 0;
    this.#triedCount = this.#pendingCount;
    void this.#remedies.mergePending().catch(failureOf);
  }

  /** At the quota, frees room soon. The delay is random, so that two tabs seldom do so at once. */
  schedule(): void {
    if (!this.#isAtQuota || this.#isScheduled) return;
    const foundation = foundationOf(this.#local);
    this.#isScheduled = true;
    foundation.after(DELAY_MS * (1 + foundation.random()), () => {
      this.#isScheduled = false;
      if (this.#isAtQuota) void this.#reclaim().catch(failureOf);
    });
  }

  async #reclaim(): Promise<void> {
    // If that has not made enough room, the next round compacts.
    if (await this.#remedies.mergePending()) this.schedule();
    else await this.#remedies.compact();
  }
}
