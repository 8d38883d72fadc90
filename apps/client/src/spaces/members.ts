/** Reads the members and the links of a space, as servers judge them. */
import {
  canLoseLinks,
  ceilingKey,
  ceilingOf,
  DELETED,
  encodeRoles,
  INVITATIONS,
  isFields,
  latestFirst,
  listMembers,
  MEMBERS,
  profileKey,
  type SpaceKey,
  STEPPED_DOWN,
  valueOfVersion,
  weakestRole,
} from "@vclock/protocol/internal";
import type { Client, Version } from "@vclock/sdk";

const ORDER = ["owner", "admin", "writer", "reader", "none"];

export type Space = Pick<SpaceKey, "space" | "owner">;

export interface Member {
  readonly user: string;
  /** `none` for a user who has left, or was removed. */
  readonly role: string;
  /** From the profile. The member has chosen it. */
  readonly name: string | null;
}

export interface Link {
  /** It has the hash of the secret. Servers do not keep the secret. */
  readonly key: string;
  readonly role: string;
  readonly createdBy: string | null;
  readonly expires: string | null;
}

export class Members {
  readonly isLocked: boolean;
  readonly hasSteppedDown: boolean;
  readonly #space: Space;
  readonly #stored: Map<string, readonly Version[]>;

  private constructor(space: Space, stored: Map<string, readonly Version[]>) {
    this.#space = space;
    this.#stored = stored;
    this.isLocked = stored.has(space.space + DELETED);
    this.hasSteppedDown = stored.has(space.space + STEPPED_DOWN);
  }

  /** @throws VclockError */
  static async read(client: Client, space: Space, signal: AbortSignal): Promise<Members> {
    const stored = new Map<string, readonly Version[]>();
    for await (const { key, versions } of client.entries(space.space + MEMBERS, { signal }))
      stored.set(key, versions);
    return new Members(space, stored);
  }

  /** The strongest roles come first. */
  list(): Member[] {
    const roles = listMembers(this.#space, this.#stored.keys(), this.#versionsOf);
    const members = [...roles].map(([user, role]) => ({ user, role, name: this.#nameOf(user) }));
    return members.sort((a, b) => ORDER.indexOf(a.role) - ORDER.indexOf(b.role));
  }

  /** Leaves out those whose creator was removed or demoted (SPEC.md A-5). @throws VclockError */
  async readLinks(client: Client, signal: AbortSignal): Promise<Link[]> {
    const links: Link[] = [];
    const prefix = this.#space.space + INVITATIONS;
    for await (const { key, versions } of client.entries(prefix, { signal })) {
      const role = weakestRole(encodeRoles(versions)) ?? "none";
      const valid = await Promise.all(
        versions.map(({ user }) => this.#mayInvite(client, signal, user)),
      );
      if (role === "none" || valid.includes(false)) continue;
      const ttlMs = Math.max(...versions.map((each) => each.ttlMs ?? Infinity));
      const expires = ttlMs === Infinity ? null : new Date(Date.now() + ttlMs).toISOString();
      links.push({ key, role, createdBy: versions.at(-1)?.user ?? null, expires });
    }
    return links;
  }

  async #mayInvite(client: Client, signal: AbortSignal, user = ""): Promise<boolean> {
    const { space, owner } = this.#space;
    if (!canLoseLinks(user, owner, this.hasSteppedDown)) return true;
    // A listing of the members leaves out their ceilings.
    const key = ceilingKey(space, user);
    if (!this.#stored.has(key))
      this.#stored.set(key, (await client.read(key, { signal })).versions);
    return ceilingOf(space, user, this.#versionsOf) === "admin";
  }

  #nameOf(user: string): string | null {
    const [latest] = latestFirst(this.#stored.get(profileKey(this.#space.space, user)) ?? []);
    const profile = valueOfVersion(latest);
    return isFields(profile) && typeof profile["name"] === "string" ? profile["name"] : null;
  }

  readonly #versionsOf = (key: string) => encodeRoles(this.#stored.get(key));
}
