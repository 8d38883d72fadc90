/** Operations and transactions as text. */
import type { HistoryTransaction, TransactionOperation } from "./history.js";

const TEXT_MAX = 160;
const VALUE_MAX = 40;

/** `write x=1`, `read x=1`. */
export function describeOperation({
  operation,
  key,
  value,
  version,
}: TransactionOperation): string {
  const shown = value === undefined ? "?" : (JSON.stringify(value) ?? "?");
  const text = `${operation} ${truncate(key, VALUE_MAX)}=${truncate(shown, VALUE_MAX)}`;
  return version === undefined ? text : `${text} (version ${version})`;
}

/** `session a: [write x=1, read y=2]`. */
export function describeTransaction(transaction: HistoryTransaction, session: string): string {
  const parts: string[] = [];
  let length = 0;
  for (const operation of transaction.operations) {
    const part = describeOperation(operation);
    length += part.length + 2;
    if (length > TEXT_MAX) {
      parts.push("…");
      break;
    }
    parts.push(part);
  }
  const body = transaction.operations.length === 1 ? parts.join("") : `[${parts.join(", ")}]`;
  return `session ${truncate(session, VALUE_MAX)}: ${body}`;
}

function truncate(text: string, max: number): string {
  return text.length <= max ? text : `${text.slice(0, max - 1)}…`;
}
