/**
 * The records of a collection that are in memory, in the order of their ids. Queries read only what
 * they need, so the list has _gaps_, in which the copy may have further records. After a query for
 * the first two and one for the last, and an edit of `b`, it is:
 *
 *     a, b (stale), gap, z
 */
import { firstWhere } from "../../foundation/index.js";
import { compareIds, type Span } from "../model/stored.js";
import type { Entry } from "./entry.js";

/** A query looks at the time after so many records. */
const RUN_RECORDS = 128;

export interface EntryPage {
  readonly entries: readonly Entry[];
  readonly isLast: boolean;
}

interface Slot {
  readonly id: string;
  entry: Entry | "stale" | "absent";
}

export class KnownRecords {
  readonly #slots: Slot[] = [];
  /** Whether there is a gap before each slot, and after the last. */
  readonly #gaps: boolean[] = [true];

  get size(): number {
    return this.#slots.length;
  }

  /** The next records of a span; `undefined` if they must be read. */
  page({ id, after, reverse }: Span): EntryPage | undefined {
    if (id !== undefined) return this.#pageOf(id);
    const entries: Entry[] = [];
    for (let at = this.#startOf(after, reverse); entries.length < RUN_RECORDS;) {
      const entry = this.#slots[reverse ? at - 1 : at]?.entry;
      if (this.#gaps[at] || entry === "stale") break;
      if (entry === undefined) return { entries, isLast: true };
      if (entry !== "absent") entries.push(entry);
      at += reverse ? -1 : 1;
    }
    return entries.length > 0 ? { entries, isLast: false } : undefined;
  }

  /** How many records must be read before the next one in memory; `undefined` if it is unknown. */
  countMissing({ after, reverse }: Span): number | undefined {
    let count = 0;
    for (let at = this.#startOf(after, reverse); !this.#gaps[at]; at += reverse ? -1 : 1) {
      if (typeof this.#slots[reverse ? at - 1 : at]?.entry !== "string") return count;
      if (++count > RUN_RECORDS) break;
    }
    return undefined;
  }

  /** Takes in what was read for a span. @returns that page, with the entries that were here */
  add({ id, after, reverse }: Span, { entries, isLast }: EntryPage): EntryPage {
    if (id !== undefined) {
      this.#set(id, entries[0] ?? "absent");
      return { entries, isLast };
    }
    const last = isLast ? undefined : entries.at(-1)?.id;
    const start = this.#startOf(after, reverse);
    let end = reverse ? 0 : this.size;
    if (last !== undefined) end = this.#startOf(last, reverse);
    const from = Math.min(start, end);
    const count = Math.abs(end - start);
    const before = new Map(this.#slots.slice(from, from + count).map((each) => [each.id, each]));
    const merged = entries.map((entry) => {
      const known = before.get(entry.id)?.entry;
      return typeof known === "object" ? known : entry;
    });

    const slots: Slot[] = merged.map((entry) => ({ id: entry.id, entry }));
    const gaps = Array.from({ length: slots.length + 1 }, () => false);
    // If the read began in the middle of a gap, the part behind it stays one.
    const isJoined = after === undefined || this.#slots[reverse ? start : start - 1]?.id === after;
    gaps[0] = !isJoined && (this.#gaps[start] as boolean);
    if (!isLast) gaps[slots.length] = this.#gaps[end] as boolean;
    this.#slots.splice(from, count, ...(reverse ? slots.reverse() : slots));
    this.#gaps.splice(from, count + 1, ...(reverse ? gaps.reverse() : gaps));
    return { entries: merged, isLast };
  }

  /** @param mayGrow if not, a new record leaves a gap, which is faster but takes longer to fill */
  markStale(id: string, mayGrow: boolean): void {
    const at = this.#placeOf(id);
    const slot = this.#slots[at];
    if (slot?.id === id) slot.entry = "stale";
    else if (mayGrow && !this.#gaps[at]) this.#set(id, "stale");
    else this.#gaps[at] = true;
  }

  #pageOf(id: string): EntryPage | undefined {
    const at = this.#placeOf(id);
    const slot = this.#slots[at];
    if (slot?.id !== id) return this.#gaps[at] ? undefined : { entries: [], isLast: true };
    if (slot.entry === "stale") return undefined;
    return { entries: slot.entry === "absent" ? [] : [slot.entry], isLast: true };
  }

  #set(id: string, entry: Slot["entry"]): void {
    const at = this.#placeOf(id);
    const slot = this.#slots[at];
    if (slot?.id === id) slot.entry = entry;
    else {
      this.#slots.splice(at, 0, { id, entry });
      this.#gaps.splice(at, 0, this.#gaps[at] as boolean);
    }
  }

  /** Where the slot of an id is, or belongs. */
  #placeOf(id: string): number {
    return firstWhere(this.#slots, (slot) => compareIds(slot.id, id) >= 0);
  }

  /** The place between two slots at which a span starts, as an index of `#gaps`. */
  #startOf(after: string | undefined, reverse: boolean | undefined): number {
    if (after === undefined) return reverse ? this.size : 0;
    const at = this.#placeOf(after);
    return !reverse && this.#slots[at]?.id === after ? at + 1 : at;
  }
}
