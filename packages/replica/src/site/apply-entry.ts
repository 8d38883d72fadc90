/** Applies the entries of logs. All workers end with the same versions, in whatever order the logs reach them. */
import { CausalContext, type Dot, dotsEqual, type VersionVector } from "@vclock/clock";
import type { LogChange } from "@vclock/protocol";
import { reportConflict } from "../state/conflicts.js";
import { afterOperation, type Container, dotsSeen } from "../state/container.js";
import type { SiteCore } from "./core.js";
import type { LogInput } from "./io.js";
import { counterAfter, dotOfChange, sequenceOf } from "./sequence.js";

export type EntryInput = Extract<LogInput, { readonly type: "entry" }>;

/** Starts the id of an entry that deletes nothing, but makes followers get its key again (SPEC.md R-13). */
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
 * Applies an entry to the open batch, which has everything that it depends on.
 *
 * @returns what each change did, for an entry that this worker published
 */
export function applyEntry(
  core: SiteCore,
  { id, site, sequence, entry }: EntryInput,
  isOwn: boolean,
): readonly Applied[] {
  const { state, heard } = core;
  heard.set(site, entry.deps.get(core.site.site));
  const applied: Applied[] = [];
  for (const [at, change] of entry.changes.entries()) {
    const dot = dotOfChange(site, sequence, at);
    if (id?.startsWith(NOTICE) === true) state.rememberDelete(dot, change.key);
    const outcome = applyChange(core, entry.deps, change, dot, isOwn);
    if (outcome !== undefined) applied.push(outcome);
  }
  state.updateCut({ clock: state.open.clock.with(site, counterAfter(sequence)) });
  return applied;
}

function applyChange(
  core: SiteCore,
  deps: VersionVector,
  { key, value, context }: LogChange,
  dot: Dot,
  isOwn: boolean,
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
    if (value === undefined) state.rememberDelete(dot, key);
    reportConflict(core, key, before, container);
  }
  if (!isOwn) {
    outbox.event({ type: "applied", key, dot });
    return undefined;
  }
  const after = contextAfter("cut" in seen ? seen : CausalContext.of(seen), supersedes, dot);
  outbox.event({ type: "coordinated", key, dot, value, supersedes, deps, context: after });
  return { key, dot: isNothing ? undefined : dot, context: after, container };
}

/**
 * What the writer has seen after its change.
 *
 * All dots of the entry are the writer's, so the cut can cover them. A replica that has the change has also replaced the other dots, so
 * the context can leave them out. It then does not grow if each update is based on the one before.
 */
function contextAfter(
  { cut, dots }: CausalContext,
  supersedes: readonly Dot[],
  dot: Dot,
): CausalContext {
  const sequence = sequenceOf(dot.counter);
  const left = dots.filter((each) => !supersedes.some((other) => dotsEqual(each, other)));
  return cut.get(dot.node) >= counterAfter(sequence - 1)
    ? CausalContext.of(cut.with(dot.node, counterAfter(sequence)), left)
    : CausalContext.of(cut, [...left, dot]);
}
