/**
 * Accepts the connections of a port, and detects TLS by the first byte.
 *
 * Connections that have not identified themselves yet are limited in time and number,
 * TLS handshakes included.
 */
import { once } from "node:events";
import type { AddressInfo, Server, Socket } from "node:net";
import { createServer, type Server as TlsServer } from "node:tls";
import { encodeHello } from "@vclock/protocol";
import { formatAddress } from "@vclock/protocol/internal";
import { Arrivals } from "./arrivals.js";
import { addressOf, UNKNOWN } from "./connection.js";
import { codeOf, ListenError, messageOf } from "../errors/errors.js";
import type { Log } from "../log/log.js";
import type { Address } from "../config/options.js";
import { plainReason } from "../trust/certificate-fault.js";
import type { Certificates } from "../trust/tls.js";
import type { Trust } from "../trust/trust.js";

export interface AcceptorOptions {
  /** Gets the sockets that are ready, plain or TLS, as if it had accepted them itself. */
  readonly server: Server;
  readonly trust: Trust;
  /** Whether the next TLS handshake asks the client for a certificate. */
  readonly asksForCertificate: () => boolean;
  /** The answer to a plaintext client where TLS is required. */
  readonly requiresTls: Uint8Array | string;
  /** How long a connection may take to identify itself. */
  readonly patienceMs: number;
  /**
   * The most connections that have not identified themselves. Beyond that, the oldest is closed.
   */
  readonly unidentifiedMax: number;
  /**
   * Whether a connection stays unidentified until {@link Acceptor.identified}. Otherwise its first
   * byte of content is enough.
   */
  readonly awaitsHello: boolean;
  /** Called for each connection that is rejected here. */
  readonly onRejected: (reason: Rejection, remote: string, message: string) => void;
  readonly log: Log;
}

export type Rejection = "tls" | "hello-timeout" | "too-many-strangers";

interface Unidentified {
  readonly socket: Socket;
  readonly remote: string;
  readonly timer: NodeJS.Timeout;
}

/**
 * The first byte of a TLS handshake. No frame before a hello is long enough to start with it, and
 * no HTTP request does.
 */
const TLS_HANDSHAKE = 0x16;
/**
 * How many connections wait in the kernel. Others try again after pauses of up to four seconds, and
 * a shorter queue would run empty meanwhile. A longer one would take more time than a device allows
 * for connecting.
 */
const BACKLOG = 4_096;
/** How long sending a rejection may take. */
const REJECTION_PATIENCE_MS = 1_000;
/**
 * The response to a TLS client at a port without TLS. The client cannot parse it, and so fails at
 * once.
 */
const NO_TLS = encodeHello({ type: "refusal", code: "role", message: "This port has no TLS." });

const LISTEN_FAULTS: Readonly<Record<string, string>> = {
  EADDRINUSE: "the address is in use",
  EACCES: "not allowed to use this port",
  EADDRNOTAVAIL: "this machine has no such address",
  ENOTFOUND: "unknown host name",
};

export class Acceptor {
  readonly #options: AcceptorOptions;
  readonly #serve: (socket: Socket) => void;
  /**
   * Two servers, because Node decides at the creation of a TLS server whether it asks for client
   * certificates.
   */
  readonly #tls: { readonly asking: TlsServer; readonly silent: TlsServer } | undefined;
  /**
   * By the addresses of both ends, which a TLS socket shares with the socket below it. The oldest
   * come first.
   */
  readonly #unidentified = new Map<string, Unidentified>();
  readonly #arrivals = new Arrivals();

