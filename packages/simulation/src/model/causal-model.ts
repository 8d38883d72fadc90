/**
 * A naive model of a replica: it keeps every operation with exactly what its client had seen, and
 * derives what a cut must show.
 *
 * It has no merged clocks, batches, pulls or forgotten deletes. A version is live in a cut if the
 * cut has its operation, and no operation whose context covers it.
 *
 * @see Burckhardt, Gotsman, Yang, Zawirski 2014, Replicated Data Types: Specification,
 *   Verification, Optimality (the multi-value register)
 */
import {
  type CausalContext,
  compareDots,
  type Dot,
  formatDot,
  type NodeId,
  type VersionVector,
} from "@vclock/clock";
import { Violation } from "../violation.js";

export interface KnownOperation {
  readonly key: string;
  readonly dot: Dot;
  /** `undefined` for a delete. */
  readonly value: string | undefined;
  /** What the client had seen, and the operation's own dot. */
  readonly context: CausalContext;
  /** What its coordinator had applied before it. */
  readonly deps: VersionVector;
  /** When its value expires, by the wall clock of its coordinator. */
  readonly expiresAtMs?: number | undefined;
  /** The time in its stamp. */
  readonly writtenAtMs?: number | undefined;
  /** The increments that a part of a counter names. */
  readonly additions?: readonly string[] | undefined;
}

interface Known extends KnownOperation {
  /** Operations on the same key whose clients had seen this one. */
  readonly supersededBy: Known[];
}

export class CausalModel {
  readonly #byNode = new Map<NodeId, Map<number, Known>>();
  readonly #byKey = new Map<string, Known[]>();

  /** @throws Violation if another operation has this dot */
  record(operation: KnownOperation): void {
    const { key, dot, context } = operation;
    const before = this.get(dot);
    if (before !== undefined) {
      throw new Violation(
        "P-1",
        `the dot ${formatDot(dot)} names ${describe(before)} and ${describe(operation)}`,
      );
    }
    const known: Known = { ...operation, supersededBy: [] };
    const ofKey = this.#byKey.get(key) ?? [];
    for (const other of ofKey) {
      if (context.covers(other.dot)) other.supersededBy.push(known);
      if (other.context.covers(dot)) known.supersededBy.push(other);
    }
    ofKey.push(known);
    this.#byKey.set(key, ofKey);
    let ofNode = this.#byNode.get(dot.node);
    if (ofNode === undefined) this.#byNode.set(dot.node, (ofNode = new Map()));
    ofNode.set(dot.counter, known);
  }

  /** All deletes. */
  *deletes(): Iterable<KnownOperation> {
    for (const ofNode of this.#byNode.values())
      for (const known of ofNode.values()) if (known.value === undefined) yield known;
  }

  get(dot: Dot): KnownOperation | undefined {
    return this.#byNode.get(dot.node)?.get(dot.counter);
  }

  /** Removes what a crash undid: the node will issue these dots again. */
  forgetAfter(node: NodeId, counter: number): void {
    for (const [at, known] of this.#byNode.get(node) ?? []) {
      if (at <= counter) continue;
      this.#byNode.get(node)?.delete(at);
      const rest = (this.#byKey.get(known.key) ?? []).filter((other) => other !== known);
      this.#byKey.set(known.key, rest);
      for (const { supersededBy } of rest) {
        const place = supersededBy.indexOf(known);
        if (place >= 0) supersededBy.splice(place, 1);
      }
    }
  }

  /** All operations of a key in a cut. */
  operations(key: string, cut: VersionVector): readonly KnownOperation[] {
    return (this.#byKey.get(key) ?? []).filter(({ dot }) => cut.covers(dot));
  }

  /** The operations whose versions a cut must show for a key, in order of their dots. */
  live(key: string, cut: VersionVector): KnownOperation[] {
    const found = (this.#byKey.get(key) ?? []).filter(
      ({ dot, value, supersededBy }) =>
        value !== undefined &&
        cut.covers(dot) &&
        !supersededBy.some((other) => cut.covers(other.dot)),
    );
    return found.sort((a, b) => compareDots(a.dot, b.dot));
  }

  /** The live dots of a key that an operation with this context would supersede in a cut. */
  superseded(key: string, cut: VersionVector, context: CausalContext): Dot[] {
    return this.live(key, cut)
      .map(({ dot }) => dot)
      .filter((dot) => context.covers(dot));
  }

  /**
   * An operation of the cut whose dependencies the cut lacks; `undefined` if the cut is causally
   * closed.
   */
  open(cut: VersionVector): KnownOperation | undefined {
    for (const [node, counter] of cut) {
      const newest = this.#byNode.get(node)?.get(counter);
      if (newest !== undefined && !cut.dominates(newest.deps)) return newest;
    }
    return undefined;
  }
}

function describe({ key, value }: Pick<KnownOperation, "key" | "value">): string {
  return value === undefined ? `delete ${key}` : `${key}=${value}`;
}
