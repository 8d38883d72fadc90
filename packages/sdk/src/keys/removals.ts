/**
 * What a client remembers of its own removals from spaces. Demotions, step-downs and
 * locks count as removals here.
 *
 * @see SPEC.md A-6
 */
import { VersionVector } from "@vclock/clock";

/** The removals of older spaces share one clock, which then applies to all spaces. */
const SPACES_MAX = 1_000;

export class Removals {
  /** The space with the oldest removal comes first. */
  readonly #bySpace = new Map<string, VersionVector>();
  #ofOlder = VersionVector.empty;

  /** What a server must have before it applies a write to the space. */
  clockOf(space: string): VersionVector {
    return this.#bySpace.get(space)?.merge(this.#ofOlder) ?? this.#ofOlder;
  }

  /** @param clock no more than the removal needs, because writes wait for all of it */
  add(space: string, clock: VersionVector): void {
    const merged = this.#bySpace.get(space)?.merge(clock) ?? clock;
    this.#bySpace.delete(space);
    this.#bySpace.set(space, merged);
    for (const [oldest, known] of this.#bySpace) {
      if (this.#bySpace.size <= SPACES_MAX) break;
      this.#ofOlder = this.#ofOlder.merge(known);
      this.#bySpace.delete(oldest);
    }
  }

  /**
   * The servers have lost a part of this clock. If the client kept it, no write could succeed.
   * Removals that were made meanwhile stay.
   */
  lost(space: string, clock: VersionVector): void {
    const known = this.#bySpace.get(space);
    if (known === undefined) this.#ofOlder = VersionVector.empty;
    else if (clock.dominates(known)) this.#bySpace.delete(space);
  }
}
