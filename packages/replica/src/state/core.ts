import type { Phase } from "@vclock/protocol";
import { assert } from "../assert.js";
import { completeTuning, type ReplicaConfig, type Tuning } from "../config.js";
import { DamagedValueError, StoreDamagedError } from "../errors.js";
import type { Input } from "../io.js";
import type { Store } from "../store.js";
import { bytesOfValues } from "./container.js";
import { type FormatLimit, lowestLimit } from "./format-limit.js";
import { freshIdentity } from "./identity.js";
import { Outbox } from "./outbox.js";
import { State } from "./state.js";

/** Shared by all parts of a replica. */
export interface Core {
  readonly config: ReplicaConfig;
  readonly tuning: Required<Tuning>;
  readonly store: Store;
  readonly state: State;
  readonly outbox: Outbox;
  /** The time of the current step. */
  nowMs: number;
  /** The wall clock when `nowMs` was 0. */
  epochMs: number;
  /** Since when the wall clock has run without a jump. */
  epochSinceMs: number;
  /** How far the wall clock is ahead of the slowest member's. */
  leadMs: number;
  /** How far the wall clock is ahead of the time for stamps. */
  stampLeadMs: number;
  /** Whether new values get stamps, if the format limit allows them (SPEC.md R-18). */
  isStamping: boolean;
  formatLimit: FormatLimit;
  phase: Phase;
  /** The time of the last step. */
  steppedAtMs: number;
}

/**
 * A function for each `type` of a union, so that a new one does not compile without its handler.
 */
export type Handlers<Union extends { readonly type: string }, Extra extends unknown[] = []> = {
  readonly [Type in Union["type"]]: (
    ...args: [...Extra, Extract<Union, { readonly type: Type }>]
  ) => void;
};

/**
 * Continues from what the store has, or starts with an empty one.
 * @throws StoreReadError, StoreDamagedError
 */
export function openCore(config: ReplicaConfig, store: Store): Core {
  const { tuning, mergeRules, countsUsage, epochMs = 0, events = false } = config;
  const { recentBytesMax } = tuning;
  return {
    config,
    tuning: completeTuning(tuning),
    store,
    state: State.load(
      { store, recentBytesMax, mergeRules, countsUsage, tuning },
      freshIdentity(config),
    ),
    outbox: new Outbox(events),
    nowMs: 0,
    epochMs,
    epochSinceMs: 0,
    leadMs: 0,
    stampLeadMs: 0,
    isStamping: false,
    formatLimit: lowestLimit(config),
    phase: "catching-up",
    steppedAtMs: Number.NEGATIVE_INFINITY,
  };
}

export function beginStep(core: Core, nowMs: number): void {
  const { outbox, steppedAtMs } = core;
  assert(outbox.end === undefined, () => "a replica was used after its end");
  assert(nowMs >= steppedAtMs, () => `time went back, from ${steppedAtMs} to ${nowMs}`);
  if (steppedAtMs === Number.NEGATIVE_INFINITY) core.epochSinceMs = nowMs;
  core.steppedAtMs = nowMs;
  core.nowMs = nowMs;
}

/** Ends the incarnation if a step has found its store damaged. @throws any other error */
export function endIfDamaged({ outbox }: Core, error: unknown): void {
  if (!(error instanceof DamagedValueError || error instanceof StoreDamagedError)) throw error;
  outbox.end = { type: "new-life", reason: `the store is damaged: ${error.message}` };
}

/** Bytes of the values that a key has on disk. @throws StoreReadError */
export function valueBytes({ state }: Core, key: string): number {
  return bytesOfValues(state.durableContainer(key));
}

const NO_USAGE: ReadonlyMap<string, number> = new Map();

/** Bytes that each user has on disk. */
export function durableUsage({ state }: Core): ReadonlyMap<string, number> {
  return state.usage?.all.durable ?? NO_USAGE;
}

/** @param others the newest formats that the other servers accept */
export function setFormatLimit(core: Core, others: readonly FormatLimit[]): void {
  const from = core.formatLimit.format;
  core.formatLimit = lowestLimit(core.config, others);
  const { format: to, server: by } = core.formatLimit;
  if (to !== from) core.outbox.note("info", "format limit", { from, to, by });
}

export function setWallClock(core: Core, input: Extract<Input, { readonly type: "epoch" }>): void {
  const { epochMs, leadMs = 0, stampLeadMs = leadMs } = input;
  if (epochMs !== core.epochMs) core.epochSinceMs = core.nowMs;
  core.epochMs = epochMs;
  core.leadMs = leadMs;
  core.stampLeadMs = stampLeadMs;
}

/** The time by this server's wall clock, from which a TTL counts. */
export function wallMs({ epochMs, nowMs }: Core): number {
  return epochMs + nowMs;
}

/**
 * The time by the slowest member's wall clock. Values are hidden by it, so that one fast clock
 * hides nothing early.
 */
export function slowestWallMs(core: Core): number {
  return wallMs(core) - core.leadMs;
}

/**
 * A majority of the members. Any two majorities share a member, so a quorum read sees every quorum
 * write.
 */
export function majority(members: number): number {
  return Math.floor(members / 2) + 1;
}
