/** The changes of keys, as `client.changes()` returns them. */
import type { CausalContext, VersionVector } from "@vclock/clock";
import type { Data, Version } from "./read-result.js";

/** Options of `client.changes()`. */
export interface ChangesOptions {
  /**
   * Where to start: the token of a change, to continue after it, or `"beginning"` for all keys and
   * then their changes. By default, only changes from now on.
   */
  readonly since?: string | VersionVector | CausalContext | undefined;
  /** Ends after the present changes instead of waiting for more. Default false. */
  readonly once?: boolean | undefined;
  /**
   * How long to retry after a request has failed because servers are unavailable. By default, that
   * is 60,000 ms, but a failure of the very first request ends the iteration.
   */
  readonly giveUpMs?: number | undefined;
  /** Keys per request; default 1,000. */
  readonly pageSize?: number | undefined;
  /** Shows the siblings that the servers would merge, for keys with a merge rule. Default false. */
  readonly unmerged?: boolean | undefined;
  /** Ends the iteration without an error. */
  readonly signal?: AbortSignal | undefined;
}

/** The properties of every item. */
interface ChangeBase {
  /** Continues after this item, at any server. Recent changes may come again. */
  readonly token: string;
  readonly server: string;
}

/** A key's present state. Several updates in quick succession may be reported as one. */
export interface KeyChange<T = Data> extends ChangeBase {
  readonly type: "changed";
  readonly key: string;
  /**
   * The live versions, in order of their dots. None: the key was deleted; several: it is in
   * conflict.
   */
  readonly versions: readonly Version<T>[];
  readonly conflict: boolean;
  /** An update with this context supersedes exactly `versions`. */
  readonly context: CausalContext;
}

/**
 * Deletes since the last item may be missing, because the servers have forgotten them. If you need
 * them, list the keys again.
 */
export interface Gap extends ChangeBase {
  readonly type: "gap";
}

export type Change<T = Data> = KeyChange<T> | Gap;

/** The changes, one by one. A key that changes again is reported again. */
export interface Changes<T = Data> extends AsyncIterableIterator<Change<T>> {
  /**
   * Pass this as `since` to resume from here. It also advances when keys outside the prefix change.
   * `undefined` before the first reply.
   */
  readonly token: string | undefined;
}
