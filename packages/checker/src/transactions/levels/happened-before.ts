/**
 * For causal memory: the relation HB_o that one session must assume at its last operation o. It
 * contains those of its earlier operations.
 *
 * HB_o is the smallest transitive relation on the causal past of o that contains the causal order
 * and satisfies the session's reads: if a read r of x, at o or before, saw the write w, then every
 * other writer of x that is before r is also before w. Here, nodes are whole transactions.
 *
 * A clock is copied from the causal past when it grows, so a session costs only what differs from
 * the causal order.
 *
 * @see Bouajjani, Enea, Guerraoui and Hamza 2017, On Verifying Causal Consistency, Definition 5 and
 *   Lemma 6
 */
import { getOrAdd } from "../../collections.js";
import type { CausalPast } from "../model/causal-past.js";
import type { CompiledHistory } from "../model/compile.js";
import { RankQueue } from "./rank-queue.js";

/** `writer` is before what `read` saw, because it is before the reader. */
export interface Demand {
  readonly writer: number;
  readonly read: number;
}

export type BeliefOutcome =
  | { readonly type: "consistent" }
  | { readonly type: "too many steps" }
  | { readonly type: "cyclic"; readonly demands: readonly Demand[] }
  /** The last demand puts a writer before the initial transaction. */
  | { readonly type: "initial"; readonly demands: readonly Demand[] };

/** Checks one session after another with the same tables. */
export class HappenedBefore {
  readonly #history: CompiledHistory;
  readonly #past: CausalPast;
  readonly #waiting: RankQueue;
  /** By node: its clock, if it differs from the causal past. */
  readonly #clocks: (Int32Array | undefined)[];
  /** The nodes with a clock of their own. */
  readonly #changed: number[] = [];
  /** Clocks of earlier sessions, for reuse. */
  readonly #spare: Int32Array[] = [];
  /** By node: the nodes that a demand puts directly after it. */
  readonly #after = new Map<number, number[]>();
  #demands: Demand[] = [];
  #last = 0;
  #steps: number;

  constructor(history: CompiledHistory, past: CausalPast, sorted: Int32Array, stepsMax: number) {
    this.#history = history;
    this.#past = past;
    this.#steps = stepsMax;
    this.#clocks = Array.from({ length: history.nodes });
    this.#waiting = new RankQueue(sorted);
  }

  /** Checks the session whose last transaction is `last`. */
  check(last: number): BeliefOutcome {
    this.#forget();
    this.#after.clear();
    this.#waiting.clear();
    this.#demands = [];
    this.#last = last;
    const session = new Set<number>();
    for (let node = last; node !== 0; node = this.#history.previous[node] as number)
      session.add(node);
    // The demands of the causal order come first, because one change then carries many others.
    for (const node of [...session].reverse()) {
      const outcome = this.#look(node);
      if (outcome !== undefined) return outcome;
    }
    return this.#settle(session) ?? { type: "consistent" };
  }

  /** Propagates every change to all nodes after it. */
  #settle(session: ReadonlySet<number>): BeliefOutcome | undefined {
    for (let node = this.#waiting.pop(); node !== undefined; node = this.#waiting.pop()) {
      if (this.#steps < 0) return { type: "too many steps" };
      const { successors } = this.#history;
      for (let at = successors.from(node); at < successors.to(node); at += 1) {
        const next = successors.items[at] as number;
        // Nodes outside the past of the last one change nothing inside it.
        if (next !== this.#last && !this.#past.has(this.#last, next)) continue;
        if (this.#join(next, node)) return this.#cyclic();
      }
      for (const next of this.#after.get(node) ?? [])
        if (this.#join(next, node)) return this.#cyclic();
      const outcome = session.has(node) ? this.#look(node) : undefined;
      if (outcome !== undefined) return outcome;
    }
    return undefined;
  }

  /** Adds the demands of a transaction's reads. */
  #look(node: number): BeliefOutcome | undefined {
    const { reads, sources, writers } = this.#history;
    for (let read = reads.from(node); read < reads.to(node); read += 1) {
      const source = sources[read] as number;
      const ofKey = writers[reads.items[read] as number];
      if (ofKey === undefined) continue;
      this.#steps -= ofKey.chains.length;
      for (let at = 0; at < ofKey.chains.length; at += 1) {
        const of = ofKey.chains[at] as number;
        const count = this.#count(node, of);
        if (count === 0 || (source !== 0 && count <= this.#count(source, of))) continue;
        const writer = ofKey.lastAt(at, count);
        if (writer === 0 || writer === source || this.#has(source, writer)) continue;
        this.#demands.push({ writer, read });
        if (source === 0) return { type: "initial", demands: this.#demands };
        getOrAdd(this.#after, writer, () => []).push(source);
        if (this.#join(source, writer)) return this.#cyclic();
      }
    }
    return this.#steps < 0 ? { type: "too many steps" } : undefined;
  }

  /**
   * Puts `before`, and everything before it, before the node.
   * @returns whether the node is then before itself
   */
  #join(node: number, before: number): boolean {
    const { chain, position, chains } = this.#history;
    this.#steps -= chains;
    const ofNode = chain[node] as number;
    const ofBefore = chain[before] as number;
    const counts = this.#clocks[before] ?? this.#past.clock(before);
    const known = this.#clocks[node];
    const mine = known ?? this.#past.clock(node);
    let clock = known;
    for (let of = 0; of < chains; of += 1) {
      // A clock of the causal past lacks the count of its node's own chain.
      const count =
        of === ofBefore
          ? Math.max(this.#count(before, of), (position[before] as number) + 1)
          : (counts[of] as number);
      const had =
        of === ofNode && known === undefined ? (position[node] as number) : (mine[of] as number);
      if (count <= had) continue;
      clock ??= this.#ownClock(node);
      clock[of] = count;
      this.#waiting.push(node);
    }
    return this.#count(node, ofNode) > (position[node] as number);
  }

  #ownClock(node: number): Int32Array {
    const clock = this.#spare.pop() ?? new Int32Array(this.#history.chains);
    clock.set(this.#past.clock(node));
    clock[this.#history.chain[node] as number] = this.#history.position[node] as number;
    this.#clocks[node] = clock;
    this.#changed.push(node);
    return clock;
  }

  #forget(): void {
    for (const node of this.#changed) {
      this.#spare.push(this.#clocks[node] as Int32Array);
      this.#clocks[node] = undefined;
    }
    this.#changed.length = 0;
  }

  #count(node: number, chain: number): number {
    const clock = this.#clocks[node];
    return clock === undefined ? this.#past.count(node, chain) : (clock[chain] as number);
  }

  #has(node: number, other: number): boolean {
    if (node === 0) return false;
    const { chain, position } = this.#history;
    return this.#count(node, chain[other] as number) > (position[other] as number);
  }

  #cyclic(): BeliefOutcome {
    return { type: "cyclic", demands: this.#demands };
  }
}
