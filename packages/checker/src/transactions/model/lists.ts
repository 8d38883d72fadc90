/**
 * Lists of integers in one array: those of `i` are from `start[i]` up to, not including,
 * `start[i + 1]`.
 */
export class Packed {
  readonly start: Int32Array;
  readonly items: Int32Array;

  /** @param owners the owner of each item, below `size`. Items of one owner keep their order. */
  constructor(size: number, owners: ArrayLike<number>, items: ArrayLike<number>) {
    this.start = new Int32Array(size + 1);
    for (let pair = 0; pair < owners.length; pair += 1) {
      const next = (owners[pair] as number) + 1;
      this.start[next] = (this.start[next] as number) + 1;
    }
    for (let owner = 0; owner < size; owner += 1) {
      this.start[owner + 1] = (this.start[owner + 1] as number) + (this.start[owner] as number);
    }
    this.items = new Int32Array(owners.length);
    const fill = this.start.slice(0, size);
    for (let pair = 0; pair < owners.length; pair += 1) {
      const owner = owners[pair] as number;
      this.items[fill[owner] as number] = items[pair] as number;
      fill[owner] = (fill[owner] as number) + 1;
    }
  }

  from(owner: number): number {
    return this.start[owner] as number;
  }

  to(owner: number): number {
    return this.start[owner + 1] as number;
  }
}
