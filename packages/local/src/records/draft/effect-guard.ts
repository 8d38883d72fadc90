/**
 * Protects a draft from an effect such as `useEffect(() => () => draft.reset(), [draft])`. Its
 * author means "when the form closes". But the draft is a new object after each change, so React
 * runs that cleanup after each keystroke.
 *
 * Such a call is made on the draft of the previous render, while React runs the effects of the
 * next. React does that without a pause, so no event handler or timer can be mistaken for it.
 */
import { type Table, warn } from "../model/table.js";

const HINT = "The draft is a new object after each change. Depend on its method instead.";

export class EffectGuard {
  #rendered: object | undefined;
  /** Set only while React runs the effects of a render that has replaced this object. */
  #replaced: object | undefined;
  /** Whether the cleanups of the children are over, and those beside `useDraft` have started. */
  #isInOwner = false;

  startEffects(draft: object | undefined): void {
    this.#replaced = draft === this.#rendered ? undefined : this.#rendered;
    this.#rendered = draft;
    this.#isInOwner = false;
    // A hidden component runs no other effects.
    queueMicrotask(() => this.endEffects());
  }

  startOwnCleanups(): void {
    this.#isInOwner = true;
  }

  endEffects(): void {
    this.#replaced = undefined;
  }

  /** @param target the object on which the app has called the method */
  allows(table: Table, target: unknown, method: "save" | "reset" | "close"): boolean {
    if (target === undefined || target !== this.#replaced) return true;
    // A child may be unmounting in this very render, and this may be its only save.
    const isAllowed = method === "save" && !this.#isInOwner;
    const result = isAllowed ? "With [draft], it saves each keystroke" : "The call is ignored";
    const what = `the cleanup of an effect has called ${method}() while its draft stays open`;
    warn(table, `${what}. ${result}. ${HINT}`);
    return isAllowed;
  }
}
