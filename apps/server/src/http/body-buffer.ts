/**
 * Collects the chunks of a body in one buffer. A chunk can be a single byte, and a list of chunks
 * would then take a hundred times the memory that the budget counts.
 */
export class BodyBuffer {
  readonly #bytesMax: number;
  #buffer: Buffer;
  #length = 0;

  /** @param bytesMax the caller appends no more than this */
  constructor(expectedBytes: number = 0, bytesMax: number = Infinity) {
    this.#buffer = Buffer.allocUnsafe(expectedBytes);
    this.#bytesMax = bytesMax;
  }

  get length(): number {
    return this.#length;
  }

  /** A view of all that was appended. */
  get bytes(): Buffer {
    return this.#buffer.subarray(0, this.#length);
  }

  append(chunk: Uint8Array): void {
    const end = this.#length + chunk.length;
    if (end > this.#buffer.length) {
      const larger = Buffer.allocUnsafe(Math.min(Math.max(end, 2 * this.#length), this.#bytesMax));
      larger.set(this.bytes);
      this.#buffer = larger;
    }
    this.#buffer.set(chunk, this.#length);
    this.#length = end;
  }
}
