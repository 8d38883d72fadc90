/**
 * The memory for bodies of requests and responses. At the limit, further requests wait, and clients that send or read too slowly
 * are disconnected, so that they never lock out others.
 */
import type { ServerResponse } from "node:http";

/** How slow a client may be while others wait. */
const PATIENCE_MS = 2_000;
const LOOK_EVERY_MS = 250;

export class Memory {
  readonly #bytesMax: number;
  readonly #waiting = new Set<() => void>();
  /** The responses that hold memory, and since when. */
  readonly #held = new Map<ServerResponse, number>();
  #used = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Waits until there is room. */
  async room(): Promise<void> {
    while (this.#used >= this.#bytesMax) {
      await new Promise<void>((resolve) => {
        const resume = () => {
          clearTimeout(timer);
          this.#waiting.delete(resume);
          resolve();
        };
        const timer = setTimeout(resume, LOOK_EVERY_MS);
        this.#waiting.add(resume);
      });
      this.#expel();
    }
  }

  /** Counts memory that is used until a response has left, or its reader. */
  hold(response: ServerResponse, bytes: number): void {
    if (response.closed) return;
    this.#used += bytes;
    this.#held.set(response, performance.now());
    response.once("close", () => {
      this.#used -= bytes;
      this.#held.delete(response);
      for (const resume of this.#waiting) resume();
    });
  }

  #expel(): void {
    const before = performance.now() - PATIENCE_MS;
    for (const [response, since] of this.#held) {
      const isWaitingForClient = !response.req.complete || response.writableEnded;
      if (since < before && isWaitingForClient) response.destroy();
    }
  }
}
