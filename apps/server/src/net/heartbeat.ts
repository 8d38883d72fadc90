/** Keeps a WebSocket open at proxies, and finds out when its other side is gone. */
import type { Tunnel } from "./websocket.js";

export interface HeartbeatEvents {
  /** Whether a pong may be late because of this side: it does not read, or has much to send. */
  isBusy(): boolean;
  dead(): void;
}

export class Heartbeat {
  readonly #timer: NodeJS.Timeout;
  #isPinged = false;

  /** @param silenceMs before a ping, and again before the other side counts as dead */
  constructor(tunnel: Tunnel, silenceMs: number, events: HeartbeatEvents) {
    tunnel.onPong(() => this.heard());
    this.#timer = setInterval(() => {
      if (this.#isPinged && !events.isBusy()) return events.dead();
      this.#isPinged = !events.isBusy();
      if (this.#isPinged) tunnel.ping();
    }, silenceMs).unref();
  }

  heard(): void {
    this.#isPinged = false;
    this.#timer.refresh();
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}
