/**
 * A driver for unstorage that keeps its items in a vclock cluster.
 *
 * @packageDocumentation
 */
import { type Client, type ClientOptions } from "@vclock/sdk";
import { Cache } from "@vclock/sdk/internal";
import type { Driver } from "unstorage";

/** The options of `connect`, and where the items are. */
export interface VclockDriverOptions extends ClientOptions {
  /**
   * Comes before all keys, with a colon. By default, the driver has all keys of the cluster, and
   * `clear` deletes them.
   */
  readonly base?: string | undefined;
  /**
   * After so many seconds, the servers delete an item that was written without a `ttl` of its own.
   * By default, it stays.
   */
  readonly ttl?: number | undefined;
  /** Uses this client instead of connecting. Disposing of the storage does not close it. */
  readonly client?: Client | undefined;
}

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
  const cache = new Cache(() => {
    const { base: _, ttl: __, ...own } = options;
    return own;
  });
  const open = (): Promise<Client> => cache.open();
  const get = async (key: string): Promise<unknown> => {
    const value = await cache.get(prefix + key);
    return bufferOf(value) ?? value ?? null;
  };
  const set = async (
    key: string,
    value: string | object,
    { ttl = options.ttl }: { readonly ttl?: number } = {},
  ): Promise<void> => cache.set(prefix + key, value, ttl ? ttl * 1000 : undefined);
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
    clear: async (base) => cache.clear(below(base)),
    dispose: () => cache.close(),
  };
}

/**
 * Bytes in any form as a `Buffer`, which unstorage's own drivers return. `undefined` for other
 * values.
 */
function bufferOf(value: unknown): Buffer | undefined {
  if (value instanceof ArrayBuffer) return Buffer.from(value);
  if (!ArrayBuffer.isView(value)) return undefined;
  return Buffer.from(value.buffer, value.byteOffset, value.byteLength);
}
