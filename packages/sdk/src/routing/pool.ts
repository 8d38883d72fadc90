/**
 * The configured servers, and the one in use. The client tries them in order, and keeps the first
 * that answers until it fails.
 */
import type { Budget } from "../time/deadline.js";
import type { ClientEvent } from "../api/client.js";
import type { Connection } from "../connection/connection.js";
import { Endpoint } from "./endpoint.js";
import {
  ClosedError,
  NoServerError,
  NotAllowedError,
  StoppedError,
  UnknownServerError,
  type VclockError,
  type ServerAttempt,
} from "../api/errors.js";
import { Feed } from "./events.js";
import { mayConnectElsewhere } from "../connection/server-error.js";
import type { ServerInfo } from "../api/server-info.js";
import type { Settings } from "../options/settings.js";

/** A server with a connection that is ready. */
export interface Chosen {
  readonly endpoint: Endpoint;
  readonly connection: Connection;
}

export class Pool {
  readonly endpoints: readonly Endpoint[];
  readonly events: Feed<ClientEvent> = new Feed();
  /** The name that the last server in use has given the user. */
  user: string | undefined;
  /** The index of the server to try first. */
  #preferred = 0;
  /** The server used last, unless its connection was lost since. */
  #using: Endpoint | undefined;
  #closing: Promise<void> | undefined;

  constructor(settings: Settings) {
    const events = {
      connected: (endpoint: Endpoint) =>
        this.events.push({ type: "connected", server: endpoint.info }),
      unreachable: (endpoint: Endpoint, error: VclockError) =>
        this.events.push({ type: "unreachable", server: endpoint.info, error }),
      disconnected: (endpoint: Endpoint, error: VclockError | undefined) => {
        if (this.#using === endpoint) this.#using = undefined;
        if (error instanceof StoppedError) this.leave(endpoint);
        this.events.push({ type: "disconnected", server: endpoint.info, error });
      },
    };
    this.endpoints = settings.addresses.map(
      (address, index) => new Endpoint(index, address, settings, events),
    );
  }

  get using(): ServerInfo | undefined {
    return this.#using?.info;
  }

  /** Chooses the server in use, unless it is excluded or needs a new connection. */
  chooseReady(excluded: ReadonlySet<Endpoint>): Chosen | undefined {
    const preferred = this.endpoints[this.#preferred];
    const connection = preferred?.ready;
    if (preferred === undefined || connection === undefined) return undefined;
    if (connection.isStalled || excluded.has(preferred)) return undefined;
    return this.#use(preferred, connection);
  }

  /**
   * Chooses the server in use, or the next that can be reached.
   *
   * @param excluded servers that have failed this request
   * @throws {NotAllowedError} if there is none, and one rejected the client
   * @throws {NoServerError} if there is none for other reasons; its `attempts` include those in
   *   `before`
   */
  async choose(
    excluded: ReadonlySet<Endpoint>,
    before: readonly ServerAttempt[],
    budget: Budget,
  ): Promise<Chosen> {
    const ready = this.chooseReady(excluded);
    if (ready !== undefined) return ready;
    const attempts = [...before];
    for (const endpoint of this.#inOrder(excluded)) {
      try {
        return this.#use(endpoint, await endpoint.connect(budget));
      } catch (error) {
        if (!mayConnectElsewhere(error)) throw error;
        attempts.push(attemptOf(endpoint, error));
      }
    }
    throw noServer(attempts);
  }

  /** Whether a server may be restarting. */
  get mayRecover(): boolean {
    return this.endpoints.some((endpoint) => endpoint.mayReturn);
  }

  /** Tries other servers first from now on, because this one failed a request or is stopping. */
  leave(endpoint: Endpoint): void {
    endpoint.failedAtMs = performance.now();
    if (this.#preferred === endpoint.index)
      this.#preferred = (endpoint.index + 1) % this.endpoints.length;
  }

  /**
   * Finds a server by its index, from 0, or by its name or address.
   *
   * @throws {UnknownServerError}
   */
  find(server: number | string): Endpoint {
    const found =
      typeof server === "number"
        ? this.endpoints[server]
        : (this.endpoints.find((endpoint) => endpoint.isNameKnown && endpoint.name === server) ??
          this.endpoints.find((endpoint) => endpoint.name === server) ??
          this.endpoints.find((endpoint) => endpoint.address.text === server));
    if (found !== undefined) return found;
    const known = this.endpoints.map(({ name, address }) => `${name} (${address.text})`).join(", ");
    throw new UnknownServerError(`Unknown server ${JSON.stringify(server)}`, {
      hint: `Servers: ${known}.`,
    });
  }

  /** @throws {ClosedError} after {@link close} */
  checkOpen(): void {
    if (this.#closing !== undefined) throw new ClosedError("The client was closed");
  }

  async close(): Promise<void> {
    this.#closing ??= this.#close();
    await this.#closing;
  }

  async #close(): Promise<void> {
    await Promise.all(this.endpoints.map((endpoint) => endpoint.close()));
    this.#using = undefined;
    this.events.push({ type: "closed" });
    this.events.end();
  }

  /**
   * The servers to try, starting with the preferred one. Stalled ones come last, since they may
   * recover.
   */
  #inOrder(excluded: ReadonlySet<Endpoint>): Endpoint[] {
    const around = [
      ...this.endpoints.slice(this.#preferred),
      ...this.endpoints.slice(0, this.#preferred),
    ];
    const left = around.filter((endpoint) => !excluded.has(endpoint));
    return [
      ...left.filter((endpoint) => !endpoint.isStalled),
      ...left.filter((endpoint) => endpoint.isStalled),
    ];
  }

  #use(endpoint: Endpoint, connection: Connection): Chosen {
    this.user = connection.hello.user;
    if (this.#using !== endpoint) {
      const before = this.#using?.info;
      this.#using = endpoint;
      this.#preferred = endpoint.index;
      this.events.push({ type: "using", server: endpoint.info, before });
    }
    return { endpoint, connection };
  }
}

export function attemptOf({ address, name }: Endpoint, error: VclockError): ServerAttempt {
  return { address: address.text, name, error };
}

function noServer(attempts: readonly ServerAttempt[]): VclockError {
  const rejected = attempts.find(({ error }) => error instanceof NotAllowedError);
  if (rejected !== undefined) return rejected.error;
  const reasons = attempts.map(({ error }) => error.message).join("; ");
  const { detail, user, hint } = attempts[0]?.error ?? {};
  const isWebSocket = attempts[0]?.address.includes("://") === true;
  const isCommon = attempts.every(({ error }) => error.detail === detail);
  return new NoServerError(`No server can be used: ${reasons}`, attempts, {
    ...(isCommon && { detail, user }),
    unreachable: attempts.map(({ name }) => name),
    cause: attempts[0]?.error,
    hint: isWebSocket ? hint : "Check the addresses, and that the servers are running.",
  });
}
