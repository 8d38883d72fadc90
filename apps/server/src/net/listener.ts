/**
 * The port for clients and peers: accepts connections, waits for a hello, and passes them on.
 * WebSockets join them here.
 */
import type { IncomingMessage } from "node:http";
import { createServer, type Socket } from "node:net";
import { encodeHello, TLS_REQUIRED, type Hello, type Refusal } from "@vclock/protocol";
import { capabilitiesOf, refusalFor, supports, KEYS_PER_REQUEST } from "@vclock/protocol/internal";
import type { Access, Caller } from "../access/access.js";
import type { Jwt } from "../access/issuers.js";
import type { Guest } from "../access/session.js";
import { UNRESTRICTED, type User } from "../access/user.js";
import type { Complaints } from "../telemetry/complaints.js";
import { Connection } from "./connection.js";
import { explain, helloOf, judgeCaller, type PeerIdentity, type Self } from "./handshake.js";
import { openTunnel, type Tunnel } from "./websocket.js";
import type { Limits } from "../config/limits.js";
import type { Log } from "../log/log.js";
import type { RefusalReason } from "../telemetry/metrics/metrics.js";
import type { Address } from "../config/options.js";
import { Acceptor } from "./acceptor.js";
import { Introduction } from "./introduction.js";
import { certificateName, ipOf } from "../trust/tls.js";
import type { Trust, Trusted } from "../trust/trust.js";

export interface ListenerParts {
  readonly self: () => Self;
  readonly access: Access;
  readonly trust: Trust;
  readonly limits: Limits;
  readonly log: Log;
  readonly complaints: Complaints;
  /** Whether another client of this user is allowed. */
  readonly hasRoomFor: (user: User) => boolean;
  readonly onClient: (connection: Connection, guest: Guest) => void;
  readonly onPeer: (connection: Connection, peer: PeerIdentity, trusted: Trusted) => void;
  /** Returns why a peer is rejected, if it is. May take as long as a peer may be silent. */
  readonly refusalOf: (peer: PeerIdentity) => Promise<Refusal | undefined>;
}

/** How long sending a refusal may take. */
const REFUSAL_PATIENCE_MS = 1_000;

/** For clients and servers that send plaintext where TLS is required. */
const REQUIRES_TLS = encodeHello(TLS_REQUIRED);

export class Listener {
  readonly #parts: ListenerParts;
  readonly #acceptor: Acceptor;
  #closing = false;

