/** One space: reads and changes the keys of its members and invitations. */
import {
  INVITATIONS,
  isMemberName,
  MEMBERS,
  type Role,
  type SpaceKey,
  weakestRole,
} from "@vclock/protocol/internal";
import { BadRequestError, InvalidOptionError, NotAllowedError } from "@vclock/sdk";
import type { Local } from "../api.js";
import { checkOptions } from "../check-options.js";
import type { Foundation, KeyOptions, WriteOptions } from "../foundation/index.js";
import type { Invitation, InviteOptions, MemberRole, Space } from "./api.js";
import { formatLink, idOf, randomHex } from "./link.js";

const WEEK_MS = 7 * 86_400_000;

export interface SpaceParts {
  readonly foundation: Foundation;
  readonly local: Local;
  /** Takes the space out of the user's list. */
  readonly unlist: (space: string) => Promise<void>;
}

/**
 * Writes a role, an invitation or a secret. They bypass the app's `schema`, and need not be within
 * the prefixes of the copy.
 */
export async function write(
  { foundation }: SpaceParts,
  key: string,
  text: string | boolean,
  { ttlMs, onOutcome }: Pick<KeyOptions & WriteOptions, "ttlMs" | "onOutcome"> = {},
): Promise<void> {
  const options = { isInternal: true, usesReserve: text === "none", onOutcome };
  await foundation.transact((transaction) => transaction.write([[key, text, { ttlMs }]], options));
}

export class SpaceNow implements Space {
  readonly prefix: string;
  readonly filesPrefix: string;
  readonly owner: string;
  readonly state: Space["state"];
  readonly role: Space["role"];
  readonly members: Space["members"];
  readonly #parts: SpaceParts;
  readonly #memberKeys: ReadonlySet<string>;

  /** @param memberKeys those that the copy has, kept current by the caller */
  constructor(parts: SpaceParts, { space, owner }: SpaceKey, memberKeys: ReadonlySet<string>) {
    this.#parts = parts;
    this.#memberKeys = memberKeys;
    this.prefix = space;
    this.filesPrefix = `${space.slice(0, -1)}+files/`;
    this.owner = owner;
    this.state = parts.local.prefixes.get(space) ?? "loading";
    this.members = this.#members();
    this.role = this.members.get(parts.foundation.user ?? "");
  }

  get [Symbol.toStringTag](): string {
    return "Space";
  }

  async invite(options: InviteOptions): Promise<string> {
    checkOptions(options, "role", "ttlMs", "url");
    const { role, ttlMs = WEEK_MS, url = globalThis.location?.href ?? "" } = options;
    this.#demand("admin");
    const secret = randomHex(16);
    await write(this.#parts, this.prefix + INVITATIONS + idOf(secret), checkRole(role), { ttlMs });
    return formatLink(url, { space: this.prefix, secret });
  }

  async invitations(): Promise<readonly Invitation[]> {
    const prefix = this.prefix + INVITATIONS;
    const found: Invitation[] = [];
    for await (const { key, versions } of this.#parts.local.entries(prefix)) {
      const role = this.#roleAt(key) ?? "none";
      const ttlMs = versions[0]?.ttlMs;
      const expiresAt = ttlMs === undefined ? undefined : new Date(Date.now() + ttlMs);
      if (role !== "none") found.push({ id: key.slice(prefix.length), role, expiresAt });
    }
    return found;
  }

  async withdraw(id: string): Promise<void> {
    this.#demand("admin");
    if (!/^[\da-f]{64}$/.test(id))
      throw new InvalidOptionError("Pass the id of one of invitations()");
    await this.#parts.local.delete(this.prefix + INVITATIONS + id);
  }

  async setRole(user: string, role: MemberRole): Promise<void> {
    await this.#change(user, checkRole(role));
  }

  remove(user: string): Promise<void> {
    return this.#change(user, "none");
  }

  async leave(): Promise<void> {
    const { foundation, local, unlist } = this.#parts;
    if (foundation.user === this.owner)
      throw new BadRequestError("The owner cannot leave a space", { hint: "Use delete()." });
    if (local.prefixes.get(this.prefix) !== "denied")
      await write(this.#parts, `${this.prefix}${MEMBERS}${foundation.user}`, "none");
    await unlist(this.prefix);
  }

  async delete(): Promise<void> {
    const { local, unlist } = this.#parts;
    this.#demand("owner");
    for (const user of this.#members().keys()) if (user !== this.owner) await this.remove(user);
    const deleting: Promise<unknown>[] = [];
    for await (const { key } of local.entries(this.prefix))
      if (!key.startsWith(this.prefix + MEMBERS)) deleting.push(local.delete(key));
    await Promise.all(deleting);
    await unlist(this.prefix);
  }

  async #change(user: string, role: Role): Promise<void> {
    if (!isMemberName(user))
      throw new InvalidOptionError(`${JSON.stringify(user)} is not a name such as "app:bob"`);
    if (user === this.owner) throw new BadRequestError("The role of the owner cannot be changed");
    this.#demand("admin");
    const key = this.prefix + MEMBERS + user;
    // Reject an unknown name: after a typo, the intended member would keep access.
    if (role === "none" && this.#roleAt(key) === undefined)
      throw new BadRequestError(`${user} is not a member of ${this.prefix}`);
    await write(this.#parts, key, role);
    // Send the change at once, without waiting for a backoff to end.
    this.#parts.foundation.retry();
  }

  /**
   * Checks the role locally, to spare the app a certain rejection. The servers have the final say.
   */
  #demand(least: "admin" | "owner"): void {
    const role = this.#members().get(this.#parts.foundation.user ?? "");
    if (role === "owner" || role === least) return;
    const who = least === "admin" ? "the owner and admins" : "the owner";
    throw new NotAllowedError(`Only ${who} of ${this.prefix} may do this`, {
      detail: "no-permission",
    });
  }

  #members(): Space["members"] {
    const members = new Map<string, MemberRole | "owner">([[this.owner, "owner"]]);
    for (const key of [...this.#memberKeys].sort()) {
      const user = key.slice(this.prefix.length + MEMBERS.length);
      const role = this.#roleAt(key) ?? "none";
      if (role !== "none" && user !== this.owner) members.set(user, role);
    }
    return members;
  }

  #roleAt(key: string): Role | undefined {
    return weakestRole(this.#parts.foundation.peek(key));
  }
}

function checkRole(role: MemberRole): MemberRole {
  if (role === "reader" || role === "writer" || role === "admin") return role;
  throw new InvalidOptionError('The role must be "reader", "writer" or "admin"');
}
