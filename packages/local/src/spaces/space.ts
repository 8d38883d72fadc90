/** One space: changes the keys of its members and invitations. */
import {
  CONTENTS,
  DELETED,
  filesPrefix,
  INVITATIONS,
  MEMBERS,
  profileKey,
  type Role,
  STEPPED_DOWN,
  weakestRole,
} from "@vclock/protocol/internal";
import {
  BadRequestError,
  InvalidOptionError,
  NotAllowedError,
  OutdatedServerError,
  remove,
} from "@vclock/sdk";
import { isEqual } from "@vclock/sdk/internal";
import { checkOptions } from "../check-options.js";
import { checkProfile, profileIn, type Write } from "../foundation/index.js";
import type { Invitation, InviteOptions, MemberRole, Profile, Space } from "./api.js";
import { formatLink, idOf, randomHex } from "./link.js";
import { checkLabel, labelKey } from "./list.js";
import { isLostMember, type LostMember } from "./lost-members.js";
import { checkRole, checkUser, type SpaceParts, write } from "./parts.js";
import type { Roster } from "./roster.js";

const WEEK_MS = 7 * 86_400_000;

/** Its fields are those of one moment. Its methods ask the roster, which is current. */
export class SpaceNow implements Space {
  readonly prefix: string;
  readonly filesPrefix: string;
  readonly label: string | undefined;
  readonly owner: string;
  readonly hasSteppedDown: boolean;
  readonly state: Space["state"];
  readonly role: Space["role"];
  readonly members: Space["members"];
  readonly profiles: Space["profiles"];
  readonly pendingRemovals: Space["pendingRemovals"];
  readonly #parts: SpaceParts;
  readonly #roster: Roster;

  constructor(parts: SpaceParts, roster: Roster) {
    this.#parts = parts;
    this.#roster = roster;
    this.prefix = roster.key.space;
    this.filesPrefix = filesPrefix(this.prefix);
    this.label = parts.list.labelOf(this.prefix);
    this.owner = roster.key.owner;
    this.hasSteppedDown = roster.findStanding(this.owner).hasSteppedDown;
    this.state = roster.state();
    this.members = roster.members();
    this.role = this.members.get(roster.user);
    this.profiles = roster.profiles();
    this.pendingRemovals = roster.pendingRemovals();
  }

  get [Symbol.toStringTag](): string {
    return "Space";
  }

