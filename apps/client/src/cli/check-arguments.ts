/**
 * Rejects arguments that are not valid UTF-8. Node replaces their invalid bytes, so different keys would become the same one.
 */
import { isUtf8 } from "node:buffer";
import { readFileSync } from "node:fs";

import { UsageError } from "./errors.js";

/** Only Linux shows the bytes of the arguments. Elsewhere, all are accepted. @throws UsageError */
export function checkArguments(argv: readonly string[]): void {
  // What Node puts in place of invalid bytes. It may also be what the user typed.
  if (!argv.some((word) => word.includes("\uFFFD"))) return;
  let line: Buffer;
  try {
    line = readFileSync("/proc/self/cmdline");
  } catch {
    return;
  }
  if (isUtf8(line)) return;
  throw new UsageError(
    "The arguments are not valid UTF-8.",
    "Keys are UTF-8 text. To write a value of any bytes, use standard input:  vc update KEY - < FILE",
  );
}
