/**
 * Fits the size of messages to the link, so that little is lost when it breaks.
 * @see SPEC.md D-15
 */

const BYTES_FIRST = 64 * 1024;
const BYTES_MIN = 2 * 1024;
/** A message should take between these. */
const SHORT_MS = 1_000;
const LONG_MS = 3_000;

export class MessageSizer {
  /** The size of the next message. */
  bytes: number = BYTES_FIRST;
  readonly #bytesMax: number;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  carried(bytes: number, tookMs: number): void {
    // The time of a short message says little about the link.
    if (2 * bytes < this.bytes) return;
    if (tookMs > LONG_MS) this.shrink();
    else if (tookMs < SHORT_MS) this.bytes = Math.min(2 * this.bytes, this.#bytesMax);
  }

  shrink(): void {
    this.bytes = Math.max(this.bytes / 2, BYTES_MIN);
  }
}
