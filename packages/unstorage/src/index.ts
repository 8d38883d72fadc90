/**
 * A driver for unstorage that keeps its items in a vclock cluster.
 *
 * @packageDocumentation
 */
import {
  connect,
  remove,
  type Client,
  type ClientOptions,
  type ConflictError,
  type Resolver,
  type Sibling,
} from "@vclock/sdk";
import type { Driver } from "unstorage";

/** The options of `connect`, and where the items are. */
export interface VclockDriverOptions extends ClientOptions {
  /** Comes before all keys, with a colon. By default, the driver has all keys of the cluster, and `clear` deletes them. */
  readonly base?: string | undefined;
  /** After so many seconds, the servers delete an item that was written without a `ttl` of its own. By default, it stays. */
  readonly ttl?: number | undefined;
  /** Uses this client instead of connecting. Disposing of the storage does not close it. */
  readonly client?: Client | undefined;
}

/** How many keys `clear` deletes with one request. */
const DELETES = 1_000;
/** An item with a longer TTL never expires. */
const TTL_MS_MAX = 36_525 * 24 * 60 * 60 * 1000;

/**
 * Creates a driver. It connects when it is used for the first time.
 *
 * @example
 * const storage = createStorage({ driver: vclockDriver({ servers: "localhost:9990", base: "app" }) });
 */
export default function vclockDriver(
  options: VclockDriverOptions = {},
): Driver<VclockDriverOptions, Promise<Client>> {
  const prefix = options.base === undefined ? "" : `${options.base.replace(/:$/, "")}:`;
  let connecting: Promise<Client> | undefined;
  const open = (): Promise<Client> => {
    if (options.client !== undefined) return Promise.resolve(options.client);
    const { base: _, ttl: __, ...own } = options;
    connecting ??= connect(own).catch((error: unknown) => {
      connecting = undefined;
      throw error;
    });
    return connecting;
  };
  /** The resolver of the options, or else that of the client, comes before the default. */
  const get = async (key: string): Promise<unknown> => {
    const resolver = options.resolver as Resolver<unknown> | undefined;
    const value = await (await open()).get(prefix + key, { resolver }).catch((error: unknown) => {
      if (!hasCode(error, "VC_CONFLICT")) throw error;
      return longestLived((error as ConflictError).read.siblings);
    });
    return bufferOf(value) ?? value ?? null;
  };
  const set = async (
    key: string,
    value: string | object,
    { ttl = options.ttl }: { readonly ttl?: number } = {},
  ): Promise<void> => {
    const client = await open();
    const ttlMs = ttl && ttl * 1000 <= TTL_MS_MAX ? Math.ceil(ttl * 1000) : undefined;
    try {
      await client.update(prefix + key, value, { ttlMs });
    } catch (error) {
      if (!hasCode(error, "VC_OUTDATED_SERVER")) throw error;
      await client.update(prefix + key, value);
    }
  };
  const below = (base = ""): string => prefix + (base === "" ? "" : `${base.replace(/:$/, "")}:`);
  const getKeys = async (base?: string): Promise<string[]> => {
    const keys: string[] = [];
    for await (const { key } of (await open()).keys(below(base))) {
      keys.push(key.slice(prefix.length));
    }
    return keys;
  };
  return {
    name: "vclock",
    options,
    getInstance: open,
    hasItem: async (key) => (await (await open()).read(prefix + key)).type !== "absent",
    getItem: (key) => get(key),
    getItemRaw: get,
    setItem: set,
    setItemRaw: (key, value: string | object, own) => set(key, bufferOf(value) ?? value, own),
    removeItem: async (key) => void (await (await open()).delete(prefix + key)),
    getKeys,
    clear: async (base) => {
      const client = await open();
      const deletes: [string, typeof remove][] = [];
      for await (const { key } of client.keys(below(base))) {
        if (deletes.push([key, remove]) === DELETES) await client.updateMany(deletes.splice(0));
      }
      await client.updateMany(deletes);
    },
    dispose: async () => {
      await (await connecting)?.close();
      connecting = undefined;
    },
  };
}

/** Bytes in any form as a `Buffer`, which unstorage's own drivers return. `undefined` for other values. */
function bufferOf(value: unknown): Buffer | undefined {
  if (value instanceof ArrayBuffer) return Buffer.from(value);
  if (!ArrayBuffer.isView(value)) return undefined;
  return Buffer.from(value.buffer, value.byteOffset, value.byteLength);
}

/** Picks the sibling that expires last, so that the choice stands when the others expire. Of several, the one with the last dot. */
function longestLived(siblings: readonly Sibling<unknown>[]): unknown {
  return siblings.reduce((best, next) =>
    (next.ttlMs ?? Infinity) >= (best.ttlMs ?? Infinity) ? next : best,
  ).value;
}

/** Unlike `instanceof`, this also works if the client comes from another copy of the SDK. */
function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && "code" in error && error.code === code;
}
