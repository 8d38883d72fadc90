/**
 * The requests of a job that the library does by itself. They never enter the outbox, so they can
 * neither delay the user's changes nor be rejected.
 *
 * @see SPEC.md F-4
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import type { DeleteRequest, KeyChange, UpdateRequest } from "@vclock/protocol";
import { isWithin } from "@vclock/protocol/internal";
import { assert } from "./assert.js";
import type { Request } from "./network/connector.js";
import { type Meta, sessionOf } from "./meta.js";
import { isHeld } from "./outbox/holds.js";
import { type State, StateChanges } from "./state.js";
import { afterForks, dotsOf } from "./view.js";

export type NextRequest =
  | { readonly type: "send"; readonly request: Request<UpdateRequest | DeleteRequest> }
  /** Ask again when the state has changed. */
  | { readonly type: "wait" }
  | { readonly type: "drop" };

export class HousekeepingJob {
  readonly #begun: Meta;
  /** Covers the job's confirmed writes, so that no server applies a later one without them. */
  #session = VersionVector.empty;

  constructor({ meta }: State) {
    this.#begun = meta;
  }

  /** @param changes with contexts from reads of the copy */
  next(state: State, changes: readonly KeyChange[]): NextRequest {
    const { meta } = state;
    const isComplete = changes.every(({ key }) => isWithin(meta.copied, key));
    // The job was planned on data that the servers, or the copy, may have lost since.
    if (!isComplete || this.#hasGoneBack(meta)) return { type: "drop" };
    const keys = changes.map(({ key }) => key);
    // A hold can last for days.
    if (keys.some((key) => isHeld(state, key))) return { type: "drop" };
    if (hasPendingBarrier(state, keys)) return { type: "wait" };

    const [first, ...others] = changes.map((change) => withConfirmedDots(state, change));
    assert(first !== undefined, "housekeeping has no changes");
    const { key, value, context, ttlMs } = first;
    const session = sessionOf(meta).merge(this.#session);
    const level = { consistency: "quorum", returnVersions: false } as const;
    const write = { key, context, others, session, ...level };
    if (value === undefined) return { type: "send", request: { type: "delete", ...write } };
    return { type: "send", request: { type: "update", ...write, value, ttlMs } };
  }

  confirmed(clock: VersionVector): void {
    this.#session = this.#session.merge(clock);
  }

  #hasGoneBack({ node, resets, forks }: Meta): boolean {
    const begun = this.#begun;
    const hasMoved = forks.at(-1)?.serial !== begun.forks.at(-1)?.serial;
    return hasMoved || resets !== begun.resets || node !== begun.node;
  }
}

/** Whether the outbox has a barrier in the scope of one of these keys. */
export function hasPendingBarrier(state: State, keys: readonly string[]): boolean {
  const { rules } = state;
  const delta = new StateChanges(state);
  const scopes = new Set(keys.map((key) => rules.classifyKey(key).scope));
  return [...state.editedAccessKeys]
    .filter((key) => scopes.has(rules.classifyKey(key).scope))
    .flatMap((key) => state.row(key).changes)
    .some((change) => rules.classifyChange(delta, change).isBarrier);
}

/** Narrows a context to the versions of the cut that it covers. */
function withConfirmedDots(state: State, change: KeyChange): KeyChange {
  if (change.context === undefined) return change;
  const seen = afterForks(state.meta, change.context);
  const dots = state.row(change.key).versions.flatMap(dotsOf);
  const covered = dots.filter((dot) => seen.covers(dot));
  return { ...change, context: CausalContext.of(VersionVector.empty, covered) };
}