  async setLabel(label: string): Promise<void> {
    const { list } = this.#parts;
    const isNew = checkLabel(label) !== list.labelOf(this.prefix);
    // After the user has left, nothing would remove the label.
    if (isNew && list.has(this.prefix) !== false)
      await write(this.#parts, [[labelKey(list.prefix, this.prefix), label]]);
  }

  async setProfile(given: Profile): Promise<void> {
    const profile = checkProfile(given);
    const key = profileKey(this.prefix, this.#roster.user);
    // The role is unknown while the space loads, as right after a join.
    if (this.#roster.state() === "denied" && !this.#role) throw this.#denial("members");
    if (isEqual(profileIn(this.#parts.foundation.peek(key)), profile)) return;
    this.#demandNewServer("profiles");
    await write(this.#parts, [[key, profile]]);
  }

  async invite(options: InviteOptions): Promise<string> {
    checkOptions(options, "role", "ttlMs", "url");
    const page = globalThis.location?.href.split("#")[0] ?? "";
    const { role, ttlMs = WEEK_MS, url = page } = options;
    this.#demandAdmin();
    const secret = randomHex(16);
    const key = this.prefix + INVITATIONS + idOf(secret);
    await write(this.#parts, [[key, checkRole(role), { ttlMs }]]);
    return formatLink(url, { space: this.prefix, secret });
  }

  async invitations(): Promise<readonly Invitation[]> {
    const prefix = this.prefix + INVITATIONS;
    const found: Invitation[] = [];
    for await (const { key, versions } of this.#parts.local.entries(prefix)) {
      const role = weakestRole(this.#parts.foundation.peek(key)) ?? "none";
      const ttlMs = versions[0]?.ttlMs;
      const expiresAt = ttlMs === undefined ? undefined : new Date(Date.now() + ttlMs);
      const isPending = this.#parts.foundation.unconfirmed(key).length > 0;
      const createdBy = versions[0]?.user ?? (isPending ? this.#roster.user : undefined);
      if (role !== "none") found.push({ id: key.slice(prefix.length), role, createdBy, expiresAt });
    }
    return found;
  }

  async withdraw(id: string): Promise<void> {
    this.#demandAdmin();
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

  lostMembers(): Promise<readonly LostMember[]> {
    return this.#parts.foundation.lostRoles(this.prefix);
  }

  async stepDown(): Promise<void> {
    if (this.#role !== "owner") throw this.#denial("the owner");
    const [heir] = this.#others().find(([, role]) => role === "admin") ?? [];
    if (heir === undefined) {
      const hint = 'Call setRole(user, "admin") first.';
      throw new BadRequestError("The owner can step down only if there is another admin", { hint });
    }
    this.#demandNewServer("step-downs");
    await write(this.#parts, [[this.prefix + STEPPED_DOWN, heir]], { usesReserve: true });
  }

  async leave(): Promise<void> {
    const roster = this.#roster;
    if (this.#role === "owner") {
      const hint = "Call stepDown() first, or use delete().";
      throw new BadRequestError("The owner cannot leave a space", { hint });
    }
    if (roster.state() === "denied") return this.#parts.unlist(this.prefix, []);
    this.#keepAnAdmin();
    await this.#parts.unlist(this.prefix, [[this.prefix + MEMBERS + roster.user, "none"]]);
  }

  async delete(): Promise<void> {
    const { user } = this.#roster;
    const { isOwner, hasSteppedDown } = this.#roster.findStanding(user);
    if (!isOwner || !this.#role) throw this.#denial(hasSteppedDown ? "the admins" : "the owner");
    await this.#parts.unlist(this.prefix, [
      [this.prefix + DELETED, user],
      [this.prefix + CONTENTS, remove],
      // Servers that know step-downs also know locks.
      ...(hasSteppedDown ? [] : await this.#deleteKeyByKey()),
    ]);
    this.#parts.foundation.retry();
  }

  /** For servers that cannot lock a space. The outbox drops these once the lock is confirmed. */
  async #deleteKeyByKey(): Promise<Write[]> {
    const members = this.prefix + MEMBERS;
    const writes = this.#others().map(([user]): Write => [members + user, "none"]);
    for await (const { key } of this.#parts.local.entries(this.prefix))
      if (!key.startsWith(members)) writes.push([key, remove]);
    return writes;
  }

  async #change(user: string, role: Role): Promise<void> {
    const roster = this.#roster;
    checkUser(user);
    if (roster.roleOf(user) === "owner")
      throw new BadRequestError("The role of the owner cannot be changed");
    this.#demandAdmin();
    // Reject an unknown name: after a typo, the intended member would keep access.
    const isUnknown = role === "none" && roster.findStanding(user).role === undefined;
    if (isUnknown && !(await isLostMember(this.#parts.foundation, this.prefix, user)))
      throw new BadRequestError(`${user} is not a member of ${this.prefix}`);
    if (user === roster.user && role !== "admin") this.#keepAnAdmin();
    const key = this.prefix + MEMBERS + user;
    roster.keys.add(key);
    await write(this.#parts, [[key, role]], { usesReserve: role === "none" });
    // Send the change at once, without waiting for a backoff to end.
    this.#parts.foundation.retry();
  }

  /** Without an admin, no member could invite, remove or delete ever again. */
  #keepAnAdmin(): void {
    const others = this.#others().map(([, role]) => role);
    const isLast = !others.includes("owner") && !others.includes("admin");
    if (this.#role !== "admin" || others.length === 0 || !isLast) return;
    const hint = 'Call setRole(user, "admin") for another member first, or use delete().';
    throw new BadRequestError(`The other members of ${this.prefix} would have no admin`, { hint });
  }

  /**
   * Checks the role locally, to spare the app a certain rejection. The servers have the final say.
   */
  #demandAdmin(): void {
    if (this.#role !== "owner" && this.#role !== "admin")
      throw this.#denial("the owner and admins");
  }

  /** Offline, the device cannot know. The change is then rejected later, with the same code. */
  #demandNewServer(feature: string): void {
    if (!this.#parts.foundation.hasOlderServer) return;
    const message = `The server runs an earlier release, without ${feature}`;
    throw new OutdatedServerError(message, { hint: "Upgrade all servers." });
  }

  #denial(who: string): NotAllowedError {
    const message = `Only ${who} of ${this.prefix} may do this`;
    return new NotAllowedError(message, { detail: "no-permission" });
  }

  get #role(): Space["role"] {
    return this.#roster.roleOf(this.#roster.user);
  }

  #others(): [string, MemberRole | "owner"][] {
    return [...this.#roster.members()].filter(([user]) => user !== this.#roster.user);
  }
}
