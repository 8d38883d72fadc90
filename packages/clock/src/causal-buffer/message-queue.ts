import type { Dot } from "../core/dot.js";
import type { NodeId } from "../core/node-id.js";
import type { CausalMessage } from "./causal-message.js";

/** A message that waits for its dependencies, and how far they have been checked. */
export interface Waiting<M> {
  readonly message: CausalMessage<M>;
  readonly dot: Dot;
  /** The index of the first entry of the stamp that may not be delivered. */
  entry: number;
  /** The message that must be delivered first. */
  awaited: Dot;
}

/** By node, then by counter. */
type ByDot<T> = Map<NodeId, Map<number, T>>;

/**
 * The messages that wait: by name, and by the one message that each waits for next.
 *
 * A message is checked only when the message that it waits for is delivered, and once for each
 * entry of its stamp. So any order of arrival costs as much as all stamps are long.
 */
export class MessageQueue<M> {
  private readonly byName: ByDot<Waiting<M>> = new Map();
  private readonly byAwaited: ByDot<Waiting<M>[]> = new Map();
  private count = 0;

  get size(): number {
    return this.count;
  }

  get({ node, counter }: Dot): Waiting<M> | undefined {
    return this.byName.get(node)?.get(counter);
  }

  /** All messages, by sender, then by number. O(n log n). */
  *values(): IterableIterator<Waiting<M>> {
    for (const node of [...this.byName.keys()].sort()) {
      for (const counter of this.countersOf(node)) yield this.get({ node, counter }) as Waiting<M>;
    }
  }

  /** The numbers of the waiting messages of a node, ascending. */
  countersOf(node: NodeId): number[] {
    return [...(this.byName.get(node)?.keys() ?? [])].sort((a, b) => a - b);
  }

  /** Adds a message that waits for `awaited`. */
  add(waiting: Waiting<M>): void {
    inner(this.byName, waiting.dot.node).set(waiting.dot.counter, waiting);
    this.count++;
    this.await(waiting);
  }

  /** Makes a message that is in already wait for its new `awaited`. */
  await(waiting: Waiting<M>): void {
    const { node, counter } = waiting.awaited;
    const others = inner(this.byAwaited, node);
    const list = others.get(counter);
    if (list === undefined) others.set(counter, [waiting]);
    else list.push(waiting);
  }

  /** The messages that waited for this one. They stay in, and wait for nothing. */
  wake(dot: Dot): Waiting<M>[] {
    const woken = this.byAwaited.get(dot.node)?.get(dot.counter);
    if (woken === undefined) return [];
    remove(this.byAwaited, dot);
    // Deleted messages are still listed here.
    return woken.filter((waiting) => this.get(waiting.dot) === waiting);
  }

  delete(waiting: Waiting<M>): void {
    remove(this.byName, waiting.dot);
    this.count--;
  }
}

function inner<T>(map: ByDot<T>, node: NodeId): Map<number, T> {
  let found = map.get(node);
  if (found === undefined) map.set(node, (found = new Map()));
  return found;
}

function remove<T>(map: ByDot<T>, { node, counter }: Dot): void {
  const found = map.get(node);
  found?.delete(counter);
  if (found?.size === 0) map.delete(node);
}
