/**
 * Rules that merge the siblings of keys with a prefix when clients read them. The siblings stay as
 * they are until an update replaces them, or a key has too many. The result depends on the set of
 * siblings alone, so all servers with the same rules show the same.
 */
import {
  packValue,
  StructureError,
  unpackValue,
  type Value,
  ValueTag,
  type Version,
} from "@vclock/protocol";
import {
  checkPacked,
  isDate,
  isObject,
  longestTtlMs,
  isMembership,
} from "@vclock/protocol/internal";
import { compareBytes } from "../bytes/compare-bytes.js";
import { latestOf } from "./stamp.js";
import { unionOfPacked } from "./union.js";

/**
 * - `largest`, `smallest`: of numbers, or of texts, dates or others in one order.
 * - `union`: of lists, each item once.
 * - `fields`: of objects, field by field. Where they differ in a field, lists are united, and
 *   otherwise the largest value stays.
 */
export const MERGE_RULES = ["largest", "smallest", "union", "fields"] as const;
export type MergeRule = (typeof MERGE_RULES)[number];

/** `latest` picks the sibling that was written last, whatever it holds. @see SPEC.md R-18 */
export const ALL_RULES: readonly Rule[] = [...MERGE_RULES, "latest"];
export type Rule = MergeRule | "latest";

/** A rule for each prefix. The longest prefix that fits a key decides. */
export type MergeRules = Readonly<Record<string, MergeRule>>;

type Fields = Readonly<Record<string, unknown>>;

export function ruleFor(rules: MergeRules, key: string): Rule | undefined {
  let found: string | undefined;
  for (const prefix in rules) {
    if (key.startsWith(prefix) && prefix.length >= (found?.length ?? 0)) found = prefix;
  }
  // A rule could hide the removal of a member (SPEC.md A-2).
  return found === undefined || isMembership(key) ? undefined : rules[found];
}

/**
 * What clients read of a key's siblings: one version if a rule merges them, and otherwise the
 * siblings themselves.
 */
export function mergeSiblings(
  rules: MergeRules | undefined,
  key: string,
  siblings: readonly Version[],
): readonly Version[] {
  if (siblings.length < 2 || rules === undefined) return siblings;
  const rule = ruleFor(rules, key);
  return rule === undefined ? siblings : merge(rule, siblings);
}

/** Whether a rule merges the siblings of a key. Checks each value once, and decodes none. */
export function canMerge(rules: MergeRules, key: string, siblings: readonly Version[]): boolean {
  const rule = ruleFor(rules, key);
  return rule !== undefined && fits(rule, siblings);
}

/**
 * A merge takes up to a few microseconds for each item, name and field value, however short they
 * are.
 */
const PARTS_MAX = 250_000;

/**
 * Whether a rule would take so long for these siblings that they must be folded before another
 * joins them.
 */
export function isCostly(rules: MergeRules, key: string, siblings: readonly Version[]): boolean {
  if (siblings.length < 2 || ruleFor(rules, key) === "latest") return false;
  if (!canMerge(rules, key, siblings)) return false;
  return siblings.reduce((sum, sibling) => sum + knownOf(sibling).parts, 0) > PARTS_MAX;
}

/**
 * The siblings as one version, or as they are if they are not all of the kind that the rule merges.
 * O(bytes).
 */
export function merge(rule: Rule, siblings: readonly Version[]): readonly Version[] {
  const latest = latestOf(siblings);
  if (rule === "latest") return [latest];
  if (!fits(rule, siblings)) return siblings;
  const { dot } = siblings.at(-1) as Version;
  const value = mergeOnce(rule, siblings);
  const ttlMs = longestTtlMs(siblings);
  const { writtenAtMs, user } = latest;
  const stamp = writtenAtMs === undefined ? {} : { writtenAtMs, ...(user && { user }) };
  return [{ dot, value, ...(ttlMs !== undefined && { ttlMs }), ...stamp }];
}

/**
 * What is known of a sibling's value. Each change and each read of a key would otherwise go through
 * all its siblings again.
 */
interface Known {
  readonly id: number;
  readonly kind: "array" | "map" | "scalar" | "not-msgpack";
  readonly parts: number;
  /** The last merge of its key. Only one of the siblings has it. */
  merged: { readonly of: string; readonly value: Value } | undefined;
}

/**
 * An entry lasts while its value is in memory, so the limit of the recent containers also bounds
 * these.
 */
const known = new WeakMap<Value, Known>();
let lastId = 0;

function knownOf({ value }: Version): Known {
  const found = known.get(value) ?? { id: ++lastId, ...shapeOf(value), merged: undefined };
  known.set(value, found);
  return found;
}

function shapeOf({ tag, bytes }: Value): Pick<Known, "kind" | "parts"> {
  try {
    if (tag === ValueTag.msgpack) return { parts: checkPacked(bytes), kind: kindOf(bytes[0] ?? 0) };
  } catch (error) {
    if (!(error instanceof StructureError)) throw error;
  }
  return { parts: 0, kind: "not-msgpack" };
}

