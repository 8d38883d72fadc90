/**
 * Runs work that Ctrl-C can interrupt. A regular expression that backtracks endlessly blocks Node,
 * which then does not handle signals.
 */
import { createContext, Script } from "node:vm";

const script = new Script("work()");

/**
 * @throws what `work` throws; after Ctrl-C, an error with the code
 *   `ERR_SCRIPT_EXECUTION_INTERRUPTED`
 */
export function interruptible<T>(work: () => T): T {
  return script.runInContext(createContext({ work }), { breakOnSigint: true }) as T;
}

/**
 * Whether an error is due to Ctrl-C. It comes from another context, so it is not an instance of
 * this `Error`.
 */
export function isInterrupt(error: unknown): boolean {
  return (error as { code?: unknown } | null)?.code === "ERR_SCRIPT_EXECUTION_INTERRUPTED";
}
