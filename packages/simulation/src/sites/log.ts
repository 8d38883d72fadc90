/**
 * The simulated log of a site: what a JetStream stream with its mirrors can do, as far as workers
 * can tell.
 */
import { type NodeId, nodeId } from "@vclock/clock";
import type { LogEntry } from "@vclock/protocol";
import { hasPart } from "@vclock/protocol/internal";
import { type LogCommand, partOf, type PartRange } from "@vclock/replica/site";

export type Publish = Extract<LogCommand, { readonly type: "publish" }>;

export interface StoredEntry {
  readonly id: string;
  readonly part: number;
  readonly lastPart: number;
  readonly entry: LogEntry;
  readonly atMs: number;
}

/**
 * How long a log drops duplicate ids. As with NATS, this is longer than a worker retries an entry,
 * but another worker may publish the same entry after it.
 */
const DUPLICATE_WINDOW_MS = 15_000;

/** The newest entries that a deposed leader does not know. */
const DEPOSED_LACKS = 3;

const RESTORE_MS = 1_000;

/** The wall clocks of workers are at most so much behind that of the log. */
export const LAG_MS = 2;

export class SimulatedLog {
  readonly site: NodeId;
  /** The oldest sequence that is left. Sequences start with 1. */
  first = 1;
  /** If its site is lost: the newest entry that another site had then. */
  survived: number | undefined;
  /** By the number of a survivor, the last entry as it was recorded there. */
  readonly recorded: Map<number, number> = new Map();
  /** By the number of a survivor, where its copy starts, if that is after `first`. */
  readonly #firsts = new Map<number, number>();
  /** By the number of a site, the newest sequence that has arrived there. */
  readonly #ends: number[];
  readonly #entries: StoredEntry[] = [];

  constructor(
    /** The number of the site that writes it, from 0. */
    readonly number: number,
    sites: number,
  ) {
    this.site = nodeId(`site${number + 1}~0000000${number + 1}`);
    this.#ends = Array.from({ length: sites }, () => 0);
  }

  get end(): number {
    return this.#entries.length;
  }

  /**
   * The newest sequence that workers of a site can read.
   * @param isDeposed whether a deposed leader answers, which lacks the newest entries
   */
  endAt(site: number, isDeposed = false): number {
    const end = this.#ends[site] ?? 0;
    return isDeposed ? Math.max(this.firstAt(site) - 1, end - DEPOSED_LACKS) : end;
  }

  /** The oldest sequence that workers of a site can read. */
  firstAt(site: number): number {
    return Math.max(this.first, this.#firsts.get(site) ?? 1);
  }

  /** A survivor's copy drops the entries before `first`, and never gets those that it lacked. */
  purge(site: number, first: number): void {
    this.#firsts.set(site, first);
    this.extend(site, first - 1);
  }

  /** A survivor's copy gets the entries up to `last` from another one. */
  extend(site: number, last: number): void {
    this.#ends[site] = Math.max(this.endAt(site), last);
  }

  entry(sequence: number): StoredEntry | undefined {
    return this.#entries[sequence - 1];
  }

  /** @returns the sequence; `undefined` for a duplicate, which is dropped */
  append({ id, part, lastPart = part, entry }: Publish, nowMs: number): number | undefined {
    const isKnown = this.#entries.some(
      (other) => other.id === id && other.atMs + DUPLICATE_WINDOW_MS > nowMs,
    );
    if (isKnown) return undefined;
    this.#entries.push({ id, part, lastPart, entry, atMs: nowMs });
    this.#ends[this.number] = this.end;
    return this.end;
  }

  /** When it took an entry, as workers learn it; `undefined` if it does not have the entry. */
  timeOf(sequence: number): number | undefined {
    return sequence < this.first ? undefined : this.entry(sequence)?.atMs;
  }

  /**
   * This log as if it had been restored from a copy that ended at sequence `kept`, and had then
   * grown to `end`.
   */
  rewound(kept: number, end: number): Pick<SimulatedLog, "end" | "timeOf"> {
    const restoredMs = (this.entry(this.end)?.atMs ?? 0) + RESTORE_MS;
    return { end, timeOf: (sequence) => (sequence > kept ? restoredMs : this.timeOf(sequence)) };
  }

  /** Up to so many further entries arrive at another site. @returns how many */
  mirror(site: number, count: number): number {
    if (this.survived !== undefined) return 0;
    const before = this.endAt(site);
    this.#ends[site] = Math.min(this.end, before + count);
    return this.endAt(site) - before;
  }

  /** The next entry for some parts after a sequence, up to another one. */
  nextFor({ first, last }: PartRange, after: number, upTo: number): number | undefined {
    for (let next = after + 1; next <= upTo; next++) {
      const { part = -1, lastPart = -1 } = this.entry(next) ?? {};
      if (lastPart >= first && part <= last) return next;
    }
    return undefined;
  }

  /** The same without batches that only have keys of other parts. */
  nextChanging(parts: PartRange, after: number, upTo: number): number | undefined {
    const next = this.nextFor(parts, after, upTo);
    if (next === undefined) return undefined;
    const changed = this.entry(next)?.entry.changes.map(({ key }) => partOf(key, parts.count));
    const isChanging = changed?.some((part) => hasPart(parts, part));
    return isChanging === true ? next : this.nextChanging(parts, next, upTo);
  }
}
