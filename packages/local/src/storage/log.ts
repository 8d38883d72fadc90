/** The end of a storage as one tab knows it, and the ways to read and add entries there. */
import { Loss, worst } from "../device/damage.js";
import { merged, type Pair } from "../device/key-order.js";
import type { Meta } from "../device/meta.js";
import { isEdited, NO_ROW, type Row, type State } from "../device/state.js";
import {
  type Decoded,
  decodeEntry,
  encodeEntry,
  type Entry,
  stateIn,
  withLosses,
} from "./entry.js";
import type { Head } from "./head.js";
import type { Packer } from "./packer.js";
import { type DeviceStorage, isQuotaError, type OwnEntry, type StorageEntry } from "./storage.js";
import { decodeUnchecked } from "./unchecked.js";

/**
 * The log is compacted into one entry when the later entries outgrow both the first and this size.
 */
const COMPACT_BYTES = 64 * 1024;
/**
 * The pages of the first entry count only with this share. Opening decodes all later entries, but
 * no pages.
 */
const PAGES_SHARE = 1 / 16;
/**
 * Patches go into pages when they have more rows than this, a few for each page, and one for each
 * edited row. Outside a page, a row takes ten times the memory.
 */
const PATCH_ROWS_MIN = 1_000;
const PATCH_ROWS_PER_PAGE = 3;
/** A rewrite must free at least this share of the storage, to limit write amplification. */
const REWRITE_GAIN = 1 / 128;
const REWRITE_ENTRIES = 16;

/** `stale`: another tab has added an entry first. */
export type Outcome = "added" | "stale" | "full";

/** What to store, and what it may cost. */
export interface Write extends Pick<OwnEntry, "onTurn"> {
  readonly meta: Meta;
  /** The patch, sorted, and the state that it applies to. */
  readonly rows: readonly Pair<Row>[];
  readonly base: State;
  /** The origin to start over with, if the storage has lost its entries. */
  readonly newOrigin: number | undefined;
  readonly purges: boolean;
  readonly usesReserve: boolean;
  /** When to rewrite a full storage. By default, if that frees room. */
  readonly rewrites: "always" | "never" | undefined;
}

export class Log {
  origin = 0;
  position = 0;
  /** The rows that the last write had no room for. Until they follow, the stored cut is empty. */
  missing: ReadonlyMap<string, Row> = new Map();
  /** The state after the last write, if that has compacted the log. */
  compacted: State | undefined;
  /** The storage's last error for lack of room. */
  refusal: unknown;
  readonly #storage: DeviceStorage;
  readonly #packer: Packer;
  /** The size of all entries, and the size at which one entry should replace them. */
  #bytes = 0;
  #bytesMax = 0;
  /** The rows of the patches since the last attempt to compact. */
  #patchRows = 0;

  /** @param meta as the storage has it */
  constructor(
    storage: DeviceStorage,
    packer: Packer,
    public meta: Meta,
  ) {
    this.#storage = storage;
    this.#packer = packer;
  }

