/**
 * A hash of 53 bits: two lanes of a multiplicative hash. It detects accidents, not forgeries.
 * Receipts store it, so it never changes.
 */
export class Fingerprint {
  #high = 0x811c9dc5;
  #low = 0x1b873593;

  get value(): number {
    return (this.#high >>> 11) * 2 ** 32 + (this.#low >>> 0);
  }

  /** @param head mixed in as JSON, before the bytes */
  add(head: readonly unknown[], bytes: Uint8Array | undefined): this {
    const text = JSON.stringify(head);
    for (let at = 0; at < text.length; at++) this.#mix(text.charCodeAt(at));
    for (const byte of bytes ?? []) this.#mix(byte);
    return this;
  }

  #mix(unit: number): void {
    const high = Math.imul(this.#high ^ unit, 0x85ebca6b);
    const low = Math.imul(this.#low ^ unit, 0xc2b2ae35);
    this.#high = high ^ (high >>> 15);
    this.#low = low ^ (low >>> 13);
  }
}
