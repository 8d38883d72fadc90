/**
 * Turns an upgraded HTTP connection into a stream of bytes, which then carries frames as a socket
 * does.
 */
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { WEBSOCKET_MESSAGE_BYTES_MAX } from "@vclock/protocol/internal";
import type * as ws from "ws";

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

const SHORT_BYTES_MAX = 4_000;
/** The first byte of a frame, and the second if two bytes with the length follow. */
const FINAL_BINARY = 0x82;
const LONG_LENGTH = 126;

interface Loaded {
  readonly server: ws.WebSocketServer;
  readonly createWebSocketStream: typeof ws.createWebSocketStream;
}

/** Loading `ws` takes time, and many servers never need it. */
async function load(): Promise<Loaded> {
  const { WebSocketServer, createWebSocketStream } = await import("ws");
  return { server: new WebSocketServer(OPTIONS), createWebSocketStream };
}

let loaded: Promise<Loaded> | undefined;

export function loadWebSockets(): Promise<Loaded> {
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
      stream: withShortWrites(createWebSocketStream(webSocket), webSocket, request.socket),
      ping: () => webSocket.ping(),
      onPong: (listener) => webSocket.on("pong", listener),
      isOfPage,
      client,
    }),
  );
}

/**
 * Writes a short message and its header as one buffer. `ws` writes them apart, which counts when an
 * update goes to many devices. It does not compress, so it keeps nothing back that this could pass.
 */
function withShortWrites(stream: Duplex, webSocket: ws.WebSocket, socket: Socket): Duplex {
  const write = stream._write.bind(stream);
  stream._write = (bytes: Uint8Array, encoding, callback) => {
    const isShort = bytes.length <= SHORT_BYTES_MAX && webSocket.readyState === webSocket.OPEN;
    if (isShort) socket.write(binaryMessage(bytes), callback);
    else write(bytes, encoding, callback);
  };
  return stream;
}

/** A final, unmasked frame (RFC 6455, section 5.2) with less than 64 KiB. */
function binaryMessage(bytes: Uint8Array): Buffer {
  const hasLongLength = bytes.length >= LONG_LENGTH;
  const headerBytes = hasLongLength ? 4 : 2;
  const message = Buffer.allocUnsafe(headerBytes + bytes.length);
  message[0] = FINAL_BINARY;
  message[1] = hasLongLength ? LONG_LENGTH : bytes.length;
  if (hasLongLength) message.writeUInt16BE(bytes.length, 2);
  message.set(bytes, headerBytes);
  return message;
}
