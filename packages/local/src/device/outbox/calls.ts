/**
 * The app's changes between their call and their step. They keep the order of their calls, and the
 * context of that moment: the state may meanwhile get versions that the app could not see.
 *
 * @see SPEC.md D-1
 */
import { CausalContext } from "@vclock/clock";
import type { Value } from "@vclock/protocol";
import { type Moment, timeOf } from "../meta.js";
import type { StateChanges, Edit, State, WriteBack } from "../state.js";
import { afterForks, contextOf } from "../view.js";
import { edit } from "./edit.js";

const UNDO: WriteBack = { by: "undo" };

export interface Asked extends Pick<
  Edit,
  "key" | "amount" | "context" | "isExpendable" | "series" | "latestFields"
> {
  readonly ttlMs?: number | undefined;
  /** The time of a value that is written back. */
  readonly writtenAtMs?: number | undefined;
}

/** A change on its way to the storage. */
export interface Call {
  readonly edit: Omit<Edit, "atMs"> & { readonly context: CausalContext };
  readonly ttlMs: number | undefined;
  readonly writtenAtMs: number | undefined;
  /** Set once the value is encoded. A delete and an increment have none. */
  value?: Value | undefined;
  /** The previous call for this key, if this one replaces it although its context lacks it. */
  follows: Call | undefined;
  /** The context after this call, once its step has run. */
  seen?: CausalContext | undefined;
}

export class Calls {
  readonly #opening: string;
  readonly #now: () => Moment;
  readonly #last = new Map<string, Call>();
  /** The last call for each key that was made with a context object, as a form's autosave does. */
  readonly #forms = new WeakMap<CausalContext, Map<string, Call>>();
  #increments = 0;

  /** @param opening random, and different each time that a copy is opened */
  constructor(opening: string, now: () => Moment) {
    this.#opening = opening;
    this.#now = now;
  }

  /** Begins the changes of one atomic group. {@link end} must follow. */
  begin(state: State, group: readonly Asked[]): Call[] {
    const atMs = timeOf(state.meta, this.#now().wallMs);
    const calls = group.map(({ context: given, ttlMs, writtenAtMs, ...asked }): Call => {
      const { key, amount } = asked;
      const context = given ?? contextOf(state.meta, key, state.row(key), atMs);
      const id = amount === undefined ? undefined : `${this.#opening}.${++this.#increments}`;
      const follows = this.#callsWith(given).get(key);
      return { edit: { ...asked, id, context }, ttlMs, writtenAtMs, follows };
    });
    for (const [at, call] of calls.entries()) {
      this.#last.set(call.edit.key, call);
      this.#callsWith(group[at]?.context).set(call.edit.key, call);
    }
    return calls;
  }

  /**
   * The calls that a new call with this context replaces. The context `"none"` replaces nothing.
   */
  #callsWith(context: CausalContext | undefined): Map<string, Call> {
    if (context === undefined) return this.#last;
    const calls = this.#forms.get(context) ?? new Map<string, Call>();
    if (context !== CausalContext.empty) this.#forms.set(context, calls);
    return calls;
  }

  /**
   * The step of a group.
   * @param check throws if the device cannot take the edits
   */
  apply(
    delta: StateChanges,
    calls: readonly Call[],
    check: (delta: StateChanges, edits: readonly Edit[]) => void,
  ): CausalContext[] {
    // Timed in the step, so that the times of all tabs are in the order of their serials (D-13).
    const made = this.#now();
    const atMs = timeOf(delta.meta, made.wallMs);
    const edits = calls.map(({ edit: own, ttlMs, writtenAtMs, value, follows }): Edit => {
      const context = afterForks(delta.meta, own.context);
      const earlier = follows?.seen && afterForks(delta.meta, follows.seen);
      const times =
        writtenAtMs === undefined
          ? { made, atMs, expiresAtMs: ttlMs && atMs + ttlMs }
          : { atMs: Math.min(writtenAtMs, atMs), writeBack: UNDO };
      return { ...own, ...times, value, context: earlier ? context.merge(earlier) : context };
    });
    check(delta, edits);
    const contexts = edit(delta, edits);
    for (const [at, call] of calls.entries()) call.seen = contexts[at];
    return contexts;
  }

  /**
   * Ends a group. If it was not stored, each call passes on the context of the call that it
   * follows.
   */
  end(calls: readonly Call[], isStored: boolean): void {
    for (const call of calls) {
      if (!isStored) call.seen = call.follows?.seen;
      call.follows = undefined;
      if (this.#last.get(call.edit.key) === call) this.#last.delete(call.edit.key);
    }
  }
}
