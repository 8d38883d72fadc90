/**
 * The presence of one tab in one space. It is a pure state machine: it takes inputs and the time,
 * and returns the requests to make and who is online. One read and one write are in flight at most.
 *
 * @see SPEC.md A-9
 */
import type { ChangedKey, ChangesReply } from "@vclock/protocol";
import type { Failure } from "../foundation/index.js";
import { announcementIn, type SharedState } from "./announcement.js";
import { Announcer, type Write } from "./announcer.js";
import { Follower, type Read } from "./follower.js";
import { type Online, Roster, type Slot } from "./roster.js";
import { ACTIVE_MS, intervalMs, type Now, Timer } from "./timing.js";

export type Changes = Pick<ChangesReply, "changes" | "next" | "clock" | "timeMs">;

export type Input =
  | { readonly type: "tick" }
  /**
   * The copy is in sync again. Its session may have changed, or the user may have become a member.
   */
  | { readonly type: "retry" }
  /** The channel has a new connection. */
  | { readonly type: "reconnected" }
  | {
      readonly type: "set";
      readonly user: string | undefined;
      readonly states: readonly SharedState[];
    }
  | { readonly type: "read"; readonly reply: Changes }
  | { readonly type: "readFailed"; readonly failure: Failure }
  | { readonly type: "readCancelled" }
  | { readonly type: "written" }
  /** The write was cancelled, or a removal is pending. */
  | { readonly type: "held" }
  | { readonly type: "writeFailed"; readonly failure: Failure };

export interface Effects {
  /** Which of the requests in flight to cancel, before the new ones are made. */
  readonly cancels: readonly ("read" | "write")[];
  /** The input `read`, `readFailed` or `readCancelled` must follow. */
  readonly read: Read | undefined;
  /**
   * The input `written`, `held` or `writeFailed` must follow. A write that leaves may replace the
   * one in flight, whose input must then not follow.
   */
  readonly write: Write | undefined;
  /** When the machine needs a `tick`, by `nowMs`. */
  readonly wakeAtMs: number;
  /** The other tabs. */
  readonly online: readonly Online[];
  readonly error: Failure | undefined;
  /** Whether this tab has nothing to take back. */
  readonly hasLeft: boolean;
}

export class PresenceMachine {
  readonly #tab: string;
  readonly #roster = new Roster();
  readonly #follower = new Follower();
  readonly #announcer: Announcer;
  /** The users and tabs that were online after the last step. */
  #known: readonly Online[] = [];
  #cancels: Effects["cancels"] = [];

  /** @param random from 0 to 1 */
  constructor(tab: string, random: () => number) {
    this.#tab = tab;
    this.#announcer = new Announcer(tab, random);
  }

  step(now: Now, input: Input): Effects {
    this.#cancels = [];
    this.#take(now, input);
    const timer = new Timer(now);
    const online = this.#roster.online(timer).filter(({ tab }) => tab !== this.#tab);
    this.#known = online;
    const active = online.filter(({ atMs }) => atMs > now.nowMs - ACTIVE_MS);
    const everyMs = intervalMs(1 + active.length);
    const listed = this.#follower.isFollowing ? online : undefined;
    const read = this.#follower.advance(timer, everyMs);
    const write = this.#announcer.advance(timer, everyMs, listed);
    const error = this.#follower.error ?? this.#announcer.error;
    const { hasLeft } = this.#announcer;
    return {
      cancels: this.#cancels,
      read,
      write,
      wakeAtMs: timer.wakeAtMs,
      online,
      error,
      hasLeft,
    };
  }

  #take(now: Now, input: Input): void {
    switch (input.type) {
      case "tick":
        return;
      case "retry":
        this.#cancels = ["read", "write"];
        this.#follower.retry();
        return this.#announcer.retry();
      case "reconnected":
        if (this.#follower.reconnected()) this.#cancels = ["read"];
        return;
      case "readCancelled":
        return this.#follower.cancelled();
      case "set":
        return this.#announcer.set(input.user, input.states);
      case "read":
        return this.#read(now, input.reply);
      case "readFailed":
        this.#roster.clear();
        return this.#follower.failed(now, input.failure);
      case "written":
        return this.#announcer.written();
      case "held":
        return this.#announcer.held();
      case "writeFailed":
        return this.#announcer.failed(now, input.failure);
    }
  }

  #read(now: Now, reply: Changes): void {
    if (this.#follower.dropsReply(now)) return;
    // The servers may have lost this tab's key, or the others may have seen it become stale.
    if (!this.#follower.isFollowing) this.#announcer.repeat();
    for (const change of reply.changes) {
      const slot = this.#slotOf(now, reply, change);
      const hasStamps = change.versions.every(({ writtenAtMs }) => writtenAtMs !== undefined);
      // Without stamps, a newcomer's listing cannot tell who is online. So all write again.
      if (!hasStamps && this.#hasNewcomer(slot)) this.#announcer.repeat();
      this.#announcer.noticed(slot);
      this.#roster.put(slot);
    }
    this.#follower.replied(now, reply);
  }

  #hasNewcomer({ heard }: Slot): boolean {
    const isKnown = (tab: string): boolean =>
      tab === this.#tab || this.#known.some((each) => each.tab === tab);
    return heard.some(({ tab, states }) => states.length > 0 && !isKnown(tab));
  }

  /** The user is that of the key, which no other member can write. */
  #slotOf({ nowMs }: Now, reply: Changes, { key, versions }: ChangedKey): Slot {
    const [user = "", slot] = key.split("/").slice(-2);
    const heard = versions.flatMap(({ value, writtenAtMs }) => {
      const announcement = announcementIn(value);
      const atMs = nowMs - this.#follower.ageMs(reply, writtenAtMs);
      return announcement ? [{ ...announcement, atMs }] : [];
    });
    return { user, slot: Number(slot), heard };
  }
}
