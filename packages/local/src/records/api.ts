/** The public types of collections. */
import { type StandardSchema, VclockError } from "@vclock/sdk";

/** A schema of Zod, Valibot, ArkType or another library that follows Standard Schema. */
export interface RecordSchema<T, Input = T> {
  readonly "~standard": StandardSchema["~standard"] & {
    readonly types?: { readonly input: Input; readonly output: T } | undefined;
  };
}

export interface CollectionOptions<T, Input = T> {
  /** Describes the fields, without `id`. It must accept its own output. */
  readonly schema: RecordSchema<T, Input>;
  /**
   * Converts what older apps have stored, before the schema sees it. It runs before each run of
   * the schema, and a record can have both old and new fields.
   */
  readonly upgrade?: ((stored: Record<string, unknown>) => object) | undefined;
  /** How concurrent edits of a field combine. By default, they conflict. */
  readonly merge?: { readonly [Field in keyof T]?: FieldMerge<T[Field]> | undefined } | undefined;
  /**
   * The earlier names of renamed fields. They stay in the keys, so old apps edit the same field.
   */
  readonly storedAs?: { readonly [Field in keyof T]?: string | undefined } | undefined;
  /**
   * Records that always exist, by their ids, such as settings. These values are never stored, so
   * they cannot hide an edit. Deleting such a record resets it.
   */
  readonly defaults?: Readonly<Record<string, NoInfer<Input>>> | undefined;
  /** Stores each new record as one key. Concurrent edits of different fields then conflict. */
  readonly oneKey?: boolean | undefined;
  /**
   * Puts the user's name into the id of each new record, and lets only that user change it. The
   * servers enforce this if their access file has the rule `{ "write": "author" }` for the prefix.
   */
  readonly authors?: boolean | undefined;
  /**
   * Whether reads never write. By default, a read that finds a record which one user has deleted
   * while another has edited it may write its fields back, under the reader's name. Changes such as
   * `update` work either way.
   */
  readonly neverWrites?: boolean | undefined;
  /** How long a deleted record can be restored; default 30 days. */
  readonly undoMs?: number | undefined;
  /** Called when a read leaves out a record. By default, it prints a warning. */
  readonly onInvalid?: ((invalid: InvalidRecord) => void) | undefined;
}

/**
 * - `set`: an array of distinct strings, numbers, booleans or references of files. Each member is
 *   added and removed by itself, and an add wins over a concurrent removal.
 * - `fields`: an object, whose fields are edited like those of a record.
 * - `latest`: the latest value wins, without a conflict.
 */
export type FieldMerge<Value = unknown> = unknown extends Value
  ? "set" | "fields" | "latest"
  : "latest" | (Value extends readonly unknown[] ? "set" : Value extends object ? "fields" : never);

/** A record as reads return it. Each field has its latest value. */
export type StoredRecord<T> = T & {
  readonly id: string;
  /** Only with the option `authors`: the user in the id, such as `app:ann`. */
  readonly $author?: string;
  /** Only if the record has conflicts. */
  readonly $conflicts?: Conflicts<T>;
  /** Only in a query with `deleted`. */
  readonly $deleted?: Deletion;
};

/** Who deleted a record, and when. */
export interface Deletion extends Omit<FieldVersion<true>, "value"> {
  /** Until then, the record can be restored. */
  readonly expiresAt: Date | undefined;
}

/**
 * A record that fails the schema, as when two valid edits do not fit together. It has the values as
 * they are stored. `update`, `resolve` or a draft can repair it.
 */
export type UncheckedRecord<T> = { readonly [Field in keyof T]?: unknown } & {
  readonly id: string;
  readonly $author?: string;
  /** A human-readable explanation. */
  readonly $invalid: string;
  readonly $conflicts?: Conflicts<{ [Field in keyof T]: unknown }>;
};

/** Check `$invalid` before you rely on the types of the fields. */
export type MaybeValidRecord<T> =
  | (StoredRecord<T> & { readonly $invalid?: undefined })
  | UncheckedRecord<T>;

/**
 * The different values of each field in conflict, the shown one first. `$deleted` lists the deletes
 * that were concurrent with an edit.
 */
export type Conflicts<T> = { readonly [Field in keyof T]?: readonly FieldVersion<T[Field]>[] } & {
  readonly $deleted?: readonly FieldVersion<true>[];
};

/** A value of a field, with its author and time as the servers have recorded them. */
export interface FieldVersion<Value> {
  readonly value: Value;
  readonly user: string | undefined;
  readonly writtenAt: Date | undefined;
  /** Whether it was written on this device, and is not synced yet. */
  readonly pending: boolean;
}

/** A record that reads leave out. */
export interface InvalidRecord {
  readonly id: string;
  /** The fields as they are stored. */
  readonly raw: Readonly<Record<string, unknown>>;
  /** A human-readable explanation. */
  readonly reason: string;
}

