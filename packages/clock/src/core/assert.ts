/**
 * A bug in this package. Not a `ClockError`, so that code which rejects bad input does not hide it.
 * Please report it.
 */
export class AssertionError extends Error {
  override readonly name = "AssertionError";
}

/**
 * Throws `AssertionError` unless the condition holds, in production too. The message is built only
 * on failure.
 */
export function assert(condition: boolean, message: () => string): asserts condition {
  if (!condition) throw new AssertionError(`@vclock/clock: ${message()}`);
}
