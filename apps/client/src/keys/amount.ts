/** The number that `vc add` takes. */
import { UsageError } from "../cli/errors.js";

/** @throws UsageError unless it is a whole number that counters can hold */
export function amountOf(text = "1"): number {
  if (!/^[+-]?\d+$/.test(text)) {
    throw new UsageError(`AMOUNT must be a whole number, not ${JSON.stringify(text)}`);
  }
  const amount = Number(text);
  if (Number.isSafeInteger(amount)) return amount;
  throw new UsageError(
    `AMOUNT must be between -${Number.MAX_SAFE_INTEGER} and ${Number.MAX_SAFE_INTEGER}, not ${text}`,
  );
}

/** Puts a negative number last, after a double dash: otherwise it would be taken for a flag. */
export function flagsFirst(argv: readonly string[]): string[] {
  const at = argv.findIndex((word) => /^-\d+$/.test(word));
  if (at === -1 || argv.includes("--")) return [...argv];
  return [...argv.toSpliced(at, 1), "--", argv[at] as string];
}
