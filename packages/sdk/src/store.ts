/**
 * Reads and writes over a route, with or without a session. Implements `Client`, `client.at(…)` and
 * `Session`.
 */
import { CausalContext, type VersionVector } from "@vclock/clock";
import type { KeyEntry, ServerStatus } from "@vclock/protocol";
import { Budget } from "./time/deadline.js";
import { Additions } from "./collections/additions.js";
import type { Changes, ChangesOptions } from "./api/change.js";
import { ChangeStream } from "./streams/changes.js";
import type { Access, Session } from "./api/client.js";
import type {
  EntriesOptions,
  GetOptions,
  KeysOptions,
  KeyUpdate,
  ReadManyOptions,
  ReadOptions,
  RequestOptions,
  Storable,
  UpdateFunction,
  UpdateManyOptions,
  UpdateOptions,
  WriteOptions,
} from "./api/options.js";
import type { Counter, MembersOptions, StoredMap, StoredSet } from "./api/collections.js";
import { type CounterParts, KeyCounter } from "./collections/counter.js";
import { throwToCaller } from "./connection/throw-to-caller.js";
import { InvalidOptionError } from "./api/errors.js";
import { AfterRemovals } from "./keys/after-removals.js";
import type { Removals } from "./keys/removals.js";
import { changeMany } from "./keys/update-many.js";
import { KeyRequests } from "./keys/requests.js";
import { checkKeys } from "./keys/many.js";
import {
  contextOf,
  keyOf,
  keysPlan,
  pageSizeOf,
  prefixOf,
  statusPlan,
  writerOf,
} from "./keys/plans.js";
import { KeyMap, KeySet, type MemberStore } from "./collections/set-and-map.js";
import type { Pool } from "./routing/pool.js";
import type { Entry, ReadResult } from "./api/read-result.js";
import { type Page, pagesOf, readEach, readMany, readPage } from "./keys/read-many.js";
import { readModifyWrite, readResolved, type KeyAccess } from "./keys/read-modify-write.js";
import { OneServer, type Route } from "./routing/route.js";
import { SessionState } from "./keys/session-state.js";
import { checkCount, type Settings } from "./options/settings.js";
import type { Turns } from "./keys/turns.js";
import { checkNoValue, checkRequestOptions } from "./options/unknown-options.js";
import { resolverOf, undecodable, resolveValue } from "./values/resolve-value.js";
import type { ServerEvent, TraceOptions } from "./api/server-info.js";
import { traceServer } from "./streams/trace.js";
import type { DeleteResult, UpdateResult, Written } from "./api/write-result.js";

const ATTEMPTS_MAX = 5;

/** Shared by everything that one `connect` creates. */
export interface Shared {
  readonly settings: Settings;
  readonly pool: Pool;
  /** Serialises the calls of `update(key, fn)` for each key. */
  readonly turns: Turns;
  readonly removals: Removals;
}

export class RoutedAccess implements Access {
  readonly shared: Shared;
  readonly route: Route;
  readonly state: SessionState | undefined;
  #counters: CounterParts | undefined;

  constructor(shared: Shared, route: Route, state: SessionState | undefined) {
    this.shared = shared;
    this.route = route;
    this.state = state;
  }

  /** This tag stops Vue from wrapping the object in a proxy, which would break private fields. */
  get [Symbol.toStringTag](): string {
    return "Client";
  }

