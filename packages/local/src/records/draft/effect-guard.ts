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

/** Has a draft only while React runs the effects of the render that has replaced it. */
const replaced = new WeakMap<object, Table>();

export class EffectGuard {
  #rendered: object | undefined;
  #previous: object | undefined;

  startEffects(draft: object | undefined, table: Table | undefined): void {
    this.endEffects();
    this.#previous = draft === this.#rendered ? undefined : this.#rendered;
    this.#rendered = draft;
    if (this.#previous && table) replaced.set(this.#previous, table);
    // A hidden component runs no other effects.
    queueMicrotask(() => this.endEffects());
  }

  endEffects(): void {
    if (this.#previous) replaced.delete(this.#previous);
  }
}

/**
 * @param draft the object on which the app has called the method
 * @returns whether the call comes from such a cleanup
 */
export function warnIfInCleanup(
  draft: object | undefined,
  method: "save" | "reset" | "close",
): boolean {
  const table = draft && replaced.get(draft);
  if (!table) return false;
  const result =
    method === "save" ? "With [draft], it saves each keystroke" : "The call is ignored";
  const what = `the cleanup of an effect has called ${method}() while its draft stays open`;
  warn(table, `${what}. ${result}. ${HINT}`);
  return true;
}
