/**
 * Recently forgotten deletes, in memory: clients that follow changes need a delete for some time
 * after every member has it.
 *
 * @see SPEC.md R-10
 */
import { type Dot, type NodeId, VersionVector } from "@vclock/clock";
import { firstWhere } from "../first-where.js";

/** A delete of a node: its counter and the user's key. */
export interface RecentDelete {
  readonly counter: number;
  readonly key: string;
}

const KEPT_MAX = 4_096;

export class RecentDeletes {
  /** By node, in order of their counters. */
  readonly #byNode = new Map<NodeId, RecentDelete[]>();
  /** In the order in which they were added, from `#first` on. */
  #order: Dot[] = [];
  #first = 0;
  #horizon: VersionVector;

  /** @param horizon deletes up to here were forgotten before */
  constructor(horizon: VersionVector) {
    this.#horizon = horizon;
  }

  /** Deletes up to here may be neither in the store nor here. */
  get horizon(): VersionVector {
    return this.#horizon;
  }

  /** Adds a delete that leaves the store. It is called again if the first time was rolled back. */
  add(dot: Dot, key: string): void {
    let kept = this.#byNode.get(dot.node);
    if (kept === undefined) this.#byNode.set(dot.node, (kept = []));
    const at = firstAfter(kept, dot.counter - 1);
    if (kept[at]?.counter === dot.counter) return;
    kept.splice(at, 0, { counter: dot.counter, key });
    this.#order.push(dot);
    if (this.#order.length - this.#first > KEPT_MAX) this.#dropOldest();
  }

  /**
   * The state of another server is taken in. It has forgotten deletes up to `horizon`, and those
   * beyond `clock` were never here.
   *
   * @returns whether there are such deletes
   */
  joined(horizon: VersionVector, clock: VersionVector): boolean {
    const missed = [...horizon].filter(([node, counter]) => counter > clock.get(node));
    if (missed.length > 0) this.#horizon = this.#horizon.merge(VersionVector.of(missed));
    return missed.length > 0;
  }

  /** The node's deletes with `after < counter <= until`, in order. */
  between(node: NodeId, after: number, until: number): readonly RecentDelete[] {
    const kept = this.#byNode.get(node) ?? [];
    return kept.slice(firstAfter(kept, after), firstAfter(kept, until));
  }

  #dropOldest(): void {
    const dot = this.#order[this.#first++];
    if (dot === undefined) return;
    const kept = this.#byNode.get(dot.node) ?? [];
    kept.splice(firstAfter(kept, dot.counter - 1), 1);
    this.#horizon = this.#horizon.merge(VersionVector.of([[dot.node, dot.counter]]));
    if (this.#first < KEPT_MAX) return;
    this.#order = this.#order.slice(this.#first);
    this.#first = 0;
  }
}

/** The position of the first item with a larger counter. */
function firstAfter(kept: readonly Pick<Dot, "counter">[], counter: number): number {
  return firstWhere(kept, (each) => each.counter > counter);
}