  constructor(parts: ListenerParts) {
    this.#parts = parts;
    const { trust, limits, complaints, log } = parts;
    this.#acceptor = new Acceptor({
      server: createServer({ noDelay: true }, (socket) => this.#accept(socket)),
      trust,
      asksForCertificate: () => true,
      requiresTls: REQUIRES_TLS,
      patienceMs: limits.helloTimeoutMs,
      unidentifiedMax: limits.strangersMax,
      awaitsHello: true,
      onRejected: (reason, remote, message) => complaints.of(reason, remote, message),
      log,
    });
  }

  /**
   * Starts to accept.
   *
   * @returns the port, which the system chose when `port` is 0
   * @throws ListenError
   */
  listen(address: Required<Address>): Promise<number> {
    return this.#acceptor.listen(address, "port");
  }

  /** Stops accepting, and closes connections without a hello. */
  close(): void {
    this.#closing = true;
    this.#acceptor.close();
  }

  /** Takes over a request for a WebSocket. Only clients may use one. */
  upgrade(request: IncomingMessage, head: Buffer): Promise<void> {
    const client = this.#parts.trust.proxies.clientOf(request);
    this.#acceptor.expect(request.socket, client);
    return openTunnel(request, head, client, (tunnel) => this.#accept(request.socket, tunnel));
  }

  #accept(socket: Socket, tunnel?: Tunnel): void {
    const { access, limits, complaints, trust, self } = this.#parts;
    const introduction = new Introduction(socket, tunnel ? undefined : trust.secrets, self);
    let hasHello = false;
    const connection = new Connection({
      socket,
      tunnel,
      stallMs: limits.stallMs,
      onFrame: (body) => {
        if (hasHello) throw new Error("sent a frame before its hello was answered");
        const heard = introduction.hear(body);
        if (heard === undefined) return;
        if (heard.type === "answer") {
          connection.send(heard.frame);
          return;
        }
        hasHello = true;
        const answer = (jwt?: Jwt): void => {
          if (connection.isClosed) return;
          this.#acceptor.identified(socket);
          introduction.jwt = jwt;
          if (heard.type === "refusal") this.#refuse(connection, heard, undefined);
          else this.#answerHello(connection, heard, introduction, tunnel);
        };
        // Meanwhile, the limits for connections without a hello apply.
        const verifying = access.verify(introduction.client?.token);
        if (verifying === undefined) answer();
        else verifying.then(answer).catch((error) => connection.destroy(String(error), "garbage"));
      },
      onClosed: ({ reason, fault }) => {
        if (fault !== undefined) complaints.of(fault, connection.remote, reason);
      },
    });
  }

  #answerHello(
    connection: Connection,
    hello: Hello,
    introduction: Introduction,
    tunnel?: Tunnel,
  ): void {
    const { self } = this.#parts;
    const verdict = judgeCaller(self(), hello, tunnel === undefined);
    if (verdict.type === "refuse") {
      const who = hello.role === "client" ? hello.agent : hello.name;
      this.#refuse(connection, verdict.refusal, hello.capabilities, who);
    } else if (verdict.type === "peer") {
      this.#acceptPeer(connection, verdict.peer, introduction);
    } else {
      this.#admitClient(connection, verdict.agent, hello, introduction, tunnel);
    }
  }

  #admitClient(
    connection: Connection,
    agent: string,
    hello: Hello,
    { socket, client, jwt }: Introduction,
    tunnel: Tunnel | undefined,
  ): void {
    const { self, access, hasRoomFor, onClient } = this.#parts;
    const certificate = tunnel?.isOfPage ? undefined : certificateName(socket);
    const address = tunnel?.client ?? ipOf(socket);
    const caller: Caller = { token: client?.token, certificate, address, jwt };
    const admitted = access.admit(caller);
    if (admitted.type === "rejected") {
      turnAway(connection, { ...admitted, type: "refusal" }, hello.capabilities);
      return;
    }
    const { user } = admitted;
    const own = self();
    if (!hasRoomFor(user)) {
      const message = `${own.name} has reached its limit of clients.`;
      const refusal = { type: "refusal", code: "busy", detail: "client-limit", message } as const;
      this.#refuse(connection, refusal, hello.capabilities, agent);
      return;
    }
    const capabilities = capabilitiesOf(hello, client?.version);
    const parts = supports(capabilities, "parts") ? own.parts : undefined;
    const lists = hello.capabilities !== undefined;
    const rate = user.requestsPerSecond;
    const terms = rate !== undefined && {
      requestsPerSecond: Math.ceil(rate),
      keysPerRequest: KEYS_PER_REQUEST,
      savedRequests: access.limits.savedBy(user),
    };
    const ofUser = lists && user !== UNRESTRICTED && { user: user.name, ...terms };
    const patterns = lists ? parts?.patterns : undefined;
    connection.send(encodeHello({ ...helloOf(own, lists), parts, patterns, ...ofUser }));
    onClient(connection, { agent, caller, user, capabilities });
  }

  /**
   * Accepts a peer two turns later, if it is still connected.
   *
   * After a pause, a server finds all connections that its peers have abandoned meanwhile; only the
   * last one is alive.
   */
  #acceptPeer(connection: Connection, peer: PeerIdentity, introduction: Introduction): void {
    const { trust } = this.#parts;
    const lack = trust.lackOf(introduction, peer.name);
    if (lack !== undefined && !trust.allowsUnprotected) {
      const { detail, text } = lack;
      const refusal = {
        type: "refusal",
        code: "unknown-member",
        detail,
        message: `${text}.`,
      } as const;
      this.#refuse(connection, refusal, peer.capabilities, peer.name, "unproven");
      return;
    }
    const trusted = { secrets: introduction.secrets, lack: lack?.text };
    setImmediate(() => {
      setImmediate(() => void this.#admitPeer(connection, peer, trusted));
    });
  }

  async #admitPeer(connection: Connection, peer: PeerIdentity, trusted: Trusted): Promise<void> {
    const refusal = connection.isClosed ? undefined : await this.#parts.refusalOf(peer);
    if (this.#closing) connection.destroy("this server stops");
    if (connection.isClosed) return;
    if (refusal === undefined) {
      connection.send(encodeHello(helloOf(this.#parts.self(), peer.capabilities !== undefined)));
      this.#parts.onPeer(connection, peer, trusted);
    } else {
      // Peers are not limited in number, so `busy` means that the name is taken.
      const why = refusal.code === "busy" ? "name-taken" : undefined;
      this.#refuse(connection, refusal, peer.capabilities, peer.node, why);
    }
  }

  #refuse(
    connection: Connection,
    refusal: Refusal,
    listed: Hello["capabilities"],
    who?: string,
    why?: RefusalReason,
  ): void {
    const reason = refusal.code === "busy" ? "too-many-clients" : refusal.code;
    this.#parts.complaints.of(why ?? reason, connection.remote, explain(refusal), who);
    turnAway(connection, refusal, listed);
  }
}

/** @param listed the capabilities of the caller */
function turnAway(connection: Connection, refusal: Refusal, listed: Hello["capabilities"]): void {
  connection.send(encodeHello(refusalFor(refusal, listed)));
  void connection.end(refusal.code, REFUSAL_PATIENCE_MS);
}
