/**
 * Values that servers interpret: a value that expires, and a server's part of a counter. They are
 * replicated like any others, so servers that do not know them pass them on. Clients see what
 * `view.ts` makes of them.
 */
import { pack, type Plain, StructureError, unpack, type Value } from "@vclock/protocol";
import { RESERVED_MARK as MARK, RESERVED_TAG as TAG, STAMPED } from "@vclock/protocol/internal";
import { Names } from "./names.js";
import { arrayHead, arrayLength, itemEnd, joined } from "./packed-items.js";
import { bare } from "./stamp.js";

/** When a value expires, by the clock of the server that coordinated the update. */
export interface Expiry {
  readonly atMs: number;
  readonly ttlMs: number;
}

/** What one server has added to a counter. */
export interface Part {
  readonly sum: number;
  /**
   * What may also be in other parts: increments by their ids, the oldest first, and the sums of
   * this server's former ids.
   */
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
  return special(pack([atMs, ttlMs, value.tag, value.bytes]));
}

export function partValue({ sum, recent }: Part, expiry: Expiry | undefined): Value {
  const withoutNames = pack([expiry?.atMs ?? null, expiry?.ttlMs ?? null, sum, []]);
  return special(withoutNames.subarray(0, -1), ...Names.of(recent).packed());
}

/**
 * A cache of parts and long values. An increment needs each part of its counter many times. A value
 * with a TTL is unwrapped to the same object every time, because the merge rules recognise values
 * by identity.
 */
const known = new WeakMap<Value, Interpreted>();
const LONG_BYTES = 1_024;

/** `undefined` for an ordinary value. */
export function interpret(value: Value): Interpreted | undefined {
  if (!isSpecial(value)) return undefined;
  const cached = known.get(value);
  if (cached !== undefined) return cached;
  const found = read(bare(value).bytes.subarray(MARK.length));
  const isKept = found?.type === "part" || value.bytes.length > LONG_BYTES;
  if (found !== undefined && isKept) known.set(value, found);
  return found;
}

/** The array has the two numbers of an expiry, then a tag and bytes, or a sum and names. */
function read(packed: Uint8Array): Interpreted | undefined {
  let contentAt = itemEnd(packed, 0);
  for (let item = 0; item < 3; item++) contentAt = itemEnd(packed, contentAt);
  const hasNames = arrayLength(packed, contentAt) !== undefined;
  const withoutNames = hasNames ? joined([packed.subarray(0, contentAt), arrayHead(0)]) : packed;
  const [atMs, ttlMs, number, content] = contentOf(withoutNames);
  if (typeof number !== "number") return undefined;
  const expiry =
    typeof atMs === "number" && typeof ttlMs === "number" ? { atMs, ttlMs } : undefined;
  if (content instanceof Uint8Array && expiry !== undefined)
    return { type: "value", expiry, value: { tag: number, bytes: content } };
  const part = hasNames ? partOf(number, packed.subarray(contentAt)) : undefined;
  return part && { type: "part", expiry, part };
}

/**
 * Reads many names only when they are needed: a server stores most parts of its peers without ever
 * looking at them.
 */
function partOf(sum: number, packedNames: Uint8Array): Part | undefined {
  let recent: Names | undefined;
  if (packedNames.length <= LONG_BYTES) {
    recent = Names.read(packedNames);
    return recent && { sum, recent };
  }
  return {
    sum,
    get recent() {
      recent ??= Names.read(packedNames) ?? Names.of([]);
      return recent;
    },
  };
}

/** Whether values with this tag can expire. */
export function mayExpire(tag: number): boolean {
  return tag === TAG || tag === STAMPED + TAG;
}

/** Cheap for ordinary values, because it runs on every change of a key. */
export function expiryOf(value: Value): Expiry | undefined {
  return mayExpire(value.tag) ? interpret(value)?.expiry : undefined;
}

function special(...packed: Uint8Array[]): Value {
  return { tag: TAG, bytes: joined([MARK, ...packed]) };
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
