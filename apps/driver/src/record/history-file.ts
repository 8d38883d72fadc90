import { closeSync, openSync, rmSync, writeSync } from "node:fs";
import {
  formatHeader,
  formatOperation,
  type History,
  type HistoryOperation,
} from "@vclock/checker";
import { statAny } from "@vclock/toolkit/stat";
import { orUsageError } from "../errors.js";

const BUFFER_CHARACTERS_MAX = 65_536;

/** Writes a history to a file, one operation per line. */
export class HistoryFile {
  readonly path: string;
  readonly #file: number;
  #buffer: string;
  #open = true;

  /** @throws UsageError when the file cannot be written */
  constructor(path: string, header: Omit<History, "operations">) {
    this.path = path;
    this.#file = orUsageError(`--out: cannot write ${path}`, () => openSync(path, "w"));
    this.#buffer = `${formatHeader(header)}\n`;
  }

  append(operation: HistoryOperation): void {
    if (!this.#open) return;
    this.#buffer += `${formatOperation(operation)}\n`;
    if (this.#buffer.length >= BUFFER_CHARACTERS_MAX) this.#flush();
  }

  /** Ignores later operations, because the history is then checked. */
  close(): void {
    if (!this.#open) return;
    this.#flush();
    this.#open = false;
    closeSync(this.#file);
  }

  /** Removes the file, unless it is something else, such as a pipe. */
  discard(): void {
    this.close();
    if (statAny(this.path).isFile()) rmSync(this.path);
  }

  #flush(): void {
    writeSync(this.#file, this.#buffer);
    this.#buffer = "";
  }
}
