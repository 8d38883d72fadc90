import { type BigIntStats, fstatSync, statSync } from "node:fs";

/**
 * The status of a path or file descriptor that may be a pipe or a socket.
 *
 * After a plain `statSync` of one, Node 20 stops resolving symbolic links in imports, and so cannot
 * find the dependencies of a package that pnpm installed. Its `realpathSync` reads the file type
 * that the last call left in a shared buffer. With `bigint`, the result goes to another buffer.
 */
export function statAny(file: string | number): BigIntStats {
  const options = { bigint: true } as const;
  return typeof file === "number" ? fstatSync(file, options) : statSync(file, options);
}
