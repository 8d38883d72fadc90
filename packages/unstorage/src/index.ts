/**
 * A driver for unstorage that keeps its items in a vclock cluster.
 *
 * @packageDocumentation
 */
import { connect, OutdatedServerError, remove, type Client, type ClientOptions } from "@vclock/sdk";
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
  const get = async (key: string): Promise<unknown> =>
    (await (await open()).get<unknown>(prefix + key)) ?? null;
  const set = async (
    key: string,
    value: string | object,
    { ttl = options.ttl }: { readonly ttl?: number } = {},
  ): Promise<void> => {
    const client = await open();
    const ttlMs = ttl ? Math.ceil(ttl * 1000) : undefined;
    try {
      await client.update(prefix + key, value, { ttlMs });
    } catch (error) {
      if (!(error instanceof OutdatedServerError)) throw error;
      await client.update(prefix + key, value);
    }
  };
  const getKeys = async (base = ""): Promise<string[]> => {
    const keys: string[] = [];
    for await (const { key } of (await open()).keys(prefix + base)) {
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
    setItemRaw: set,
    removeItem: async (key) => void (await (await open()).delete(prefix + key)),
    getKeys,
    clear: async (base) => {
      const client = await open();
      const keys = await getKeys(base);
      while (keys.length > 0)
        await client.updateMany(
          keys.splice(0, DELETES).map((key) => [prefix + key, remove] as const),
        );
    },
    dispose: async () => {
      await (await connecting)?.close();
      connecting = undefined;
    },
  };
}
