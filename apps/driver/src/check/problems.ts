import { AmbiguousHistoryError, HistorySyntaxError, SimulationError } from "@vclock/simulation";
import { type InputProblem, InputSyntaxError } from "../errors.js";

/** Adds the file's name to an error about its content. Returns other errors as they are. */
export function inputError(file: string, error: unknown): unknown {
  if (!(error instanceof SimulationError)) return error;
  return new InputSyntaxError(problemsOf(file, error), { cause: error });
}

function problemsOf(file: string, error: SimulationError): readonly InputProblem[] {
  if (error instanceof HistorySyntaxError) {
    return error.problems.map(({ line, field, expected }) => ({
      file,
      line,
      message: field === undefined ? expected : `${field}: ${expected}`,
    }));
  }
  return [{ file, line: lineOf(error), message: error.message.replace(/^line \d+: /, "") }];
}

function lineOf(error: SimulationError): number {
  if (error instanceof AmbiguousHistoryError) return error.lines[0];
  return "line" in error && typeof error.line === "number" ? error.line : 0;
}
