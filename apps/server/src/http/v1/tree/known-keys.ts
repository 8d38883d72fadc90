/**
 * The names of the keys with a prefix, for the exact counts of a tree.
 *
 * Ann's few keys fit into one page, so they are listed for each request. Listing all of `users/`
 * takes seconds, so those names stay in memory for as long as clients ask for them, or for a prefix
 * within. Before each response, the changes since the last one are applied.
 */
import type { VersionVector } from "@vclock/clock";
import type { ChangesReply, KeyEntry, KeysReply } from "@vclock/protocol";
import type { Ask } from "../../../clients/operations.js";
import { cancelled, HttpError } from "../../http-error.js";
import { TIMEOUT_MS } from "../parameters.js";
import { applyChanges, joinKeys, type SortedKeys, sortKeys, within } from "./sorted-keys.js";

/** For one request, and for the whole cache. Most names take less than 100 bytes. */
const KEYS_MAX = 1_000_000;
const PREFIXES_MAX = 1_000;
/** How many keys or changes to request from the replica at once. */
const LIMIT = 1_000;
/** After so many changes, the keys are listed again. */
const CHANGES_MAX = 20 * LIMIT;
/** How long the keys of a prefix are cached after the last request. */
const KEPT_MS = 5 * 60_000;

interface Listing {
  readonly prefix: string;
  readonly names: SortedKeys;
  /** The clock up to which it has all changes. */
  readonly seen: VersionVector;
}

interface Client {
  readonly isClosed: boolean;
}

interface KnownKeysOptions {
  /** Whether to leave out the keys that have only one value. */
  readonly conflictsOnly?: boolean;
  readonly keysMax?: number;
}

export class KnownKeys {
  readonly #ask: Ask;
  readonly #conflictsOnly: boolean;
  readonly #keysMax: number;
  /** By prefix, none within another. The least recently used comes first. */
  readonly #cache = new Map<string, Listing & { readonly expiry: NodeJS.Timeout }>();
  /** Long listings take turns, so that they share their work and their memory is limited. */
  #working: Promise<unknown> = Promise.resolve();

  constructor(ask: Ask, { conflictsOnly = false, keysMax = KEYS_MAX }: KnownKeysOptions = {}) {
    this.#ask = ask;
    this.#conflictsOnly = conflictsOnly;
    this.#keysMax = keysMax;
  }

  /**
   * The present keys that start with one of the prefixes.
   *
   * @param prefixes none within another
   * @throws HttpError if there are too many
   */
  async read(prefixes: readonly string[], client?: Client): Promise<SortedKeys> {
    const parts: SortedKeys[] = [];
    let count = 0;
    for (const prefix of prefixes.toSorted()) {
      const part = await this.#readPrefix(prefix, client);
      count += part.keys.length;
      this.#checkCount(count);
      parts.push(part);
    }
    return joinKeys(parts);
  }

  async #readPrefix(prefix: string, client?: Client): Promise<SortedKeys> {
    if (!this.#cache.has(prefix)) {
      const { keys, after } = await this.#page(prefix, undefined);
      if (after === undefined) return sortKeys(keys);
    }
    const work = this.#working.then(() => this.#readCached(prefix, client));
    // Without its result, which would stay in memory.
    this.#working = work.then(ignore, ignore);
    return work;
  }

  async #readCached(prefix: string, client?: Client): Promise<SortedKeys> {
    const around = [...this.#cache.values()].find((each) => prefix.startsWith(each.prefix));
    if (around === undefined) return this.#list(prefix, client);
    // If it cannot be updated, it must not be tried again.
    this.#forget(around.prefix);
    const current = await this.#follow(around);
    if (current === undefined) return this.#list(prefix, client);
    this.#keep(current);
    return within(current.names, prefix);
  }

  async #list(prefix: string, client?: Client): Promise<SortedKeys> {
    const { next: seen, server } = await this.#changes(prefix, undefined);
    const keys: string[] = [];
    const conflicts: KeyEntry[] = [];
    let isOwn = true;
    let after: string | undefined;
    let pages = 0;
    do {
      // A shorter listing is finished for the next attempt. A search for conflicts has no bound.
      if (++pages * LIMIT > this.#keysMax && this.#conflictsOnly && client?.isClosed === true)
        throw cancelled();
      const page = await this.#page(prefix, after);
      for (const entry of page.keys) {
        keys.push(entry.key);
        if (entry.siblings > 1) conflicts.push(entry);
      }
      this.#checkCount(keys.length);
      isOwn &&= page.server === server;
      after = page.after;
    } while (after !== undefined);
    const names = { ...sortKeys(conflicts), keys: keys.sort() };
    // While this server joins, other servers answer for it, each from its own state. Such a listing
    // cannot be updated from changes.
    if (isOwn) this.#keep({ prefix, names, seen });
    return names;
  }

  /** Applies what has changed. @returns `undefined` if the keys must be listed again */
  async #follow({ prefix, names, seen }: Listing): Promise<Listing | undefined> {
    const changes = new Map<string, number>();
    for (let asked = 0; asked < CHANGES_MAX; asked += LIMIT) {
      const reply = await this.#changes(prefix, seen);
      // Deletes below the delete horizon are forgotten, so the changes may lack some.
      if (!seen.dominates(reply.floor)) return undefined;
      for (const { key, versions } of reply.changes)
        changes.set(key, this.#conflictsOnly && versions.length === 1 ? 0 : versions.length);
      seen = reply.next;
      if (seen.dominates(reply.clock)) return { prefix, names: applyChanges(names, changes), seen };
    }
    return undefined;
  }

  #keep(listing: Listing): void {
    const { prefix } = listing;
    for (const other of this.#cache.keys()) if (other.startsWith(prefix)) this.#forget(other);
    const expiry = setTimeout(() => this.#forget(prefix), KEPT_MS).unref();
    this.#cache.set(prefix, { ...listing, expiry });
    let count = [...this.#cache.values()].reduce((sum, { names }) => sum + names.keys.length, 0);
    for (const oldest of this.#cache.values()) {
      if (count <= this.#keysMax && this.#cache.size <= PREFIXES_MAX) break;
      count -= oldest.names.keys.length;
      this.#forget(oldest.prefix);
    }
  }

  #forget(prefix: string): void {
    clearTimeout(this.#cache.get(prefix)?.expiry);
    this.#cache.delete(prefix);
  }

  #checkCount(count: number): void {
    if (count <= this.#keysMax) return;
    const message = `More than ${this.#keysMax} keys start with this prefix. Use a longer prefix, or list them with skim=true or without delimiters`;
    throw new HttpError(400, "too-large", message);
  }

  #page(prefix: string, after: string | undefined): Promise<KeysReply> {
    const terms = { limit: LIMIT, conflictsOnly: this.#conflictsOnly, timeoutMs: TIMEOUT_MS };
    return this.#ask({ type: "keys", prefix, after, ...terms });
  }

  #changes(prefix: string, since: VersionVector | undefined): Promise<ChangesReply> {
    const terms = { session: undefined, limit: LIMIT, waitMs: 0, timeoutMs: TIMEOUT_MS };
    return this.#ask({ type: "changes", prefix, since, ...terms });
  }
}

function ignore(): void {}
