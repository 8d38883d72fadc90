/**
 * A TCP connection that can be disturbed: a proxy that clients dial in place of a server. Each
 * direction can be slowed down, delayed, held back, lost or reset by itself.
 *
 * A stream that has lost bytes never continues: when its direction passes again, the connection is
 * reset, as after a real outage, and the client has to reconnect.
 */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { Bandwidth, Throttle } from "./bandwidth.js";
import { DelayLine } from "./delay-line.js";
import { LOOPBACK } from "./ports.js";

/**
 * What happens to bytes on their way.
 *
 * - `pass`: they arrive.
 * - `hold`: they wait in the proxy, as in front of a busy process.
 * - `drop`: they vanish, and neither side notices.
 * - `swallow`: whole messages vanish and the connection survives. Needs a {@link Filter}; without
 *   one it is `drop`.
 * - `reset`: the connection is reset, and new ones are rejected.
 */
export type Delivery = "pass" | "hold" | "drop" | "swallow" | "reset";

/** One value for what the client sends, and one for what the server sends. */
export interface Directions<T> {
  readonly toServer: T;
  readonly toClient: T;
}

/** Reads, and may change, what one direction of a connection carries. */
export interface Filter {
  /**
   * Takes bytes that arrived, and emits what shall pass, at once or later. When it throws, the
   * connection is reset.
   *
   * @param isLost the bytes vanish on the link: emit nothing for them
   */
  push(chunk: Uint8Array, isLost: boolean): void;
  /** Whether so much is held back that the sender has to wait. */
  readonly isFull: boolean;
  /** The stream has ended: emits what is held back. */
  flush(): void;
  /** The connection is gone. */
  close(): void;
}

/** Makes the filters of a new connection. Each gets the function with which it emits bytes. */
export type MakeFilters = (
  emit: Directions<(bytes: Uint8Array) => void>,
) => Directions<Filter | undefined>;

export interface Address {
  readonly host: string;
  readonly port: number;
}

const NO_FILTERS: MakeFilters = () => ({ toServer: undefined, toClient: undefined });

export class TcpLink {
  readonly #server: Server;
  readonly #makeFilters: MakeFilters;
  readonly #connections = new Set<Connection>();
  readonly #bandwidths = { toServer: new Bandwidth(), toClient: new Bandwidth() };
  #roundTripMs = 0;
  #cuts: NodeJS.Timeout | undefined;
  #deliveries: Directions<Delivery> = { toServer: "pass", toClient: "pass" };
  #target: Address | undefined;

