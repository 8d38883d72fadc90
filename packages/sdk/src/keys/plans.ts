/**
 * Turns calls into requests, and checks all that the caller can get wrong before anything is sent.
 */
import { CausalContext, type VersionVector } from "@vclock/clock";
import {
  type ChangesReply,
  type ChangesRequest,
  checkKey,
  type ClientReply,
  type Consistency,
  type KeyChange,
  type KeysReply,
  type KeysRequest,
  PAGE_KEYS_MAX,
  type ReadReply,
  type Stamp,
  type StatusReply,
  type TraceReply,
  type TraceRequest,
  TTL_MS_MAX,
  type Value,
  type WriteReply,
  type Writer,
} from "@vclock/protocol";
import { singleWriter } from "@vclock/protocol/internal";
import type { ContextOption } from "../api/options.js";
import { InvalidContextError, InvalidKeyError, InvalidOptionError } from "../api/errors.js";
import { type Plan, takesOptionalFields } from "../connection/pending.js";
import { checkCount } from "../options/settings.js";
import { checkRequestOptions } from "../options/unknown-options.js";

export function readPlan(
  key: string,
  consistency: Consistency,
  session: VersionVector | undefined,
  unmerged?: boolean,
): Plan<ReadReply> {
  const type = "read";
  return {
    reply: "readReply",
    key,
    writes: false,
    needsAll: consistency === "all",
    // Sending `others`, even empty, makes the server include TTLs in its reply.
    request: (id, timeoutMs, { isFull }) =>
      isFull
        ? { type, id, key, consistency, session, timeoutMs, others: NO_KEYS, unmerged }
        : { type, id, key, consistency, session, timeoutMs },
  };
}

const NO_KEYS: readonly string[] = [];
/** Keys per request, unless the caller wants another number. */
const PAGE_KEYS = 1_000;

/** The fields that updates and deletes share. */
export interface WriteFields {
  readonly key: string;
  readonly context: CausalContext | undefined;
  readonly consistency: Consistency;
  readonly session: VersionVector | undefined;
  readonly returnVersions: boolean;
  readonly writer: Writer | undefined;
  readonly stamps?: readonly (Stamp | undefined)[] | undefined;
}

/**
 * @param value `undefined` deletes
 * @param others keys that change together with this one
 */
export function writePlan(
  fields: WriteFields,
  value: Value | undefined,
  ttlMs?: number,
  others?: readonly KeyChange[],
): Plan<WriteReply> {
  // Spelt out, because spreading objects takes several times as long.
  const { key, context, consistency, session, returnVersions, writer, stamps } = fields;
  return {
    reply: "writeReply",
    // In a site, all keys of a write are in one part.
    key,
    value,
    others,
    consistency,
    writes: true,
    needsAll: consistency === "all",
    request: (id, timeoutMs) =>
      value === undefined
        ? { type: "delete", id, timeoutMs, others, ...fields }
        : {
            type: "update",
            id,
            key,
            value,
            context,
            consistency,
            session,
            timeoutMs,
            returnVersions,
            ttlMs,
            others,
            writer,
            stamps,
          },
  };
}

/** The plan of a request that changes nothing, and that any one server can answer. */
function query<R extends ClientReply>(reply: R["type"], request: Plan["request"]): Plan<R> {
  return { reply, writes: false, needsAll: false, request };
}

/** The fields of a request that stay the same for each attempt. */
type Fixed<R> = Omit<R, "type" | "id" | "timeoutMs" | "waitMs">;

export function keysPlan(fields: Fixed<KeysRequest>): Plan<KeysReply> {
  return query("keysReply", (id, timeoutMs) => ({ type: "keys", id, timeoutMs, ...fields }));
}

/** @param waitMs how much of the timeout the server may spend waiting for a change */
export function changesPlan(
  { pattern, ...fields }: Fixed<ChangesRequest>,
  unmerged: boolean,
  waitMs: number,
): Plan<ChangesReply> {
  return query("changesReply", (id, timeoutMs, to) => ({
    type: "changes",
    id,
    timeoutMs,
    waitMs: Math.min(waitMs, timeoutMs),
    ...fields,
    // Sending `unmerged`, even if false, makes the server include TTLs in its reply.
    ...(to.isFull ? { unmerged } : {}),
    ...(pattern !== undefined && takesOptionalFields(to) && { pattern }),
  }));
}

