/**
 * A _table_ is the checked options of one collection, with the copy or client that it reads. Every
 * function of this layer takes one. A mistake such as `merge: { tags: "sum" }` fails here, at once.
 */
import {
  copyOf,
  type Fields,
  headKey,
  isFields,
  isReserved,
  placeholderIn,
} from "@vclock/protocol/internal";
import { type Access, InvalidOptionError } from "@vclock/sdk";
import { checkCount, checkPrefix } from "@vclock/sdk/internal";
import type { Local } from "../../api.js";
import { checkOptions } from "../../check-options.js";
import {
  clientTransactions,
  type Foundation,
  foundationOf,
  isLocal,
  type Transactional,
} from "../../foundation/index.js";
import type { CollectionOptions, FieldMerge, InvalidRecord } from "../api.js";
import { checkId } from "./stored.js";

const UNDO_MS = 30 * 24 * 3_600_000;
/** Such as `meta.tags`, `rows[0]`, `meta/tags`, `*`, or `-createdAt` for an order. */
const LIKE_PATH = /[.[/*]|^-/;
const MERGES: ReadonlySet<unknown> = new Set<FieldMerge>(["set", "fields", "latest"]);

export interface Table extends Pick<CollectionOptions<unknown>, "schema" | "upgrade"> {
  readonly store: Transactional;
  /** Both are `undefined` for a client of the SDK. */
  readonly local: Local | undefined;
  readonly foundation: Foundation | undefined;
  readonly prefix: string;
  readonly oneKey: boolean;
  readonly hasAuthors: boolean;
  readonly neverWrites: boolean;
  readonly undoMs: number;
  /** By the app's names of the fields. */
  readonly merge: ReadonlyMap<string, FieldMerge>;
  readonly storedAs: ReadonlyMap<string, string>;
  /** By id. */
  readonly defaults: ReadonlyMap<string, Fields>;
  readonly onInvalid: (invalid: InvalidRecord) => void;
  /** Called whenever the schema turns out to be asynchronous. */
  readonly onAsync?: () => void;
}

/** The warnings that each copy or client has printed. */
const printed = new WeakMap<object, Set<string>>();

/** @param others the names of further options of the caller @throws {InvalidOptionError} */
export function tableOf(
  store: Local | Access,
  prefix: string,
  options: CollectionOptions<Fields>,
  others: readonly string[] = [],
): Table {
  const known = ["schema", "upgrade", "merge", "storedAs", "defaults", "oneKey", "undoMs"];
  checkOptions(options, ...known, "authors", "neverWrites", "onInvalid", ...others);
  if (typeof options?.schema?.["~standard"]?.validate !== "function")
    throw new InvalidOptionError("A collection needs a Standard Schema, such as one of Zod");
  const { schema, upgrade, oneKey = false, undoMs = UNDO_MS, authors = false } = options;
  if (typeof authors !== "boolean") throw new InvalidOptionError("authors must be true or false");
  const { neverWrites = false } = options;
  if (typeof neverWrites !== "boolean")
    throw new InvalidOptionError("neverWrites must be true or false");
  checkCount(undoMs, "undoMs");
  const print = ({ id, reason }: InvalidRecord): void =>
    console.warn(`vclock: left out the record ${headKey(prefix, id)}. ${reason}`);
  const defaults = mapOf(copyOf(options.defaults), "defaults", "an object of fields", isFields);
  for (const id of defaults.keys()) checkId(id);
  const table: Table = {
    ...storeOf(store),
    prefix: checkPrefix(prefix),
    schema,
    upgrade,
    oneKey,
    hasAuthors: authors,
    neverWrites,
    undoMs,
    merge: mapOf(options.merge, "merge", '"set", "fields" or "latest"', isMerge),
    storedAs: renamesOf(options.storedAs),
    defaults,
    onInvalid: options.onInvalid ?? print,
  };
  for (const field of table.merge.keys())
    warnOfPath(table, "merge", field, "To merge a nested value, make it a field of the record.");
  for (const field of table.storedAs.keys())
    warnOfPath(table, "storedAs", field, "To rename a nested value, use upgrade.");
  for (const id of defaults.keys())
    if (id.includes("*")) warn(table, `defaults applies only to the id "${id}": it is no pattern.`);
  return table;
}

/** @param literal the table's prefix, without any placeholder that the caller understands */
export function warnOfPlaceholder(table: Table, literal: string): void {
  const placeholder = placeholderIn(literal);
  if (placeholder) warn(table, `${placeholder} is literal text, and stands for no other.`);
}

/** Options name the fields of a record, so `"meta.tags"` would do nothing without a word. */
export function warnOfPath(table: Table, option: string, name: string, hint: string): void {
  // A field may have such a name.
  if (!LIKE_PATH.test(name) || Object.hasOwn(declaredFields(table), name)) return;
  warn(table, `${option} takes "${name}" as the name of one field, and not as a path. ${hint}`);
}

/** The schema of each field. Standard Schema lists none, but Zod and Valibot do. */
export function declaredFields({ schema }: Table): object {
  const { shape, entries } = schema as { shape?: object; entries?: object };
  return shape ?? entries ?? {};
}

/** Prints each message once, because an autosave would repeat it with every keystroke. */
export function warn({ store, prefix }: Table, message: string): void {
  const messages = printed.get(store) ?? new Set();
  const text = `vclock: in the collection ${prefix}, ${message}`;
  if (!messages.has(text)) console.warn(text);
  printed.set(store, messages.add(text));
}

function storeOf(given: Local | Access): Pick<Table, "store" | "local" | "foundation"> {
  if (isLocal(given)) {
    const foundation = foundationOf(given);
    return { store: foundation, local: given, foundation };
  }
  const store = clientTransactions(given);
  if (store !== undefined) return { store, local: undefined, foundation: undefined };
  throw new InvalidOptionError("A collection needs a local copy or a client of this release");
}

function isMerge(value: unknown): value is FieldMerge {
  return MERGES.has(value);
}

function renamesOf(given: unknown): ReadonlyMap<string, string> {
  const isName = (name: unknown): name is string =>
    typeof name === "string" && name !== "id" && !isReserved(name);
  const renames = mapOf(given, "storedAs", "the name of a field", isName);
  if (new Set(renames.values()).size === renames.size) return renames;
  throw new InvalidOptionError("storedAs gives two fields the same name");
}

function mapOf<Value>(
  given: unknown,
  option: string,
  expected: string,
  isValid: (value: unknown) => value is Value,
): Map<string, Value> {
  if (given !== undefined && !isFields(given))
    throw new InvalidOptionError(`${option} must be an object`);
  const map = new Map<string, Value>();
  for (const [name, value] of Object.entries(given ?? {})) {
    if (isValid(value)) map.set(name, value);
    else if (value !== undefined)
      throw new InvalidOptionError(`${option}.${name} must be ${expected}`);
  }
  return map;
}
