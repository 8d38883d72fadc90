/**
 * The text format of Plume and PolySI: `r(key,value,session,transaction)` and `w(…)`, one operation
 * a line.
 *
 * Keys start at 0, so a write of 0 is part of the initial transaction. Transaction −1 is an aborted
 * one. The transactions of a session are in the order of their first operations.
 *
 * @see Liu, Gu, Wei and Basin 2024, Plume; Huang et al. 2023, PolySI
 */
import { getOrAdd } from "../../collections.js";
import { TransactionSyntaxError } from "../errors.js";
import type { TransactionHistory, TransactionOperation } from "../history.js";
import { HistoryBuilder, linesOf, match, operationOn, wholeNumber } from "./builder.js";

const OPERATION = /^([rw])\(([^,()]+),\s*([+-]?\d{1,40})\s*,([^,()]+),([^,()]+)\)$/;

export function isPlumeLine(line: string): boolean {
  return match(OPERATION, line) !== null;
}

/** @throws TransactionSyntaxError */
export function readPlume(text: string): TransactionHistory {
  const builder = new HistoryBuilder();
  const transactions = new Map<string, TransactionOperation[]>();
  for (const { line, text: content } of linesOf(text)) {
    const parts = match(OPERATION, content);
    if (parts === null)
      throw new TransactionSyntaxError(line, "neither r(key,value,session,transaction) nor w(…)");
    const [, kind, key = "", digits = "", session = "", transaction = ""] = parts.map((part) =>
      part.trim(),
    );
    const value = wholeNumber(digits);
    if (kind === "w" && value === 0) continue;
    const isAborted = transaction === "-1";
    // It is not known which aborted operations belong together.
    const name = isAborted ? `-1,${line}` : `${transaction},${session}`;
    const operations = getOrAdd(transactions, name, () => {
      const added: TransactionOperation[] = [];
      builder.add(session, isAborted ? "failed" : "ok", added, line);
      return added;
    });
    operations.push(operationOn(kind === "r" ? "read" : "write", key, value, line));
  }
  return builder.build(0);
}
