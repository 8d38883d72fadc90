/** The public types of `followRecords`. */
import type { CollectionOptions, InvalidRecord, StoredRecord } from "../api.js";

/** The options of the collection, as the app passes them, and where to start and end. */
export interface FollowOptions<T, Input = T> extends CollectionOptions<T, Input> {
  /**
   * The token of a change, to continue after it, or `"now"` for later changes only. The default is
   * `"beginning"`: all records, and then their changes.
   */
  readonly since?: string | undefined;
  /** Ends after the present changes instead of waiting for more. Default false. */
  readonly once?: boolean | undefined;
  /**
   * How long to retry after a request has failed because servers are unavailable. By default, that
   * is 60,000 ms, but a failure of the very first request ends the loop.
   */
  readonly giveUpMs?: number | undefined;
  /** Ends the loop without an error. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * The present state of a record. Several quick edits can arrive as one change, and a change can
 * arrive twice.
 *
 * - `changed`: the record was inserted, edited or restored.
 * - `deleted`: it is gone, or in the trash. You may never have seen it.
 * - `invalid`: it fails the schema.
 * - `gap`: some removals may be missing, because the servers have forgotten them, or were restored
 *   from a backup. If you keep a copy of the records, build it again without `since`.
 */
export type RecordChange<T> = {
  /** Store it after you have handled the change, and pass it as `since` to continue from there. */
  readonly token: string;
} & (
  | ({ readonly type: "changed"; readonly record: StoredRecord<T> } & RecordPlace)
  | ({ readonly type: "deleted" } & RecordPlace)
  | ({ readonly type: "invalid" } & RecordPlace & InvalidRecord)
  | { readonly type: "gap" }
);

/** Which record has changed. */
export interface RecordPlace {
  /**
   * The prefix of its space, or else the pattern up to the end of `*`, such as `users/ann/`. Empty
   * if there is neither.
   */
  readonly parent: string;
  /** The prefix of its collection. */
  readonly prefix: string;
  readonly id: string;
}

/** The changes of records, one by one. The next ones are read when the loop asks for them. */
export interface RecordChanges<T> extends AsyncIterableIterator<RecordChange<T>> {
  /**
   * Continues after the changes so far. It also advances when other keys change, so store it once
   * more after the loop. `undefined` until a start without a token has reached a server.
   */
  readonly token: string | undefined;
}
