/**
 * Histories of dbcop, as JSON and as text.
 *
 * JSON: `{"data": [session, …]}` or the sessions alone. A session is a list of transactions
 * `{"events": [event, …], "committed": true}`. An event is
 * `{"Write": {"variable": 0, "version": 1}}`, `["w", 0, 1]`, or, in the version of 2019,
 * `{"write": true, "variable": 0, "value": 1, "success": true}` in transactions with `success`.
 *
 * Text: `[x:=1 y==2] [z==?]!` are transactions of a session, with `!` after an aborted one. `---`
 * separates sessions, `//` begins a comment.
 *
 * A read of version 0 saw the initial value, unless some transaction writes version 0 of that
 * variable.
 *
 * @see Biswas and Enea 2019, On the Complexity of Checking Transactional Consistency, §7
 */
import { TransactionSyntaxError } from "../errors.js";
import type { HistoryTransaction, TransactionHistory, TransactionOperation } from "../history.js";
import {
  checkedValue,
  HistoryBuilder,
  isObject,
  keyText,
  linesOf,
  operationOn,
  parseJson,
  wholeNumber,
} from "./builder.js";
import { linesWithin } from "../../history/scan.js";

/** @throws TransactionSyntaxError */
export function readDbcop(text: string): TransactionHistory {
  const parsed = parseJson(text, 1);
  const data = isObject(parsed) ? parsed["data"] : parsed;
  if (!Array.isArray(data)) throw new TransactionSyntaxError(1, "data: not a list of sessions");
  const builder = new HistoryBuilder();
  const lines = linesWithin(text, isObject(parsed) ? "{[[" : "[[").values();
  for (const [index, session] of (data as readonly unknown[]).entries()) {
    const name = String(index + 1);
    if (!Array.isArray(session))
      throw new TransactionSyntaxError(1, `session ${name}: not a list of transactions`);
    for (const transaction of session as readonly unknown[]) {
      const line = lines.next().value ?? 0;
      if (!isObject(transaction) || !Array.isArray(transaction["events"])) {
        throw new TransactionSyntaxError(line, `session ${name}: a transaction without events`);
      }
      const isCommitted = (transaction["committed"] ?? transaction["success"] ?? true) === true;
      addEvents(builder, name, isCommitted, transaction["events"], line);
    }
  }
  return withInitialReads(builder.build(undefined));
}

/** Failed events are separate from the rest of their transaction: no read may see their writes. */
function addEvents(
  builder: HistoryBuilder,
  session: string,
  isCommitted: boolean,
  events: readonly unknown[],
  line: number,
): void {
  const done: TransactionOperation[] = [];
  const failed: TransactionOperation[] = [];
  for (const event of events) {
    const { isWrite, key, value, isDone } = partsOf(event, line);
    if (isWrite && (value === undefined || value === null))
      throw new TransactionSyntaxError(line, "a write without a version");
    const checked = checkedValue(value ?? null, line);
    const operation = operationOn(isWrite ? "write" : "read", keyText(key, line), checked, line);
    if (isDone) done.push(operation);
    else if (isWrite) failed.push(operation);
  }
  if (failed.length > 0) builder.add(session, "failed", failed, line);
  if (done.length > 0) builder.add(session, isCommitted ? "ok" : "failed", done, line);
}

interface Parts {
  readonly isWrite: boolean;
  readonly key: unknown;
  readonly value: unknown;
  readonly isDone: boolean;
}

function partsOf(event: unknown, line: number): Parts {
  if (Array.isArray(event) && (event[0] === "r" || event[0] === "w"))
    return { isWrite: event[0] === "w", key: event[1], value: event[2], isDone: true };
  if (isObject(event)) {
    const tagged = event["Write"] ?? event["Read"];
    if (isObject(tagged)) {
      const { variable: key, version: value } = tagged;
      return { isWrite: "Write" in event, key, value, isDone: true };
    }
    const { write: isWrite, variable: key, value, success = true } = event;
    if (typeof isWrite === "boolean") return { isWrite, key, value, isDone: success === true };
  }
  throw new TransactionSyntaxError(
    line,
    `not an event: ${JSON.stringify(checkedValue(event, line)).slice(0, 80)}`,
  );
}

const TOKEN = /\s*(?:(\[)|(\]!?)|(\w+)(?::=(\d{1,40})|==(\d{1,40}|\?))(?=[\s\]]|$))/y;

/** @throws TransactionSyntaxError */
export function readDbcopText(text: string): TransactionHistory {
  const builder = new HistoryBuilder();
  let session = 1;
  for (const { line, text: content } of linesOf(text)) {
    if (content.startsWith("//")) continue;
    if (/^-+$/.test(content)) session += 1;
    else
      for (const { outcome, operations } of lineOf(content, line))
        builder.add(String(session), outcome, operations, line);
  }
  return withInitialReads(builder.build(undefined));
}

function lineOf(text: string, line: number): readonly HistoryTransaction[] {
  const transactions: HistoryTransaction[] = [];
  let open: TransactionOperation[] | undefined;
  TOKEN.lastIndex = 0;
  while (TOKEN.lastIndex < text.length) {
    const at = TOKEN.lastIndex;
    const parts = TOKEN.exec(text);
    const [, begin, end, key = "", written, read] = parts ?? [];
    if (parts === null || (begin === undefined) === (open === undefined)) {
      throw new TransactionSyntaxError(
        line,
        `column ${at + 1}: not [variable:=version variable==version …]`,
      );
    }
    if (begin !== undefined) {
      open = [];
    } else if (end !== undefined) {
      transactions.push({ outcome: end === "]" ? "ok" : "failed", operations: open ?? [], line });
      open = undefined;
    } else {
      const digits = written ?? read ?? "?";
      const value = digits === "?" ? null : wholeNumber(digits);
      open?.push(operationOn(written === undefined ? "read" : "write", key, value, line));
    }
  }
  if (open !== undefined) throw new TransactionSyntaxError(line, "a transaction without its ]");
  return transactions;
}

/** Reads of version 0 saw the initial value if no transaction writes it. */
function withInitialReads(history: TransactionHistory): TransactionHistory {
  const zeros = new Set<string>();
  const all = history.sessions.flatMap(({ transactions }) => transactions);
  for (const { operations } of all) {
    for (const { operation, key, value } of operations)
      if (operation === "write" && value === 0) zeros.add(key);
  }
  const resolve = (each: TransactionOperation): TransactionOperation =>
    each.operation === "read" && each.value === 0 && !zeros.has(each.key)
      ? { ...each, value: null }
      : each;
  return {
    ...history,
    sessions: history.sessions.map(({ name, transactions }) => ({
      name,
      transactions: transactions.map((each) => ({
        ...each,
        operations: each.operations.map(resolve),
      })),
    })),
  };
}
