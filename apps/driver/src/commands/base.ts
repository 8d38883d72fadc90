import { type Command, Errors, Flags } from "@oclif/core";
import { CheckedCommand, usageProblem } from "@vclock/toolkit/command-line";
import { UsageError } from "../errors.js";
import { writeReport } from "../files.js";
import { driver } from "../report/call.js";
import { StatusLine } from "../report/status-line.js";
import { type Paint, painter } from "../report/words.js";
import { ExitCode, reportError } from "./report-error.js";

/** What the flags below ask for. */
export interface ReportFlags {
  readonly json: boolean;
  readonly junit?: string | undefined;
  readonly quiet: boolean;
}

export const reportFlags = {
  json: Flags.boolean({ summary: "Print one JSON document instead of the report." }),
  junit: Flags.string({ summary: "Also write a JUnit report to this file.", helpValue: "FILE" }),
  quiet: Flags.boolean({ char: "q", summary: "Print no progress, and report only failures." }),
};

/** Examples in oclif's form, from pairs of a purpose and the words after `vc-driver`. */
export function examples(pairs: Readonly<Record<string, string>>): Command.Example[] {
  return Object.entries(pairs).map(([description, words]) => ({
    description,
    command: `<%= config.bin %> ${words}`,
  }));
}

/** One result in all forms. Only those that the flags ask for are made. */
export interface Report {
  readonly hasFailed: boolean;
  /** Whether `--quiet` prints the text even if nothing has failed. */
  readonly isAlwaysShown?: boolean;
  readonly json: () => string;
  readonly junit?: () => string;
  /** `undefined` when everything is printed already. */
  readonly text: (paint: Paint) => string | undefined;
}

export abstract class DriverCommand extends CheckedCommand {
  protected readonly paint: Paint = painter(
    process.stdout.isTTY && (process.env["NO_COLOR"] ?? "") === "",
  );

  /** The progress on standard error. It shows nothing with `--quiet`. */
  protected status({ quiet }: Pick<ReportFlags, "quiet">): StatusLine {
    return new StatusLine(quiet ? { terminal: false, columns: 0, write: () => {} } : undefined);
  }

  /** Prints and writes a report as the flags ask for, and sets the exit code. */
  protected report({ json, junit, quiet }: ReportFlags, report: Report): void {
    if (junit !== undefined && report.junit !== undefined) {
      writeReport("junit", junit, report.junit());
    }
    const isShown = !quiet || report.hasFailed || report.isAlwaysShown === true;
    const text = json ? report.json() : isShown ? report.text(this.paint) : undefined;
    if (text !== undefined) this.log(text);
    process.exitCode = report.hasFailed ? ExitCode.failed : ExitCode.passed;
  }

  protected override async catch(error: Error): Promise<void> {
    if (error instanceof Errors.ExitError) throw error;
    const problem = usageProblem(error);
    const { message, hint = `To see how to use it: ${driver()} ${this.id} --help` } = problem ?? {};
    reportError(problem ? new UsageError(`${message}\n${hint}`) : error, this.wantsJson);
  }
}
