/**
 * Lets the later call win, if the app opens and drops a space without waiting, as an effect and its
 * cleanup do.
 *
 * The calls cannot simply take turns: an open or a join may wait for a server, and a drop must work
 * offline. So a drop cancels the earlier opens, and an open waits for the earlier drops.
 *
 * @see SPEC.md A-7
 */
import type { Foundation } from "../foundation/index.js";

/** A call that puts a space on the device. */
export interface Opening {
  readonly space: string;
  isCancelled: boolean;
}

/** Two components can each open the spaces of one copy. */
const ofCopies = new WeakMap<Foundation, CallOrder>();

export class CallOrder {
  readonly #openings = new Set<Opening>();
  /** The drops that have not ended, each with its space. */
  readonly #drops = new Map<Promise<unknown>, string>();

  static of(foundation: Foundation): CallOrder {
    const order = ofCopies.get(foundation) ?? new CallOrder();
    ofCopies.set(foundation, order);
    return order;
  }

  isOpening(space: string): boolean {
    return [...this.#openings].some((each) => each.space === space);
  }

  async open<R>(space: string, call: (opening: Opening) => Promise<R>): Promise<R> {
    const opening = { space, isCancelled: false };
    const drops = [...this.#drops.keys()].filter((drop) => this.#drops.get(drop) === space);
    this.#openings.add(opening);
    try {
      if (drops.length > 0) await Promise.allSettled(drops);
      return await call(opening);
    } finally {
      this.#openings.delete(opening);
    }
  }

  /** @param call resolves to `false` if the space must stay. The opens then go on */
  async drop(space: string, call: () => Promise<boolean>): Promise<boolean> {
    const earlier = [...this.#openings].filter((each) => each.space === space && !each.isCancelled);
    for (const opening of earlier) opening.isCancelled = true;
    const drop = call();
    this.#drops.set(drop, space);
    const isGone = await drop.finally(() => this.#drops.delete(drop));
    if (!isGone) for (const opening of earlier) opening.isCancelled = false;
    return isGone;
  }
}
