/** What an update or a delete asks for, as changes of keys. */
import type { CausalContext } from "@vclock/clock";
import type { Value } from "@vclock/protocol";
import {
  isRetryValue,
  needsSpaceFormat,
  valueKeepingTtl,
  type WriteRequest,
} from "@vclock/protocol/internal";
import type { Core } from "../state/core.js";
import { allows, whyNot } from "../state/format-limit.js";
import { isSpecial } from "../values/stored-value.js";
import type { Excess } from "./outcome.js";
import { storedUpdate } from "./stored.js";

/** A change of one key. */
export interface Change {
  readonly key: string;
  /** As it is stored; `undefined` for a delete. */
  readonly value: Value | undefined;
  readonly context: CausalContext | undefined;
}

export const DELETION = { value: undefined, ttlMs: undefined, add: undefined };

/** Why a request cannot be carried out, whatever the keys hold. */
export function faultOf({ formatLimit }: Core, request: WriteRequest): Excess | undefined {
  const { key, others } = request;
  if (!allows(formatLimit, "spaceStates") && usesSpaceFormat(request)) {
    const message = whyNot(formatLimit, "spaceStates", "step-downs and deletions of spaces");
    return { code: "bad-request", message };
  }
  const { value, add } = request.type === "update" ? request : DELETION;
  const isOwnReserved = !isRetry(request) && isReserved(value);
  if (isOwnReserved || others?.some((other) => isReserved(other.value)) === true)
    return { code: "bad-request", message: "values of this form are reserved for servers" };
  if (others === undefined || add !== undefined) return undefined;
  const keys = new Set([key, ...others.map((other) => other.key)]);
  return keys.size > others.length
    ? undefined
    : { code: "bad-request", message: "each key can be changed only once in one request" };
}

/** The changes of a request that adds to no counter, in its order. */
export function changesOf(core: Core, request: WriteRequest): readonly Change[] {
  const { key, context, others = [] } = request;
  const { value, ttlMs } = request.type === "update" ? request : DELETION;
  return [{ key, value, context, ttlMs }, ...others].map((change) => ({
    key: change.key,
    value: change.value && storedUpdate(core, change.key, change.value, change.ttlMs),
    context: change.context,
  }));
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

function usesSpaceFormat({ type, key, others = [] }: WriteRequest): boolean {
  if (type === "update" && needsSpaceFormat(key)) return true;
  return others.some((other) => other.value !== undefined && needsSpaceFormat(other.key));
}

function isReserved(value: Value | undefined): boolean {
  return value !== undefined && isSpecial(valueKeepingTtl(value) ?? value);
}
