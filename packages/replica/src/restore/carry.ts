/**
 * Writes the membership of newer data into the backup of a server, which no replica has opened yet.
 *
 * @see SPEC.md A-11
 */
import type { NodeId } from "@vclock/clock";
import { assert } from "../assert.js";
import { inspectCut, inspectIdentity } from "../inspect.js";
import { applyOperation } from "../state/apply-operation.js";
import { State } from "../state/state.js";
import type { Batch, Store } from "../store.js";
import type { CarriedChange } from "./plan.js";

const BATCH_CHANGES = 1_000;

/**
 * Each batch must be in the store before the next is made.
 *
 * @param node a fresh id of the store's server. The changes get its dots, from 1 on: the old id
 *   has issued its next dots already
 * @param run a boot id
 */
export function* carryBatches(
  store: Store,
  changes: readonly CarriedChange[],
  node: NodeId,
  run: string,
): Generator<Batch, void, void> {
  const identity = inspectIdentity(store);
  const cut = inspectCut(store);
  assert(identity !== undefined && cut !== undefined, () => "the backup has no identity");
  const parts = { store, recentBytesMax: 0, mergeRules: cut.mergeRules, countsUsage: cut.hasUsage };
  const state = State.load(parts, identity);
  const retired = new Set(identity.retired).add(identity.node);
  state.updateIdentity({ node, retired, ownRuns: [{ first: 1, run }] });
  for (const [at, { key, value, isSibling }] of changes.entries()) {
    const before = state.container(key);
    const supersedes = isSibling ? [] : before.map(({ dot }) => dot);
    const dot = { node, counter: at + 1 };
    applyOperation(state, { key, value, dot, supersedes, deps: state.open.clock, run }, before);
    if (dot.counter % BATCH_CHANGES !== 0 && dot.counter < changes.length) continue;
    yield state.seal() as Batch;
    state.settle();
  }
}
