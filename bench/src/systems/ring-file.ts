/** A file whose writes are synced. It is written over and over in the same room: nothing is ever read. */
import { constants, openSync, writeFileSync } from "node:fs";

export const RING_BYTES: number = 2 ** 24;

export class RingFile {
  readonly descriptor: number;
  #end = 0;

  constructor(path: string) {
    writeFileSync(path, Buffer.alloc(RING_BYTES));
    this.descriptor = openSync(path, constants.O_RDWR | constants.O_DSYNC);
  }

  /** Returns where the next write begins. */
  place(length: number): number {
    const start = this.#end + length > RING_BYTES ? 0 : this.#end;
    this.#end = start + length;
    return start;
  }
}
