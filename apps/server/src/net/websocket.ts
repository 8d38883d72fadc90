/** Turns an upgraded HTTP connection into a tunnel, which then carries frames as a socket does. */
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { WEBSOCKET_MESSAGE_BYTES_MAX } from "@vclock/protocol/internal";
import type { WebSocket, WebSocketServer } from "ws";

/**
 * `ws` collects a whole message before the memory budget sees it, so messages are short, and come
 * in few pieces.
 */
const OPTIONS = {
  noServer: true,
  clientTracking: false,
  maxPayload: WEBSOCKET_MESSAGE_BYTES_MAX,
  maxFragments: 64,
  maxBufferedChunks: 1_024,
};

const SHORT_BYTES_MAX = 4_096;
/** A paused tunnel reads this much more, so that it notices when the other side closes it. */
const READ_AHEAD_BYTES = 16_384;

export interface TunnelEvents {
  /** It is also called for what a paused tunnel reads ahead. */
  readonly data: (bytes: Uint8Array) => void;
  readonly error: (error: Error) => void;
  readonly end: () => void;
}

/** The bytes in the messages of a WebSocket. Its methods are named like those of a socket. */
export class Tunnel {
  /**
   * Whether a web page has opened it. A browser presents its client certificate for any page, so
   * the certificate then identifies no user.
   */
  readonly isOfPage: boolean;
  /** The IP address of the client, if a trusted proxy has opened it for that client. */
  readonly client: string | undefined;
  readonly #webSocket: WebSocket;
  readonly #socket: Socket;
  /** How much more it may read. */
  #roomBytes = Number.POSITIVE_INFINITY;

  constructor(webSocket: WebSocket, request: IncomingMessage, client: string | undefined) {
    this.isOfPage = request.headers.origin !== undefined;
    this.client = client;
    this.#webSocket = webSocket;
    this.#socket = request.socket;
  }

  listen({ data, error, end }: TunnelEvents): void {
    const take = (bytes: Buffer): void => {
      this.#roomBytes -= bytes.length;
      if (this.#roomBytes <= 0) this.#webSocket.pause();
      data(bytes);
    };
    this.#webSocket.on("message", take).on("error", error).on("close", end);
  }

  /**
   * A short message counts as written at once, unless the socket is behind. Waiting for it would
   * take a tenth of the time of an update for many devices.
   */
  write(bytes: Uint8Array, written: (error?: Error | null) => void): void {
    if (bytes.length > SHORT_BYTES_MAX || this.#socket.writableLength > 0) {
      this.#webSocket.send(bytes, written);
    } else {
      this.#webSocket.send(bytes);
      written();
    }
  }

  pause(): void {
    this.#roomBytes = Math.min(this.#roomBytes, READ_AHEAD_BYTES);
  }

  resume(): void {
    this.#roomBytes = Number.POSITIVE_INFINITY;
    if (this.#webSocket.isPaused) this.#webSocket.resume();
  }

  /** Begins the closing handshake. Calls back when the socket has sent everything. */
  end(ended: () => void): void {
    this.#socket.once("finish", ended);
    this.#webSocket.close();
  }

  ping(): void {
    this.#webSocket.ping();
  }

  onPong(listener: () => void): void {
    this.#webSocket.on("pong", listener);
  }
}

let loaded: Promise<WebSocketServer> | undefined;

/** Loading `ws` takes time, and many servers never need it. */
export function loadWebSockets(): Promise<WebSocketServer> {
  return (loaded ??= import("ws").then((ws) => new ws.WebSocketServer(OPTIONS)));
}

/** Completes the handshake, or answers an invalid one and closes the connection. */
export async function openTunnel(
  request: IncomingMessage,
  head: Buffer,
  client: Tunnel["client"],
  onOpen: (tunnel: Tunnel) => void,
): Promise<void> {
  const server = await loadWebSockets();
  server.handleUpgrade(request, request.socket, head, (webSocket) =>
    onOpen(new Tunnel(webSocket, request, client)),
  );
}
