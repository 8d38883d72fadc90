/** The speed of one direction of a link, which all of its connections share. */

/** Bytes leave in slices that take this long. */
const SLICE_MS = 20;

export class Bandwidth {
  bytesPerSecond: number = Infinity;
  /** How many bytes have passed. */
  bytes: number = 0;
  /** When the slices that are in flight will have passed. */
  #freeAt = 0;

  /**
   * Reserves the link for the next slice of the `length` waiting bytes. Returns its size and delay.
   */
  reserve(length: number): { readonly length: number; readonly waitMs: number } {
    const slice = Math.min(length, Math.ceil((this.bytesPerSecond * SLICE_MS) / 1000));
    const now = performance.now();
    // Make up for a late timer, but by at most one slice: an idle link must not save up bandwidth.
    const start = Math.max(this.#freeAt, now - SLICE_MS);
    this.#freeAt = start + (slice * 1000) / this.bytesPerSecond;
    return { length: slice, waitMs: Math.max(0, this.#freeAt - now) };
  }
}

/** Passes the bytes of one connection on, as fast as the bandwidth allows. */
export class Throttle {
  readonly #waiting: Uint8Array[] = [];
  #timer: NodeJS.Timeout | undefined;

  /** @param drained called when the last bytes that had to wait have passed */
  constructor(
    readonly bandwidth: Bandwidth,
    readonly emit: (bytes: Uint8Array) => void,
    readonly drained: () => void,
  ) {}

  get isBusy(): boolean {
    return this.#waiting.length > 0;
  }

  push(bytes: Uint8Array): void {
    if (!this.isBusy && this.bandwidth.bytesPerSecond === Infinity) this.#pass(bytes);
    else if (this.#waiting.push(bytes) === 1) this.#next();
  }

  /** Loses the bytes that wait. */
  close(): void {
    clearTimeout(this.#timer);
    this.#waiting.length = 0;
  }

  #next(): void {
    const first = this.#waiting[0];
    if (first === undefined) return this.drained();
    const { length, waitMs } = this.bandwidth.reserve(first.length);
    this.#timer = setTimeout(() => {
      if (length === first.length) this.#waiting.shift();
      else this.#waiting[0] = first.subarray(length);
      this.#pass(first.subarray(0, length));
      this.#next();
    }, waitMs);
  }

  #pass(bytes: Uint8Array): void {
    this.bandwidth.bytes += bytes.length;
    this.emit(bytes);
  }
}
