/** The least that it takes to make entries durable: one synced write at a time. Entries that arrive meanwhile share the next one. */
import { constants, openSync, write, writeFileSync } from "node:fs";

const FILE_BYTES = 2 ** 24;

/** Writes over and over in the same room: nothing is ever read. */
export class GroupFile<Entry> {
  readonly #file: number;
  readonly #written: (entries: readonly Entry[]) => void;
  #entries: Entry[] = [];
  #parts: Uint8Array[] = [];
  #isBusy = false;
  #end = 0;

  /** @param written takes the entries of each write once they are on the disk */
  constructor(path: string, written: (entries: readonly Entry[]) => void) {
    writeFileSync(path, Buffer.alloc(FILE_BYTES));
    this.#file = openSync(path, constants.O_RDWR | constants.O_DSYNC);
    this.#written = written;
  }

  add(entry: Entry, bytes: Uint8Array): void {
    this.#entries.push(entry);
    this.#parts.push(bytes);
    if (this.#isBusy) return;
    this.#isBusy = true;
    setImmediate(this.#writeNext);
  }

  /** Runs at the end of a turn of the event loop, so that it has all that has arrived. */
  readonly #writeNext = (): void => {
    const entries = this.#entries;
    this.#isBusy = entries.length > 0;
    if (!this.#isBusy) return;
    const bytes = Buffer.concat(this.#parts);
    this.#entries = [];
    this.#parts = [];
    if (this.#end + bytes.length > FILE_BYTES) this.#end = 0;
    write(this.#file, bytes, 0, bytes.length, this.#end, (error) => {
      if (error !== null) throw error;
      this.#written(entries);
      setImmediate(this.#writeNext);
    });
    this.#end += bytes.length;
  };
}