/** Selects records. They come in the order of their keys: oldest first, with generated ids. */
export interface RecordQuery<T> {
  /** Only the record with this id. */
  readonly id?: string | undefined;
  /** Selects the records for which it returns `true`. It must not be asynchronous. */
  readonly where?: ((record: StoredRecord<T>) => boolean) | undefined;
  /**
   * Start after this record, such as the last one of the previous page. Its place follows from the
   * values that it has, even if the stored record has changed or gone since.
   */
  readonly startAfter?: { readonly id: string } | undefined;
  /** Like `startAfter`, with an id. It does not work with `orderBy`. */
  readonly after?: string | undefined;
  readonly limit?: number | undefined;
  /** Through a client, only with `orderBy`. */
  readonly reverse?: boolean | undefined;
  /**
   * Sorts by a field, or by the result of a function: a string, number, boolean or date, or an
   * array of these. Missing values come last. It looks at all records, even with a `limit`.
   */
  readonly orderBy?: (keyof T & string) | ((record: StoredRecord<T>) => unknown) | undefined;
  /**
   * A language tag, such as `"fr"`. `orderBy` then sorts strings as that language does, and not by
   * their code units.
   */
  readonly locale?: string | undefined;
  /** Selects the deleted records that can be restored, in place of the others. */
  readonly deleted?: boolean | undefined;
  /**
   * Only for `list`. It gets the id of each record before `where` does. If it returns `true`, the
   * listing ends before that record. So a long search can pause, and continue with `after`.
   */
  readonly stopsAt?: ((id: string) => boolean) | undefined;
  /** Takes the place of the collection's option `neverWrites`, for this query. */
  readonly neverWrites?: boolean | undefined;
}

/** Also selects the records that fail the schema. */
export interface QueryWithInvalid<T> extends Omit<RecordQuery<T>, "where" | "orderBy"> {
  readonly includeInvalid: boolean;
  readonly where?: ((record: MaybeValidRecord<T>) => boolean) | undefined;
  readonly orderBy?: (keyof T & string) | ((record: MaybeValidRecord<T>) => unknown) | undefined;
}

export interface DraftOptions {
  /**
   * Stores each change at once. An edit that fails the schema stays in the draft, with its reason
   * in `errors`, and does not hold up the other fields.
   */
  readonly autosave?: boolean | undefined;
}

/**
 * The edits of one record that are not saved yet, as in a form. It saves only the fields that were
 * set, and a value that the user had not seen stays as a conflict. In a local copy, the other
 * fields follow remote changes until `close`.
 */
export interface Draft<T, Input = T> {
  readonly id: string;
  /**
   * The record with the edits on top. It is a new object after each change. If the record becomes
   * invalid, its last valid values stay. A draft that opens an invalid one has the stored values.
   */
  readonly values: T;
  /** The record as it is stored; `undefined` while it is deleted or invalid. */
  readonly record: StoredRecord<T> | undefined;
  /** Whether some edits are not saved. Those of a save that the servers reject count again. */
  readonly isDirty: boolean;
  /** By field: why autosave has not stored an edit, or why the servers have rejected it. */
  readonly errors: { readonly [Field in keyof Input]?: VclockError };
  /**
   * Changes `values` at once. Pass only the fields that the user has changed; `undefined` removes
   * one. Only `save` checks them.
   */
  set(fields: Partial<Input>): void;
  /**
   * Stores the edits. If it fails, they stay in the draft.
   * @throws {InvalidValueError | NoRecordError}
   */
  save(): Promise<void>;
  /** Drops the edits that are not saved. */
  reset(): void;
  /** Calls the listener after each change of the draft. @returns removes the listener */
  subscribe(listener: () => void): () => void;
  /**
   * Stops following remote changes. Without `autosave` it does not save, but `save` still works.
   */
  close(): void;
}

/**
 * Typed records under a prefix. Calls for the same record take effect in their order.
 *
 * @typeParam T the fields as the schema returns them
 * @typeParam Input the fields as the schema accepts them
 */
