/** The public interfaces of files. */
import type { Failure } from "../foundation/index.js";

/** Names a file. It is plain data: store it in a record, or as a value. */
// A type, because an interface does not count as storable data.
// oxlint-disable-next-line typescript/consistent-type-definitions
export type FileRef = {
  readonly key: string;
  /** In bytes. */
  readonly size: number;
  /** The MIME type, as the device that saved the file gave it. */
  readonly type: string;
  /** SHA-256, in hexadecimal. */
  readonly hash: string;
};

export interface FilesOptions {
  /**
   * The most that the cache holds, beside uploads that wait and kept files; default 100 MiB.
   */
  readonly cacheBytesMax?: number | undefined;
  /** The most that `keep` stores, for all prefixes together; default 1 GiB. */
  readonly keptBytesMax?: number | undefined;
}

/**
 * - `ready`: the content, which matches the hash.
 * - `loading`: the download is running.
 * - `missing`: the file has not arrived. Its upload is not complete, or `error` says why this
 *   device cannot download it now.
 * - `deleted`: a user has deleted it. After 30 days, it is `missing`.
 * - `failed`: the user may not read it, or the reference or the content is not valid.
 */
export type FileState =
  | { readonly type: "ready"; readonly blob: Blob }
  | { readonly type: "loading"; readonly loadedBytes: number }
  | { readonly type: "missing"; readonly error: Failure | undefined }
  | { readonly type: "deleted" }
  | { readonly type: "failed"; readonly error: Failure };

/** An upload or a delete that the servers do not have yet. */
export interface PendingFile {
  readonly type: "upload" | "delete";
  readonly file: FileRef;
  /** How much of the upload the servers have, in steps of 256 KiB. */
  readonly sentBytes: number;
  /** Why the last attempt failed, such as the detail `quota`. */
  readonly error: Failure | undefined;
  /** Whether the device has given up. It then waits for `retry` or `discard`. */
  readonly isFailed: boolean;
}

/** Whether the files of a prefix are available offline. Deleted files do not count. */
export interface KeptFiles {
  /** Whether the device has the data of the prefix, and every file that this data refers to. */
  readonly isComplete: boolean;
  readonly storedBytes: number;
  readonly totalBytes: number;
  readonly missing: readonly MissingFile[];
}

/** A file that the app keeps, and that would not be there offline. */
export interface MissingFile {
  readonly file: FileRef;
  /**
   * - `waiting`: it downloads, or waits for its turn or for the network.
   * - `not-uploaded`: the device that saved it has not finished the upload.
   * - `no-room`: the device is full, or the file is beyond `keptBytesMax`.
   * - `failed`: it is damaged, or the user may not read it. `keep` tries it again.
   */
  readonly reason: "waiting" | "not-uploaded" | "no-room" | "failed";
  readonly error: Failure | undefined;
}

/** The files of a local copy. They close with it. */
export interface Files {
  /** The pending files of all tabs, oldest first. A new array after each change. */
  readonly pending: readonly PendingFile[];
  /** Calls the listener when `pending` changes. @returns removes the listener */
  onPending(listener: (pending: readonly PendingFile[]) => void): () => void;
  /**
   * Stores a file of up to 25 MiB on this device, and uploads it in the background.
   *
   * @param prefix where the user may read and write, and that devices do not follow
   * @throws {TooLargeError | InvalidKeyError | StoreFullError | StoreFailedError}
   */
  save(prefix: string, blob: Blob): Promise<FileRef>;
  /** The file from this device, or else from one attempt to download it. */
  get(file: FileRef): Promise<Exclude<FileState, { type: "loading" }>>;
  /**
   * Like `get`, but reports each state, and keeps trying while the file is `missing`.
   *
   * @returns a function that stops watching
   */
  watch(file: FileRef, listener: (state: FileState) => void): () => void;
  /**
   * Downloads the files that the values of a prefix refer to, now and later, and keeps them on the
   * device. That holds in all tabs and after a reload, until `unkeep` or until the copy stops
   * syncing the prefix. It resolves without waiting for a server: `kept` has the progress.
   *
   * @param prefix has the references, as `space.prefix` does
   * @throws {InvalidKeyError} if the copy does not sync the prefix
   */
  keep(prefix: string): Promise<void>;
  /** Leaves the files of a prefix to the cache. */
  unkeep(prefix: string): Promise<void>;
  /** The state of each prefix that is kept. A new map after each change. */
  readonly kept: ReadonlyMap<string, KeptFiles>;
  /** Calls the listener when `kept` changes. @returns removes the listener */
  onKept(listener: (kept: ReadonlyMap<string, KeptFiles>) => void): () => void;
  /**
   * The user who has saved a file in a space, such as `app:ann`. Only a write rule makes the
   * servers check that. Other files, and those of earlier releases, have no author.
   */
  authorOf(file: FileRef): string | undefined;
  /** Removes the file from this device now, and from the servers in the background. */
  delete(file: FileRef): Promise<void>;
  /** Tries a failed upload or delete again. */
  retry(file: FileRef): Promise<void>;
  /** Forgets a failed upload or delete. To give up an upload that still waits, call `delete`. */
  discard(file: FileRef): Promise<void>;
  /**
   * Makes the device try at once, and resolves when all of `pending` is done or has failed. After
   * `resend`, that includes the files that the servers have lost.
   */
  synced(options?: { readonly signal?: AbortSignal | undefined }): Promise<void>;
}
