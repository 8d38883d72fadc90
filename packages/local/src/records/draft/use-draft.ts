/** The React hook for a draft. */
import { ClosedError } from "@vclock/sdk";
import { useEffect, useInsertionEffect, useMemo, useSyncExternalStore } from "react";
import { type Draft, type DraftOptions, type LocalCollection, NoRecordError } from "../api.js";
import type { Records } from "../collection.js";
import { checkDraftOptions } from "./draft.js";
import { EffectGuard, warnIfInCleanup } from "./effect-guard.js";

/**
 * A draft of a record, for a form. `undefined` until the first read, and `null` while there is no
 * such record. If the record is deleted later, the draft stays, and its `record` is `undefined`.
 *
 * It is a new object after each change. Its methods stay the same, so an effect can depend on
 * those. Without `autosave`, unmounting does not save, but `save` still works after it.
 *
 * @example
 * const draft = useDraft(cards, id, { autosave: true });
 * <input value={draft.values.title} onChange={(e) => draft.set({ title: e.target.value })} />
 */
export function useDraft<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
  id: string | undefined,
  options?: DraftOptions,
): Draft<T, Input> | null | undefined;
/** The same without options. As the last overload, it is what `Parameters` sees. */
export function useDraft<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
  id: string | undefined,
): Draft<T, Input> | null | undefined;
export function useDraft<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
  id: string | undefined,
  options: DraftOptions = {},
): Draft<T, Input> | null | undefined {
  const { autosave = false } = checkDraftOptions(options);
  const table = (collection as Records | undefined)?.table;
  const source = useMemo(
    () => new DraftSource(collection, id, { autosave }),
    [table?.store, collection?.prefix, id, autosave],
  );
  // React renders the changes of such a store at once, so a controlled input keeps its caret.
  const { draft, error } = useSyncExternalStore(source.subscribe, source.read, source.read);
  const { guard } = source;
  useInsertionEffect(() => guard.startEffects(draft ?? undefined, table), [guard, draft]);
  // React runs all cleanups of a render before its first effect.
  useEffect(() => guard.endEffects(), [guard, draft]);
  if (error !== undefined) throw error;
  return draft;
}

/** Keeps a draft open while React subscribes to it. */
class DraftSource<T, Input> {
  readonly guard = new EffectGuard();
  #draft: Draft<T, Input> | undefined;
  #methods: GuardedMethods | undefined;
  /** A new object after each change. */
  #state: { readonly draft?: Draft<T, Input> | null; readonly error?: Error } = {};

  constructor(
    readonly collection: LocalCollection<T, Input> | undefined,
    readonly id: string | undefined,
    readonly options: DraftOptions,
  ) {}

  readonly read = () => this.#state;

  readonly subscribe = (render: () => void): (() => void) => {
    const { collection, id } = this;
    if (collection === undefined || id === undefined) return () => {};
    const show = (draft: Draft<T, Input>): void => {
      this.#draft = draft;
      this.#methods ??= guardMethods(draft);
      this.#state = { draft: viewOf(draft, this.#methods) };
      render();
    };
    const follow = (draft: Draft<T, Input>): (() => void) => {
      const stop = draft.subscribe(() => show(draft));
      show(draft);
      return () => {
        // The form closes or is hidden, so the cleanups that follow are meant.
        this.guard.endEffects();
        stop();
        draft.close();
      };
    };
    // React subscribes again when it shows a hidden component, which must keep its edits.
    if (this.#draft) return follow(this.#draft);
    let isWaiting = true;
    const open = async (): Promise<void> => {
      const draft = await collection.draft(id, this.options);
      if (!isWaiting) return draft.close();
      isWaiting = false;
      stop();
      stop = follow(draft);
    };
    const fail = (error: Error): void => {
      if (!isWaiting || error instanceof ClosedError) return;
      this.#state = error instanceof NoRecordError ? { draft: null } : { error };
      render();
    };
    let stop = collection.subscribe(() => void open().catch(fail), { id, includeInvalid: true });
    return () => {
      isWaiting = false;
      stop();
    };
  };
}

type GuardedMethods = Pick<Draft<unknown>, "save" | "reset" | "close">;

function guardMethods(draft: GuardedMethods): GuardedMethods {
  return {
    save() {
      // A dialog may be closing in this very render, and this may be its only save.
      warnIfInCleanup(this, "save");
      return draft.save();
    },
    reset() {
      if (!warnIfInCleanup(this, "reset")) draft.reset();
    },
    close() {
      if (!warnIfInCleanup(this, "close")) draft.close();
    },
  };
}

/**
 * A new object for the same draft. The React Compiler and `memo` notice a change only by that. It
 * reads through, so a handler from an earlier render has the current values.
 */
function viewOf<T, Input>(draft: Draft<T, Input>, methods: GuardedMethods): Draft<T, Input> {
  // The draft's own properties are its id and its bound methods.
  return Object.freeze({
    ...draft,
    ...methods,
    get values() {
      return draft.values;
    },
    get record() {
      return draft.record;
    },
    get isDirty() {
      return draft.isDirty;
    },
    get errors() {
      return draft.errors;
    },
  });
}
