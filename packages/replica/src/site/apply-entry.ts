/**
 * Applies the entries of logs. All workers end with the same versions, in whatever order the logs
 * reach them.
 */
import { CausalContext, type Dot, dotsEqual, type NodeId } from "@vclock/clock";
import type { LogChange, LogEntry } from "@vclock/protocol";
import { reportConflict } from "../state/conflicts.js";
import { afterOperation, type Container, dotsSeen } from "../state/container.js";
import type { SiteCore } from "./core.js";
import type { LogInput } from "./io.js";
import { recordBatches } from "./parts-record.js";
import type { Parts } from "./parts.js";
import { counterAfter, dotOfChange, sequenceOf } from "./sequence.js";

export type EntryInput = Extract<LogInput, { readonly type: "entry" }>;

/**
 * Starts the id of an entry that deletes nothing, but makes followers get its key again (SPEC.md
 *
 */
export const NOTICE = "notice ";

/** What a change of an entry did. */
export interface Applied {
  readonly key: string;
  /** `undefined` for a delete that found nothing. */
  readonly dot: Dot | undefined;
  /** What the writer had seen, and the change. */
  readonly context: CausalContext;
  readonly container: Container;
}

/**
 * Applies an entry to the open batch, which has everything that it depends on. If the worker needs
 * nothing of it, the clock stays.
 *
 * @returns what each change did, for an entry that this worker published
 */
export function applyEntry(
  core: SiteCore,
  parts: Parts,
  { id, site, sequence, entry }: EntryInput,
  isOwn: boolean,
): readonly Applied[] {
  const { state, heard } = core;
  const applied: Applied[] = [];
  // An entry without changes is a fence (see `writes/batcher.ts`).
  let isNeeded = entry.changes.length === 0;
  if (isNeeded) recordBatches(state);
  const isReported = id?.startsWith(NOTICE) === true || followsConcurrent(core, site, entry);
  for (const [at, change] of entry.changes.entries()) {
    const dot = dotOfChange(site, sequence, at);
    if (!parts.needs(change.key, dot)) continue;
    isNeeded = true;
    const outcome = applyChange(core, entry, change, dot, { isOwn, isReported });
    if (outcome !== undefined) applied.push(outcome);
  }
  if (isNeeded) {
    heard.set(site, entry.deps.get(core.site.site));
    state.updateCut({ clock: state.open.clock.with(site, counterAfter(sequence)) });
  }
  return applied;
}

/**
 * Whether this worker has applied something that others may apply after the entry.
 *
 * If Ann and Bob delete one key at two sites, each site finds nothing for the other's delete. A
 * follower that changes sites between two pages could pass each delete at the site that lacks it.
 */
function followsConcurrent({ state }: SiteCore, site: NodeId, { deps }: LogEntry): boolean {
  for (const [node, counter] of state.open.clock)
    if (node !== site && counter > deps.get(node)) return true;
  return false;
}

/** @param isReported whether followers get a delete even if it finds nothing */
function applyChange(
  core: SiteCore,
  { type, deps }: LogEntry,
  { key, value, context }: LogChange,
  dot: Dot,
  { isOwn, isReported }: { readonly isOwn: boolean; readonly isReported: boolean },
): Applied | undefined {
  const { state, outbox } = core;
  const before = state.container(key);
  const seen = context ?? deps.with(dot.node, dot.counter - 1);
  const supersedes = dotsSeen(before, seen);
  const isNothing = value === undefined && supersedes.length === 0;
  const container = isNothing
    ? before
    : afterOperation(before, supersedes, value && { dot, value });
  if (!isNothing) {
    state.setContainer(key, before, container);
    reportConflict(core, key, before, container);
  }
  if (value === undefined && (isReported || !isNothing)) state.rememberDelete(dot, key);
  if (!isOwn) {
    outbox.event({ type: "applied", key, dot });
    return undefined;
  }
  const known = "cut" in seen ? seen : CausalContext.of(seen);
  const after = contextAfter(known, supersedes, dot, type === "batch");
  outbox.event({ type: "coordinated", key, dot, value, supersedes, deps, context: after });
  return { key, dot: isNothing ? undefined : dot, context: after, container };
}

/**
 * What the writer has seen after its change.
 *
 * Except in a batch, all dots of the entry are the writer's, so the cut can cover them. A replica
 * that has the change has also replaced the other dots, so the context can leave them out. It then
 * does not grow if each update is based on the one before.
 */
function contextAfter(
  { cut, dots }: CausalContext,
  supersedes: readonly Dot[],
  dot: Dot,
  isInBatch: boolean,
): CausalContext {
  const sequence = sequenceOf(dot.counter);
  const left = dots.filter((each) => !supersedes.some((other) => dotsEqual(each, other)));
  const before = isInBatch ? dot.counter - 1 : counterAfter(sequence - 1);
  return cut.get(dot.node) >= before
    ? CausalContext.of(cut.with(dot.node, isInBatch ? dot.counter : counterAfter(sequence)), left)
    : CausalContext.of(cut, [...left, dot]);
}
