const SIZE_MIN = 256;

/**
 * A value for each user. Idle users are forgotten whenever the map has doubled, so its size follows
 * that of the active ones.
 */
export class ByUser<V> extends Map<string, V> {
  readonly #isIdle: (value: V) => boolean;
  #sizeMax = SIZE_MIN;

  constructor(isIdle: (value: V) => boolean) {
    super();
    this.#isIdle = isIdle;
  }

  override set(user: string, value: V): this {
    if (this.size >= this.#sizeMax) {
      for (const [name, each] of this) if (this.#isIdle(each)) this.delete(name);
      this.#sizeMax = Math.max(SIZE_MIN, 2 * this.size);
    }
    return super.set(user, value);
  }
}
