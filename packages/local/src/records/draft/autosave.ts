/**
 * Saves a draft after each change. There is no debounce: the outbox already replaces the unsent
 * changes of a key, and a delay would only be more to lose.
 *
 * Only a removal that would end a conflict waits. Ann empties her "rye" to type "oat". Storing the
 * empty field would also remove Bob's competing "toast", which her form has never shown.
 *
 * @see SPEC.md C-9
 */
import { isPlainObject, own, unique, valueOfVersion } from "@vclock/protocol/internal";
import type { VclockError } from "@vclock/sdk";
import { FieldsView } from "../model/fields.js";
import type { Table } from "../model/table.js";
import type { FieldUpdate } from "../write/edits.js";
import { leaveOnUnload, type Unsaved } from "./handover.js";
import { storeValid } from "./store-valid.js";

/** What autosave needs of its draft. */
export interface Autosaved {
  /** The edits that are neither stored nor rejected. */
  readonly edits: () => readonly FieldUpdate[];
  /** Stores all of these edits or none, as the app would. */
  readonly save: (edits: readonly FieldUpdate[]) => Promise<void>;
  /** Waits for the saves in flight. */
  readonly settled: () => Promise<unknown>;
  /** Stores those of the edits that the user has not changed again. */
  readonly store: (edits: readonly FieldUpdate[]) => Promise<void>;
  readonly report: (errors: ReadonlyMap<string, VclockError>) => void;
  readonly unsaved: () => Unsaved | undefined;
}

export class Autosave {
  readonly #table: Table;
  readonly #draft: Autosaved;
  /** Resolves when all changes so far are stored, or have an error. */
  #idle: Promise<void> | undefined;
  #stopGuarding: (() => void) | undefined;
  /** The removals that wait no longer. */
  readonly #released = new WeakSet<FieldUpdate>();

  constructor(table: Table, draft: Autosaved) {
    this.#table = table;
    this.#draft = draft;
  }

  changed(): void {
    this.#stopGuarding ??= this.#guard();
    // This begins at once, so that the app's next read, delete or `synced` comes after it.
    const isSaved = this.#draft.save(this.#due()).then(
      () => true,
      () => false,
    );
    const idle = Promise.all([isSaved, this.#idle])
      .then(([isDone]) => (isDone ? undefined : this.#saveWhatIsValid()))
      .finally(() => {
        if (this.#idle !== idle) return;
        this.#idle = undefined;
        this.stopGuardingIfDone();
      });
    this.#idle = idle;
  }

  /** Stores the removals that wait. */
  flush(): void {
    const waiting = this.#draft.edits().filter((edit) => this.#waits(edit));
    for (const edit of waiting) this.#released.add(edit);
    if (waiting.length > 0) this.changed();
  }

  stopGuardingIfDone(): void {
    if (this.#idle !== undefined || this.#draft.edits().some((edit) => this.#waits(edit))) return;
    this.#stopGuarding?.();
    this.#stopGuarding = undefined;
  }

  #waits(edit: FieldUpdate): boolean {
    return !this.#released.has(edit) && removesConflict(this.#table, edit);
  }

  #due(): FieldUpdate[] {
    return this.#draft.edits().filter((edit) => !this.#waits(edit));
  }

  async #saveWhatIsValid(): Promise<void> {
    const { settled, store, report } = this.#draft;
    await settled();
    report(await storeValid(this.#due(), store));
  }

  /**
   * While edits wait or are in flight, the copy must not close, and the page must not lose them.
   */
  #guard(): () => void {
    const stops = [
      this.#table.foundation?.beforeClose(async () => {
        this.flush();
        await Promise.allSettled([this.#idle]);
      }),
      leaveOnUnload(this.#table, this.#draft.unsaved),
    ];
    return () => stops.forEach((stop) => stop?.());
  }
}

/** Whether an edit removes a field, or a part of one that merges, that has several values. */
function removesConflict(table: Table, { field, value, base }: FieldUpdate): boolean {
  if (table.merge.get(field) === "latest" || !(value === undefined || isPlainObject(value)))
    return false;
  const view = new FieldsView(table, base.opened.id, base.named);
  const values = (view.versions().get(field) ?? []).map(valueOfVersion);
  const differ = (all: unknown[]): boolean =>
    unique(all.filter((each) => each !== undefined)).length > 1;
  if (value === undefined) return differ(values);
  if (view.stored(field).kind !== "fields") return false;
  return Object.keys(base.opened.shown[field] ?? {}).some(
    (name) => own(value, name) === undefined && differ(values.map((each) => own(each, name))),
  );
}
