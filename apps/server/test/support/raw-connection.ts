import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { connect as connectTls, type ConnectionOptions } from "node:tls";
import { FrameDecoder, PEER_FRAME_BYTES_MAX } from "@vclock/protocol";
import { WEBSOCKET_MESSAGE_BYTES_MAX, WEBSOCKET_PATH } from "@vclock/protocol/internal";
import { onTestFinished } from "vitest";
import { type ClientOptions, createWebSocketStream, WebSocket } from "ws";
import type { RunningServer } from "../../src/start-server.js";
import { waitFor } from "./wait-for.js";

export function socketUrl({ adminPort }: RunningServer, scheme = "ws"): string {
  return `${scheme}://127.0.0.1:${adminPort}${WEBSOCKET_PATH}`;
}

/** It closes when the test ends. */
export function webSocketTo(url: string, options: ClientOptions = {}): WebSocket {
  const webSocket = new WebSocket(url, options).on("error", () => undefined);
  onTestFinished(() => webSocket.terminate());
  return webSocket;
}

/** A socket that says whatever a test wants and collects the frames that come back. */
export class RawConnection {
  readonly frames: Uint8Array[] = [];
  readonly socket: Socket;
  closed = false;
  #writeBytesMax = Infinity;
  readonly #decoder = new FrameDecoder(PEER_FRAME_BYTES_MAX);

  constructor(socket: Socket) {
    this.socket = socket;
    socket.on("data", (chunk: Uint8Array) => {
      try {
        this.#receive(chunk);
      } catch {
        // What a server does with bytes that are no frames.
        socket.destroy();
      }
    });
    socket.on("close", () => (this.closed = true));
    socket.on("error", () => undefined);
  }

  /** @param tls the options of a TLS connection; without them, it is plaintext */
  static async to(port: number, tls?: ConnectionOptions): Promise<RawConnection> {
    const at = { host: "127.0.0.1", port };
    const socket =
      tls === undefined ? connect({ ...at, noDelay: true }) : connectTls({ ...tls, ...at });
    const connection = new RawConnection(socket);
    await new Promise<void>((resolve, reject) => {
      socket.once(tls === undefined ? "connect" : "secureConnect", resolve);
      socket.once("error", reject);
    });
    return connection;
  }

  /** Its `socket` has only the methods of a stream. */
  static async overWebSocket(url: string, options?: ClientOptions): Promise<RawConnection> {
    const webSocket = webSocketTo(url, options);
    await once(webSocket, "open");
    const stream = createWebSocketStream(webSocket);
    const connection = new RawConnection(stream.on("end", () => stream.destroy()) as Socket);
    connection.#writeBytesMax = WEBSOCKET_MESSAGE_BYTES_MAX;
    return connection;
  }

  send(...chunks: readonly Uint8Array[]): void {
    for (const chunk of chunks) {
      for (let at = 0; at < chunk.length; at += this.#writeBytesMax)
        this.socket.write(chunk.subarray(at, at + this.#writeBytesMax));
    }
  }

  /** The next frame that nobody took. */
  async next(what: string): Promise<Uint8Array> {
    await waitFor(what, () => this.frames.length > 0 || this.closed);
    const frame = this.frames.shift();
    if (frame === undefined) throw new Error(`closed before ${what}`);
    return frame;
  }

  #receive(chunk: Uint8Array): void {
    this.#decoder.push(chunk);
    for (let body = this.#decoder.next(); body !== undefined; body = this.#decoder.next()) {
      this.frames.push(body);
    }
  }

  async untilClosed(): Promise<void> {
    await waitFor("the connection to be closed", () => this.closed);
  }

  destroy(): void {
    this.socket.destroy();
  }
}
