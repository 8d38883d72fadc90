/** The base of everything that this package throws on purpose. */
export abstract class DriverError extends Error {
  abstract readonly code: string;
  override get name(): string {
    return this.constructor.name;
  }
}

/** One mistake in a scenario file. */
export interface Problem {
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
  readonly column: number;
  /** What was expected there, and what the file has instead. */
  readonly message: string;
}

/** Scenario files with mistakes. The message has one line for each: `file:line:column: message`. */
export class ScenarioSyntaxError extends DriverError {
  readonly code = "VC_DRIVER_SCENARIO";
  constructor(readonly problems: readonly Problem[]) {
    super(problems.map((p) => `${p.file}:${p.line}:${p.column}: ${p.message}`).join("\n"));
  }
}

/** Flags or arguments that cannot be used. */
export class UsageError extends DriverError {
  readonly code = "VC_DRIVER_USAGE";
}

/** Nothing was recorded, because no server answered at the given addresses. */
export class ServersUnreachedError extends DriverError {
  readonly code = "VC_DRIVER_UNREACHED";
}

/** A server process could not be started, or ended unexpectedly. */
export class ServerProcessError extends DriverError {
  readonly code = "VC_DRIVER_SERVER";
}

/**
 * A step that is impossible in the servers' current state, such as resuming a server that is not
 * paused.
 */
export class StepError extends DriverError {
  readonly code = "VC_DRIVER_STEP";
}

/** An answer differs from what the step's `expect` says. */
export class ExpectationError extends DriverError {
  readonly code = "VC_DRIVER_EXPECTATION";
  constructor(
    readonly expected: string,
    readonly got: string,
  ) {
    super(`expected ${expected}; got ${got}`);
  }
}

/** A condition did not become true before its deadline. */
export class DeadlineError extends DriverError {
  readonly code = "VC_DRIVER_DEADLINE";
  constructor(
    readonly expected: string,
    readonly got: string,
    readonly withinMs: number,
  ) {
    super(`expected ${expected} within ${withinMs} ms; got ${got}`);
  }
}

/** A thread that runs simulated clusters ended early, for example because memory ran out. */
export class SimulationThreadError extends DriverError {
  readonly code = "VC_DRIVER_THREAD";
}

/** One mistake in a history or a schedule. */
export interface InputProblem {
  readonly file: string;
  /** Counted from 1; 0 for the file as a whole. */
  readonly line: number;
  readonly message: string;
}

/**
 * Histories or schedules that cannot be read. The message has one line for each mistake:
 * `file:line: message`.
 */
export class InputSyntaxError extends DriverError {
  readonly code = "VC_DRIVER_INPUT";
  constructor(
    readonly problems: readonly InputProblem[],
    options?: ErrorOptions,
  ) {
    super(problems.map(formatProblem).join("\n"), options);
  }
}

function formatProblem({ file, line, message }: InputProblem): string {
  return `${file}:${line === 0 ? "" : `${line}:`} ${message}`;
}

/** Ctrl-C, or the caller's signal. */
export class InterruptedError extends DriverError {
  readonly code = "VC_DRIVER_INTERRUPTED";
}

/** The message of anything that was thrown. */
export function reason(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/**
 * Runs `act` on something that the user has named, such as a file.
 * @throws UsageError `what: reason` if it fails
 */
export function orUsageError<T>(what: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    throw new UsageError(`${what}: ${reason(error)}`, { cause: error });
  }
}
