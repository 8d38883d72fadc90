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
   * The most that the cache keeps, beside the files that wait for their upload; default 100 MiB.
   */
  readonly cacheBytesMax?: number | undefined;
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
