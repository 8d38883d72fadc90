/**
 * The names of all keys in memory, for as long as clients list them as a tree. Counting them in the
 * store again and again would take seconds.
 *
 * They are listed once. Before each answer, the server's own changes since then are added.
 */
import type { VersionVector } from "@vclock/clock";
import type { Ask } from "../../clients/operations.js";
import { HttpError } from "../http-error.js";
import { firstAt, type SortedKeys } from "./key-tree.js";

/** Most names take less than 100 bytes. */
export const KEYS_MAX = 1_000_000;
/** How many keys or changes to request from the replica at once. */
const LIMIT = 1_000;
/** After so many changes, listing all keys again is faster. */
const CHANGES_MAX = 20 * LIMIT;
const TIMEOUT_MS = 5_000;
/** How long the keys are cached after the last request. */
const KEPT_MS = 5 * 60_000;

interface Known extends SortedKeys {
  readonly keys: string[];
  readonly conflicts: string[];
  readonly siblings: Map<string, number>;
}

const nothing = (): Known => ({ keys: [], conflicts: [], siblings: new Map() });

export class KnownKeys {
  readonly #ask: Ask;
  /**
   * The prefix of the cached keys. It is empty unless the server has too many keys to cache them
   * all.
   */
  #prefix = "";
  #known = nothing();
  /** The clock up to which the cache has all changes; `undefined` if it must be listed again. */
  #seen: VersionVector | undefined;
  #working: Promise<unknown> = Promise.resolve();
  #timer: NodeJS.Timeout | undefined;

  constructor(ask: Ask) {
    this.#ask = ask;
  }

  /**
   * The present keys, and maybe some others.
   *
   * @param prefix of those that are needed
   * @param total how many keys the server has
   * @throws HttpError if there are too many
   */
  async read(prefix: string, total: number): Promise<SortedKeys> {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#forget(""), KEPT_MS).unref();
    const work = this.#working.then(() => this.#read(total > KEYS_MAX ? prefix : ""));
    this.#working = work.catch(() => undefined);
    return work;
  }

  async #read(prefix: string): Promise<SortedKeys> {
    if (prefix !== this.#prefix) this.#forget(prefix);
    try {
      if (this.#seen === undefined || !(await this.#follow(this.#seen))) await this.#list();
    } catch (error) {
      this.#forget(prefix);
      throw error;
    }
    return this.#known;
  }

  #forget(prefix: string): void {
    this.#prefix = prefix;
    this.#known = nothing();
    this.#seen = undefined;
  }

  async #list(): Promise<void> {
    this.#forget(this.#prefix);
    const { next, server } = await this.#changes(undefined);
    const { keys, conflicts, siblings } = this.#known;
    let isOwn = true;
    let after: string | undefined;
    do {
      const asked = { type: "keys", prefix: this.#prefix, after, limit: LIMIT } as const;
      const page = await this.#ask({
        ...asked,
        conflictsOnly: false,
        timeoutMs: TIMEOUT_MS,
      });
      for (const entry of page.keys) {
        keys.push(entry.key);
        if (entry.siblings > 1) siblings.set(entry.key, entry.siblings);
      }
      if (keys.length > KEYS_MAX) throw tooMany();
      isOwn &&= page.server === server;
      after = page.after;
    } while (after !== undefined);
    keys.sort();
    for (const key of [...siblings.keys()].sort()) conflicts.push(key);
    // While this server joins, other servers answer for it, each from its own state. Such a listing
    // cannot be updated from changes.
    if (isOwn) this.#seen = next;
  }

  /** Adds what has changed. @returns whether that is all */
  async #follow(seen: VersionVector): Promise<boolean> {
    for (let changes = 0; changes < CHANGES_MAX; changes += LIMIT) {
      const reply = await this.#changes(seen);
      // Deletes below the delete horizon are forgotten, so the changes may lack some.
      if (!seen.dominates(reply.floor)) return false;
      for (const { key, versions } of reply.changes) this.#set(key, versions.length);
      this.#seen = seen = reply.next;
      if (seen.dominates(reply.clock)) return true;
    }
    return false;
  }

  #set(key: string, count: number): void {
    const { keys, conflicts, siblings } = this.#known;
    place(keys, key, count > 0);
    place(conflicts, key, count > 1);
    if (count > 1) siblings.set(key, count);
    else siblings.delete(key);
  }

  #changes(since: VersionVector | undefined) {
    return this.#ask({
      type: "changes",
      prefix: this.#prefix,
      since,
      session: undefined,
      limit: LIMIT,
      waitMs: 0,
      timeoutMs: TIMEOUT_MS,
    });
  }
}

/** Adds a key to a sorted list, or removes it. */
function place(list: string[], key: string, isIn: boolean): void {
  const at = firstAt(list, 0, (other) => other >= key);
  if ((list[at] === key) === isIn) return;
  if (isIn) list.splice(at, 0, key);
  else list.splice(at, 1);
}

function tooMany(): HttpError {
  const message = `More than ${KEYS_MAX} keys start with this prefix. Use a longer prefix, or list them without delimiters`;
  return new HttpError(400, "too-large", message);
}
