/** The public interfaces of spaces. */
import type { PrefixState, Profile } from "../foundation/index.js";
import type { LostMember } from "./lost-members.js";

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
  /**
   * Which spaces this device syncs; default `"all"`. With `"opened"`, it syncs the last 100 that
   * the app has opened, created or joined on it.
   */
  readonly sync?: "all" | "opened" | undefined;
}

/** A space of the user that this device does not sync. `Spaces.open` brings it. */
export interface OffSpace {
  readonly prefix: string;
  /** From `Space.setLabel` on any device of the user, or from `addMembers`. */
  readonly label: string | undefined;
}

export interface InviteOptions {
  readonly role: MemberRole;
  /** For how long any number of users can join with it; default 7 days. */
  readonly ttlMs?: number | undefined;
  /**
   * The page that the link opens; by default the present one, without its fragment. A route in the
   * fragment, as in `https://app.example/#/invite`, stays.
   */
  readonly url?: string | undefined;
}

export interface Invitation {
  /** For `withdraw`. It is the hash of the secret, so no link can be made from it. */
  readonly id: string;
  readonly role: MemberRole;
  /** The user who made the link, such as `app:bob`. `undefined` if the servers do not say. */
  readonly createdBy: string | undefined;
  readonly expiresAt: Date | undefined;
}

export type { Profile };

export interface AddMembersOptions {
  /** A prefix with the owner and an id of your choice, such as `spaces/{app:ann/acme}/`. */
  readonly space: string;
  /**
   * Up to 1,000 users of one issuer, such as `app:bob`. List the owner too, if their devices should
   * show it.
   */
  readonly members: Readonly<Record<string, MemberRole | "owner">>;
  /** The option `list` of `openSpaces`, with `{sub}` for the user, as in `users/{sub}/spaces/`. */
  readonly list: string;
  /** The option `prefix` of `openSpaces`; default `"spaces/"`. */
  readonly prefix?: string | undefined;
  /** The label that the space gets in these users' lists. */
  readonly label?: string | undefined;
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
  /** What the space is called in this user's list. */
  readonly label: string | undefined;
  /** The user who created it. After a step-down, `members` says whether they still have a role. */
  readonly owner: string;
  /** If so, no member has the role `owner`, and each admin has the owner's rights. */
  readonly hasSteppedDown: boolean;
  /**
   * - `denied`: the user was removed, the space was deleted, or the servers do not know the user as
   *   a member.
   * - `too-large`: the copy follows only its members, profiles and invitations.
   */
  readonly state: PrefixState;
  /** This user's role. `undefined` until the members have arrived, and after a removal. */
  readonly role: MemberRole | "owner" | undefined;
  /** By name, such as `app:bob`, with the owner first. */
  readonly members: ReadonlyMap<string, MemberRole | "owner">;
  /** By name, for the users who have set one. It stays when a member leaves or is removed. */
  readonly profiles: ReadonlyMap<string, Profile>;
  /**
   * The users that this device has removed, until the servers confirm that. They are no longer in
   * `members`, but can still read what others write.
   */
  readonly pendingRemovals: readonly string[];
  /**
   * Sets the label in this user's list, so that their devices have it without the space's data.
   * Other members do not see it. If the label is the same already, nothing is written.
   *
   * @param label up to 200 characters
   */
  setLabel(label: string): Promise<void>;
  /**
   * Replaces this user's profile in this space. Readers may do that too. If the copy has the same
   * profile already, nothing is written.
   *
   * @throws {OutdatedServerError} if the copy is connected to a server without profiles
   */
  setProfile(profile: Profile): Promise<void>;
  /**
   * The link works once this device has synced.
   * @returns a link that ends with `#join=…`, or with the parameter `join=…` after a route
   */
  invite(options: InviteOptions): Promise<string>;
  /** The invitations that have not expired. */
  invitations(): Promise<readonly Invitation[]>;
  withdraw(id: string): Promise<void>;
  /**
   * Also admits a user who is no member, or was removed. If their devices lack the space, they must
   * still open a link. No link raises a role that was set here.
   *
   * @throws {BadRequestError} for the owner, and if the other members would have no admin
   */
  setRole(user: string, role: MemberRole): Promise<void>;
  /**
   * The member never reads what this device writes from now on, nor what other devices write once
   * the removal has left `pendingRemovals`.
   */
  remove(user: string): Promise<void>;
  /**
   * After a restore, the roles that this device had and the servers lack. An admin decides about
   * each with `setRole` or `remove`.
   */
  lostMembers(): Promise<readonly LostMember[]>;
  /**
   * Makes the owner an admin for good, and gives all admins the owner's rights.
   * @throws {BadRequestError} unless another member is an admin
   * @throws {OutdatedServerError} if the copy is connected to a server without step-downs
   */
  stepDown(): Promise<void>;
  /**
   * Gives up the membership, and removes the space from the user's devices. A valid link brings the
   * user back. The servers get the user's earlier edits and files of the space first.
   *
   * @throws {BadRequestError} for the owner, and for the last admin while there are other members
   */
  leave(): Promise<void>;
  /**
   * Needs the owner's rights. The servers lock the space for good, and remove its keys, files and
   * members. If they refuse, `local.rejected()` lists the key `members/.deleted`.
   */
  delete(): Promise<void>;
}

/** The spaces of the user of a copy. `all` and `off` together are the same on all their devices. */
export interface Spaces {
  /**
   * The spaces that this device syncs, in the order of their prefixes. A new array after each
   * change of a space, or of its members.
   */
  readonly all: readonly Space[];
  /**
   * The others, in the same order: those that are not opened, or for which the copy has no room.
   */
  readonly off: readonly OffSpace[];
  /** Whether a new device lacks the user's list. Until then, an empty `all` says nothing. */
  readonly isLoading: boolean;
  /**
   * Calls back when `all`, `off` or `isLoading` has changed.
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
   * Waits for a server, like `synced`. The space's data arrives afterwards. A link never lowers a
   * role, and raises only one that came from a link.
   *
   * @param link the whole link, its route with the parameters, or the value of `join`
   * @param options `signal` ends the wait, which lasts while the user is offline or signed out.
   *   If the request was sent by then, the space may still appear in `all`
   * @throws {InvalidOptionError} if the text is no link of `invite`
   * @throws {NotAllowedError} if the invitation is no longer valid, or the user was removed
   * @throws {StoreFullError} if the user's quota has no room for the membership
   */
  join(link: string, options?: { readonly signal?: AbortSignal | undefined }): Promise<Space>;
  /**
   * Puts a space of the user on this device, for all tabs and across reloads, and downloads it
   * before the others. It does not wait for the data, and so works offline. Only a new device first
   * waits for the user's list.
   *
   * @throws {NotAllowedError} if the list does not have the space
   */
  open(prefix: string, options?: { readonly signal?: AbortSignal | undefined }): Promise<Space>;
  /**
   * Removes the data of a space from this device. The user stays a member.
   *
   * @throws {BadRequestError} `changes-pending`, while the space has work that only this device has
   * @throws {InvalidOptionError} unless the option `sync` is `"opened"`
   */
  drop(prefix: string): Promise<void>;
  /** Stops keeping `all` current. Closing the copy does so too. */
  close(): void;
}
