/**
 * A storage adapter for Keyv that keeps its values in a vclock cluster.
 *
 * @packageDocumentation
 */
import { EventEmitter } from "node:events";
import {
  connect,
  remove,
  type Client,
  type ClientOptions,
  type ConflictError,
  type Entry,
  type Resolver,
  type Sibling,
  type Storable,
} from "@vclock/sdk";
import { readBareRecord } from "./bare-records.js";
import { hasCode } from "./has-code.js";
import { Namespaces } from "./namespaces.js";

// Keyv 5 and 6 declare these differently, and the adapter's types must compile with both.
type StoredData<Value> = Value | { value?: Value; expires?: number | undefined } | undefined;
interface KeyvStoreAdapter {
  get<Value>(key: string): Promise<StoredData<Value>>;
  set(key: string, value: Storable, ttl: number | undefined): Promise<void>;
  delete(key: string): Promise<boolean>;
  clear(): Promise<void>;
}

/** The options of `connect`, or a connected client. */
export interface KeyvVclockOptions extends ClientOptions {
  /** Uses this client instead of connecting. `disconnect` does not close it. */
  readonly client?: Client | undefined;
}

/** How many keys `clear` deletes with one request. */
const DELETES = 1_000;
/** A value with a longer TTL never expires. */
const TTL_MS_MAX = 36_525 * 24 * 60 * 60 * 1000;

/**
 * Stores the values of a `Keyv`. It connects when it is used for the first time.
 *
 * @example
 * const cache = new Keyv({ store: new KeyvVclock({ servers: "localhost:9990" }), namespace: "cache" });
 */
export class KeyvVclock extends EventEmitter implements KeyvStoreAdapter {
  // Do not add all of `hasMany`, `setMany` and `deleteMany`: Keyv 6 would then stop prefixing keys, and mix up namespaces that share an adapter.
  readonly opts: KeyvVclockOptions;
  /** Set by Keyv 5. */
  declare namespace?: string | undefined;
  readonly #namespaces = new Namespaces();
  #connecting: Promise<Client> | undefined;

  constructor(options: KeyvVclockOptions = {}) {
    super();
    // Keyv 5 offers `iterator()` only for the dialects that it knows. Not enumerable, because `connect` warns about unknown options.
    this.opts = Object.defineProperty({ ...options }, "dialect", { value: "etcd" });
    let namespace: string | undefined;
    Object.defineProperty(this, "namespace", {
      get: () => namespace,
      set: (name: string | undefined) => {
        namespace = name;
        this.#namespaces.assign(name, this.listenerCount("error"));
      },
    });
  }

  async get<Value>(key: string): Promise<StoredData<Value> | undefined> {
    try {
      const [bare, value] = await this.#withBare(key, (stored) => this.#get(stored));
      return (value ?? (bare && (await this.#valueOf(bare)))) as StoredData<Value>;
    } catch (error) {
      // Keyv 5 forwards this event, and reports the errors of all other methods itself.
      if (this.#namespaces.isAssigned) this.emit("error", error);
      throw error;
    }
  }

  async set(key: string, value: Storable): Promise<void>;
  /** @param ttl after so many milliseconds, the servers delete the value */
  async set(key: string, value: Storable, ttl: number | undefined): Promise<void>;
  async set(key: string, value: Storable, ttl?: number): Promise<void> {
    const [bare] = await this.#withBare(key, async (stored, client) => {
      try {
        await client.update(stored, value, { ttlMs: ttlMsOf(ttl) });
      } catch (error) {
        if (!hasCode(error, "VC_OUTDATED_SERVER")) throw error;
        // The value has its expiry inside, too, and Keyv hides it then.
        await client.update(stored, value);
      }
    });
    await this.#deleteBare(bare);
  }

  async has(key: string): Promise<boolean> {
    const [bare, read] = await this.#withBare(key, (stored, client) => client.read(stored));
    return read.type !== "absent" || bare !== undefined;
  }

  async delete(key: string): Promise<boolean> {
    const [bare, { deleted }] = await this.#withBare(key, (stored, client) =>
      client.delete(stored),
    );
    await this.#deleteBare(bare);
    return deleted || bare !== undefined;
  }

  /** Deletes the keys of the namespace. */
  async clear(): Promise<void> {
    const { prefix } = this.#namespaces.range();
    const client = await this.#open();
    const deletes: [string, typeof remove][] = [];
    for await (const { key } of client.keys(prefix)) {
      if (deletes.push([key, remove]) === DELETES) await client.updateMany(deletes.splice(0));
    }
    await client.updateMany(deletes);
  }

  /** Lists the keys of the namespace with their values. Keyv 6 also clears a namespace with it. */
  async *iterator<Value>(namespace?: string): AsyncGenerator<[string, Awaited<Value>], void> {
    const { prefix, keyOf } = this.#namespaces.range(namespace);
    for await (const entry of (await this.#open()).entries<unknown>(prefix)) {
      // Another program wrote it.
      if (entry.type === "undecodable") continue;
      const value = await this.#valueOf(entry);
      if (value !== undefined) yield [keyOf(entry.key), value as Awaited<Value>];
    }
  }

  async disconnect(): Promise<void> {
    await (await this.#connecting)?.close();
    this.#connecting = undefined;
  }

  /** Runs `request` for the key's name in the cluster. If that has a prefix which Keyv did not pass, also looks under the bare key. */
  async #withBare<Result>(
    key: string,
    request: (stored: string, client: Client) => Promise<Result>,
  ): Promise<[Entry<unknown> | undefined, Result]> {
    const stored = this.#namespaces.storedKey(key);
    const client = await this.#open();
    const bare = stored === key ? undefined : readBareRecord(client, key);
    return Promise.all([bare, request(stored, client)]);
  }

  /** A bare record must not come back when the value that hides it is gone. */
  async #deleteBare(bare: Entry<unknown> | undefined): Promise<void> {
    if (bare !== undefined) await (await this.#open()).delete(bare.key, { context: bare.context });
  }

  async #valueOf(entry: Entry<unknown>): Promise<unknown> {
    return entry.type === "value" ? entry.value : this.#get(entry.key);
  }

  /** The resolver of the options, or else that of the client, comes before the default. */
  async #get(stored: string): Promise<unknown> {
    const resolver = this.opts.resolver as Resolver<unknown> | undefined;
    try {
      return await (await this.#open()).get(stored, { resolver });
    } catch (error) {
      if (!hasCode(error, "VC_CONFLICT")) throw error;
      return longestLived((error as ConflictError).read.siblings);
    }
  }

  #open(): Promise<Client> {
    if (this.opts.client !== undefined) return Promise.resolve(this.opts.client);
    this.#connecting ??= connect(this.opts).catch((error: unknown) => {
      this.#connecting = undefined;
      throw error;
    });
    return this.#connecting;
  }
}

/** Keyv takes any number. */
function ttlMsOf(ttl: number | undefined): number | undefined {
  return ttl !== undefined && ttl <= TTL_MS_MAX ? Math.max(1, Math.ceil(ttl)) : undefined;
}

/** Picks the sibling that expires last, so that the choice stands when the others expire. Of several, the one with the last dot. */
function longestLived(siblings: readonly Sibling<unknown>[]): unknown {
  return siblings.reduce((best, next) =>
    (next.ttlMs ?? Infinity) >= (best.ttlMs ?? Infinity) ? next : best,
  ).value;
}
