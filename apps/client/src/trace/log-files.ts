/**
 * The files of one log. Finds the file and line for a line of the whole log.
 */
import { escapeInLine, list } from "@vclock/toolkit/text";

/** `file` is set only if the log has several files. */
export interface Place {
  readonly file?: string;
  readonly line: number;
}

export class LogFiles {
  readonly #files: { readonly name: string; readonly first: number }[] = [];

  /** @param first the number of its first line in the whole log */
  add(name: string, first: number): void {
    this.#files.push({ name, first });
  }

  get name(): string {
    return list(this.#files.map(({ name }) => nameOf(name)));
  }

  place(line: number): Place {
    const file = this.#files.findLast(({ first }) => first <= line);
    if (file === undefined || this.#files.length === 1) return { line };
    return { file: nameOf(file.name), line: line - file.first + 1 };
  }

  /** `run.log:3`. */
  reference(line: number): string {
    const place = this.place(line);
    return `${place.file ?? this.name}:${place.line}`;
  }

  /** `line 3`, `lines 3–5` or `run.log, line 3` */
  words(line: number, lastLine: number = line): string {
    const from = this.place(line);
    const to = this.place(lastLine);
    const lines = line === lastLine ? `line ${from.line}` : `lines ${from.line}–${to.line}`;
    return from.file === undefined ? lines : `${from.file}, ${lines}`;
  }

  /** Replaces a line number of the whole log in a message of the checker. */
  inMessage(message: string): string {
    return message.replace(
      /(?<=, first in )line (\d+)(?=: expected \d+, found \d+\.)/,
      (_, line: string) => this.words(Number(line)),
    );
  }
}

export function nameOf(file: string): string {
  return file === "-" ? "standard input" : escapeInLine(file);
}
