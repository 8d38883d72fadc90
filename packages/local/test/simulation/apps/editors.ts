/** The three ways in which an app edits a record. */
import { type Collection, createTransaction, type Transaction } from "@tanstack/db";
import { commit } from "../../../src/tanstack.js";
import type { Card, Cards, Fields } from "./cards.js";
import type { Mark } from "./marks.js";

export type Rows = Collection<Card, string>;

export abstract class Editor {
  abstract readonly type: "form" | "draft" | "row";
  /** What the user has entered since the last save that resolved. */
  entered: Fields = {};
  /** The marks that the user saw in these fields while entering that. */
  seen: Mark[] = [];
  /** The latest value of each field that the user has saved. */
  saved: Fields = {};
  /** Why the record failed the schema when it was opened. */
  invalid: unknown;

  constructor(readonly id: string) {}

  /** What the user sees; `undefined` if the record has left the screen. */
  abstract get card(): Card | undefined;

  set(fields: Fields): void {
    Object.assign(this.entered, fields);
  }

  abstract save(): Promise<void>;

  close(): void {}
}

/** Passes the record that it opened with to each `update`. */
export class FormEditor extends Editor {
  readonly type = "form";

  constructor(
    readonly cards: Cards,
    readonly opened: Card,
  ) {
    super(opened.id);
  }

  get card(): Card {
    return { ...this.opened, ...this.saved, ...this.entered };
  }

  save(): Promise<void> {
    return this.cards.update(this.opened, this.entered);
  }
}

export class DraftEditor extends Editor {
  readonly type = "draft";

  constructor(readonly draft: Awaited<ReturnType<Cards["draft"]>>) {
    super(draft.id);
  }

  get card(): Card {
    const { values, record } = this.draft;
    // A field with an edit on top does not show the values that have arrived since.
    const conflicts = Object.entries(record?.$conflicts ?? {}).filter(
      ([field]) => !(field in this.entered),
    );
    return { ...values, id: this.id, $conflicts: Object.fromEntries(conflicts) };
  }

  override set(fields: Fields): void {
    super.set(fields);
    this.draft.set(fields);
  }

  save(): Promise<void> {
    return this.draft.save();
  }

  override close(): void {
    this.draft.close();
  }
}

/** Collects edits in a transaction of TanStack DB. */
export class RowEditor extends Editor {
  readonly type = "row";
  #transaction: Transaction | undefined;

  constructor(
    readonly rows: Rows,
    id: string,
  ) {
    super(id);
  }

  get card(): Card | undefined {
    return this.rows.get(this.id);
  }

  override set(fields: Fields): void {
    super.set(fields);
    if (this.#transaction === undefined) {
      this.#transaction = createTransaction({ mutationFn: commit, autoCommit: false });
      // `commit` reports the same failure, and a rollback is none.
      this.#transaction.isPersisted.promise.catch(() => {});
    }
    this.#transaction.mutate(() =>
      this.rows.update(this.id, (row) => void Object.assign(row, fields)),
    );
  }

  async save(): Promise<void> {
    const transaction = this.#transaction;
    this.#transaction = undefined;
    await transaction?.commit();
  }

  override close(): void {
    this.#transaction?.rollback();
  }
}