  constructor(options: AcceptorOptions) {
    this.#options = options;
    const { server, trust } = options;
    const listeners = server.listeners("connection");
    server.removeAllListeners("connection");
    server.on("connection", (socket) => this.#accept(socket));
    this.#serve = (socket) => {
      if (!options.awaitsHello) this.identified(socket);
      for (const listener of listeners) listener.call(server, socket);
    };
    this.#tls = trust.certificates && {
      asking: this.#tlsServer(trust.certificates, true),
      silent: this.#tlsServer(trust.certificates, false),
    };
  }

  /**
   * Starts to accept.
   *
   * @param option names the setting to change in the message of an error
   * @returns the port, which the system chose when `port` is 0
   * @throws ListenError
   */
  async listen({ host, port }: Required<Address>, option: string): Promise<number> {
    const { server, log } = this.#options;
    try {
      await once(server.listen({ host, port, backlog: BACKLOG }), "listening");
    } catch (cause) {
      const why = LISTEN_FAULTS[codeOf(cause) ?? ""] ?? messageOf(cause);
      const hint = `stop what listens there, or choose another ${option}`;
      const at = formatAddress({ host, port });
      throw new ListenError(`cannot listen at ${at}: ${why}`, { cause, hint });
    }
    server.on("error", (error) => {
      const message = `cannot accept connections at the ${option}: ${error.message}`;
      log.warn({ event: "accept-failed", err: error }, message);
    });
    return (server.address() as AddressInfo).port;
  }

  /** Stops counting a connection as unidentified: it has identified itself. */
  identified(socket: Socket): void {
    this.#remove(keyOf(socket));
  }

  /** Stops accepting, and closes connections that have not identified themselves. */
  close(): void {
    this.#options.server.close();
    for (const { socket } of this.#unidentified.values()) socket.destroy();
  }

  #accept(socket: Socket): void {
    // The event `close` follows.
    socket.on("error", () => undefined);
    socket.once("readable", () => this.#arrivals.add(() => this.#look(socket)));
    this.expect(socket);
  }

  /** Counts a connection as unidentified until {@link identified}. */
  expect(socket: Socket, remote: string = addressOf(socket) ?? UNKNOWN): void {
    const { patienceMs, unidentifiedMax } = this.#options;
    const key = keyOf(socket);
    const timer = setTimeout(
      () => this.#expel(key, "hello-timeout", "sent no hello in time"),
      patienceMs,
    );
    this.#unidentified.set(key, { socket, remote, timer });
    socket.once("close", () => this.#remove(key));
    const [oldest] = this.#unidentified.keys();
    if (this.#unidentified.size > unidentifiedMax && oldest !== undefined) {
      this.#expel(oldest, "too-many-strangers", "too many connections without a hello");
    }
  }

  #look(socket: Socket): void {
    const { trust, requiresTls, asksForCertificate } = this.#options;
    const chunk = socket.destroyed ? null : (socket.read() as Buffer | null);
    if (chunk === null) {
      socket.destroy();
      return;
    }
    socket.unshift(chunk);
    if (chunk[0] === TLS_HANDSHAKE) {
      if (this.#tls === undefined)
        this.#reject(socket, "used TLS, which this port has not", NO_TLS);
      else this.#tls[asksForCertificate() ? "asking" : "silent"].emit("connection", socket);
    } else if (this.#tls === undefined || trust.allowsUnprotected) {
      this.#serve(socket);
    } else {
      this.#reject(socket, "sent plaintext, but this port requires TLS", requiresTls);
    }
  }

  #tlsServer(certificates: Certificates, requestCert: boolean): TlsServer {
    const options = { ...certificates.ofServer, requestCert };
    const server = createServer(options, (socket) => this.#serve(socket));
    certificates.onChange(() => server.setSecureContext(certificates.ofServer));
    server.on("tlsClientError", (error, socket) => {
      this.#expel(keyOf(socket), "tls", `no TLS connection: ${plainReason(messageOf(error))}`);
    });
    return server;
  }

  #reject(socket: Socket, message: string, answer: Uint8Array | string): void {
    this.#options.onRejected("tls", addressOf(socket) ?? UNKNOWN, message);
    const timer = setTimeout(() => socket.destroy(), REJECTION_PATIENCE_MS);
    socket.once("close", () => clearTimeout(timer));
    // Unread bytes would turn the close into a reset, and lose the answer.
    socket.resume();
    socket.end(answer);
  }

  #expel(key: string, reason: Rejection, message: string): void {
    const connection = this.#remove(key);
    if (connection === undefined) return;
    this.#options.onRejected(reason, connection.remote, message);
    connection.socket.destroy();
  }

  #remove(key: string): Unidentified | undefined {
    const connection = this.#unidentified.get(key);
    clearTimeout(connection?.timer);
    this.#unidentified.delete(key);
    return connection;
  }
}

function keyOf({ remoteAddress, remotePort, localAddress, localPort }: Socket): string {
  return [remoteAddress, remotePort, localAddress, localPort].join(" ");
}
