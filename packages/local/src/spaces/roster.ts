/** Who is in a space, according to the keys that the copy shows now. */
import {
  findStanding,
  listMembers,
  memberOf,
  MEMBERS,
  nameRole,
  profileOf,
  roleIn,
  type ShownRole,
  type SpaceKey,
  type Standing,
} from "@vclock/protocol/internal";
import { profileIn, type Foundation } from "../foundation/index.js";
import type { MemberRole, Profile, Space } from "./api.js";
import type { SpaceParts } from "./parts.js";

export class Roster {
  readonly key: SpaceKey;
  /** The keys under `members/` that the copy has, or has had. The caller keeps them current. */
  readonly keys: Set<string> = new Set();
  readonly #parts: SpaceParts;
  readonly #foundation: Foundation;

  constructor(parts: SpaceParts, key: SpaceKey) {
    this.key = key;
    this.#parts = parts;
    this.#foundation = parts.foundation;
  }

  get user(): string {
    return this.#foundation.user ?? "";
  }

  /** Adds the keys that the copy has now. */
  async read(): Promise<void> {
    for await (const { key } of this.#parts.local.entries(this.key.space + MEMBERS))
      this.keys.add(key);
  }

  /** An owner can still read a deleted space, but it is over for them too. */
  state(): Space["state"] {
    if (this.findStanding(this.user).isDeleted) return "denied";
    return this.#parts.local.prefixes.get(this.key.space) ?? "loading";
  }

  findStanding(user: string): Standing {
    return findStanding(this.key, user, (key) => this.#foundation.peek(key));
  }

  roleOf(user: string): Space["role"] {
    const standing = this.findStanding(user);
    return standing.isDeleted ? undefined : this.#show(user, nameRole(standing));
  }

  members(): Space["members"] {
    const members = new Map<string, MemberRole | "owner">();
    if (this.findStanding(this.user).isDeleted) return members;
    const all = listMembers(this.key, this.keys, (key) => this.#foundation.peek(key));
    for (const [user, role] of all) {
      const shown = this.#show(user, role);
      if (shown !== undefined) members.set(user, shown);
    }
    return members;
  }

  profiles(): Space["profiles"] {
    const profiles = new Map<string, Profile>();
    for (const key of [...this.keys].sort()) {
      const user = profileOf(key);
      const profile = user === undefined ? undefined : profileIn(this.#foundation.peek(key));
      if (user !== undefined && profile !== undefined) profiles.set(user, profile);
    }
    return profiles;
  }

  pendingRemovals(): string[] {
    const isBeingRemoved = (user: string): boolean =>
      this.#foundation
        .unconfirmed(this.key.space + MEMBERS + user)
        .some(({ value }) => value !== undefined && roleIn(value) === "none");
    return this.#named().filter((user) => isBeingRemoved(user) && !this.roleOf(user));
  }

  /** An app does not see the users who have left or were removed. */
  #show(user: string, role: ShownRole): Space["role"] {
    const isFormerOwner = role === "owner" && user === this.user && this.#isShutOut();
    return role === "none" || isFormerOwner ? undefined : role;
  }

  /** A denial has taken the key of the step-down with it, or the copy has never had that key. */
  #isShutOut(): boolean {
    return this.state() === "denied" && !this.#foundation.hasVersions(this.key.space);
  }

  /** The users who have a key for their role. */
  #named(): string[] {
    return [...this.keys].flatMap((key) => memberOf(key) ?? []).sort();
  }
}
