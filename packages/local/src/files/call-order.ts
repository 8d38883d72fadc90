/** Orders the app's calls. The copy's `close` and `destroy` wait for them, but its edits do not. */
import type { Foundation } from "../foundation/index.js";
import { Slots } from "./slots.js";

/** The scope of the transactions of files. It is not the key of any record. */
const SCOPE = "\0files";
const TOGETHER_MAX = 32;

/** Starts a step of the queue of files, after the steps of all earlier calls. */
export type InTurn = (step: () => Promise<void>) => Promise<void>;

export class CallOrder {
  readonly #foundation: Foundation;
  readonly #slots = new Slots(TOGETHER_MAX);
  /** Resolves when the last call has started its step. Not set if that call runs alone. */
  #started: Promise<unknown> | undefined;

  constructor(foundation: Foundation) {
    this.#foundation = foundation;
  }

  /** Runs a call when the earlier ones have ended. */
  alone<R>(call: () => Promise<R>): Promise<R> {
    this.#started = undefined;
    return this.#transact((ready) => ready.then(call));
  }

  /** Runs a call beside others, so that they can share their writes to the disk. */
  together<R>(call: (inTurn: InTurn) => Promise<R>): Promise<R> {
    return this.#transact((ready) => {
      const turn = this.#started ?? ready;
      let pass!: () => void;
      this.#started = new Promise<void>((resolve) => (pass = resolve)).then(() => turn);
      const inTurn: InTurn = async (step) => {
        await turn;
        pass();
        return step();
      };
      return this.#slots.run(() => call(inTurn)).finally(pass);
    });
  }

  #transact<R>(call: (ready: Promise<unknown>) => Promise<R>): Promise<R> {
    return this.#foundation.transact(
      (transaction) => {
        transaction.stepAside();
        return call(transaction.ready);
      },
      [SCOPE],
    );
  }
}
