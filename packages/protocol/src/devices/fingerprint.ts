/**
 * A hash of 53 bits: two lanes of a multiplicative hash. It detects accidents, not forgeries.
 * Receipts store it, so it never changes.
 */
export class Fingerprint {
  #high = 0x811c9dc5 | 0;
  #low = 0x1b873593;

  /** @param start a fingerprint to continue, which stays as it is */
  constructor(start?: Fingerprint) {
    if (start === undefined) return;
    this.#high = start.#high;
    this.#low = start.#low;
  }

  get value(): number {
    return (this.#high >>> 11) * 2 ** 32 + (this.#low >>> 0);
  }

  /** @param head mixed in as JSON, before the bytes */
  add(head: readonly unknown[], bytes: Uint8Array | undefined): this {
    return this.addText(JSON.stringify(head), bytes);
  }

  addText(text: string, bytes?: Uint8Array): this {
    const { length } = text;
    const end = length + (bytes?.length ?? 0);
    // Fields would hold these numbers as objects, which is several times slower.
    let high = this.#high | 0;
    let low = this.#low | 0;
    for (let at = 0; at < end; at++) {
      const unit = at < length ? text.charCodeAt(at) : (bytes?.[at - length] as number);
      high = Math.imul(high ^ unit, 0x85ebca6b);
      low = Math.imul(low ^ unit, 0xc2b2ae35);
      high ^= high >>> 15;
      low ^= low >>> 13;
    }
    this.#high = high;
    this.#low = low;
    return this;
  }
}
