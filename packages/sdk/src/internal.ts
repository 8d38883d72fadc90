/**
 * What the adapters and the CLI need, but users do not. It can change in any minor release.
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import { type Stamp, TTL_MS_MAX } from "@vclock/protocol";
import type { Access, Client, ClientOptions } from "./api/client.js";
import { connect } from "./connect.js";
import type { ConflictError } from "./api/errors.js";
import type { Sibling } from "./api/read-result.js";
import type { DeleteResult, Written } from "./api/write-result.js";
import { changeStamped } from "./keys/update-many.js";
import type { RoutedAccess } from "./store.js";
import { type KeyUpdate, remove, type Resolver, type Storable } from "./api/options.js";
import { holding, latest } from "./values/resolvers.js";

type CacheOptions = ClientOptions & { readonly client?: Client | undefined };

/** How many keys `clear` deletes with one request. */
const DELETES = 1_000;

/**
 * A cluster as a cache, whose reads always return one value. It connects when it is used for the
 * first time.
 */
export class Cache {
  readonly #options: () => CacheOptions;
  #connecting: Promise<Client> | undefined;

  /**
   * @param options called for each use. With a `client`, the cache uses that one, and does not
   *   close it
   */
  constructor(options: () => CacheOptions) {
    this.#options = options;
  }

  open(): Promise<Client> {
    const { client, ...options } = this.#options();
    if (client !== undefined) return Promise.resolve(client);
    this.#connecting ??= connect(options).catch((error: unknown) => {
      this.#connecting = undefined;
      throw error;
    });
    return this.#connecting;
  }

  /**
   * Resolves a conflict with the resolver of the options, or else that of the client. Without one,
   * it picks the sibling that was written last, as `latest` does. If no sibling has a write time,
   * it picks the one that expires last.
   */
  async get(key: string): Promise<unknown> {
    const resolver = this.#options().resolver as Resolver<unknown> | undefined;
    try {
      return await (await this.open()).get(key, { resolver });
    } catch (error) {
      if (!hasCode(error, "VC_CONFLICT")) throw error;
      const { siblings } = (error as ConflictError).read;
      const isTimed = siblings.some(({ writtenAt }) => writtenAt !== undefined);
      const ordered = isTimed ? siblings : [...siblings].sort((a, b) => staysMs(a) - staysMs(b));
      const winner = latest(ordered.map((each) => holding(each, each)));
      // Delete the siblings that would outlive the winner, so that they do not reappear when it
      // expires. The read succeeds even if the user may not delete them.
      const dots = siblings.filter((each) => staysMs(each) > staysMs(winner)).map(({ dot }) => dot);
      const context = CausalContext.of(VersionVector.empty, dots);
      if (dots.length > 0) await (await this.open()).delete(key, { context }).catch(() => {});
      return winner.value;
    }
  }

  /**
   * @param ttlMs the value never expires if this is longer than servers accept, or if they run a
   *   release without TTLs
   */
  async set(key: string, value: Storable, ttlMs: number | undefined): Promise<void> {
    const client = await this.open();
    const accepted = ttlMs !== undefined && ttlMs <= TTL_MS_MAX ? Math.ceil(ttlMs) : undefined;
    try {
      await client.update(key, value, { ttlMs: accepted });
    } catch (error) {
      if (!hasCode(error, "VC_OUTDATED_SERVER")) throw error;
      await client.update(key, value);
    }
  }

  /** Deletes the keys that start with `prefix`. */
  async clear(prefix: string): Promise<void> {
    const client = await this.open();
    const deletes: [string, typeof remove][] = [];
    for await (const { key } of client.keys(prefix)) {
      if (deletes.push([key, remove]) === DELETES) await client.updateMany(deletes.splice(0));
    }
    await client.updateMany(deletes);
  }

  async close(): Promise<void> {
    await (await this.#connecting)?.close();
    this.#connecting = undefined;
  }
}

function staysMs({ ttlMs = Number.MAX_SAFE_INTEGER }: Sibling<unknown>): number {
  return ttlMs;
}

/** Unlike `instanceof`, this also works if the client comes from another copy of the SDK. */
export function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && "code" in error && error.code === code;
}

/**
 * An atomic `updateMany` that names the author and the time of each value. It needs the permission
 * `administer`.
 *
 * @param stamps one for each update; `undefined` for a version without author and time
 */
export function updateStamped(
  access: Access,
  updates: readonly KeyUpdate[],
  stamps: readonly (Stamp | undefined)[],
): Promise<readonly (Written | DeleteResult)[]> {
  return changeStamped(access as RoutedAccess, updates, stamps);
}

export * from "./device/index.js";
// For the simulation of apps, whose backend has a route without connections.
export { errorOfReply } from "./connection/server-error.js";
export { settingsOf } from "./options/settings.js";
export { RoutedAccess } from "./store.js";
// For `vc`, which reads backups, and checks a whole table before it imports it.
export { decodeVersion, encodeValue } from "./values/value-codec.js";
