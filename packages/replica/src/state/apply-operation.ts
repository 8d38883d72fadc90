/**
 * Applies operations to the open batch: each exactly once, and after everything that it depends on.
 */
import type { VersionVector } from "@vclock/clock";
import type { Operation } from "@vclock/protocol";
import { assert } from "../assert.js";
import { afterOperation, type Container, hasDot } from "./container.js";
import type { State } from "./state.js";

/** An operation with its dependencies spelt out, and the boot id that it was issued under. */
export type CausalOperation = Operation & { readonly deps: VersionVector; readonly run: string };

/** Whether the operation is the next of its node, and all that it depends on is in the clock. */
export function isNext({ dot, deps }: CausalOperation, clock: VersionVector): boolean {
  return clock.get(dot.node) === dot.counter - 1 && clock.dominates(deps);
}

/**
 * @param before the key's container now: the caller has just read it
 * @returns the container after the operation
 */
export function applyOperation(
  state: State,
  operation: CausalOperation,
  before: Container,
): Container {
  const { key, dot, value, supersedes, run } = operation;
  const { clock } = state.open;
  assert(
    isNext(operation, clock),
    () => `${dot.node}:${dot.counter} applied out of causal order (SPEC.md I-3)`,
  );
  assert(!hasDot(before, dot), () => `${dot.node}:${dot.counter} is there already`);
  const added = value === undefined ? undefined : { dot, value };
  const container = afterOperation(before, supersedes, added);
  state.setContainer(key, before, container);
  if (value === undefined) state.rememberDelete(dot, key);
  state.advance(dot.node, run);
  return container;
}
