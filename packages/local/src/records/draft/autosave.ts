/**
 * Saves a draft after each change. There is no debounce: the outbox already replaces the unsent
 * changes of a key, and a delay would only be more to lose.
 *
 * @see SPEC.md C-9
 */
import type { VclockError } from "@vclock/sdk";
import type { Table } from "../model/table.js";
import type { FieldUpdate } from "../write/edits.js";
import { leaveOnUnload, type Unsaved } from "./handover.js";
import { storeValid } from "./store-valid.js";

/** What autosave needs of its draft. */
export interface Autosaved {
  /** Stores all edits or none, as the app would. */
  readonly save: () => Promise<void>;
  /** The edits that are not stored, once the saves in flight have ended. */
  readonly edits: () => Promise<readonly FieldUpdate[]>;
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

  constructor(table: Table, draft: Autosaved) {
    this.#table = table;
    this.#draft = draft;
  }

  changed(): void {
    this.#stopGuarding ??= this.#guard();
    // This begins at once, so that the app's next read, delete or `synced` comes after it.
    const isSaved = this.#draft.save().then(
      () => true,
      () => false,
    );
    const idle = Promise.all([isSaved, this.#idle])
      .then(([isDone]) => (isDone ? undefined : this.#saveWhatIsValid()))
      .finally(() => {
        if (this.#idle !== idle) return;
        this.#idle = undefined;
        this.#stopGuarding?.();
        this.#stopGuarding = undefined;
      });
    this.#idle = idle;
  }

  async #saveWhatIsValid(): Promise<void> {
    const { edits, store, report } = this.#draft;
    report(await storeValid(await edits(), store));
  }

  /** While saves are in flight, the copy must not close, and the page must not lose them. */
  #guard(): () => void {
    const stops = [
      this.#table.foundation?.beforeClose(
        async () => void (await Promise.allSettled([this.#idle])),
      ),
      leaveOnUnload(this.#table, this.#draft.unsaved),
    ];
    return () => stops.forEach((stop) => stop?.());
  }
}
