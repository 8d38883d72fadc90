/**
 * Fits the size of messages to the link, so that little is lost when it breaks.
 * @see SPEC.md D-15
 */

const BYTES_FIRST = 64 * 1024;
/** Even the slowest link gets messages of this size. */
const BYTES_MIN = 2 * 1024;
/** A message should take between these. */
const SHORT_MS = 1_000;
const LONG_MS = 3_000;
/** The same, for messages above the usual size. */
const FAST = { shortMs: 100, longMs: 300 };
/** A message counts if it has at least one of so many shares of the size. */
const SHARES = 16;

export class MessageSizer {
  /** The size of the next message. */
  bytes: number = BYTES_FIRST;
  readonly #bytesMax: number;
  readonly #usualBytesMax: number;

  /** @param usualBytesMax only a fast link gets longer messages */
  constructor(bytesMax: number, usualBytesMax: number = Infinity) {
    this.#bytesMax = bytesMax;
    this.#usualBytesMax = usualBytesMax;
  }

  /** @param bytes on the wire. A full page that is compressed has only a share of the size */
  carried(bytes: number, tookMs: number): void {
    // The time of a short message says little about the link.
    if (SHARES * bytes < this.bytes) return;
    // The next message may not compress at all.
    const fullMs = tookMs * Math.max(1, this.bytes / (2 * bytes));
    const longMs = this.bytes > this.#usualBytesMax ? FAST.longMs : LONG_MS;
    const shortMs = this.bytes >= this.#usualBytesMax ? FAST.shortMs : SHORT_MS;
    if (tookMs > longMs) this.shrink();
    else if (fullMs < shortMs) this.bytes = Math.min(2 * this.bytes, this.#bytesMax);
  }

  shrink(): void {
    this.bytes = Math.max(this.bytes / 2, BYTES_MIN);
  }
}
