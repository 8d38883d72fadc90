/** The public interfaces of presence. */
import type { Failure } from "../foundation/index.js";

/** A presence in another tab or on another device, which may be the user's own. */
export interface Peer<State = unknown> {
  /** Unique among the peers, and the same until that presence closes. */
  readonly id: string;
  /** Such as `app:bob`. The servers check it. */
  readonly user: string;
  /** What the peer has passed to `set`. No server checks it. */
  readonly state: State;
}

/** Shows who is online in a space, and shows this user to them. */
export interface Presence<State = unknown> {
  /**
   * In the order of their users. A new array after each change, in which the other peers are the
   * same objects. Empty while the device cannot read the presence of the space.
   */
  readonly others: readonly Peer<State>[];
  /** Why this presence cannot see the others, or they cannot see it. It keeps trying. */
  readonly error: Failure | undefined;
  /**
   * Calls back when `others` or `error` has changed.
   * @returns ends the subscription
   */
  readonly subscribe: (listener: () => void) => () => void;
  /**
   * Replaces the state that the others see, as JSON. Call it as often as you like: the latest one
   * is sent four times per second at most. Before the first call, and after `set(undefined)`, this
   * presence only watches.
   *
   * @throws {TooLargeError} if this tab's states in the space would exceed 2 KiB together
   * @throws {InvalidOptionError} if the state is not JSON
   * @throws {ClosedError}
   */
  set(state: State | undefined): void;
  /** Leaves, and waits up to a second for a server to confirm it. Closing the copy does so too. */
  close(): Promise<void>;
}
