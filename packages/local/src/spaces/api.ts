/** The public interfaces of spaces. */
import type { PrefixState } from "../foundation/index.js";

/** A reader reads everything, a writer also writes, and an admin also manages the members. */
export type MemberRole = "reader" | "writer" | "admin";

export interface SpacesOptions {
  /**
   * Where the user's list of spaces is kept: a prefix of the copy that only this user can write,
   * such as `users/ann/spaces/`.
   */
  readonly list: string;
  /** The issuer's setting `spaces` in the access file; default `"spaces/"`. */
  readonly prefix?: string | undefined;
}

export interface InviteOptions {
  readonly role: MemberRole;
  /** For how long any number of users can join with it; default 7 days. */
  readonly ttlMs?: number | undefined;
  /** The page that the link opens; by default the present one. */
  readonly url?: string | undefined;
}

export interface Invitation {
  /** For `withdraw`. It is the hash of the secret, so no link can be made from it. */
  readonly id: string;
  readonly role: MemberRole;
  readonly expiresAt: Date | undefined;
}

/**
 * A space, as it was at one moment. Its methods work offline, and resolve when the change is on
 * this device's disk. They throw a `NotAllowedError` if the copy shows that the user's role is too
 * weak.
 */
export interface Space {
  /** Put the app's keys under it, except under `members/` and `invitations/`, and at `join`. */
  readonly prefix: string;
  /** For files. It has the same members, but the copy does not follow it. */
  readonly filesPrefix: string;
  readonly owner: string;
  /** `denied`: the user was removed, or the servers do not know them as a member. */
  readonly state: PrefixState;
  /** This user's role. `undefined` until the members have arrived, and after a removal. */
  readonly role: MemberRole | "owner" | undefined;
  /** By name, such as `app:bob`, with the owner first. */
  readonly members: ReadonlyMap<string, MemberRole | "owner">;
  /**
   * The link works once this device has synced.
   * @returns a link that ends with `#join=…`
   */
  invite(options: InviteOptions): Promise<string>;
  /** The invitations that have not expired. */
  invitations(): Promise<readonly Invitation[]>;
  withdraw(id: string): Promise<void>;
  /**
   * Also readmits a member who was removed or has left. That member must then open a link again.
   */
  setRole(user: string, role: MemberRole): Promise<void>;
  /**
   * The member never reads what this device writes from now on, nor what others write after they
   * have seen the removal.
   */
  remove(user: string): Promise<void>;
  /**
   * Gives up the membership, and removes the space from the user's devices.
   * @throws {BadRequestError} for the owner
   */
  leave(): Promise<void>;
  /**
   * Only for the owner: removes all members, and deletes the keys that the copy has, but no files.
   */
  delete(): Promise<void>;
}

/** The spaces of the user of a copy. The copy follows them all, on each of the user's devices. */
export interface Spaces {
  /**
   * In the order of their prefixes. A new array after each change of a space, or of its members.
   */
  readonly all: readonly Space[];
  /**
   * Calls back when `all` has changed.
   * @returns ends the subscription
   */
  readonly subscribe: (listener: () => void) => () => void;
  /**
   * Works offline, once the user has connected with this copy. Until then it waits, like `synced`.
   *
   * @throws {NotAllowedError} unless the user has signed in through an issuer
   */
  create(options?: { readonly signal?: AbortSignal | undefined }): Promise<Space>;
  /**
   * Waits for a server, like `synced`. The space's data arrives afterwards. A member keeps the role
   * that they have.
   *
   * @throws {InvalidOptionError} if the text is no link of `invite`
   * @throws {NotAllowedError} if the invitation is no longer valid, or the user was removed
   */
  join(link: string, options?: { readonly signal?: AbortSignal | undefined }): Promise<Space>;
  /** Stops keeping `all` current. Closing the copy does so too. */
  close(): void;
}
