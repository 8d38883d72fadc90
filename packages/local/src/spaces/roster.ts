/** Who is in a space, according to the keys that the copy shows now. */
import {
  memberOf,
  MEMBERS,
  profileOf,
  roleIn,
  type SpaceKey,
  type Standing,
  standingOf,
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

  /** An owner can still read a deleted space, but it is over for them too. */
  state(): Space["state"] {
    if (this.standingOf(this.user).isDeleted) return "denied";
    return this.#parts.local.prefixes.get(this.key.space) ?? "loading";
  }

  standingOf(user: string): Standing {
    return standingOf(this.key, user, (key) => this.#foundation.peek(key));
  }

  roleOf(user: string): Space["role"] {
    const { role, isOwner, isDeleted, hasSteppedDown } = this.standingOf(user);
    if (isDeleted || role === "none") return undefined;
    if (hasSteppedDown || !isOwner) return role;
    return user === this.user && this.#isShutOut() ? undefined : "owner";
  }

  members(): Space["members"] {
    const members = new Map<string, MemberRole | "owner">();
    for (const user of [this.key.owner, ...this.#named()]) {
      const role = this.roleOf(user);
      if (role !== undefined) members.set(user, role);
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

  /** A denial has taken the key of the step-down with it, or the copy has never had that key. */
  #isShutOut(): boolean {
    return this.state() === "denied" && !this.#foundation.hasCopied(this.key.space);
  }

  /** The users who have a key for their role. */
  #named(): string[] {
    return [...this.keys].flatMap((key) => memberOf(key) ?? []).sort();
  }
}
