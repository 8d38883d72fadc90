/** A subscription to the keys of a document that knows when it has caught up with the copy. */
import type { ReadResult } from "@vclock/sdk";
import type { Local } from "../api.js";
import { foundationOf } from "../foundation/index.js";

export class Feed {
  /** Resolves when the listener has the copy's keys, with the edits that were being stored. */
  readonly loaded: Promise<void>;
  readonly #stops: (() => void)[] = [];
  /** How many calls of the listener are on their way. */
  #owed = 1;
  #isLoaded = false;
  #isStopped = false;

  constructor(
    local: Local,
    prefix: string,
    listener: (reads: readonly ReadResult<unknown>[]) => void,
  ) {
    const foundation = foundationOf(local);
    let wake: (() => void) | undefined;
    const deliver = (reads: readonly ReadResult<unknown>[]): void => {
      if (this.#isStopped && this.#isLoaded) return;
      // An expiry calls the listener without a change.
      this.#owed = Math.max(0, this.#owed - 1);
      // First, in case an observer of the document throws. The wait still ends only afterwards.
      wake?.();
      listener(reads);
    };
    const load = async (): Promise<void> => {
      await foundation.settled(prefix);
      for (let count = this.#owed; count > 0 && !this.isCurrent; count--)
        await new Promise<void>((resolve) => (wake = resolve));
      this.#isLoaded = true;
      if (this.#isStopped) this.stop();
    };
    this.#stops.push(
      local.subscribe(prefix, deliver),
      foundation.watch(prefix, () => this.#owed++),
    );
    this.loaded = load();
  }

  /** Whether the listener has all changes of the copy. */
  get isCurrent(): boolean {
    return this.#owed === 0;
  }

  /** Finishes loading first, so that no caller of `loaded` mistakes the document for empty. */
  stop(): void {
    this.#isStopped = true;
    if (this.#isLoaded) for (const stop of this.#stops.splice(0)) stop();
  }
}
