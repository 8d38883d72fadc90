/**
 * Limits the memory of pipelined requests, which wait for earlier responses on their connection.
 * Their users are not known yet, so the memory budget cannot count them.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";

/** The limit is a quarter of the memory budget, but at least this. */
const BYTES_MIN = 32 << 20;
/** Estimates for the objects of a request and its response, and for each string of its headers. */
const REQUEST_BYTES = 4_096;
const STRING_BYTES = 64;
/** The most that a socket delivers at once. */
const READ_BYTES = 65_536;

export class Pipelines {
  readonly #bytesMax: number;
  readonly #bySocket = new Map<Socket, number>();
  #bytes = 0;

  constructor(clientBytesMax: number) {
    this.#bytesMax = Math.max(BYTES_MIN, clientBytesMax / 4);
  }

  /** Counts a request until its turn. Beyond the limit, closes the connection that has the most. */
  add(request: IncomingMessage, response: ServerResponse): void {
    const { socket } = request;
    const bytes = bytesOf(request);
    this.#count(socket, bytes);
    response.once("socket", () => this.#count(socket, -bytes));
    if (this.#bytes <= this.#bytesMax) return;
    const [longest] = [...this.#bySocket].reduce((a, b) => (b[1] > a[1] ? b : a));
    longest.destroy();
    this.remove(longest);
  }

  /** Forgets a closed connection. */
  remove(socket: Socket): void {
    this.#bytes -= this.#bySocket.get(socket) ?? 0;
    this.#bySocket.delete(socket);
  }

  #count(socket: Socket, bytes: number): void {
    if (socket.destroyed) return;
    this.#bytes += bytes;
    this.#bySocket.set(socket, (this.#bySocket.get(socket) ?? 0) + bytes);
  }
}

/** The most that a request takes while no route reads its body. */
function bytesOf(request: IncomingMessage): number {
  const { url = "", headers, rawHeaders, readableHighWaterMark } = request;
  const headerBytes = rawHeaders.reduce((sum, text) => sum + STRING_BYTES + text.length, 0);
  const isChunked = headers["transfer-encoding"] !== undefined;
  const length = isChunked ? Infinity : Number(headers["content-length"] ?? 0);
  const bodyBytes = Math.min(length, readableHighWaterMark + READ_BYTES);
  return REQUEST_BYTES + url.length + headerBytes + bodyBytes;
}
