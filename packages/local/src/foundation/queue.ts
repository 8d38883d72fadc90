/**
 * Orders transactions. They prepare their writes at the same time, and hand them to the storage in
 * the order of their calls, so that many can share one entry.
 *
 * @see SPEC.md F-1
 */

/** A transaction's position in the queue. */
export interface Turn {
  /** Resolves when the earlier transactions that share a name of its scope have ended. */
  readonly ready: Promise<unknown>;
  /** Resolves when the earlier transactions without a scope have ended. */
  readonly afterUnscoped: Promise<unknown>;
  /** Resolves when all earlier transactions have passed. */
  readonly atFront: Promise<unknown>;
  readonly isLast: () => boolean;
  /** Lets the next transaction hand over its write. */
  readonly pass: () => void;
  /** Passes without a write, together with the transactions that wait for this one to end. */
  readonly stepAside: () => void;
}

/** What later transactions of the same scope wait for. */
interface Holder {
  readonly ended: Promise<void>;
  readonly aside: Promise<void>;
}

export class TransactionQueue {
  /** Resolves when the transactions so far have handed over their writes, or stepped aside. */
  passed: Promise<unknown> = Promise.resolve();
  #unscoped: Promise<unknown> = Promise.resolve();
  /** The last open transaction for each name in a scope. */
  readonly #holders = new Map<string, Holder>();
  #count = 0;

  /** The scopes of all open transactions together. */
  get scope(): readonly string[] {
    return [...this.#holders.keys()];
  }

  async run<R>(body: (turn: Turn) => Promise<R>, scope: readonly string[] = []): Promise<R> {
    const passed = latch();
    const aside = latch();
    const ended = latch();
    const number = ++this.#count;
    const earlier = scope.flatMap((name) => this.#holders.get(name) ?? []);
    const turn: Turn = {
      ready: Promise.all(earlier.map((each) => each.ended)),
      afterUnscoped: this.#unscoped,
      atFront: this.passed,
      isLast: () => number === this.#count,
      pass: passed.open,
      stepAside: () => {
        passed.open();
        aside.open();
      },
    };
    for (const each of earlier) void each.aside.then(turn.stepAside);

    // A transaction that fails early still holds its position, so that the others keep their order.
    const holder = { ended: turn.ready.then(() => ended.opened), aside: aside.opened };
    this.passed = this.passed.then(() => passed.opened);
    if (scope.length === 0) this.#unscoped = this.#unscoped.then(() => ended.opened);
    else this.#hold(scope, holder);
    try {
      return await body(turn);
    } finally {
      passed.open();
      ended.open();
    }
  }

  /** Waits for the transactions so far whose scope has a name with this prefix. */
  settled(prefix: string): Promise<unknown> {
    const ends: Promise<void>[] = [];
    for (const [name, { ended }] of this.#holders) if (name.startsWith(prefix)) ends.push(ended);
    return Promise.all(ends);
  }

  #hold(scope: readonly string[], holder: Holder): void {
    for (const name of scope) this.#holders.set(name, holder);
    void holder.ended.finally(() => {
      for (const name of scope) if (this.#holders.get(name) === holder) this.#holders.delete(name);
    });
  }
}

function latch(): { readonly opened: Promise<void>; readonly open: () => void } {
  let open!: () => void;
  const opened = new Promise<void>((resolve) => (open = resolve));
  return { opened, open };
}
