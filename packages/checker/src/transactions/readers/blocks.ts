/**
 * The test format of AWDIT: `r key value` and `w key value`, one operation a line. Lines of `-`
 * separate transactions, lines of `=` sessions. Keys have no value at the start.
 *
 * @see Møldrup and Pavlogiannis 2025, AWDIT: An Optimal Weak Database Isolation Tester
 */
import { TransactionSyntaxError } from "../errors.js";
import type { TransactionHistory, TransactionOperation } from "../history.js";
import { HistoryBuilder, linesOf, match, operationOn, wholeNumber } from "./builder.js";

const OPERATION = /^([rw])\s+(\S+)\s+([+-]?\d{1,40}|nil|null)$/;

export function isBlockLine(line: string): boolean {
  return match(OPERATION, line) !== null;
}

/** @throws TransactionSyntaxError */
export function readBlocks(text: string): TransactionHistory {
  const builder = new HistoryBuilder();
  let session = 1;
  let operations: TransactionOperation[] = [];
  const end = (): void => {
    const [first] = operations;
    if (first !== undefined) builder.add(String(session), "ok", operations, first.line);
    operations = [];
  };
  for (const { line, text: content } of linesOf(text)) {
    if (/^(?:-+|=+)$/.test(content)) {
      end();
      if (content.startsWith("=")) session += 1;
      continue;
    }
    const parts = match(OPERATION, content);
    if (parts === null)
      throw new TransactionSyntaxError(line, "neither `r key value`, `w key value`, ---, nor ===");
    const [, kind, key = "", digits = ""] = parts;
    const value = digits.startsWith("n") ? null : wholeNumber(digits);
    operations.push(operationOn(kind === "r" ? "read" : "write", key, value, line));
  }
  end();
  return builder.build(undefined);
}
