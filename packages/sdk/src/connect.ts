import { withEnvironment } from "#platform";
import { RoutedAccess } from "./store.js";
import { Budget } from "./time/deadline.js";
import type {
  Client,
  ClientEvent,
  ClientOptions,
  ConnectOptions,
  Given,
  ServerReport,
} from "./api/client.js";
import type { RequestOptions } from "./api/options.js";
import { VclockError } from "./api/errors.js";
import { pause } from "./time/on-abort.js";
import { Pool } from "./routing/pool.js";
import type { Data } from "./api/read-result.js";
import { AnyServer } from "./routing/route.js";
import { settingsOf, type Settings } from "./options/settings.js";
import { mayBeStarting } from "./connection/server-error.js";
import type { ServerInfo, TraceAllOptions, TraceItem } from "./api/server-info.js";
import { deadlineIn, steadyNow } from "./time/steady-time.js";
import { traceAll } from "./streams/trace.js";
import { statusPlan } from "./keys/plans.js";
import { AfterRemovals } from "./keys/after-removals.js";
import { Removals } from "./keys/removals.js";
import { Turns } from "./keys/turns.js";
import { checkConnectOptions } from "./options/unknown-options.js";
import { retry } from "./time/retry.js";

const BACKOFF = { firstMs: 50, maxMs: 1000 };

/**
 * Connects to the first server that answers, in the order given. The client connects to others when
 * it needs them.
 *
 * @typeParam T the type of the values that `resolver` merges
 * @throws {NoServerError} if no server answers; its `attempts` say why
 * @throws {NotAllowedError} if the servers reject the client
 * @throws {InvalidOptionError | TimeoutError | AbortedError}
 * @example
 * const client = await connect({ servers: ["localhost:9990", "localhost:9980", "localhost:9999"] });
 */
export function connect<T = Data>(options?: ClientOptions<T>): Promise<Client>;
/**
 * Connects to these servers: `connect("localhost:9990")` is the same as
 * `connect({ servers: "localhost:9990" })`.
 */
export function connect(servers: string | readonly string[]): Promise<Client>;
/**
 * With a function as `token`, each new connection calls it, and an open one is renewed before its
 * JWT expires.
 */
export function connect<T = Data>(
  options: Omit<ClientOptions<T>, "token"> & {
    readonly token?: string | (() => string | undefined | Promise<string | undefined>) | undefined;
  },
): Promise<Client>;
/** Repeats the overload with options, because `Parameters<typeof connect>` uses the last one. */
export function connect<T = Data>(options: ConnectOptions<T>): Promise<Client>;
export async function connect<T = Data>(
  given: Given<T> | string | readonly string[] = {},
): Promise<Client> {
  const options = isOptions(given) ? given : { servers: given };
  checkConnectOptions(options);
  const settings = await settingsOf(await withEnvironment(options));
  const pool = new Pool(settings);
  try {
    await findServer(pool, settings, options.signal);
  } catch (error) {
    await pool.close();
    throw error;
  }
  const removals = new Removals();
  const route = new AfterRemovals(new AnyServer(pool), removals);
  return new PooledClient({ settings, pool, turns: new Turns(), removals }, route, undefined);
}

/**
 * Any other argument is treated as `servers`. If it were ignored, the client would silently connect
 * to the servers that the environment names.
 */
function isOptions<T>(given: Given<T> | string | readonly string[]): given is Given<T> {
  return typeof given === "object" && given !== null && !Array.isArray(given);
}

/** Connects to a first server. For `waitMs`, it tries again while servers may be starting. */
async function findServer(
  pool: Pool,
  { timeoutMs, waitMs }: Settings,
  signal: AbortSignal | undefined,
): Promise<void> {
  const deadlineMs = deadlineIn(waitMs);
  const attempt = () => pool.choose(new Set(), [], new Budget(timeoutMs, signal));
  await retry(BACKOFF, attempt, (error, pauseMs) => {
    const leftMs = deadlineMs - steadyNow();
    if (leftMs <= 0 || !mayBeStarting(error)) throw error;
    return pause(Math.min(pauseMs, leftMs), signal);
  });
}

class PooledClient extends RoutedAccess implements Client {
  get servers(): readonly ServerInfo[] {
    return this.shared.pool.endpoints.map((endpoint) => endpoint.info);
  }

  get using(): ServerInfo | undefined {
    return this.shared.pool.using;
  }

  statusAll(options: RequestOptions = {}): Promise<readonly ServerReport[]> {
    return Promise.all(this.shared.pool.endpoints.map(({ index }) => this.#report(index, options)));
  }

  traceAll(options: TraceAllOptions = {}): AsyncIterableIterator<TraceItem> {
    const sources = this.shared.pool.endpoints.map((endpoint) => {
      return { info: () => endpoint.info, route: this.at(endpoint.index).route };
    });
    return traceAll(sources, this.shared.settings.timeoutMs, options);
  }

  events(
    options: { readonly signal?: AbortSignal | undefined } = {},
  ): AsyncIterableIterator<ClientEvent> {
    return this.shared.pool.events.listen(options.signal);
  }

  close(): Promise<void> {
    return this.shared.pool.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #report(index: number, options: RequestOptions): Promise<ServerReport> {
    const endpoint = this.shared.pool.find(index);
    try {
      const { status, site, release, format } = await this.at(index).route.call(
        statusPlan,
        this.budget(options),
      );
      return { type: "up", server: endpoint.info, status, site, release, format };
    } catch (error) {
      if (!(error instanceof VclockError)) throw error;
      return { type: "down", server: endpoint.info, error };
    }
  }
}
