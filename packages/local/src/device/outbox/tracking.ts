/**
 * Tells what has become of the changes of a transaction. It needs only the current state, so it
 * also works in a tab that has missed the steps in between.
 *
 * @see SPEC.md D-2
 */
import { type Dot, dotsEqual } from "@vclock/clock";
import { isOwnLoss } from "../owner.js";
import type { Meta } from "../meta.js";
import type { Change, Failure, Row, State } from "../state.js";
import { type ChangeId, countDiscarded, findDiscarded, hasSerial, spansOf } from "./traces.js";

/**
 * `lost`: it was discarded, its copy was destroyed, or the servers have lost it. It is also the
 * outcome if the storage no longer shows whether they have accepted it.
 */
export type Outcome =
  | { readonly type: "stored" }
  | { readonly type: "confirmed" }
  | { readonly type: "rejected"; readonly error: Failure }
  | { readonly type: "lost" };

const STORED: Outcome = { type: "stored" };
const CONFIRMED: Outcome = { type: "confirmed" };
const LOST: Outcome = { type: "lost" };

export class Tracker {
  readonly #changes: readonly ChangeTracker[];
  #final: Outcome | undefined;

  /** @param meta of the step that adds the changes */
  constructor(meta: Meta, changes: readonly ChangeId[]) {
    this.#changes = changes.map(({ key, serial }) => new ChangeTracker(meta, { key, serial }));
  }

  /**
   * `rejected` and `lost` are final. After a loss at the servers, `confirmed` becomes `lost`, or
   * `stored` if the device sends the changes again by itself.
   */
  outcome(state: State): Outcome {
    if (this.#final !== undefined) return this.#final;
    const outcomes = this.#changes.map((change) => change.outcome(state));
    this.#final =
      outcomes.find(({ type }) => type === "rejected") ?? outcomes.find((each) => each === LOST);
    return this.#final ?? (outcomes.includes(STORED) ? STORED : CONFIRMED);
  }
}

class ChangeTracker {
  readonly #id: ChangeId;
  /** The last meta with which the change was in the outbox, or was confirmed. */
  #seen: Meta;
  /** Whether a server has applied it, and the dot of its version, if that is known. */
  #isApplied = false;
  #dot: Dot | undefined;

  constructor(meta: Meta, id: ChangeId) {
    this.#id = id;
    this.#seen = meta;
  }

  outcome(state: State): Outcome {
    const { meta } = state;
    const { key, serial } = this.#id;
    if (meta.destroyed.includes(this.#seen.node)) return this.#isApplied ? CONFIRMED : LOST;
    const row = state.row(key);
    const wasEvicted = meta.node !== this.#seen.node || !meta.adopted.equals(this.#seen.adopted);
    // After an eviction, another tab's older state comes first. This tab then adds its changes.
    if (meta.serial < serial || (wasEvicted && meta.adopted.get(this.#seen.node) < serial))
      return this.#isApplied ? CONFIRMED : STORED;
    if (meta.resets !== this.#seen.resets && this.#isLost(meta, row)) return LOST;

    const own = row.changes.find((each) => each.serial === serial);
    if (own !== undefined) return this.#inOutbox(meta, own);
    const alias = row.aliases.find((each) => each.serial === serial);
    if (alias !== undefined) return this.#confirm(meta, alias.dot);
    if (this.#isApplied && meta.resets === this.#seen.resets) return CONFIRMED;
    const traced = this.#traced(meta, row);
    if (traced !== undefined) return traced;
    // It has left no trace, so it was accepted, provided that any push was.
    const hasReceipt = !wasEvicted && !this.#seen.confirmed.dominates(meta.confirmed);
    return this.#isApplied || hasReceipt ? this.#confirm(meta, this.#dot) : LOST;
  }

  /** The outcome, if the change was rejected, discarded, or replaced by one that is pending. */
  #traced(meta: Meta, row: Row): Outcome | undefined {
    const standsFor = (change: Change): boolean => hasSerial(spansOf(change), this.#id.serial);
    const ended =
      row.rejected.find(standsFor) ?? findDiscarded(meta, this.#id, countDiscarded(this.#seen));
    if (ended !== undefined) return ended.error ? { type: "rejected", error: ended.error } : LOST;
    const heirs = row.changes.filter(standsFor);
    const heir = heirs.find(({ receipt }) => receipt === undefined) ?? heirs[0];
    return heir && this.#inOutbox(meta, heir);
  }

  #inOutbox(meta: Meta, { receipt, push, dot }: Change): Outcome {
    this.#seen = meta;
    this.#isApplied = receipt !== undefined;
    this.#dot = dot;
    // A pull can bring the receipt before a majority has the push.
    const isInFlight = meta.flight !== undefined && push === meta.push;
    return this.#isApplied && !isInFlight ? CONFIRMED : STORED;
  }

  #confirm(meta: Meta, dot: Dot | undefined): Outcome {
    this.#seen = meta;
    this.#isApplied = true;
    this.#dot = dot;
    return CONFIRMED;
  }

  /** Without a dot, any version of the user counts, if it was lost after the change had left. */
  #isLost(meta: Meta, { lost, changes, rejected }: Row): boolean {
    const { serial } = this.#id;
    if ([...changes, ...rejected].some((each) => hasSerial(spansOf(each), serial))) return false;
    const dot = this.#dot;
    return lost
      .filter((each) => each.serial > serial)
      .some((each) => (dot ? dotsEqual(each.version.dot, dot) : isOwnLoss(meta, each)));
  }
}