function kindOf(type: number): Known["kind"] {
  if (type >> 4 === 0x9 || type === 0xdc || type === 0xdd) return "array";
  return type >> 4 === 0x8 || type === 0xde || type === 0xdf ? "map" : "scalar";
}

function fits(rule: Rule, siblings: readonly Version[]): boolean {
  if (rule === "latest") return true;
  return siblings.every((sibling) => {
    const { kind } = knownOf(sibling);
    if (rule === "union") return kind === "array";
    return rule === "fields" ? kind === "map" : kind !== "not-msgpack";
  });
}

function mergeOnce(rule: MergeRule, siblings: readonly Version[]): Value {
  const all = siblings.map(knownOf);
  const [first] = all as [Known];
  const of = `${rule} ${all.map(({ id }) => id).join()}`;
  if (first.merged?.of === of) return first.merged.value;
  const packed = siblings.map(({ value }) => value.bytes);
  // A copy, because a packed value would keep the encoder's whole buffer in memory.
  const value = { tag: ValueTag.msgpack, bytes: new Uint8Array(mergePacked(rule, packed)) };
  for (const each of all) each.merged = undefined;
  first.merged = { of, value };
  return value;
}

function mergePacked(rule: MergeRule, packed: readonly Uint8Array[]): Uint8Array {
  // Equal items can have different encodings until they are packed again.
  if (rule === "union") return unionOfPacked(packed.map((bytes) => packValue(unpackValue(bytes))));
  if (rule === "fields") return packValue(mergeFields(packed.map(unpackValue) as Fields[]));
  const sign = rule === "largest" ? 1 : -1;
  // One at a time: decoded, a value can take 50 times the memory.
  let best = unpackValue(packed[0] as Uint8Array);
  for (const bytes of packed.slice(1)) {
    const other = unpackValue(bytes);
    if (sign * compare(best, other) < 0) best = other;
  }
  return packValue(best);
}

function mergeFields(objects: readonly Fields[]): Fields {
  const byName = new Map<string, unknown[]>();
  for (const object of objects) {
    for (const name of Object.keys(object)) {
      const values = byName.get(name);
      if (values === undefined) byName.set(name, [object[name]]);
      else values.push(object[name]);
    }
  }
  const names = [...byName.keys()].sort();
  return Object.fromEntries(names.map((name) => [name, mergeField(byName.get(name) ?? [])]));
}

/**
 * The result of going from left to right, where two lists or two objects are joined, and of any
 * other two values the larger stays. Joins are put off and done at once: two at a time, a long list
 * would be sorted again for each sibling.
 */
function mergeField([first, ...others]: readonly unknown[]): unknown {
  let run = [first];
  /** Whether the run starts with the result of a join. Further joins only make that larger. */
  let isJoined = false;
  for (const value of others) {
    const [head] = run;
    if (Array.isArray(head) ? Array.isArray(value) : isObject(head) && isObject(value)) {
      run.push(value);
      continue;
    }
    if (run.length > 1 && !(isJoined && compare(head, value) >= 0)) {
      run = [join(run)];
      isJoined = true;
    }
    if (compare(run[0], value) < 0) {
      run = [value];
      isJoined = false;
    }
  }
  return run.length > 1 ? join(run) : run[0];
}

/** @param run only lists, or only objects */
function join(run: readonly unknown[]): unknown {
  if (!Array.isArray(run[0])) return mergeFields(run as readonly Fields[]);
  return unpackValue(unionOfPacked(run.map(packValue)));
}

function compare(a: unknown, b: unknown): number {
  if (isNumber(a) && isNumber(b)) return a < b ? -1 : Number(a > b);
  if (typeof a === "string" && typeof b === "string") return a < b ? -1 : Number(a > b);
  if (isDate(a) && isDate(b)) return a.getTime() - b.getTime();
  if (rank(a) !== rank(b)) return rank(a) - rank(b);
  if (a === null || typeof a === "boolean") return Number(a) - Number(b);
  return compareBytes(packOnce(a as object), packOnce(b as object));
}

/** Caches encodings, because the largest value so far is compared with each further sibling. */
const packedObjects = new WeakMap<object, Uint8Array>();

function packOnce(object: object): Uint8Array {
  const bytes = packedObjects.get(object) ?? packValue(object);
  packedObjects.set(object, bytes);
  return bytes;
}

/**
 * Values of different types: null comes first, then booleans, numbers, texts, and all others.
 */
function rank(value: unknown): number {
  if (value === null) return 0;
  if (typeof value === "boolean") return 1;
  if (isNumber(value)) return 2;
  return typeof value === "string" ? 3 : 4;
}

function isNumber(value: unknown): value is number | bigint {
  return typeof value === "number" || typeof value === "bigint";
}
