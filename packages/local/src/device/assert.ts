/** For what only a bug can break. It is on in production, and stops a step before it is stored. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new Error(`A bug in @vclock/local: ${message}`);
}
