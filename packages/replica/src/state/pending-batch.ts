/**
 * Changes that become durable together, and what waits for that.
 *
 * A batch is *open* while it collects changes, *sealed* on its way to the disk, and then *durable*,
 * or refused by a full disk.
 */
import type { NodeId } from "@vclock/clock";
import type { Operation } from "@vclock/protocol";
import type { Container } from "./container.js";
import { DeleteChanges } from "./delete-changes.js";
import { ExpiryChanges } from "./expiry-changes.js";
import { RawWrites } from "./raw-writes.js";
import type { Cut, Identity } from "./layout/records.js";

/** The container of a key, without the changes of a batch and with them. */
interface ChangedContainer {
  readonly key: string;
  readonly before: Container;
  after: Container;
}

export class PendingBatch {
  /** The cut with every change so far. It is changed in place, since each operation changes it. */
  readonly cut: { -readonly [Field in keyof Cut]: Cut[Field] };
  identity: Identity;
  cutChanged = false;
  identityChanged = false;
  /** Whether its clock passes deletes that this server has never seen, or it takes some back. */
  skipsDeletes = false;
  readonly containers: Map<string, ChangedContainer> = new Map();
  readonly deletes: DeleteChanges = new DeleteChanges();
  readonly expiries: ExpiryChanges = new ExpiryChanges();
  readonly raw: RawWrites = new RawWrites();
  /** The operations of this server's clients in it, in order. */
  readonly operations: Operation[] = [];
  /** Those of them that happen together with the one before. */
  readonly joined: Set<Operation> = new Set();
  readonly #whenDurable = new Set<(batch: PendingBatch) => void>();
  readonly #whenRefused = new Set<() => void>();

  constructor(cut: Cut, identity: Identity) {
    this.cut = { ...cut };
    this.identity = identity;
  }

  /** Whether there is anything to write. */
  get isChanged(): boolean {
    if (this.cutChanged || this.identityChanged) return true;
    return this.containers.size > 0 || !this.raw.isEmpty;
  }

  /** Calls back once this batch is on disk. A function that is attached twice is called once. */
  onDurable(call: (batch: PendingBatch) => void): void {
    this.#whenDurable.add(call);
  }

  /** Calls back if this batch, or the one before it, is refused: neither ever happened then. */
  onRefused(call: () => void): void {
    this.#whenRefused.add(call);
  }

  durable(): void {
    for (const call of this.#whenDurable) call(this);
  }

  /** @param next the batch that was built on this one, and is refused with it */
  refused(next: PendingBatch): void {
    for (const call of new Set([...this.#whenRefused, ...next.#whenRefused])) call();
  }
}

/**
 * Raises a node's counter in successive cuts, of which the last one is open. A cut that lacks
 * changes of the node stays as it is.
 */
export function raiseClocks(
  cuts: readonly Pick<PendingBatch, "cut">[],
  node: NodeId,
  counter: number,
): void {
  const newest = cuts.at(-1)?.cut.clock.get(node);
  for (const { cut } of cuts)
    if (cut.clock.get(node) === newest) cut.clock = cut.clock.with(node, counter);
}
