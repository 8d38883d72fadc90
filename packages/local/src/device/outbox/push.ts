/** Chooses the next push, and makes its request. @see SPEC.md D-3 */
import { CausalContext } from "@vclock/clock";
import {
  type DeleteRequest,
  type KeyChange,
  TTL_MS_MAX,
  type UpdateRequest,
  type Writer,
} from "@vclock/protocol";
import { addRequest, type Partitioning, partOfKey } from "@vclock/protocol/internal";
import { assert } from "../assert.js";
import { type Meta, sessionOf } from "../meta.js";
import type { Change, StateChanges } from "../state.js";
import { dotsOf, withRealDots } from "../view.js";
import { markBatch, spelledOut } from "./batch.js";
import { bytesOf, CONTEXT_BYTES } from "./check.js";
import { findHeldChanges, listFreeGroups } from "./holds.js";

/**
 * In a site, an outbox with more changes is sent part by part, because a push has the keys of one
 * part.
 */
const IN_ORDER_MAX = 100;
/** How many changes of other parts a push may overtake. */
const OVERTAKEN_MAX = 16_384;
/** The number of a push is its time in milliseconds times this, plus a random part. */
export const NUMBERS_PER_MS = 1_024;
const TIME_MS_MAX = 2 ** 42;

type Sent<R> = Omit<R, "id" | "timeoutMs" | "writer"> & { readonly writer: Writer };
export type Push = Sent<UpdateRequest> | Sent<DeleteRequest>;

export interface PushOptions {
  /** How the servers divide the keys. A cluster has one part. */
  readonly parts: Partitioning;
  /** A push exceeds this size only if its first group does. */
  readonly bytesMax: number;
  readonly changesMax: number;
  /** Whether the server takes increments together with other changes. */
  readonly takesBatches?: boolean;
  /** What to send instead of the oldest changes, while these wait for room in the user's quota. */
  readonly chosen?: readonly Change[] | undefined;
  readonly nowMs: number;
  /** From 0 to 1. */
  readonly random: number;
}

/** The push in flight, to resend it, or else the next one. */
export function nextPush(delta: StateChanges, options: PushOptions): Push | undefined {
  if (delta.meta.flight === undefined) {
    const chosen = options.chosen ?? choose(delta, options);
    if (chosen.length === 0) return undefined;
    const push = nextNumber(delta.meta, chosen, options);
    for (const change of chosen) delta.setChange(change, { push });
    markBatch(delta, chosen, push);
    delta.setMeta({ push, flight: "first" });
  } else if (delta.meta.flight === "first") {
    delta.setMeta({ flight: "repeat" });
  }
  return buildRequest(delta, spelledOut(inFlight(delta)), options);
}

export function inFlight(delta: StateChanges): readonly Change[] {
  const { flight, push } = delta.meta;
  return flight === undefined ? [] : delta.sent().filter((each) => each.push === push);
}

/**
 * A push number is a time plus a random part. So a copy of the storage never repeats a number, and
 * can tell which pushes it missed (D-11).
 */
function nextNumber(
  meta: Meta,
  changes: readonly Change[],
  { nowMs, random }: PushOptions,
): number {
  const timeMs = Math.min(Math.max(nowMs, ...changes.map(({ atMs }) => atMs)), TIME_MS_MAX);
  const least = Math.max(meta.push + 1, Math.ceil(timeMs) * NUMBERS_PER_MS);
  return least + Math.floor(random * NUMBERS_PER_MS);
}

function choose(delta: StateChanges, options: PushOptions): readonly Change[] {
  const urgent = delta
    .unsentAccessChanges()
    .filter((change) => delta.rules.classifyChange(delta, change).goesFirst);
  const held = urgent.length > 0 ? findHeldChanges(delta) : undefined;
  const first = urgent.find(({ serial }) => !held?.has(serial));
  return first === undefined ? oldest(delta, options) : [first];
}

/**
 * The oldest groups that one request can have. A later change of the same key waits for the dot of
 * the earlier one.
 */
function oldest(delta: StateChanges, options: PushOptions): readonly Change[] {
  const { parts, bytesMax, changesMax, takesBatches } = options;
  const chosen = new Map<string, Change>();
  let first: Change | undefined;
  let bytes = 0;
  let groups = 0;
  let part = 0;
  let overtakes = delta.base.unsent.size > IN_ORDER_MAX ? OVERTAKEN_MAX : 0;
  const fits = ({ key }: Change): boolean => !chosen.has(key) && partOfKey(key, parts) === part;
  const needsOwnPush = (change: Change): boolean =>
    delta.rules.classifyChange(delta, change).goesAlone ||
    (change.amount !== undefined && (!takesBatches || !!change.isRetry));
  for (const group of listFreeGroups(delta)) {
    if (first === undefined) {
      first = group[0];
      part = partOfKey(first.key, parts);
    }
    if (partOfKey(group[0].key, parts) !== part && (overtakes -= group.length) >= 0) continue;
    bytes += bytesOf(group) + CONTEXT_BYTES * group.length;
    const leads = first.amount === undefined ? 0 : 1;
    const hasRoom = bytes <= bytesMax && leads + chosen.size + group.length <= changesMax;
    const isAlone = group.some(needsOwnPush);
    if (groups > 0 && (isAlone || !(hasRoom && group.every(fits)))) break;
    for (const change of group) chosen.set(change.key, change);
    if (++groups === delta.meta.groupsMax || isAlone) break;
  }
  return [...chosen.values()];
}

function buildRequest(
  delta: StateChanges,
  changes: readonly Change[],
  { parts, nowMs }: PushOptions,
): Push {
  const { meta } = delta;
  const [first, ...others] = changes.map((change) => keyChange(delta, change, nowMs));
  assert(first !== undefined, "a push has no changes");
  const { key, value, context, ttlMs } = first;
  const ahead = meta.ahead.filter(({ part }) => part === partOfKey(key, parts));
  const writer: Writer = {
    id: meta.writer,
    number: meta.push,
    isRepeat: meta.flight === "repeat",
    handled: CausalContext.of(
      meta.clock,
      ahead.map(({ dot }) => dot),
    ),
    agesMs: changes.map(({ atMs }) => Math.max(0, Math.round(nowMs - atMs))),
  };
  const level = { consistency: "quorum", returnVersions: false } as const;
  const write = { key, context, session: sessionOf(meta), writer, ...level };
  const { amount, id, isRetry = false } = changes[0] as Change;
  if (amount !== undefined) {
    const add = addRequest({ amount, id, settled: undefined }, isRetry);
    return { type: "update", ...write, ...add, context: undefined, ttlMs };
  }
  if (value === undefined) return { type: "delete", ...write, others };
  return { type: "update", ...write, value, ttlMs, others };
}

function keyChange(delta: StateChanges, change: Change, nowMs: number): KeyChange {
  const { key, value, expiresAtMs } = change;
  const row = delta.row(key);
  const { cut, dots } = withRealDots(delta.meta, row, change);
  // This leaves out local dots, and those that the servers have lost.
  const known = CausalContext.of(sessionOf(delta.meta), row.versions.flatMap(dotsOf)).ceiling();
  const kept = dots.filter((dot) => known.covers(dot));
  // An expired update is still sent, because it replaces what it has seen.
  const ttlMs = expiresAtMs && Math.min(Math.max(1, Math.round(expiresAtMs - nowMs)), TTL_MS_MAX);
  return { key, value, context: CausalContext.of(cut.meet(known), kept), ttlMs };
}
