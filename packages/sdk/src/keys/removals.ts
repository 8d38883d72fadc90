/**
 * What a client remembers of its own removals from spaces. Demotions, step-downs and locks count as
 * removals here.
 *
 * @see SPEC.md A-6
 */
import { VersionVector } from "@vclock/clock";

/** The removals of older spaces share one clock, which then applies to all spaces. */
const SPACES_MAX = 1_000;

/** Removals that have failed, but may have been applied. */
export interface Doubt {
  /** `undefined` if they have several keys. */
  readonly key: string | undefined;
  /** Covers the dots that their errors have named. */
  readonly clock: VersionVector;
}

interface Known {
  readonly clock: VersionVector;
  readonly doubt?: Doubt | undefined;
}

export class Removals {
  /** The space with the oldest removal comes first. */
  readonly #bySpace = new Map<string, Known>();
  #ofOlder = VersionVector.empty;

  /** What a server must have before it applies a write to the space. */
  clockOf(space: string): VersionVector {
    return this.#bySpace.get(space)?.clock.merge(this.#ofOlder) ?? this.#ofOlder;
  }

  doubtOf(space: string): Doubt | undefined {
    return this.#bySpace.get(space)?.doubt;
  }

  /** A removal has succeeded. That ends the doubt about an earlier attempt. */
  applied(space: string, key: string, clock: VersionVector): void {
    const doubt = this.doubtOf(space);
    this.#add(space, clock, doubt?.key === key ? undefined : doubt);
  }

  mayBeApplied(space: string, key: string, clock: VersionVector): void {
    const earlier = this.doubtOf(space) ?? { key, clock };
    const doubt = { key: earlier.key === key ? key : undefined, clock: earlier.clock.merge(clock) };
    this.#add(space, VersionVector.empty, doubt);
  }

  /** @param clock of a majority, which was asked after the doubt arose */
  settled(space: string, doubt: Doubt, clock: VersionVector): void {
    const latest = this.doubtOf(space);
    this.#add(space, clock, latest === doubt ? undefined : latest);
  }

  /**
   * The servers have lost a part of this clock. If the client kept it, no write could succeed.
   * Removals that were made meanwhile stay.
   */
  lost(space: string, clock: VersionVector): void {
    const known = this.#bySpace.get(space);
    if (known !== undefined && clock.dominates(known.clock)) this.#bySpace.delete(space);
    else if (known === undefined) this.#ofOlder = VersionVector.empty;
  }

  #add(space: string, clock: VersionVector, doubt: Doubt | undefined): void {
    const merged = this.#bySpace.get(space)?.clock.merge(clock) ?? clock;
    this.#bySpace.delete(space);
    this.#bySpace.set(space, { clock: merged, doubt });
    for (const [oldest, known] of this.#bySpace) {
      if (this.#bySpace.size <= SPACES_MAX) break;
      this.#ofOlder = this.#ofOlder.merge(known.clock);
      this.#bySpace.delete(oldest);
    }
  }
}
