/** The least that it takes to make entries durable: one synced write at a time. Entries that arrive meanwhile share the next one. */
import { write } from "node:fs";
import { RingFile } from "./ring-file.js";

/** Calls back once the entries are on the disk. */
export type Write<Entry> = (entries: readonly Entry[], done: () => void) => void;

export class Groups<Entry> {
  readonly #write: Write<Entry>;
  readonly #written: (entries: readonly Entry[]) => void;
  #entries: Entry[] = [];
  #isBusy = false;

  /** @param written takes the entries of each write once they are on the disk */
  constructor(writeGroup: Write<Entry>, written: (entries: readonly Entry[]) => void) {
    this.#write = writeGroup;
    this.#written = written;
  }

  add(entry: Entry): void {
    this.#entries.push(entry);
    if (this.#isBusy) return;
    this.#isBusy = true;
    setImmediate(this.#writeNext);
  }

  /** Runs at the end of a turn of the event loop, so that it has all that has arrived. */
  readonly #writeNext = (): void => {
    const entries = this.#entries;
    this.#isBusy = entries.length > 0;
    if (!this.#isBusy) return;
    this.#entries = [];
    this.#write(entries, () => {
      this.#written(entries);
      setImmediate(this.#writeNext);
    });
  };
}

export function toFile(path: string): Write<{ readonly bytes: Uint8Array }> {
  const file = new RingFile(path);
  return (entries, done) => {
    const all = Buffer.concat(entries.map(({ bytes }) => bytes));
    write(file.descriptor, all, 0, all.length, file.place(all.length), (error) => {
      if (error !== null) throw error;
      done();
    });
  };
}
