/**
 * Runs `upgrade` and the schema. They are the app's code, so they may throw, hang or read records.
 * If the schema of comments looks up their card, that read must not wait for the very insert whose
 * schema is running.
 */
import { copyOf, type Fields, isFields } from "@vclock/protocol/internal";
import { InvalidValueError } from "@vclock/sdk";
import { unref } from "@vclock/sdk/internal";
import { isField } from "./fields.js";
import type { Table } from "./table.js";

/** An asynchronous schema fails after this time. It would hold up its record, and `close`. */
const DEADLINE_MS = 10_000;
/**
 * A read waits this long for a change whose schema is running, because the schema may be the
 * reader.
 */
const PATIENCE_MS = 1_000;
/** What the library or TanStack DB adds to a record, and the app may pass back with it. */
const ANNOTATIONS =
  /^\$(?:author|conflicts|deleted|invalid|space|synced|origin|key|collectionId|hasPendingWrites)$/;

export interface Valid {
  readonly type: "valid";
  /** What the schema has got, and what it has returned. */
  readonly input: Fields;
  readonly fields: Fields;
  /** The names in its result, even those whose value is `undefined`. */
  readonly names: readonly string[];
}

export interface Invalid {
  readonly type: "invalid";
  readonly reason: string;
  readonly path: string;
  /** The fields whose values may have the wrong type, as opposed to failing a refinement. */
  readonly mistyped: (field: string) => boolean;
}

export type Checked = Valid | Invalid;
type Result = Awaited<ReturnType<Table["schema"]["~standard"]["validate"]>>;

/** The asynchronous runs of one collection's schema. */
interface Runs {
  readonly open: Set<{ readonly startMs: number }>;
  /** Until then, schemas fail at once, which ends a recursion. */
  failsUntilMs: number;
}

const runsOfStores = new WeakMap<object, Map<string, Runs>>();
/** The collection whose schema is on the call stack. */
let running: { readonly table: Table; isRecursive: boolean } | undefined;

export async function check(table: Table, content: Fields): Promise<Checked> {
  try {
    const input = table.upgrade ? table.upgrade(copyOf(content)) : content;
    const result = await validate(table, copyOf(input));
    if (result.issues === undefined) {
      if (!isFields(result.value)) throw new TypeError("it did not return an object");
      return {
        type: "valid",
        input: input as Fields,
        fields: copyOf(result.value),
        names: Object.keys(result.value),
      };
    }
    const stepsOf = ({ path = [] }: (typeof result.issues)[number]): string[] =>
      path.map((step) => String(typeof step === "object" ? step.key : step));
    const [first = { message: "invalid" }] = result.issues;
    const path = stepsOf(first).join(".");
    const reason = `The record does not fit the schema: ${first.message}${path && ` (at ${path})`}`;
    const mistyped = (field: string): boolean =>
      result.issues.some((each) => !isRefinement(each) && (stepsOf(each)[0] ?? field) === field);
    return { type: "invalid", reason, path, mistyped };
  } catch (error) {
    const reason = `The schema or upgrade failed: ${String(error)}`;
    return { type: "invalid", reason, path: "", mistyped: () => true };
  }
}

/** @throws {InvalidValueError} */
export function valid(checked: Checked): Valid {
  if (checked.type === "valid") return checked;
  const hint = checked.path === "id" ? ". Leave id out of the schema" : "";
  throw new InvalidValueError(checked.reason + hint, checked.path);
}

/**
 * Copies the fields that the app passes, without `id`.
 * @throws {InvalidValueError}
 */
export function fieldsOf(given: unknown): Fields {
  if (!isFields(given)) throw new InvalidValueError("The fields must be an object", "");
  const entries = Object.entries(given).filter(
    ([name]) => name !== "id" && !ANNOTATIONS.test(name),
  );
  for (const [name] of entries.filter(([each]) => !isField(each)))
    throw new InvalidValueError(`The field ${name} cannot be stored: "$" is reserved`, name);
  const isData = (symbol: symbol): boolean =>
    Object.prototype.propertyIsEnumerable.call(given, symbol) &&
    typeof Reflect.get(given, symbol) !== "function";
  if (Object.getOwnPropertySymbols(given).some(isData))
    throw new InvalidValueError("A field whose name is a symbol cannot be stored", "");
  return Object.fromEntries(entries.map(([name, value]) => [name, copyOf(value)]));
}

/** Waits until reads show the earlier changes of these keys. */
export async function earlierChanges({ store }: Table, prefix: string): Promise<void> {
  if (running !== undefined) return;
  const settled = store.settled(prefix).then(() => true);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const waited = (): Promise<boolean> =>
    new Promise((resolve) => {
      timer = setTimeout(() => resolve(Boolean(runsOfStores.get(store)?.size)), PATIENCE_MS);
    });
  let mayRead = false;
  while (!mayRead) mayRead = await Promise.race([settled, waited()]);
  clearTimeout(timer);
}

/**
 * Whether a collection is being listed by its own schema, which each read would run again. That run
 * then fails. The listing must not throw: Zod drops a promise of the app, and its rejection would
 * end the process.
 */
export function isRecursion({ store, prefix }: Table): boolean {
  if (running?.table.store !== store || running.table.prefix !== prefix) return false;
  running.isRecursive = true;
  return true;
}

function validate(table: Table, input: unknown): Result | Promise<Result> {
  const runs = runsOfStores.get(table.store)?.get(table.prefix);
  const [oldest] = runs?.open ?? [];
  // Two schemas that read each other can loop through promises alone, so that no timer ever fires.
  // The deadline is therefore checked here too.
  if (
    runs &&
    oldest &&
    (Date.now() < runs.failsUntilMs || Date.now() > oldest.startMs + DEADLINE_MS)
  ) {
    table.onAsync?.();
    throw overdue(runs);
  }
  const outer = running;
  const run = { table, isRecursive: false };
  running = run;
  try {
    const result = table.schema["~standard"].validate(input);
    if (run.isRecursive) {
      void Promise.resolve(result).catch(() => {});
      throw new Error("a schema cannot list its own collection, because reads run it too");
    }
    return "then" in result ? withDeadline(table, result) : result;
  } finally {
    running = outer;
  }
}

async function withDeadline(table: Table, result: PromiseLike<Result>): Promise<Result> {
  table.onAsync?.();
  const all = runsOfStores.get(table.store) ?? new Map<string, Runs>();
  const runs = all.get(table.prefix) ?? { open: new Set(), failsUntilMs: 0 };
  const run = { startMs: Date.now() };
  runsOfStores.set(table.store, all.set(table.prefix, runs));
  runs.open.add(run);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const deadline = new Promise<never>((_, fail) => {
    timer = unref(setTimeout(() => fail(overdue(runs)), DEADLINE_MS));
  });
  try {
    return await Promise.race([result, deadline]);
  } finally {
    clearTimeout(timer);
    runs.open.delete(run);
    if (runs.open.size === 0) all.delete(table.prefix);
  }
}

function overdue(runs: Runs): Error {
  runs.failsUntilMs = Date.now() + PATIENCE_MS;
  const cause = "It must not change records, or read those whose schema reads it in turn";
  return new Error(`a schema did not finish within ${DEADLINE_MS / 1_000} s. ${cause}`);
}

/**
 * Whether a value has the right type, and fails only a rule such as "the end follows the start".
 * Standard Schema does not say that, so this reads the marks of Zod, ArkType and Valibot.
 */
function isRefinement(issue: object): boolean {
  const { code, type } = issue as { code?: unknown; type?: unknown };
  return code === "custom" || code === "predicate" || String(type).endsWith("check");
}
