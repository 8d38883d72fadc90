/** What the presence keys of a space hold, and which of it is recent. */
import type { Announcement } from "./announcement.js";
import { STALE_MS, type Timer } from "./timing.js";

/** A slot of a user, and the announcements in its siblings. */
export interface Slot {
  readonly user: string;
  readonly slot: number;
  readonly heard: readonly Heard[];
}

export interface Heard extends Announcement {
  /** When it was written, by this device's monotonic clock. `-Infinity` if that is unknown. */
  readonly atMs: number;
}

/** The latest announcement of a tab that is online. */
export interface Online extends Heard {
  readonly user: string;
  readonly slot: number;
}

export class Roster {
  /** Only slots with a recent announcement. */
  readonly #slots = new Map<string, Slot>();

  /** An announcement that is read twice keeps its first time. */
  put({ user, slot, heard }: Slot): void {
    const key = `${user}/${slot}`;
    const known = this.#slots.get(key)?.heard ?? [];
    const firstOf = (next: Heard): Heard =>
      known.find(({ tab, serial }) => tab === next.tab && serial === next.serial) ?? next;
    this.#slots.set(key, { user, slot, heard: heard.map(firstOf) });
  }

  clear(): void {
    this.#slots.clear();
  }

  /** Also forgets what has become stale. */
  online(timer: Timer): Online[] {
    const latest = new Map<string, Online>();
    for (const [key, { user, slot, heard }] of this.#slots) {
      const recent = heard.filter(({ atMs }) => !timer.isDue(atMs + STALE_MS));
      if (recent.length === 0) this.#slots.delete(key);
      for (const each of recent) {
        // A tab that has changed its slot may have left an older announcement in another.
        const id = `${user}/${each.tab}`;
        const other = latest.get(id);
        if (other === undefined || other.serial < each.serial)
          latest.set(id, { ...each, user, slot });
      }
    }
    return [...latest.values()].filter(({ states }) => states.length > 0);
  }
}
