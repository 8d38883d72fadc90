/** What an update or a delete asks for, as changes of keys. */
import { CausalContext } from "@vclock/clock";
import { type KeyChange, type Value, VALUE_BYTES_MAX } from "@vclock/protocol";
import {
  erasedNameOf,
  incrementIn,
  isRetryValue,
  needsSpaceFormat,
  RESERVED_MESSAGE,
  valueKeepingTtl,
  type WriteRequest,
} from "@vclock/protocol/internal";
import type { Core } from "../state/core.js";
import { allows, whyNot } from "../state/format-limit.js";
import { isSpecial } from "../values/stored-value.js";
import type { Excess } from "./outcome.js";
import { faultOfStamps } from "./stamping.js";
import { type Increment, storedUpdate } from "./stored.js";

/** A change of one key. */
export interface Change {
  readonly key: string;
  /** As it is stored; `undefined` for a delete. */
  readonly value: Value | undefined;
  readonly context: CausalContext | undefined;
}

/** The part of a busy counter is far longer than an increment, and a group is replicated whole. */
const PARTS_BYTES_MAX = VALUE_BYTES_MAX;
const NO_INCREMENTS: ReadonlyMap<number, Increment> = new Map();

export const DELETION = { value: undefined, ttlMs: undefined, add: undefined };

/** Why a request cannot be carried out, whatever the keys hold. */
export function faultOf(core: Core, request: WriteRequest): Excess | undefined {
  return faultOfStamps(core, request) ?? faultOfChanges(core, request);
}

function faultOfChanges({ formatLimit }: Core, request: WriteRequest): Excess | undefined {
  const { key, others } = request;
  if (!allows(formatLimit, "spaceStates") && usesSpaceFormat(request)) {
    const message = whyNot(formatLimit, "spaceStates", "step-downs and deletions of spaces");
    return { code: "bad-request", message };
  }
  if (!allows(formatLimit, "receipts") && erasedNameOf(key) !== undefined) {
    const message = whyNot(formatLimit, "receipts", "notices of erased users");
    return { code: "bad-request", detail: "no-receipts", message };
  }
  const { value, add } = request.type === "update" ? request : DELETION;
  const isOwnReserved = !isRetry(request) && isReserved(value);
  const increments = batchedIncrements(request);
  if (
    isOwnReserved ||
    others?.some((each, at) => isReserved(each.value) && !increments.has(at + 1))
  )
    return { code: "bad-request", message: RESERVED_MESSAGE };
  if (others === undefined || add !== undefined) return undefined;
  // A batch that would start with an increment has a delete of nothing before it.
  const hasLead = increments.has(1) && !value && request.context?.equals(CausalContext.empty);
  const keys = [...(hasLead ? [] : [key]), ...others.map((other) => other.key)];
  return new Set(keys).size === keys.length
    ? undefined
    : { code: "bad-request", message: "each key can be changed only once in one request" };
}

/**
 * The changes of a request without `add`, in its order.
 * @param additionTo makes the change of an increment in a batch
 */
export function changesOf(
  core: Core,
  request: WriteRequest,
  additionTo: (key: string, increment: Increment) => Change | Excess,
): readonly Change[] | Excess {
  const { key, context, others = [] } = request;
  const { value, ttlMs } = request.type === "update" ? request : DELETION;
  const increments = batchedIncrements(request);
  const changes: Change[] = [];
  let partBytes = 0;
  for (const [at, each] of [{ key, value, context, ttlMs }, ...others].entries()) {
    const increment = increments.get(at);
    const change = increment ? additionTo(each.key, increment) : storedChange(core, each);
    if ("code" in change) return { ...change, message: `${each.key}: ${change.message}` };
    if (increment !== undefined) partBytes += change.value?.bytes.length ?? 0;
    if (partBytes > PARTS_BYTES_MAX)
      return { code: "too-large", message: "the counters are too large to change together" };
    changes.push(change);
  }
  return changes;
}

/** The increments of a batch, by their positions among its changes. Only devices send batches. */
export function batchedIncrements(request: WriteRequest): ReadonlyMap<number, Increment> {
  const { writer, others = [] } = request;
  if (writer?.agesMs === undefined || isIncrement(request)) return NO_INCREMENTS;
  const increments = new Map<number, Increment>();
  for (const [at, { value, ttlMs }] of others.entries()) {
    const add = incrementIn(value);
    if (add !== undefined) increments.set(at + 1, { add, ttlMs, isRetry: false });
  }
  return increments;
}

export function isIncrement(request: WriteRequest): boolean {
  return request.type === "update" && request.add !== undefined;
}

/** Whether a request is an increment that may have been applied before. */
export function isRetry(request: WriteRequest): boolean {
  return request.type === "update" && request.add?.id !== undefined && isRetryValue(request.value);
}

/** Whether a request stores a value, or a receipt. Other deletes also work on a full disk. */
export function needsRoom(request: WriteRequest): boolean {
  return request.type === "update" || request.writer !== undefined;
}

/** Whether a request keeps the TTL of one of its keys. */
export function keepsTtl(request: WriteRequest): boolean {
  const own = request.type === "update" ? request : DELETION;
  return [own, ...(request.others ?? [])].some(({ value }) => value && valueKeepingTtl(value));
}

function storedChange(core: Core, { key, value, context, ttlMs }: KeyChange): Change {
  return { key, value: value && storedUpdate(core, key, value, ttlMs), context };
}

function usesSpaceFormat({ type, key, others = [] }: WriteRequest): boolean {
  if (type === "update" && needsSpaceFormat(key)) return true;
  return others.some((other) => other.value !== undefined && needsSpaceFormat(other.key));
}

function isReserved(value: Value | undefined): boolean {
  return value !== undefined && isSpecial(valueKeepingTtl(value) ?? value);
}
