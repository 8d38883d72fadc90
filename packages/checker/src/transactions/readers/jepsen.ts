/**
 * Histories of Jepsen and Elle, as EDN or JSON: operations
 * `{:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:w :y 2]]}` and their completions of
 * type `:ok`, `:fail` or `:info`, one a line or all in a vector.
 *
 * The completion of a transaction has its operations. For a transaction that failed or has no known
 * outcome, the invocation has them, with unknown reads. Single operations are `:read` and `:write`
 * (also `:r`, `:w`, `:cas`) of a value, or of a key and a value if the test has independent keys.
 * Operations of the nemesis are left out.
 */
import type { Outcome } from "../../history/history.js";
import { TransactionSyntaxError, UnsupportedHistoryError } from "../errors.js";
import type { TransactionHistory, TransactionOperation } from "../history.js";
import {
  checkedValue,
  HistoryBuilder,
  isObject,
  keyText,
  linesOf,
  operationOn,
  parseJson,
} from "./builder.js";
import { EdnMap, parseEdn } from "./edn.js";
import { linesWithin } from "../../history/scan.js";

interface Event {
  readonly type: string;
  readonly process: number | string;
  readonly f: string;
  readonly value: unknown;
  readonly line: number;
}

/**
 * @throws TransactionSyntaxError, UnsupportedHistoryError for lists that are appended to, and other
 *   data
 */
export function readJepsenEdn(text: string): TransactionHistory {
  const values = parseEdn(text);
  const maps = values.flatMap((value) =>
    Array.isArray(value) ? (value as readonly unknown[]) : [value],
  );
  return fromEvents(
    maps.map((map) => {
      if (!(map instanceof EdnMap))
        throw new TransactionSyntaxError(1, "an operation is not a map");
      return eventOf((name) => map.get(`:${name}`) ?? map.get(name), map.line);
    }),
  );
}

/** @throws TransactionSyntaxError, UnsupportedHistoryError */
export function readJepsenJson(text: string): TransactionHistory {
  const isList = text.trimStart().startsWith("[");
  const list = isList ? parseJson(text, 1) : undefined;
  const lines = isList ? linesWithin(text, "[") : [];
  const operations = Array.isArray(list)
    ? (list as unknown[]).map((fields, index) => ({ fields, line: lines[index] ?? 0 }))
    : linesOf(text).map(({ line, text: content }) => ({ fields: parseJson(content, line), line }));
  return fromEvents(
    operations.map(({ fields, line }) => {
      if (!isObject(fields))
        throw new TransactionSyntaxError(line, "an operation is not an object");
      return eventOf((name) => fields[name] ?? fields[`:${name}`], line);
    }),
  );
}

function eventOf(get: (name: string) => unknown, line: number): Event {
  const type = plain(get("type"));
  const process = get("process");
  if (typeof process !== "number" && typeof process !== "string")
    throw new TransactionSyntaxError(line, "no process");
  if (typeof type !== "string" || !["invoke", "ok", "fail", "info"].includes(type)) {
    throw new TransactionSyntaxError(line, "type: not invoke, ok, fail or info");
  }
  const f = plain(get("f"));
  return { type, process, f: typeof f === "string" ? f : "txn", value: get("value"), line };
}

const outcomes = new Map<string, Outcome>([
  ["ok", "ok"],
  ["fail", "failed"],
  ["info", "unknown"],
]);

function fromEvents(events: readonly Event[]): TransactionHistory {
  const builder = new HistoryBuilder();
  const open = new Map<number | string, Event>();
  const end = (invocation: Event, completion: Event | undefined): void => {
    const outcome = outcomes.get(completion?.type ?? "info") ?? "unknown";
    const reported = outcome === "ok" && completion !== undefined ? completion : invocation;
    const operations = operationsOf(reported, outcome !== "ok");
    builder.add(String(plain(reported.process)), outcome, operations, reported.line);
  };
  for (const event of events) {
    if (typeof event.process === "string" && plain(event.process) === "nemesis") continue;
    const invocation = open.get(event.process);
    if (event.type === "invoke") {
      if (invocation !== undefined) end(invocation, undefined);
      open.set(event.process, event);
    } else {
      open.delete(event.process);
      end(invocation ?? event, event);
    }
  }
  for (const invocation of open.values()) end(invocation, undefined);
  const history = builder.build(undefined);
  checkRegisters(history);
  return history;
}

/**
 * Reads of banks, sets and queues look like those of registers. Their other operations differ;
 * without any, the values do.
 *
 * @throws UnsupportedHistoryError when there are reads of collections and no writes
 */
function checkRegisters({ sessions }: TransactionHistory): void {
  const operations = sessions
    .flatMap(({ transactions }) => transactions)
    .flatMap((transaction) => transaction.operations);
  const strange = operations.find(({ value }) => typeof value === "object" && value !== null);
  if (strange === undefined || operations.some(({ operation }) => operation === "write")) return;
  throw new UnsupportedHistoryError(
    strange.line,
    "reads a collection, and the history has only reads. This checker supports registers, not banks, sets or queues",
  );
}

function operationsOf(
  { f, value, line }: Event,
  isBlind: boolean,
): readonly TransactionOperation[] {
  const make = (
    operation: "read" | "write",
    key: unknown,
    shown: unknown,
  ): TransactionOperation => {
    const value = operation === "read" && isBlind ? undefined : checkedValue(shown ?? null, line);
    return operationOn(operation, keyText(plain(key), line), value, line);
  };
  // Micro-operations say themselves whether they read or write, so `:f` does not matter.
  if (
    f === "txn" ||
    (Array.isArray(value) &&
      value.length > 0 &&
      value.every((each) => Array.isArray(each) && isMicro(each[0])))
  ) {
    if (value === null || value === undefined) return [];
    if (!Array.isArray(value))
      throw new TransactionSyntaxError(line, "value: not a list of micro-operations");
    return value.map((each: unknown) => {
      if (!Array.isArray(each))
        throw new TransactionSyntaxError(line, "a micro-operation is not a list");
      const [kind, key, shown] = each as readonly unknown[];
      return make(kindOf(String(plain(kind)), line), key, shown);
    });
  }
  const isKeyed =
    Array.isArray(value) && value.length === 2 && (f !== "cas" || Array.isArray(value[1]));
  const [key, shown] = isKeyed ? (value as readonly unknown[]) : ["register", value];
  if (f === "cas") {
    if (!Array.isArray(shown) || shown.length !== 2)
      throw new TransactionSyntaxError(line, "cas: not [old new]");
    return [make("read", key, shown[0]), make("write", key, shown[1])];
  }
  return [make(kindOf(f, line), key, shown)];
}

function isMicro(kind: unknown): boolean {
  return (
    typeof kind === "string" &&
    ["r", "w", "read", "write", "append"].includes(plain(kind) as string)
  );
}

function kindOf(name: string, line: number): "read" | "write" {
  if (name === "r" || name === "read" || name === "read-init") return "read";
  if (name === "w" || name === "write") return "write";
  const hint =
    name === "append"
      ? "appends to a list; only registers can be checked"
      : "is neither a read nor a write of a register";
  throw new UnsupportedHistoryError(line, `operation ${name} ${hint}`);
}

/** A keyword without its colon. */
function plain(value: unknown): unknown {
  return typeof value === "string" && value.startsWith(":") ? value.slice(1) : value;
}
