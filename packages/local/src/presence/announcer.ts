/** Decides when a tab writes its states, and to which of its user's slots. */
import { PRESENCE_SLOTS } from "@vclock/protocol/internal";
import type { Failure } from "../foundation/index.js";
import type { Announcement, SharedState } from "./announcement.js";
import type { Online, Slot } from "./roster.js";
import { HEARTBEAT_MS, type Now, pauseMs, type Timer } from "./timing.js";

const NO_SLOT: Failure = {
  code: "VC_OVERLOADED",
  message: `This user is already present in ${PRESENCE_SLOTS} other tabs or devices`,
};

export interface Write {
  readonly user: string;
  readonly slot: number;
  readonly announcement: Announcement;
}

export class Announcer {
  error: Failure | undefined;
  readonly #tab: string;
  readonly #random: () => number;
  #user: string | undefined;
  #states: readonly SharedState[] = [];
  #slot: number | undefined;
  #hasCollided = false;
  #serial = 0;
  #inFlight: Write | undefined;
  /** The last write with states, until the tab has tried to take it back. */
  #shown: Write | undefined;
  /** The next write is not before the first of these times, and not after the second. */
  #allowedAtMs = -Infinity;
  #dueAtMs = -Infinity;
  #failures = 0;

  constructor(tab: string, random: () => number) {
    this.#tab = tab;
    this.#random = random;
  }

  /** Whether there is nothing to take back. */
  get hasLeft(): boolean {
    return this.#shown === undefined && this.#inFlight === undefined;
  }

  /** @param user `undefined` while the name is unknown */
  set(user: string | undefined, states: readonly SharedState[]): void {
    if (user !== this.#user) {
      this.#slot = undefined;
      this.#shown = undefined;
    }
    this.#user = user;
    this.#states = states;
    if (states.length === 0) this.error = undefined;
    this.repeat();
  }

  /** Writes again as soon as the rate allows. */
  repeat(): void {
    this.#dueAtMs = -Infinity;
  }

  /** Takes a change of any slot. Another tab may have overwritten this one's. */
  noticed({ user, slot, heard }: Slot): void {
    const isOwn = user === this.#user && slot === this.#slot;
    if (isOwn && heard.every(({ tab }) => tab !== this.#tab)) this.repeat();
  }

  /**
   * @param online `undefined` until the slots have been listed
   * @returns the write to make now, if any
   */
  advance(
    timer: Timer,
    intervalMs: number,
    online: readonly Online[] | undefined,
  ): Write | undefined {
    if (this.#states.length === 0) return this.#leave();
    if (this.#inFlight !== undefined) return undefined;
    const user = this.#user;
    if (user === undefined || online === undefined) return undefined;
    const slot = this.#keepSlot(online.filter((each) => each.user === user));
    if (slot === undefined || !timer.isDue(Math.max(this.#allowedAtMs, this.#dueAtMs)))
      return undefined;
    this.#allowedAtMs = timer.now.nowMs + intervalMs;
    this.#dueAtMs = timer.now.nowMs + HEARTBEAT_MS;
    this.#shown = this.#begin(user, slot);
    return this.#shown;
  }

  written(): void {
    this.#inFlight = undefined;
    this.#failures = 0;
    this.error = undefined;
  }

  /** The write was cancelled, or a removal is pending. */
  held(): void {
    this.#inFlight = undefined;
    this.repeat();
  }

  failed({ nowMs }: Now, failure: Failure): void {
    this.#inFlight = undefined;
    this.#allowedAtMs = nowMs + pauseMs(++this.#failures);
    if (this.#states.length > 0) this.error = failure;
    this.repeat();
  }

  retry(): void {
    if (this.#failures > 0) this.#allowedAtMs = -Infinity;
  }

  /**
   * At once, even while a write is in flight: a page that is closing never gets the reply. And only
   * once: otherwise the slot becomes stale.
   */
  #leave(): Write | undefined {
    const shown = this.#shown;
    this.#shown = undefined;
    this.#slot = undefined;
    return shown && this.#begin(shown.user, shown.slot);
  }

  #begin(user: string, slot: number): Write {
    const announcement = { tab: this.#tab, serial: ++this.#serial, states: this.#states };
    this.#inFlight = { user, slot, announcement };
    return this.#inFlight;
  }

  /**
   * Takes the first free slot. After a collision it takes a random one, or it would collide again.
   */
  #keepSlot(ofUser: readonly Online[]): number | undefined {
    const taken = new Set(ofUser.filter(({ tab }) => tab !== this.#tab).map(({ slot }) => slot));
    if (this.#slot !== undefined && !taken.has(this.#slot)) return this.#slot;
    this.#hasCollided ||= this.#slot !== undefined;
    const all = Array.from({ length: PRESENCE_SLOTS }, (_, slot) => slot);
    const free = all.filter((slot) => !taken.has(slot));
    this.#slot = free[this.#hasCollided ? Math.floor(this.#random() * free.length) : 0];
    if (this.#slot === undefined) this.error = NO_SLOT;
    this.repeat();
    return this.#slot;
  }
}
