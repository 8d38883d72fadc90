/** The public types of queries across spaces. */
import type { PrefixState } from "../foundation/index.js";
import type { LocalCollection, RecordQuery, StoredRecord } from "./api.js";

/** What a query needs of the result of `openSpaces`. */
export interface SpaceList {
  readonly all: readonly { readonly prefix: string; readonly state: PrefixState }[];
  readonly off: readonly { readonly prefix: string }[];
  readonly isLoading: boolean;
  readonly subscribe: (listener: () => void) => () => void;
}

/** The fields of a record, and the prefix of its space. */
export type InSpace<T> = T & { readonly $space: string };

/** A query across spaces has no pages. To get more records, raise its limit. */
export type QueryAcrossSpaces<T> = Omit<
  RecordQuery<InSpace<T>>,
  "after" | "startAfter" | "stopsAt"
>;

/** A space of the user whose records a result lacks. */
export interface LeftOutSpace {
  readonly prefix: string;
  /** As `Space.state`, or `off` if this device does not sync it. */
  readonly state: Exclude<PrefixState, "current"> | "off";
}

/** The collection at one path in all of the user's spaces. `useRecordList` takes it too. */
export interface CollectionAcrossSpaces<T, Input = T> {
  /**
   * Calls the listener with the records of a query, and again after each change of these or of the
   * user's spaces. `isComplete` is false while a space is loading.
   *
   * @returns ends the subscription
   */
  subscribe(
    listener: (
      records: readonly StoredRecord<InSpace<T>>[],
      isComplete: boolean,
      leftOut: readonly LeftOutSpace[],
    ) => void,
    query?: QueryAcrossSpaces<T>,
  ): () => void;
  /** The collection in a record's space, through which you change that record. */
  collectionOf(record: { readonly $space: string }): LocalCollection<T, Input>;
}