export interface Collection<T, Input = T> {
  readonly prefix: string;
  /**
   * An id for a new record. With the option `authors`, it ends with the user's name.
   *
   * @param options `name` takes the place of the random part, so the same name gives each user one
   *   record. With `author`, a backend makes an id for an end user
   * @throws {NotAllowedError} if it needs the user's name, and no server has sent that yet
   */
  newId(options?: {
    readonly name?: string | undefined;
    readonly author?: string | undefined;
  }): string;
  /** @throws {InvalidValueError | RecordExistsError} */
  insert(fields: Input & { readonly id?: string | undefined }): Promise<StoredRecord<T>>;
  /**
   * Checks all records, and then stores them. Unlike a transaction, other users can see some
   * before the rest. Offline, it takes only as many as can wait for the servers.
   * @throws {InvalidValueError | RecordExistsError | StoreFullError | PartlyStoredError}
   */
  insertMany(
    records: Iterable<Input & { readonly id?: string | undefined }>,
  ): Promise<StoredRecord<T>[]>;
  /**
   * Updates these fields if the record exists, and inserts it otherwise.
   * @throws {InvalidValueError}
   */
  upsert(fields: Input & { readonly id: string }): Promise<void>;
  /** `undefined` if the record is absent, deleted or invalid. */
  get(id: string): Promise<StoredRecord<T> | undefined>;
  /** Reads the records page by page, as the loop asks for them. */
  list(query: QueryWithInvalid<T>): AsyncIterableIterator<MaybeValidRecord<T>>;
  list(query?: RecordQuery<T>): AsyncIterableIterator<StoredRecord<T>>;
  /** The records that have `$conflicts`, and those that fail the schema. */
  conflicts(): AsyncIterableIterator<MaybeValidRecord<T>>;
  /**
   * Starts to edit a record. Close the draft when the form closes.
   * @throws {NoRecordError}
   */
  draft(id: string, options?: DraftOptions): Promise<Draft<T, Input>>;
  /** The same without options. As the last overload, it is what `Parameters` and mocks see. */
  draft(id: string): Promise<Draft<T, Input>>;
  /**
   * Writes the fields that differ from the record. `undefined` removes a field.
   *
   * A value that has arrived since the record was read stays as a conflict. With an id, the update
   * replaces the values that are shown now. For a form, use {@link Collection.draft}.
   *
   * @throws {InvalidValueError | NoRecordError}
   */
  update(
    record: StoredRecord<T> | UncheckedRecord<T> | string,
    fields: Partial<Input>,
  ): Promise<void>;
  /** Replaces all values that `record.$conflicts` lists for these fields. */
  resolve(record: StoredRecord<T> | UncheckedRecord<T>, fields: Partial<Input>): Promise<void>;
  /**
   * Deletes a record. Its content stays for `undoMs`, unless `forever` is set or the copy waits for
   * room in the user's quota. With the option `authors`, an admin can delete another user's record,
   * but only with `forever`.
   */
  delete(
    record: StoredRecord<T> | UncheckedRecord<T> | string,
    options?: { readonly forever?: boolean | undefined },
  ): Promise<void>;
  /**
   * Undoes a delete, or keeps a record that has the conflict `$deleted`.
   * @throws {NoRecordError} if its content is gone
   */
  restore(record: StoredRecord<T> | string): Promise<void>;
  /**
   * Frees the room of all deleted records. They can no longer be restored. With the option
   * `authors`, it skips those of other users.
   */
  purge(): Promise<void>;
  /** The shown value of a field, with who wrote it and when. */
  versionOf<Field extends keyof T & string>(
    record: StoredRecord<T>,
    field: Field,
  ): FieldVersion<T[Field]> | undefined;
  /** The records that reads leave out. `update` can repair one, and `delete` removes it. */
  invalid(): AsyncIterableIterator<InvalidRecord>;
}

/** A collection in a local copy. */
export interface LocalCollection<T, Input = T> extends Collection<T, Input> {
  /**
   * Calls the listener with the records of a query, and again after each change. A record is the
   * same object until it changes. Long lists arrive in steps, with `isComplete` false.
   *
   * @returns ends the subscription
   */
  subscribe(
    listener: (records: readonly MaybeValidRecord<T>[], isComplete: boolean) => void,
    query: QueryWithInvalid<T>,
  ): () => void;
  subscribe(
    listener: (records: readonly StoredRecord<T>[], isComplete: boolean) => void,
    query?: RecordQuery<T>,
  ): () => void;
}

/** Collects the changes of `transact`. They work like the methods of a collection. */
export interface RecordTransaction {
  /** @returns the id */
  insert<T, Input>(
    collection: Collection<T, Input>,
    fields: NoInfer<Input> & { readonly id?: string | undefined },
  ): string;
  update<T, Input>(
    collection: Collection<T, Input>,
    record: NoInfer<StoredRecord<T>> | string,
    fields: NoInfer<Partial<Input>>,
  ): void;
  delete<T, Input>(
    collection: Collection<T, Input>,
    record: NoInfer<StoredRecord<T>> | string,
  ): void;
  /** `forever` skips the trash. An admin needs it for the record of another author. */
  delete<T, Input>(
    collection: Collection<T, Input>,
    record: NoInfer<StoredRecord<T>> | string,
    options: { readonly forever?: boolean | undefined } | undefined,
  ): void;
}

/** There is no record with this id to update or to restore. */
export class NoRecordError extends VclockError {
  readonly code = "VC_NO_RECORD";
}

/** `insert` found a record with this id. */
export class RecordExistsError extends VclockError {
  readonly code = "VC_RECORD_EXISTS";
}

/** An `insertMany` that exceeds the room for pending changes has failed after its first part. */
export class PartlyStoredError extends VclockError {
  readonly code = "VC_PARTLY_STORED";
  /** So many of the first records are stored, and will sync. The others are not. */
  readonly stored: number;

  constructor(
    message: string,
    stored: number,
    details: { readonly hint?: string; readonly cause?: unknown } = {},
  ) {
    super(message, { ...details, applied: "unknown" });
    this.stored = stored;
  }
}
