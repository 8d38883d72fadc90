/** Edges and paths between transactions as evidence. */
import { upperBound } from "../collections.js";
import type { Evidence } from "../verdict.js";
import { describeOperation, describeTransaction } from "./describe.js";
import type { TransactionOperation } from "./history.js";
import type { CompiledHistory } from "./model/compile.js";
import type { Step } from "./model/order.js";

export class Narrator {
  readonly #history: CompiledHistory;

  constructor(history: CompiledHistory) {
    this.#history = history;
  }

  operation(read: number): TransactionOperation {
    const node = this.reader(read);
    return this.#history.transactions[node]?.operations[
      this.#history.readAt[read] as number
    ] as TransactionOperation;
  }

  /** The node that has the read. */
  reader(read: number): number {
    return upperBound(this.#history.reads.start, read) - 1;
  }

  session(node: number): string {
    return this.#history.sessionNames[this.#history.session[node] as number] ?? "";
  }

  /** `line 3`, or a number if the history has no lines. */
  name(node: number): string {
    if (node === 0) return "the initial transaction";
    const { line } = this.#history.transactions[node] ?? { line: 0 };
    return line === 0 ? `transaction ${node}` : `line ${line}`;
  }

  evidence(node: number, role: string): Evidence {
    const transaction = this.#history.transactions[node];
    if (transaction === undefined) return { line: 0, text: "the initial transaction", role };
    const text = describeTransaction(transaction, this.session(node));
    // Without lines, roles name transactions by number.
    return {
      line: transaction.line,
      text: transaction.line === 0 ? `${this.name(node)}, ${text}` : text,
      role,
    };
  }

  readEvidence(read: number, role: string): Evidence {
    const operation = this.operation(read);
    const text = `session ${this.session(this.reader(read))}: ${describeOperation(operation)}`;
    return { line: operation.line, text, role };
  }

  /**
   * The first node of each step of session order or reads-from, and why it is before the second.
   */
  way(steps: readonly Step[]): readonly Evidence[] {
    return steps.map(({ from, to }) =>
      this.evidence(from, `is before ${this.name(to)}: ${this.#why(from, to)}`),
    );
  }

  /**
   * The session guarantee that a stale read violates, given the path from the write that it lacks
   * to the read.
   */
  guarantee(steps: readonly Step[]): string | undefined {
    const kinds = steps
      .map(({ from, to }) => (this.#readFrom(from, to) === undefined ? "s" : "r"))
      .join("");
    return guarantees.find(([pattern]) => pattern.test(kinds))?.[1];
  }

  #why(from: number, to: number): string {
    const read = this.#readFrom(from, to);
    return read === undefined
      ? "session order"
      : `that one has ${describeOperation(this.operation(read))} from it`;
  }

  #readFrom(from: number, to: number): number | undefined {
    const { reads, sources } = this.#history;
    for (let read = reads.from(to); read < reads.to(to); read += 1)
      if (sources[read] === from) return read;
    return undefined;
  }
}

/**
 * Paths, as steps of session order (s) and reads-from (r), and what a stale read at their end
 * violates.
 *
 * @see Terry et al. 1994, Session Guarantees for Weakly Consistent Replicated Data, §3
 */
const guarantees: readonly (readonly [RegExp, string])[] = [
  [/^s+$/, "its session does not read its own writes"],
  [/^rs+$/, "its session's reads are not monotonic"],
  [/^s+rs*$/, "writes of one session are not seen in their order"],
  [/^rs*rs*$/, "a write is seen without what its session had read before"],
];
