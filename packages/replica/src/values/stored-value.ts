/**
 * Values that servers interpret: a value that expires, and a server's part of a counter. They are replicated like any others, so servers
 * that do not know them pass them on. Clients see what `view.ts` makes of them.
 */
import {
  pack,
  type Plain,
  StructureError,
  unpack,
  unpackValue,
  type Value,
  ValueTag,
} from "@vclock/protocol";
import { RESERVED_MARK as MARK, RESERVED_TAG as TAG, STAMPED } from "@vclock/protocol/internal";
import { bare } from "./stamp.js";

/** When a value expires, by the clock of the server that coordinated the update. */
export interface Expiry {
  readonly atMs: number;
  readonly ttlMs: number;
}

/** What one server has added to a counter. */
export interface Part {
  readonly sum: number;
  /** What may also be in other parts: increments by their ids, the oldest first, and the sums of this server's former ids. */
  readonly recent: ReadonlyMap<string, number>;
}

export type Interpreted =
  | { readonly type: "value"; readonly expiry: Expiry; readonly value: Value }
  | { readonly type: "part"; readonly expiry: Expiry | undefined; readonly part: Part };

/** Whether servers interpret the value. */
export function isSpecial({ tag, bytes }: Value): boolean {
  return mayExpire(tag) && bytes.length > MARK.length && MARK.every((byte, i) => byte === bytes[i]);
}

export function expiring(value: Value, { atMs, ttlMs }: Expiry): Value {
  return special([atMs, ttlMs, value.tag, value.bytes]);
}

export function partValue({ sum, recent }: Part, expiry: Expiry | undefined): Value {
  return special([expiry?.atMs ?? null, expiry?.ttlMs ?? null, sum, [...recent].flat()]);
}

/** The parts that were read last. An increment needs each part of its counter many times, and a part can have hundreds of names. */
const latest = new Map<Value, Interpreted>();
const LATEST_MAX = 32;
/** Long values that expire. Each is unwrapped to the same object every time, by which the merge rules recognize it. */
const long = new WeakMap<Value, Interpreted>();
const LONG_BYTES = 1_024;

/** `undefined` for an ordinary value. */
export function interpret(value: Value): Interpreted | undefined {
  if (!isSpecial(value)) return undefined;
  const known = latest.get(value) ?? long.get(value) ?? read(value);
  if (known?.type === "value" && value.bytes.length > LONG_BYTES) long.set(value, known);
  if (known?.type !== "part") return known;
  // Those that were used last come last.
  latest.delete(value);
  latest.set(value, known);
  for (const oldest of latest.keys()) {
    if (latest.size <= LATEST_MAX) break;
    latest.delete(oldest);
  }
  return known;
}

function read(value: Value): Interpreted | undefined {
  const [atMs, ttlMs, number, content] = contentOf(bare(value).bytes.subarray(MARK.length));
  if (typeof number !== "number") return undefined;
  const expiry =
    typeof atMs === "number" && typeof ttlMs === "number" ? { atMs, ttlMs } : undefined;
  if (content instanceof Uint8Array && expiry !== undefined)
    return { type: "value", expiry, value: { tag: number, bytes: content } };
  if (!Array.isArray(content)) return undefined;
  const recent = new Map<string, number>();
  for (let i = 0; i < content.length; i += 2) recent.set(content[i] as string, content[i + 1]);
  return { type: "part", expiry, part: { sum: number, recent } };
}

/** Whether values with this tag can expire. */
export function mayExpire(tag: number): boolean {
  return tag === TAG || tag === STAMPED + TAG;
}

/** Cheap for ordinary values: every change of a key asks. */
export function expiryOf(value: Value): Expiry | undefined {
  return mayExpire(value.tag) ? interpret(value)?.expiry : undefined;
}

/** The content of a msgpack value; `undefined` for any other value, and for bytes that are no msgpack. */
export function unpacked({ tag, bytes }: Value): unknown {
  if (tag !== ValueTag.msgpack) return undefined;
  try {
    return unpackValue(bytes);
  } catch (error) {
    if (error instanceof StructureError) return undefined;
    throw error;
  }
}

function special(content: Plain): Value {
  const packed = pack(content);
  const bytes = new Uint8Array(MARK.length + packed.length);
  bytes.set(MARK);
  bytes.set(packed, MARK.length);
  return { tag: TAG, bytes };
}

/** A value that does not have the form is an ordinary one. */
function contentOf(bytes: Uint8Array): readonly Plain[] {
  try {
    const plain = unpack(bytes);
    return Array.isArray(plain) ? (plain as readonly Plain[]) : [];
  } catch (error) {
    if (error instanceof StructureError) return [];
    throw error;
  }
}
