import { quote } from "../characters/escape.js";
import { ExecutionBuilder } from "../execution-builder.js";
import { ClockReader } from "./clock-reader.js";
import { ReadReport } from "./report.js";

/**
 * GoVector labels an execution with the time at which the process started, which differs between
 * the files of the processes.
 */
const START_TIME = /^Execution #\D/;

type Open = { readonly builder: ExecutionBuilder; readonly clocks: ClockReader };

/** The executions of a log that is being read. Events are added to the current one. */
export class Executions {
  readonly report: ReadReport = new ReadReport();
  readonly builders: ExecutionBuilder[] = [];
  readonly #byLabel = new Map<string, Open>();
  /** The labels of this file. */
  readonly #begun = new Set<string>();
  /**
   * Labels that are start times: the first one of each file stands for the same execution, and so
   * on.
   */
  readonly #startTimes: string[] = [];
  #startTimesInFile = 0;
  #current = this.#open("");

  /** Continues the execution with this label, or begins it. */
  choose(label: string): void {
    if (this.#current.builder.label === label) return;
    this.#current = this.#byLabel.get(label) ?? this.#open(label);
  }

  #open(label: string): Open {
    const builder = new ExecutionBuilder(label);
    const open = { builder, clocks: new ClockReader(builder.table, this.report) };
    this.#byLabel.set(label, open);
    this.builders.push(builder);
    return open;
  }

  /** Begins another file of the same log. */
  nextFile(): void {
    this.#begun.clear();
    this.#startTimesInFile = 0;
    this.choose("");
  }

  /** Begins an execution after a delimiter. A label that the file has already gets a number. */
  begin(label: string, line: number): void {
    let unique = label;
    for (let number = 2; this.#begun.has(unique) && unique !== ""; number++) {
      unique = `${label} (${number})`;
    }
    if (unique !== label) {
      this.report.problem(
        "label-repeats",
        line,
        `Another execution is called ${quote(label)}. This one is named ${quote(unique)}.`,
      );
    }
    this.#begun.add(unique);
    const isStartTime = START_TIME.test(label);
    this.choose(isStartTime ? (this.#startTimes[this.#startTimesInFile++] ??= unique) : unique);
  }

  /** Reads the clock of the next event of the current execution. */
  get clocks(): ClockReader {
    return this.#current.clocks;
  }

  /** Adds an event with the clock that was read last. */
  commit(host: string, text: string, fields: readonly string[], line: number): void {
    const { table } = this.#current.builder;
    if (host === "") {
      table.discard();
      this.report.problem("host-empty", line, `The host of ${quote(text)} has no name.`);
      return;
    }
    const repeated = table.commit(table.hosts.intern(host), text, fields, line);
    if (repeated >= 0) {
      this.report.problem(
        "clock-repeats",
        line,
        `The clock has two entries for ${quote(table.hosts.name(repeated))}. The last one is used.`,
      );
    }
    this.report.endPiece();
  }
}
