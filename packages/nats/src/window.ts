/** Limits the bytes that are on their way to this process. NATS drops a connection for which 64 MB wait (`max_pending`). */

const BYTES_MAX = 16 * 2 ** 20;

export class Window {
  readonly #queue = new Set<() => void>();
  #bytes = 0;

  /** Calls `start` when there is room, in the order of arrival. @returns what frees the room, or the place in the queue */
  enter(bytes: number, start: () => void): () => void {
    let taken = 0;
    const admit = (): void => {
      taken = bytes;
      this.#bytes += bytes;
      start();
    };
    this.#queue.add(admit);
    this.#advance();
    return () => {
      this.#queue.delete(admit);
      this.#bytes -= taken;
      taken = 0;
      this.#advance();
    };
  }

  #advance(): void {
    for (const admit of this.#queue) {
      if (this.#bytes >= BYTES_MAX) return;
      this.#queue.delete(admit);
      admit();
    }
  }
}