  /**
   * Decodes the entries after the position, without moving past them.
   * @param last the storage's last position
   */
  async read(last: number): Promise<[Uint8Array, Decoded][]> {
    const entries: [Uint8Array, Decoded][] = [];
    let before: Head = { origin: this.origin, position: this.position, meta: this.meta };
    for (const bytes of await this.#storage.read(this.position)) {
      const checked = await decodeEntry(bytes, before, this.#packer);
      const entry: Decoded = checked ?? (await decodeUnchecked(bytes, before, this.#packer));
      entries.push([bytes, entry]);
      before = entry;
    }
    for (const [at, [bytes, entry]] of entries.entries()) {
      if (!entry.dropped?.length) continue;
      const later = entries.slice(at + 1).map(([, each]) => each);
      entries[at] = [bytes, withLosses(entry, later)];
    }
    const end = entries.at(-1);
    if (end === undefined) return entries;
    // They may be intact, as when the app's storage decrypts them with the wrong key.
    if (this.origin === 0 && entries.every(([, { condition }]) => condition === "foreign"))
      throw new Error("its data is not that of a local copy");
    // If an entry disagrees with the storage about its position, no entry could follow it.
    if (before.position !== last && (await this.#storage.last()) === last)
      end[1] = { ...end[1], loss: worst(end[1].loss, Loss.versions) };
    return entries;
  }

  /** Moves past an entry that the storage has. */
  advance({ origin, position, meta, rows, others, pages }: Entry, { length }: Uint8Array): void {
    this.origin = origin;
    this.position = position;
    this.meta = meta;
    this.#bytes = others ? length : this.#bytes + length;
    this.#patchRows = rows.length + (others ? 0 : this.#patchRows);
    if (others === undefined) return;
    const paged = pages?.reduce((sum, [, { bytes }]) => sum + bytes.length, 0) ?? 0;
    this.#bytesMax = length + Math.max(length - paged * (1 - PAGES_SHARE), COMPACT_BYTES);
  }

  /** Makes the next write replace all entries. */
  compactSoon(): void {
    this.#bytesMax = 0;
  }

  /** Tries each way to store a patch, until one fits. */
  async write(write: Write): Promise<Outcome> {
    const { meta, rows, base, newOrigin, purges, usesReserve, rewrites, onTurn } = write;
    const append = async (): Promise<Outcome> =>
      newOrigin ? "full" : this.#add(this.#next(meta, rows), { usesReserve, onTurn });
    const rowsMax =
      PATCH_ROWS_MIN + PATCH_ROWS_PER_PAGE * base.rows.pages.length + base.edited.size;
    const isLarge = rows.length > rowsMax;
    const isDue = purges || isLarge || this.#patchRows > rowsMax || this.#bytes > this.#bytesMax;
    this.missing = new Map();
    this.compacted = undefined;
    let outcome = isDue ? "full" : await append();
    if (outcome !== "full" || (!isDue && rewrites === "never")) return outcome;

    // A patch has the keys of removed rows, which a purge must not leave behind.
    const keepsPatch = !(newOrigin || purges || isLarge);
    const patch = keepsPatch ? rows.map(([key]): Pair<Row> => [key, NO_ROW]) : rows;
    const changes = [...merged(base.rows.recent(), patch)];
    const whole = {
      ...(keepsPatch ? this.#next(meta, rows) : this.#first(meta, newOrigin)),
      others: changes.filter(([, row]) => isEdited(row)),
      pages: await this.#packer.repack(base.rows.pages, changes),
    };
    const bytes = await encodeEntry(whole, this.meta, this.#packer);
    outcome = await this.#add(whole, { usesReserve }, bytes);
    if (outcome === "added") this.compacted = stateIn(whole);
    if (outcome !== "full") return outcome;
    this.#bytesMax = 2 * this.#bytes;
    this.#patchRows = 0;
    if (isDue) outcome = await append();
    const gains = bytes.length < this.#bytes * (1 - REWRITE_GAIN);
    const isWanted = rewrites ? rewrites === "always" : gains;
    return outcome === "full" && isWanted ? this.#rewrite(write) : outcome;
  }

  /**
   * Replaces the entries with little spare room: first by the user's changes alone, and then adds
   * the versions in parts. Only the last part says that the cut is complete.
   */
  async #rewrite(write: Write): Promise<Outcome> {
    const all = [...merged(write.base.rows, write.rows)];
    const missing = new Map(all.filter(([, row]) => row.versions.length > 0));
    const meta = (isLast: boolean): Meta => (isLast ? write.meta : { ...write.meta, copied: [] });
    const edited = all.filter(([, row]) => isEdited(row));
    const others = edited.map(([key, row]): Pair<Row> => [key, { ...row, versions: [] }]);
    const first = { ...this.#first(meta(missing.size === 0), write.newOrigin), others, pages: [] };
    const outcome = await this.#add(first, { usesReserve: true, usesAllReserve: true });
    if (outcome !== "added") return outcome;

    const rest = [...missing];
    const count = Math.ceil(rest.length / REWRITE_ENTRIES);
    while (rest.length > 0) {
      const part = rest.splice(0, count);
      // The write has succeeded already. The next one meets the same error, and reports it.
      const added = await this.#add(this.#next(meta(rest.length === 0), part), {}).catch(String);
      if (added !== "added") break;
      for (const [key] of part) missing.delete(key);
    }
    this.missing = missing;
    this.#patchRows = 0;
    this.#bytesMax = this.#bytes + Math.max(this.#bytes, COMPACT_BYTES);
    return outcome;
  }

  #next(meta: Meta, rows: Entry["rows"]): Entry {
    return { origin: this.origin, position: this.position + 1, meta, rows };
  }

  /**
   * The start of an entry with the whole state. It skips a position, so that other tabs replace
   * their state instead of patching it.
   */
  #first(meta: Meta, origin = this.origin): Entry {
    const position = this.position === 0 ? origin : this.position + 2;
    return { origin, position, meta, rows: [] };
  }

  async #add(
    entry: Entry,
    { onTurn, ...reserve }: Omit<OwnEntry, keyof StorageEntry>,
    bytes?: Uint8Array,
  ): Promise<Outcome> {
    bytes ??= await encodeEntry(entry, this.meta, this.#packer);
    const after = this.position;
    const replaces = after > 0 && entry.others !== undefined;
    const own: OwnEntry = { after, position: entry.position, bytes, replaces, ...reserve };
    // It is not enumerable, because a storage of the app may clone the entry.
    Object.defineProperty(own, "onTurn", { value: onTurn });
    try {
      if (!(await this.#storage.append(own))) return "stale";
    } catch (error) {
      if (!isQuotaError(error)) throw error;
      this.refusal = error;
      return "full";
    }
    this.advance(entry, bytes);
    return "added";
  }
}
