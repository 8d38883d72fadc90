/**
 * One configured server. Opens its connection when it is needed, and again after it broke or
 * stalled, and before its token expires.
 */
import type { NodeId } from "@vclock/clock";
import { unref } from "#platform";
import type { Budget } from "../time/deadline.js";
import { isAborted } from "../time/on-abort.js";
import { Connection } from "../connection/connection.js";
import { dial } from "../connection/dial.js";
import { renewalMs, tokenFrom } from "../connection/token.js";
import { ClosedError, NotAllowedError, VclockError } from "../api/errors.js";
import { maySucceedElsewhere } from "../connection/server-error.js";
import type { ServerInfo } from "../api/server-info.js";
import type { Settings } from "../options/settings.js";
import type { ServerAddress } from "../transport/link.js";
import type { Opened } from "../connection/versions.js";

/** How long a lost server is expected to return. */
const RESTART_MS = 30_000;

export interface EndpointEvents {
  connected(endpoint: Endpoint): void;
  unreachable(endpoint: Endpoint, error: VclockError): void;
  /** @param error `undefined` if this side closed it */
  disconnected(endpoint: Endpoint, error: VclockError | undefined): void;
}

export class Endpoint {
  readonly index: number;
  readonly address: ServerAddress;
  /** When this server last failed a request that another server might have answered. */
  failedAtMs: number = Number.NEGATIVE_INFINITY;
  readonly #settings: Settings;
  readonly #events: EndpointEvents;
  readonly #abort = new AbortController();
  #name: string;
  #node: NodeId | undefined;
  #connection: Connection | undefined;
  #last: Opened | undefined;
  /** All open connections: the current one, and earlier ones that still wait for replies. */
  readonly #open = new Set<Connection>();
  #lostAtMs = Number.NEGATIVE_INFINITY;
  /** The current attempt, shared by all calls that wait for it. */
  #dialling: Promise<Connection> | undefined;
  #renewal: NodeJS.Timeout | undefined;
  /** Connections replaced by one with a newer token. Closing them emits no `disconnected` event. */
  readonly #renewed = new WeakSet<Connection>();

  constructor(index: number, address: ServerAddress, settings: Settings, events: EndpointEvents) {
    this.index = index;
    this.address = address;
    this.#settings = settings;
    this.#events = events;
    this.#name = settings.serverNames[index] ?? address.text;
  }

  get info(): ServerInfo {
    return { index: this.index, address: this.address.text, name: this.#name, node: this.#node };
  }

  get name(): string {
    return this.#name;
  }

  /** Whether the name came from the server itself. */
  get isNameKnown(): boolean {
    return this.#node !== undefined;
  }

  /** The connection, if one is ready. */
  get ready(): Connection | undefined {
    return this.#connection?.usable === true ? this.#connection : undefined;
  }

  get isStalled(): boolean {
    return this.#connection?.isStalled === true;
  }

  /** Whether the server was available recently and may be restarting. */
  get mayReturn(): boolean {
    return performance.now() - this.#lostAtMs < RESTART_MS;
  }

  /**
   * Returns the connection, and opens it if necessary.
   *
   * @throws {VclockError} if this server cannot be used, or the budget ends
   */
  async connect(budget: Budget): Promise<Connection> {
    const ready = this.ready;
    if (ready?.isStalled === false) return ready;
    try {
      return await budget.wait(this.#dialOnce());
    } catch (error) {
      // A new connection fails as well, so the server itself is unavailable. The old connection may
      // recover.
      if (ready?.usable === true && maySucceedElsewhere(error)) return ready;
      throw error;
    }
  }

  /**
   * Gives up a WebSocket to this server. If the address is that of a load balancer, the next one
   * may reach another server.
   */
  avoid(error: VclockError): void {
    const { address, ready } = this;
    if (address.url !== undefined && ready?.hello.name === error.server) ready?.replace(error);
  }

  /** Closes the connection for good. */
  async close(): Promise<void> {
    this.#abort.abort();
    await this.#dialling?.catch(() => {});
    await Promise.all([...this.#open].map((connection) => connection.close()));
  }

  #dialOnce(newToken?: string): Promise<Connection> {
    this.#dialling ??= this.#dial(newToken).finally(() => {
      this.#dialling = undefined;
    });
    // All calls may end before the attempt does. Its failure must not become an unhandled
    // rejection.
    this.#dialling.catch(() => {});
    return this.#dialling;
  }

  #token(): Promise<string | undefined> {
    return tokenFrom(this.#settings.token, this.#settings.timeoutMs, this.#abort.signal);
  }

  /**
   * Rethrows the token function's error only if the server is reachable, and otherwise throws the
   * connection error. A token function also fails when the device is offline.
   */
  async #blame(error: unknown): Promise<never> {
    if (!(error instanceof NotAllowedError)) throw error;
    const options = { ...this.#settings, token: undefined };
    try {
      void (await dial(this.address, options, this.#abort.signal, this.#last)).link.close();
    } catch (outage) {
      if (!(outage instanceof NotAllowedError)) throw outage;
    }
    throw error;
  }

  /**
   * Replaces the connection before its token expires. While that fails, or the token is the same,
   * tries again.
   */
  #planRenewal(connection: Connection, token: string | undefined): void {
    const waitMs = renewalMs(token);
    if (waitMs === undefined || this.ready !== connection) return;
    const renew = async (): Promise<void> => {
      const next = await this.#token();
      if (next && next !== token && this.ready === connection) await this.#dialOnce(next);
    };
    const again = (): void => this.#planRenewal(connection, token);
    clearTimeout(this.#renewal);
    this.#renewal = unref(setTimeout(() => void renew().then(again, again), waitMs));
  }

  async #dial(newToken: string | undefined): Promise<Connection> {
    const { signal } = this.#abort;
    if (signal.aborted) throw new ClosedError("The client was closed");
    try {
      const token = newToken ?? (await this.#token().catch((error) => this.#blame(error)));
      if (isAborted(signal)) throw new ClosedError("The client was closed");
      const dialled = await dial(this.address, { ...this.#settings, token }, signal, this.#last);
      this.#last = dialled;
      this.#name = dialled.hello.name;
      this.#node = dialled.hello.node;
      const connection = new Connection(dialled, this.#settings.inFlightMax, (error) =>
        this.#lost(connection, error),
      );
      const renewed = newToken === undefined ? undefined : this.ready;
      if (renewed) this.#renewed.add(renewed);
      else this.#connection?.replace();
      renewed?.drain();
      this.#connection = connection;
      this.#open.add(connection);
      void connection.ended.then(() => this.#open.delete(connection));
      this.#planRenewal(connection, token);
      if (!renewed) this.#events.connected(this);
      return connection;
    } catch (error) {
      if (this.#abort.signal.aborted)
        throw new ClosedError("The client was closed", { cause: error });
      if (error instanceof VclockError) this.#events.unreachable(this, error);
      throw error;
    }
  }

  #lost(connection: Connection, error: VclockError): void {
    if (this.#connection === connection) this.#connection = undefined;
    if (this.#connection === undefined) clearTimeout(this.#renewal);
    this.#lostAtMs = performance.now();
    if (this.#renewed.has(connection)) return;
    this.#events.disconnected(this, error instanceof ClosedError ? undefined : error);
  }
}