  private constructor(server: Server, target: Address | undefined, makeFilters: MakeFilters) {
    this.#server = server;
    this.#target = target;
    this.#makeFilters = makeFilters;
    server.on("connection", (client) => this.#accept(client));
    // Without a free file descriptor, the connection does not come about, and the client tries
    // again.
    server.on("error", () => undefined);
  }

  /**
   * @param target the server's address; without one, connections are rejected until {@link aim}
   *   gives it
   */
  static async open(target?: Address, makeFilters: MakeFilters = NO_FILTERS): Promise<TcpLink> {
    const server = createServer({ allowHalfOpen: true, pauseOnConnect: true, noDelay: true });
    server.listen(0, LOOPBACK);
    await once(server, "listening");
    return new TcpLink(server, target, makeFilters);
  }

  /** The port that clients dial, on 127.0.0.1. */
  get port(): number {
    return (this.#server.address() as AddressInfo | null)?.port ?? 0;
  }

  /** `127.0.0.1:40001` */
  get address(): string {
    return `${LOOPBACK}:${this.port}`;
  }

  /** How many bytes have arrived so far, over all connections. */
  get bytes(): Directions<number> {
    const { toServer, toClient } = this.#bandwidths;
    return { toServer: toServer.bytes, toClient: toClient.bytes };
  }

  /** Changes where new connections lead; `undefined` rejects them. */
  aim(target: Address | undefined): void {
    this.#target = target;
  }

  /** Changes what happens to bytes, in both directions or in each. */
  set(delivery: Delivery | Directions<Delivery>): void {
    this.#deliveries =
      typeof delivery === "string" ? { toServer: delivery, toClient: delivery } : delivery;
    for (const connection of this.#connections) connection.set(this.#deliveries);
  }

  /** Limits the speed of each direction, which all connections share. `Infinity` lifts it. */
  limit(bytesPerSecond: number | Directions<number>): void {
    for (const direction of ["toServer", "toClient"] as const) {
      this.#bandwidths[direction].bytesPerSecond =
        typeof bytesPerSecond === "number" ? bytesPerSecond : bytesPerSecond[direction];
    }
  }

  /** Gives new connections a round trip time. Opening one takes a round trip too, as in TCP. */
  delay(roundTripMs: number): void {
    this.#roundTripMs = roundTripMs;
  }

  /** Calls {@link disconnect} again and again. `undefined` ends that. */
  disconnectEvery(intervalMs: number | undefined): void {
    clearInterval(this.#cuts);
    if (intervalMs !== undefined) this.#cuts = setInterval(() => this.disconnect(), intervalMs);
  }

  /** Resets all connections. New ones are accepted as before. */
  disconnect(): void {
    for (const connection of this.#connections) connection.destroy();
  }

  async close(): Promise<void> {
    this.disconnectEvery(undefined);
    this.disconnect();
    this.#server.close();
    await once(this.#server, "close");
  }

  #accept(client: Socket): void {
    const { toServer, toClient } = this.#deliveries;
    if (this.#target === undefined || toServer === "reset" || toClient === "reset") {
      client.on("error", () => undefined);
      client.resetAndDestroy();
      return;
    }
    const server = connect({ ...this.#target, allowHalfOpen: true, noDelay: true });
    const closed = (): void => void this.#connections.delete(connection);
    const path = { bandwidths: this.#bandwidths, roundTripMs: this.#roundTripMs };
    const connection = new Connection(client, server, closed, this.#makeFilters, path);
    this.#connections.add(connection);
    connection.set(this.#deliveries);
  }
}

/** How fast a connection is. */
interface Path {
  readonly bandwidths: Directions<Bandwidth>;
  readonly roundTripMs: number;
}

class Connection {
  readonly #sockets: readonly Socket[];
  readonly #toServer: Pipe;
  readonly #toClient: Pipe;
  readonly #closed: () => void;
  #isClosed = false;

  constructor(
    client: Socket,
    server: Socket,
    closed: () => void,
    makeFilters: MakeFilters,
    { bandwidths, roundTripMs }: Path,
  ) {
    this.#sockets = [client, server];
    this.#closed = closed;
    const filters = makeFilters({
      toServer: (bytes) => this.#toServer.write(bytes),
      toClient: (bytes) => this.#toClient.write(bytes),
    });
    const reset = (): void => this.destroy();
    // What arrives in one direction can make room in the filter of the other.
    const flow = (): void => {
      this.#toServer.flow();
      this.#toClient.flow();
    };
    const pipe = (source: Socket, sink: Socket, direction: keyof Directions<unknown>): Pipe => {
      const line = new DelayLine(roundTripMs / 2, roundTripMs);
      return new Pipe(source, sink, filters[direction], bandwidths[direction], line, reset, flow);
    };
    this.#toServer = pipe(client, server, "toServer");
    this.#toClient = pipe(server, client, "toClient");
    for (const socket of this.#sockets) {
      socket.on("close", () => {
        if (client.closed && server.closed) this.#close();
      });
    }
  }

  set({ toServer, toClient }: Directions<Delivery>): void {
    this.#toServer.set(toServer);
    this.#toClient.set(toClient);
  }

  destroy(): void {
    this.#close();
    for (const socket of this.#sockets) {
      // There is nothing to reset before the connection exists. After `end`, a reset never
      // completes and keeps the process alive.
      if (socket.connecting || socket.writableEnded) socket.destroy();
      else socket.resetAndDestroy();
    }
  }

  #close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#toServer.dispose();
    this.#toClient.dispose();
    this.#closed();
  }
}

/** One direction of a connection. */
class Pipe {
  readonly #throttle: Throttle;
  #delivery: Delivery = "pass";
  /**
   * Bytes, or the end of the stream, were lost: the receiver must not see what comes after them.
   */
  #isTorn = false;
  #hasEnded = false;
  /** The end of the stream waits behind bytes in the throttle. */
  #isEnding = false;

  constructor(
    readonly source: Socket,
    readonly sink: Socket,
    readonly filter: Filter | undefined,
    bandwidth: Bandwidth,
    readonly line: DelayLine,
    readonly reset: () => void,
    readonly flowBoth: () => void,
  ) {
    const emit = (bytes: Uint8Array): void => line.carry(() => sink.writable && sink.write(bytes));
    this.#throttle = new Throttle(bandwidth, emit, () => this.#drained());
    source.on("data", (chunk: Buffer) => this.#take(chunk));
    source.on("end", () => this.#end());
    source.on("close", () => this.#close());
    source.on("error", () => undefined);
    sink.on("drain", () => this.flow());
  }

  set(delivery: Delivery): void {
    this.#delivery = delivery;
    if (delivery === "reset" || (delivery === "pass" && this.#isTorn)) this.reset();
    else this.flow();
  }

  /** Reads from the sender, or lets it wait. */
  flow(): void {
    const isFull =
      this.sink.writableNeedDrain || this.#throttle.isBusy || this.filter?.isFull === true;
    if (this.#delivery === "hold" || (this.#delivery === "pass" && isFull)) this.source.pause();
    else this.source.resume();
  }

  write(bytes: Uint8Array): void {
    if (this.sink.writable) this.#throttle.push(bytes);
    this.flow();
  }

  dispose(): void {
    this.filter?.close();
    this.#throttle.close();
    this.line.close();
  }

  #drained(): void {
    if (this.#isEnding) this.line.carry(() => this.sink.end());
    else this.flow();
  }

  #take(chunk: Buffer): void {
    const isLost = this.#delivery === "drop" || this.#delivery === "swallow";
    if (this.#delivery === "drop" || (isLost && this.filter === undefined)) this.#isTorn = true;
    if (this.filter === undefined) {
      if (!this.#isTorn) this.write(chunk);
      return;
    }
    try {
      this.filter.push(chunk, isLost || this.#isTorn);
    } catch {
      this.reset();
      return;
    }
    this.flowBoth();
  }

  #end(): void {
    this.#hasEnded = true;
    if (this.#delivery === "drop" || this.#delivery === "swallow") this.#isTorn = true;
    else if (!this.#isTorn) {
      this.filter?.flush();
      this.#isEnding = true;
      if (!this.#throttle.isBusy) this.#drained();
    }
  }

  /** The sender's socket is gone, with or without a proper end. */
  #close(): void {
    if (this.#hasEnded && !this.#isTorn) return;
    this.#isTorn = true;
    if (this.#delivery === "pass") this.reset();
  }
}
