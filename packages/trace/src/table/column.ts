/**
 * A growing column of integers from 0 to 2^53 - 1, in as few bytes as its greatest number needs.
 *
 * A million events of thirty hosts have thirty million entries: too many for objects, but 2 to 8
 * bytes each in a column.
 */
type Cells = Uint16Array | Uint32Array | Float64Array;

const UINT16_MAX = 0xff_ff;
const UINT32_MAX = 0xff_ff_ff_ff;
const LENGTH_FIRST = 16;
/**
 * From here on a column grows by half, not to its double: the old and the new cells are in memory
 * together.
 */
const LENGTH_LARGE = 1 << 24;

export class Column {
  #cells: Cells = new Uint16Array(LENGTH_FIRST);
  #max = UINT16_MAX;
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** The cells themselves, for loops. `push` may replace them: do not keep them. */
  get cells(): Cells {
    return this.#cells;
  }

  at(position: number): number {
    return this.#cells[position] as number;
  }

  push(value: number): void {
    if (this.#length === this.#cells.length || value > this.#max) this.#reserve(value);
    this.#cells[this.#length++] = value;
  }

  /** Removes everything from `length` on. */
  truncate(length: number): void {
    this.#length = length;
  }

  /** Makes room for one more number. */
  #reserve(value: number): void {
    const { length } = this.#cells;
    const isFull = this.#length === length;
    const grown = length < LENGTH_LARGE ? length * 2 : length + (length >>> 1);
    this.#max = [this.#max, UINT32_MAX, Number.MAX_SAFE_INTEGER].find((max) => value <= max) ?? 0;
    const Type =
      this.#max === UINT16_MAX
        ? Uint16Array
        : this.#max === UINT32_MAX
          ? Uint32Array
          : Float64Array;
    const cells = new Type(isFull ? grown : length);
    cells.set(this.#cells.subarray(0, this.#length));
    this.#cells = cells;
  }
}
