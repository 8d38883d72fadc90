/** Adapts how Node receives requests: which are upgrades, and how much of a body it reads ahead. */
import { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { unescape } from "node:querystring";
import { WEBSOCKET_PATH } from "@vclock/protocol/internal";
import { BodyBuffer } from "./body-buffer.js";

export class Request extends IncomingMessage {
  declare private offersUpgrade: boolean;
  /** The chunks after the first, while no route reads the body. */
  #unread: BodyBuffer | undefined;

  /**
   * Once a server handles upgrades, Node gives it every request that offers one, such as `h2c` from
   * Java's client. Node decides by this property, so overriding it keeps requests for other paths
   * ordinary.
   */
  get upgrade(): boolean {
    return this.offersUpgrade && (isWebSocketPath(this.url) || this.method === "CONNECT");
  }

  set upgrade(offers: boolean) {
    this.offersUpgrade = offers;
  }

  /** Joins unread chunks: a stream limits their bytes, but not their number. */
  override push(chunk: Buffer | null): boolean {
    if (chunk === null || this.readableFlowing !== null || this.readableLength === 0) {
      this.#flush();
      return super.push(chunk);
    }
    this.#unread ??= new BodyBuffer();
    this.#unread.append(chunk);
    return this.readableLength + this.#unread.length < this.readableHighWaterMark;
  }

  override resume(): this {
    this.#flush();
    return super.resume();
  }

  #flush(): void {
    const unread = this.#unread;
    this.#unread = undefined;
    if (unread !== undefined) super.push(unread.bytes);
  }
}

/** In Firefox, the SDK may percent-encode some of its letters. */
function isWebSocketPath(url = ""): boolean {
  return unescape(url) === WEBSOCKET_PATH;
}

/**
 * Keeps a paused socket from being read. Call it after Node's HTTP server has taken the socket.
 *
 * That server reads from the event `resume` until the event `pause`. But `resume` comes a tick
 * late, and the bytes that were inspected for TLS can pause the socket before that. No further
 * `pause` would follow, so Node would buffer a body of any length outside the memory budget.
 */
export function keepBackpressure(socket: Socket): void {
  socket.on("resume", () => {
    if (socket.isPaused()) socket.emit("pause");
  });
}
