import type { Executions } from "./executions.js";
import type { FormatReader } from "./format-reader.js";

const OWN_GROUPS = new Set(["host", "clock", "event"]);

/**
 * Reads a log with a regular expression, which may span lines: collects the lines of an execution,
 * and searches them when it ends, as ShiViz does.
 */
export class PatternReader implements FormatReader {
  readonly #executions: Executions;
  readonly #pattern: RegExp;
  #lines: string[] = [];
  /** The number of the first of them. */
  #first = 1;

  /** @param pattern with the flags g and m. */
  constructor(executions: Executions, pattern: RegExp) {
    this.#executions = executions;
    this.#pattern = pattern;
  }

  line(line: string, number: number): void {
    if (this.#lines.length === 0) this.#first = number;
    this.#lines.push(line);
  }

  end(): void {
    const text = this.#lines.join("\n");
    this.#lines = [];
    let number = this.#first;
    let at = 0;
    for (const match of text.matchAll(this.#pattern)) {
      number = this.#skip(text.slice(at, match.index), number);
      const [found] = match;
      if (found !== "") this.#take(match.groups ?? {}, number);
      number += found.split("\n").length - 1;
      at = match.index + found.length;
    }
    this.#skip(text.slice(at), number);
  }

  #take(groups: Readonly<Record<string, string | undefined>>, number: number): void {
    const { host = "", clock = "", event = "" } = groups;
    if (!this.#executions.clocks.read(clock, number)) return;
    const fields = Object.entries(groups).flatMap(([name, value]) =>
      value === undefined || OWN_GROUPS.has(name) ? [] : [name, value],
    );
    this.#executions.commit(host, event, fields, number);
  }

  /** Reports text between two events. Returns the number of the line in which it ends. */
  #skip(text: string, first: number): number {
    const lines = text.split("\n");
    for (const [i, line] of lines.entries()) this.#executions.report.skip(first + i, line);
    return first + lines.length - 1;
  }
}
