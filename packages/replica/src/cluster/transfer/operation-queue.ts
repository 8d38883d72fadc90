/**
 * Operations that arrived before others that they depend on. Bounded: if there is no room for one,
 * it is pulled later.
 *
 * @see SPEC.md R-2
 */
import type { NodeId, VersionVector } from "@vclock/clock";
import type { Operation } from "@vclock/protocol";
import type { Tuning } from "../../config.js";
import type { CausalOperation } from "../../state/apply-operation.js";

/** The estimated memory of an operation without its key and value. */
const OVERHEAD_BYTES = 256;

export class OperationQueue {
  readonly #tuning: Tuning;
  readonly #byNode = new Map<NodeId, Map<number, CausalOperation>>();
  #count = 0;
  #bytes = 0;

  constructor(tuning: Tuning) {
    this.#tuning = tuning;
  }

  get size(): number {
    return this.#count;
  }

  /** The nodes whose operations wait. */
  nodes(): readonly NodeId[] {
    return [...this.#byNode.keys()];
  }

  /**
   * @param factor how many times the usual number may wait; the limit of bytes stays
   * @returns whether there was room. An operation that is here already needs none.
   */
  hold(operation: CausalOperation, factor = 1): boolean {
    const { node, counter } = operation.dot;
    let held = this.#byNode.get(node);
    if (held?.has(counter) === true) return true;
    const bytes = weight(operation);
    if (
      this.#count >= factor * this.#tuning.waitingOperationsMax ||
      this.#bytes + bytes > this.#tuning.waitingOperationBytesMax
    ) {
      return false;
    }
    if (held === undefined) {
      held = new Map();
      this.#byNode.set(node, held);
    }
    held.set(counter, operation);
    this.#count++;
    this.#bytes += bytes;
    return true;
  }

  /**
   * Takes out an operation that may be applied on top of `clock`, or `undefined` when there is
   * none.
   */
  takeReady(clock: VersionVector): CausalOperation | undefined {
    for (const [node, held] of this.#byNode) {
      const next = held.get(clock.get(node) + 1);
      if (next === undefined || !clock.dominates(next.deps)) continue;
      this.#remove(next);
      return next;
    }
    return undefined;
  }

  /** Drops the operations that a pull has brought meanwhile. */
  dropCovered(clock: VersionVector): void {
    for (const held of this.#byNode.values()) {
      for (const operation of held.values()) {
        if (clock.covers(operation.dot)) this.#remove(operation);
      }
    }
  }

  /** Drops the operations of one node. */
  dropNode(node: NodeId): void {
    for (const operation of this.#byNode.get(node)?.values() ?? []) this.#remove(operation);
  }

  clear(): void {
    this.#byNode.clear();
    this.#count = 0;
    this.#bytes = 0;
  }

  #remove(operation: CausalOperation): void {
    const held = this.#byNode.get(operation.dot.node);
    if (held?.delete(operation.dot.counter) !== true) return;
    if (held.size === 0) this.#byNode.delete(operation.dot.node);
    this.#count--;
    this.#bytes -= weight(operation);
  }
}

/** The size of an operation, as limits count it. */
export function weight(operation: Operation): number {
  return OVERHEAD_BYTES + operation.key.length + (operation.value?.bytes.length ?? 0);
}
