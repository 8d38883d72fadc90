/** A space that is on this device: keeps its members current. @see SPEC.md A-7 */
import { INVITATIONS, MEMBERS, type SpaceKey } from "@vclock/protocol/internal";
import type { Local } from "../api.js";
import type { Space } from "./api.js";
import type { SpaceParts } from "./parts.js";
import { Roster } from "./roster.js";
import { SpaceNow } from "./space.js";

export class Followed {
  readonly roster: Roster;
  readonly stop: () => void;
  /** The snapshot that the app has. */
  now: Space;
  readonly #parts: SpaceParts;
  /** The states of its prefixes, when the copy was last adjusted to them. */
  #states: string | undefined;

  /** @param onChange called when the members have changed. {@link read} must follow */
  constructor(parts: SpaceParts, key: SpaceKey, onChange: () => void) {
    this.#parts = parts;
    this.roster = new Roster(parts, key);
    this.now = new SpaceNow(parts, this.roster);
    this.stop = parts.local.subscribe(key.space + MEMBERS, (reads) => {
      for (const read of reads) this.roster.keys.add(read.key);
      this.renew();
      onChange();
    });
  }

  /** Whether its state, or the user's role, has changed without a change of its keys. */
  get isStale(): boolean {
    const { now, roster } = this;
    return now.state !== roster.state() || now.role !== now.members.get(roster.user);
  }

  async read(): Promise<void> {
    await this.roster.read();
    this.renew();
  }

  renew(): void {
    this.now = new SpaceNow(this.#parts, this.roster);
  }

  /** While a space is too large, the copy follows its members and invitations on their own. */
  async adjust(): Promise<void> {
    const { local, foundation } = this.#parts;
    const { space } = this.roster.key;
    const [state, ofMembers] = [space, space + MEMBERS].map((each) => local.prefixes.get(each));
    if (this.#states === `${state} ${ofMembers}`) return;
    this.#states = `${state} ${ofMembers}`;
    if (state === "current" || state === "denied") return unfollowMembership(local, space);
    if (state !== "too-large") return;
    // After a removal, the device must ask for the space itself to find it denied.
    if (ofMembers === "denied") return local.follow(space);
    // In one step, they download together. Otherwise an admin would see members, but no links.
    const missing = membershipOf(space).filter((prefix) => !local.prefixes.has(prefix));
    if (missing.length === 0 || (await foundation.follow(missing))) return;
    if (ofMembers === undefined) await local.follow(space + MEMBERS);
  }
}

export async function unfollowMembership(local: Local, space: string): Promise<void> {
  for (const prefix of membershipOf(space))
    if (local.prefixes.has(prefix)) await local.unfollow(prefix);
}

function membershipOf(space: string): string[] {
  return [space + MEMBERS, space + INVITATIONS];
}