/** @param waitMs how much of the timeout the server may spend waiting for an event */
export function tracePlan(fields: Fixed<TraceRequest>, waitMs: number): Plan<TraceReply> {
  return query("traceReply", (id, timeoutMs) => {
    return { type: "trace", id, waitMs: Math.min(waitMs, timeoutMs), ...fields };
  });
}

export const statusPlan: Plan<StatusReply> = query("statusReply", (id) => ({ type: "status", id }));

/** Checks a key. @throws {InvalidKeyError} */
export function keyOf(key: string): string {
  try {
    return checkKey(key);
  } catch (cause) {
    throw new InvalidKeyError((cause as Error).message, { cause });
  }
}

/** Checks a prefix: a key, or empty. @throws {InvalidKeyError} */
export function prefixOf(prefix: string): string {
  return prefix === "" ? prefix : keyOf(prefix);
}

/**
 * Rejects a context, an id or a TTL that plain JavaScript passes in place of the options. It would
 * be ignored, and the write would supersede all versions. Methods that existed in earlier releases
 * skip this check, so that working programs do not break.
 *
 * @throws {InvalidOptionError}
 */
export function checkOptions<T extends object>(options: T): T {
  const isObject = typeof options === "object" && options !== null;
  if (isObject && !(options instanceof CausalContext)) {
    checkRequestOptions(options);
    return options;
  }
  throw new InvalidOptionError("The options must be an object, such as { context }");
}

/** Checks a TTL. @throws {InvalidOptionError} */
export function ttlOf(ttlMs: number | undefined): number | undefined {
  if (ttlMs === undefined || (Number.isInteger(ttlMs) && ttlMs >= 1 && ttlMs <= TTL_MS_MAX))
    return ttlMs;
  throw new InvalidOptionError(
    `ttlMs must be an integer from 1 to ${TTL_MS_MAX}, not ${String(ttlMs)}`,
  );
}

/** @throws {InvalidOptionError} */
export function writerOf(id: string | undefined): Writer | undefined {
  const writer = singleWriter(id);
  if (id === undefined || writer !== undefined) return writer;
  throw new InvalidOptionError("id must have 1 to 255 ASCII characters");
}

/** @throws {InvalidOptionError} */
export function keepTtlOf(keepTtl: boolean = false): boolean {
  if (typeof keepTtl === "boolean") return keepTtl;
  throw new InvalidOptionError(`keepTtl must be true or false, not ${String(keepTtl)}`);
}

/** @throws {InvalidOptionError} */
export function pageSizeOf(pageSize: number = PAGE_KEYS): number {
  if (pageSize <= PAGE_KEYS_MAX) return checkCount(pageSize, "pageSize");
  throw new InvalidOptionError(
    `pageSize must be at most ${PAGE_KEYS_MAX}, not ${String(pageSize)}`,
  );
}

/** @throws {InvalidContextError} */
export function contextOf(option: ContextOption | undefined): CausalContext | undefined {
  if (option === undefined || option instanceof CausalContext) return option;
  return option === "none" ? CausalContext.empty : contextOfToken(tokenOf(option));
}

/**
 * Converts a context from another installed copy of `@vclock/clock` to its token. Returns anything
 * else unchanged.
 */
function tokenOf(option: string): string {
  const { toToken } = Object(option) as { toToken?: unknown };
  return typeof toToken === "function" ? (toToken.call(option) as string) : option;
}

const CONTEXT_HINT = "Every result has a context: pass result.context, not the result itself.";

/** @throws {InvalidContextError} */
export function contextOfToken(token: string): CausalContext {
  try {
    return CausalContext.fromToken(token);
  } catch (cause) {
    const why = (cause as Error).message.replace(/^Invalid context token: /, "");
    const hint = typeof token === "string" ? undefined : CONTEXT_HINT;
    throw new InvalidContextError(`Invalid context token: ${why}`, { cause, hint });
  }
}