  // Not async: see KeyRequests.
  read<T>(key: string, options: ReadOptions<T> = {}): Promise<ReadResult<T>> {
    try {
      const access = new KeyRequests<T>(this, key, options);
      const isResolved = options.resolve === true || options.resolver !== undefined;
      const resolver = isResolved ? resolverOf(options, this.shared.settings) : undefined;
      return resolver === undefined ? access.read() : readResolved(access, resolver, ATTEMPTS_MAX);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  async get<T>(key: string, options: GetOptions<T> = {}): Promise<T | undefined> {
    const read = await new KeyRequests<T>(this, key, options).read();
    return resolveValue(read, resolverOf(options, this.shared.settings));
  }

  async getMany<T>(
    keys: readonly string[],
    options: GetOptions<T> = {},
  ): Promise<readonly (T | undefined)[]> {
    checkKeys(keys);
    // Create all requests up front, so that they have the same deadline.
    const accesses = keys.map((key) => new KeyRequests<T>(this, key, options));
    const resolver = resolverOf(options, this.shared.settings);
    const values: (T | undefined)[] = [];
    for await (const read of readEach(this, accesses, (access) => access)) {
      values.push(await resolveValue(read, resolver));
    }
    return values;
  }

  readMany<T>(
    keys: readonly string[],
    options: ReadManyOptions = {},
  ): Promise<readonly ReadResult<T>[]> {
    return readMany(this, keys, options);
  }

  // The cast fits the overloads without deletes, where every result is a `Written`.
  updateMany<T>(
    updates: Iterable<KeyUpdate>,
    options: UpdateManyOptions = {},
  ): Promise<readonly Written<T>[]> {
    return changeMany<T>(this, updates, options) as Promise<readonly Written<T>[]>;
  }

  counter(key: string, ...more: unknown[]): Counter {
    checkNoValue("counter", key, more);
    this.#counters ??= { additions: new Additions(), waiting: new Map() };
    return new KeyCounter(this, key, this.#counters);
  }

  set(name: string, ...more: unknown[]): StoredSet {
    checkNoValue("set", name, more);
    return new KeySet(membersOf(this), name);
  }

  map<T>(name: string, ...more: unknown[]): StoredMap<T> {
    checkNoValue("map", name, more);
    return new KeyMap<T>(membersOf(this), name);
  }

  update<T>(
    key: string,
    compute: UpdateFunction<T>,
    options?: UpdateOptions<T>,
  ): Promise<UpdateResult<T>>;
  update<T>(key: string, value: Storable, options?: WriteOptions): Promise<Written<T>>;
  update<T>(
    key: string,
    value: UpdateFunction<T> | Storable,
    options: UpdateOptions<T> & WriteOptions = {},
  ): Promise<UpdateResult<T> | Written<T>> {
    try {
      const access = new KeyRequests<T>(this, key, options, writerOf(options.id));
      if (typeof value === "function" && options.id !== undefined) {
        const hint = "Read the key, and pass the new value with the context of that read.";
        throw new InvalidOptionError("update(key, fn) takes no id: it may write several times", {
          hint,
        });
      }
      return typeof value === "function"
        ? this.#compute(access, value as UpdateFunction<T>, options)
        : access.update(value, contextOf(options.context), access.ttlMs, access.keepsTtl);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  async #compute<T>(
    access: KeyAccess<T>,
    compute: UpdateFunction<T>,
    options: UpdateOptions<T>,
  ): Promise<UpdateResult<T>> {
    const { key } = access;
    const { settings, turns } = this.shared;
    const resolver = resolverOf(options, settings);
    const attemptsMax = checkCount(options.attemptsMax ?? ATTEMPTS_MAX, "attemptsMax");
    const checked: UpdateFunction<T> = (current) => {
      if (current.type === "undecodable" && settings.codec.options.schema?.(key) !== undefined)
        throw undecodable(current);
      return compute(current);
    };
    return turns.take(key, access.budget, () =>
      readModifyWrite(access, checked, resolver, attemptsMax),
    );
  }

  async delete<T>(key: string, options: WriteOptions = {}): Promise<DeleteResult<T>> {
    const access = new KeyRequests<T>(this, key, options, writerOf(options.id));
    return access.delete(contextOf(options.context));
  }

  async *keys(prefix = "", options: KeysOptions = {}): AsyncGenerator<KeyEntry, void, undefined> {
    const conflictsOnly = options.conflictsOnly ?? false;
    const page = {
      prefix: prefixOf(prefix),
      limit: pageSizeOf(options.pageSize),
      conflictsOnly,
    };
    let after = options.after === undefined ? undefined : keyOf(options.after);
    do {
      // The position is a key, which means the same to every server: so the next page may come from
      // another one.
      const asked = this.route.call(keysPlan({ ...page, after }), this.budget(options));
      const reply = await asked.catch(throwToCaller);
      yield* reply.keys;
      after = reply.after;
    } while (after !== undefined);
  }

  async *entries<T>(
    prefix = "",
    options: EntriesOptions = {},
  ): AsyncGenerator<Entry<T>, void, undefined> {
    const accessOf = ({ key }: KeyEntry) => new KeyRequests<T>(this, key, options);
    const reads = readEach(this, this.keys(prefix, options), accessOf);
    // A key may have been deleted since it was listed.
    for await (const read of reads) if (read.type !== "absent") yield read;
  }

  /** For the collections of `@vclock/local/records`, which must read a record from one cut. */
  async page(
    { prefix, after, reverse }: { prefix: string; after?: string; reverse?: boolean },
    limit: number,
    { keysOnly }: { keysOnly?: boolean } = {},
  ): Promise<Page<unknown>> {
    if (reverse === true) throw new InvalidOptionError("Only a local copy can list in reverse");
    return readPage(this, prefix, { after, limit, keysOnly });
  }

  /** For the same collections, whose ids can have the user's name in them. */
  get userName(): string | undefined {
    return this.shared.pool.user;
  }

  /** For the same collections, which write values back with their old times. */
  updateAged(
    updates: readonly KeyUpdate[],
    id: string,
    agesMs: readonly number[],
  ): Promise<readonly unknown[]> {
    return changeMany(this, updates, { id }, agesMs);
  }

  changes<T>(prefix = "", options: ChangesOptions = {}): Changes<T> {
    checkRequestOptions(options);
    const { route, state } = this;
    const { timeoutMs, codec } = this.shared.settings;
    return new ChangeStream<T>({ route, state, timeoutMs, codec }, prefix, options);
  }

  trace(options: TraceOptions = {}): AsyncIterableIterator<ServerEvent> {
    return traceServer(this.route, this.shared.settings.timeoutMs, options);
  }

  async status(options: RequestOptions = {}): Promise<ServerStatus> {
    const asked = this.route.call(statusPlan, this.budget(options));
    return (await asked.catch(throwToCaller)).status;
  }

  at(server: number | string): RoutedAccess {
    const endpoint = this.shared.pool.find(server);
    const nameWanted = server === endpoint.name ? endpoint.name : undefined;
    const route = new OneServer(this.shared.pool, endpoint, nameWanted);
    return this.withRoute(new AfterRemovals(route, this.shared.removals));
  }

  session(from?: string | VersionVector | CausalContext): Session {
    return new SessionAccess(this.shared, this.route, SessionState.from(from));
  }

  protected withRoute(route: Route): RoutedAccess {
    return new RoutedAccess(this.shared, route, this.state);
  }

  protected budget(options: RequestOptions): Budget {
    checkRequestOptions(options);
    return new Budget(options.timeoutMs ?? this.shared.settings.timeoutMs, options.signal);
  }
}

/** Adds to each request what the session has seen. */
class SessionAccess extends RoutedAccess implements Session {
  override readonly state: SessionState;

  constructor(shared: Shared, route: Route, state: SessionState) {
    super(shared, route, state);
    this.state = state;
  }

  get clock(): VersionVector {
    return this.state.clock;
  }

  toToken(): string {
    return CausalContext.of(this.state.clock).toToken();
  }

  override at(server: number | string): SessionAccess {
    return super.at(server) as SessionAccess;
  }

  protected override withRoute(route: Route): SessionAccess {
    return new SessionAccess(this.shared, route, this.state);
  }
}

function membersOf(access: RoutedAccess): MemberStore {
  return {
    keys: access,
    settings: access.shared.settings,
    delete: (key, options) => access.delete(key, options),
    async *list<T>(prefix: string, options: MembersOptions) {
      for await (const page of pagesOf<T>(access, prefix, options)) {
        if (page === undefined) yield* access.entries<T>(prefix, options);
        else for (const entry of page) if (entry.type !== "absent") yield entry;
      }
    },
  };
}
