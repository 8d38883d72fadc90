/** Turns the options of a local copy into its connections, and its handling of values. */
import type { CausalContext, VersionVector } from "@vclock/clock";
import type { Given } from "../api/client.js";
import type { StoredMap, StoredSet } from "../api/collections.js";
import type { GetOptions } from "../api/options.js";
import type { ReadResult, Version } from "../api/read-result.js";
import { KeyMap, KeySet, type MemberStore } from "../collections/set-and-map.js";
import { renewalMs, tokenFrom } from "../connection/token.js";
import { readResult } from "../keys/results.js";
import { type BaseSettings, baseSettingsOf } from "../options/settings.js";
import type { ServerAddress } from "../transport/link.js";
import { resolverOf, resolveValue } from "../values/resolve-value.js";
import { type ChannelEvents, runChannel } from "./channel.js";

const HERE = { server: "local", answered: [], unreachable: [] } as const;

/** The caller has its own timeouts and retries. */
export interface Network {
  /** How many addresses there are. */
  readonly servers: number;
  /** Calls the app's token function. `renewMs` says when to call it again. */
  token(signal: AbortSignal): Promise<{ token: string | undefined; renewMs: number | undefined }>;
  /**
   * Connects to one of the addresses, and reports what arrives until the signal fires.
   *
   * @throws {VclockError} always, when the connection has ended
   */
  connect(
    server: number,
    token: string | undefined,
    events: ChannelEvents,
    signal: AbortSignal,
  ): Promise<never>;
}

export interface Values {
  readonly codec: BaseSettings["codec"];
  /** The result of a read that the copy answers. */
  result<T>(
    key: string,
    clock: VersionVector,
    versions: readonly Version<T>[],
    context: CausalContext,
  ): ReadResult<T>;
  /** One value for a read, with the resolver of the call or of the options. */
  resolve<T>(read: ReadResult<T>, options: Pick<GetOptions<T>, "resolver">): Promise<T | undefined>;
  set(store: Members, name: string): StoredSet;
  map<T>(store: Members, name: string): StoredMap<T>;
}

type Members = Omit<MemberStore, "settings">;

/**
 * Checks the options as `connect` does. It opens no connection.
 *
 * @throws {InvalidOptionError}
 */
export async function openParts<T>(
  options: Given<T>,
): Promise<{ network: Network; values: Values }> {
  // With a token, missing servers are a mistake, such as an environment variable that is not set.
  const addresses = options.servers === undefined && !options.token ? [] : undefined;
  const settings = await baseSettingsOf(options, addresses);
  return { network: networkOf(settings), values: valuesOf(settings) };
}

function networkOf(settings: BaseSettings): Network {
  const { addresses, timeoutMs } = settings;
  return {
    servers: addresses.length,
    async token(signal) {
      const token = await tokenFrom(settings.token, timeoutMs, signal);
      return { token, renewMs: renewalMs(token) };
    },
    connect: (server, token, events, signal) =>
      runChannel(addresses[server] as ServerAddress, settings, token, events, signal),
  };
}

function valuesOf(settings: BaseSettings): Values {
  return {
    codec: settings.codec,
    result: (key, clock, versions, context) =>
      readResult(key, { ...HERE, clock }, versions, context),
    resolve: (read, options) => resolveValue(read, resolverOf(options, settings)),
    set: (store, name) => new KeySet({ ...store, settings }, name),
    map: (store, name) => new KeyMap({ ...store, settings }, name),
  };
}
