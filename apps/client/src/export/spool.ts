/**
 * Holds lines in a temporary file that only this user can read. A line replaces an earlier one of the same key. Only keys are in
 * memory.
 */
import { closeSync, mkdtempSync, openSync, readSync, rmSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { FileError, UsageError } from "../cli/errors.js";

/** About a gigabyte of memory. */
const KEYS_MAX = 5_000_000;
const BUFFER_BYTES = 1 << 20;

interface Place {
  readonly at: number;
  readonly bytes: number;
}

export class Spool {
  readonly #dir: string;
  readonly #file: number;
  readonly #places = new Map<string, Place>();
  #buffered: Buffer[] = [];
  #bufferedBytes = 0;
  #end = 0;

  /** @throws FileError if the folder for temporary files cannot be written */
  constructor() {
    try {
      this.#dir = mkdtempSync(join(tmpdir(), "vc-export-"));
      this.#file = openSync(join(this.#dir, "keys"), "wx+", 0o600);
    } catch (error) {
      throw cannotWrite(error);
    }
    // The open file stays usable, and nothing is left if this process is killed. Windows keeps the file until it is closed.
    if (process.platform !== "win32") this.#remove();
  }

  get size(): number {
    return this.#places.size;
  }

  set(key: string, line: string): void {
    const bytes = Buffer.from(line);
    if (this.#places.size >= KEYS_MAX && !this.#places.has(key)) {
      const message = `There are more than ${KEYS_MAX.toLocaleString("en-US")} keys.`;
      throw new UsageError(message, "Export the keys of one prefix at a time.");
    }
    this.#places.set(key, { at: this.#end, bytes: bytes.length });
    this.#end += bytes.length;
    this.#buffered.push(bytes);
    this.#bufferedBytes += bytes.length;
    if (this.#bufferedBytes >= BUFFER_BYTES) this.#flush();
  }

  delete(key: string): void {
    this.#places.delete(key);
  }

  /** The header, and then all lines in the order of their keys. */
  *lines(header: string): Generator<string, void> {
    yield header;
    this.#flush();
    for (const key of [...this.#places.keys()].sort()) {
      const { at, bytes } = this.#places.get(key) as Place;
      const line = Buffer.allocUnsafe(bytes);
      for (let read = 0; read < bytes;) {
        read += readSync(this.#file, line, read, bytes - read, at + read);
      }
      yield line.toString();
    }
  }

  close(): void {
    closeSync(this.#file);
    this.#remove();
  }

  #flush(): void {
    const all = Buffer.concat(this.#buffered);
    this.#buffered = [];
    this.#bufferedBytes = 0;
    try {
      for (let written = 0; written < all.length;) written += writeSync(this.#file, all, written);
    } catch (error) {
      throw cannotWrite(error);
    }
  }

  #remove(): void {
    rmSync(this.#dir, { recursive: true, force: true });
  }
}

function cannotWrite(cause: unknown): FileError {
  const message = `Cannot write a temporary file in ${tmpdir()}: ${(cause as Error).message}`;
  const hint = "Set TMPDIR to a folder with enough space for all values.";
  return new FileError(message, hint, { cause });
}
