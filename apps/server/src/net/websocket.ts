/**
 * Turns an upgraded HTTP connection into a stream of bytes, which then carries frames as a socket
 * does.
 */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { WEBSOCKET_MESSAGE_BYTES_MAX } from "@vclock/protocol/internal";

/** The bytes in the messages of a WebSocket. */
export interface Tunnel {
  readonly stream: Duplex;
  readonly ping: () => void;
  readonly onPong: (listener: () => void) => void;
  /**
   * Whether a web page has opened it. A browser presents its client certificate for any page, so
   * the certificate then identifies no user.
   */
  readonly isOfPage: boolean;
  /** The IP address of the client, if a trusted proxy has opened it for that client. */
  readonly client: string | undefined;
}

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

/** Loading `ws` takes time, and many servers never need it. */
async function load() {
  const { WebSocketServer, createWebSocketStream } = await import("ws");
  return { server: new WebSocketServer(OPTIONS), createWebSocketStream };
}

let loaded: ReturnType<typeof load> | undefined;

export function loadWebSockets(): ReturnType<typeof load> {
  return (loaded ??= load());
}

/** Completes the handshake, or answers an invalid one and closes the connection. */
export async function openTunnel(
  request: IncomingMessage,
  head: Buffer,
  client: Tunnel["client"],
  onOpen: (tunnel: Tunnel) => void,
): Promise<void> {
  const { server, createWebSocketStream } = await loadWebSockets();
  const isOfPage = request.headers.origin !== undefined;
  server.handleUpgrade(request, request.socket, head, (webSocket) =>
    onOpen({
      stream: createWebSocketStream(webSocket),
      ping: () => webSocket.ping(),
      onPong: (listener) => webSocket.on("pong", listener),
      isOfPage,
      client,
    }),
  );
}
