/**
 * Transactions as JSON lines, one transaction a line, in session order:
 *
 *     {"initial": 0}
 *     {"session": "a", "transaction": [["r", "x", 0], ["w", "y", 2]]}
 *     {"session": "b", "transaction": [{"operation": "write", "key": "x", "value": 3}], "outcome": "unknown"}
 *     {"session": "c", "operation": "read", "key": "x", "value": null}
 *
 * The first line can be a header with the initial value of all keys. A read of `null` saw the
 * initial value; a read without a value says nothing. A fourth part of the short form, or
 * `version`, distinguishes writes of equal values.
 */
import type { HistoryValue, Outcome } from "../../history/history.js";
import { TransactionSyntaxError } from "../errors.js";
import type { TransactionHistory, TransactionOperation } from "../history.js";
import { checkedValue, HistoryBuilder, isObject, keyText, linesOf, parseJson } from "./builder.js";

/** One line of a file, parsed. */
export interface JsonLine {
  /** Counted from 1. */
  readonly line: number;
  readonly value: unknown;
}

/** @throws TransactionSyntaxError */
export function parseTransactions(lines: readonly JsonLine[]): TransactionHistory {
  const builder = new HistoryBuilder();
  let initial: HistoryValue | undefined;
  for (const [index, { line, value }] of lines.entries()) {
    if (!isObject(value)) throw new TransactionSyntaxError(line, "not an object");
    if (index === 0 && !("session" in value)) {
      if ("initial" in value) initial = checkedValue(value["initial"], line);
      continue;
    }
    const { session, transaction, outcome } = value;
    if (typeof session !== "string" && typeof session !== "number")
      throw new TransactionSyntaxError(line, "no session: a string or a number");
    const operations =
      "transaction" in value ? operationsOf(transaction, line) : [operationOf(value, line)];
    builder.add(String(session), outcomeOf(outcome, line), operations, line);
  }
  return builder.build(initial);
}

/** @throws TransactionSyntaxError */
export function readJsonLines(text: string): TransactionHistory {
  return parseTransactions(
    linesOf(text).map(({ line, text: content }) => ({ line, value: parseJson(content, line) })),
  );
}

function operationsOf(transaction: unknown, line: number): readonly TransactionOperation[] {
  if (!Array.isArray(transaction))
    throw new TransactionSyntaxError(line, "transaction: not a list");
  return transaction.map((each: unknown) => {
    if (isObject(each)) return operationOf(each, line);
    if (!Array.isArray(each))
      throw new TransactionSyntaxError(line, "an operation is neither a list nor an object");
    const [operation, key, value, version] = each as readonly unknown[];
    return operationOf({ operation, key, value, version }, line);
  });
}

const KINDS = new Map<unknown, "read" | "write">([
  ["read", "read"],
  ["r", "read"],
  ["write", "write"],
  ["w", "write"],
]);

function operationOf(
  fields: Readonly<Record<string, unknown>>,
  line: number,
): TransactionOperation {
  const fail = (detail: string): TransactionSyntaxError => new TransactionSyntaxError(line, detail);
  const operation = KINDS.get(fields["operation"]);
  if (operation === undefined)
    throw fail(
      `operation: ${JSON.stringify(checkedValue(fields["operation"], line))} is neither read nor write`,
    );
  const value = fields["value"] === undefined ? undefined : checkedValue(fields["value"], line);
  const version = fields["version"] ?? undefined;
  if (version !== undefined && typeof version !== "string" && typeof version !== "number")
    throw fail("version: neither a string nor a number");
  if (operation === "write" && value === undefined && version === undefined)
    throw fail("a write without a value");
  return { operation, key: keyText(fields["key"], line), value, version, line };
}

function outcomeOf(outcome: unknown, line: number): Outcome {
  if (outcome === undefined) return "ok";
  if (outcome === "ok" || outcome === "failed" || outcome === "unknown") return outcome;
  throw new TransactionSyntaxError(
    line,
    `outcome: ${JSON.stringify(checkedValue(outcome, line))} is not ok, failed or unknown`,
  );
}
