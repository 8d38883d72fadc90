/** Keeps the user's list of spaces, and makes the copy follow it. @see SPEC.md A-7 */
import { packValue, ValueTag } from "@vclock/protocol";
import { INVITATIONS, MEMBERS, type SpaceKey, spaceKeyOf } from "@vclock/protocol/internal";
import { ClosedError, InvalidOptionError } from "@vclock/sdk";
import type { Local } from "../api.js";
import { checkOptions } from "../check-options.js";
import { foundationOf, isSameValue, type Write } from "../foundation/index.js";
import type { Space, Spaces, SpacesOptions } from "./api.js";
import { askToJoin, sync, userOf } from "./join.js";
import { parseLink, randomHex } from "./link.js";
import { type SpaceParts, write } from "./parts.js";
import { Roster } from "./roster.js";
import { SpaceNow } from "./space.js";

type Waiting = { readonly signal?: AbortSignal | undefined };

/** A space that the copy follows. */
interface Followed {
  readonly roster: Roster;
  readonly unsubscribe: () => void;
  now: Space;
  /** The states of its prefixes, when the copy was last adjusted to them. */
  states?: string;
}

/**
 * Opens the spaces of a copy's user. It does not wait for a server.
 *
 * @throws {InvalidOptionError | InvalidKeyError}
 */
export async function openSpaces(local: Local, options: SpacesOptions): Promise<Spaces> {
  checkOptions(options, "list", "prefix");
  const { list, prefix = "spaces/" } = options ?? {};
  const foundation = foundationOf(local);
  if (!list) throw new InvalidOptionError('list must be a prefix such as "users/ann/spaces/"');
  if (typeof prefix !== "string" || !/^[^{}]+\/$/.test(prefix))
    throw new InvalidOptionError('prefix must end with a slash and have no braces, as "spaces/"');
  const spaces = new UserSpaces({ foundation, local }, list, prefix);
  await spaces.open();
  return spaces;
}

class UserSpaces implements Spaces {
  all: readonly Space[] = [];
  readonly #parts: SpaceParts;
  readonly #list: string;
  readonly #stem: string;
  readonly #followed = new Map<string, Followed>();
  readonly #listeners = new Set<() => void>();
  readonly #ends: (() => void)[] = [];
  /** Changes of the list are carried out one after the other. */
  #turn: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(parts: Omit<SpaceParts, "unlist">, list: string, stem: string) {
    this.#parts = { ...parts, unlist: (space, writes) => this.#unlist(space, writes) };
    this.#list = list;
    this.#stem = stem;
  }

  get [Symbol.toStringTag](): string {
    return "Spaces";
  }

  async open(): Promise<void> {
    const { local } = this.#parts;
    // A space that does not fit into the copy is tried again at the next start.
    const changed = (key: string): unknown => this.#reconcile(key).catch(() => undefined);
    for await (const { key } of local.entries(this.#list)) await changed(key);
    this.#ends.push(
      local.subscribe(this.#list, (reads) => reads.forEach(({ key }) => changed(key))),
      local.onEvent(({ type }) => type === "status" && this.#refreshStale()),
    );
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  async create(options: Waiting = {}): Promise<Space> {
    checkOptions(options, "signal");
    const space = `${this.#stem}{${await userOf(this.#parts, options.signal)}/${randomHex(8)}}/`;
    return this.#add(space);
  }

  async join(link: string, options: Waiting = {}): Promise<Space> {
    checkOptions(options, "signal");
    const { signal } = options;
    const { space, secret } = parseLink(link, this.#stem);
    const isCreator = (await userOf(this.#parts, signal)) === spaceKeyOf(space)?.owner;
    const known = this.#followed.get(space)?.now;
    if (known?.role === "owner" && known.state === "current") return known;
    await askToJoin(this.#parts, { space, secret }, signal);
    const joined = await this.#add(space);
    if (!isCreator) return joined;
    // Until the members have arrived, a creator who has stepped down would look like the owner.
    const roster = this.#followed.get(space)?.roster;
    await sync(this.#parts, signal, () => roster?.state() !== "loading");
    return new SpaceNow(this.#parts, await this.#rosterOf(spaceKeyOf(space) as SpaceKey));
  }

  close(): void {
    this.#isClosed = true;
    for (const end of this.#ends) end();
    for (const { unsubscribe } of this.#followed.values()) unsubscribe();
  }

  async #add(space: string): Promise<Space> {
    await this.#parts.local.follow(space);
    await write(this.#parts, [[this.#list + space, true]]);
    await this.#reconcile(this.#list + space);
    const followed = this.#followed.get(space);
    if (followed !== undefined) return followed.now;
    // The list was closed or has changed meanwhile, or the copy was destroyed.
    if (this.#parts.foundation.closed.aborted) throw new ClosedError("The local copy is closed");
    return new SpaceNow(this.#parts, new Roster(this.#parts, spaceKeyOf(space) as SpaceKey));
  }

  async #unlist(space: string, writes: readonly Write[]): Promise<void> {
    const entry = this.#list + space;
    const series = writes[0]?.[0];
    const all = [...writes, [entry, false] as const];
    const inSeries = all.map(([key, value]): Write => [key, value, { series }]);
    await write(this.#parts, inSeries, { usesReserve: true });
    await this.#reconcile(entry);
  }

  /**
   * Follows or unfollows a space. Only `false` unfollows, because an absent entry may have been
   * lost.
   */
  #reconcile(entry: string): Promise<void> {
    const { local, foundation } = this.#parts;
    const key = spaceKeyOf(entry.slice(this.#list.length));
    const holds = (flag: boolean): boolean => {
      const value = { tag: ValueTag.msgpack, bytes: packValue(flag) };
      return foundation.peek(entry).some((each) => isSameValue(each.value, value));
    };
    return this.#inTurn(async () => {
      if (key?.path !== "") return;
      if (holds(true)) await this.#follow(key);
      else if (holds(false) && (local.prefixes.has(key.space) || this.#followed.has(key.space)))
        await this.#unfollow(key);
    });
  }

  #inTurn(carryOut: () => Promise<void>): Promise<void> {
    const turn = this.#turn.then(() => (this.#isClosed ? undefined : carryOut()));
    this.#turn = turn.catch(() => undefined);
    return turn;
  }

  async #follow(key: SpaceKey): Promise<void> {
    const { local, foundation } = this.#parts;
    const { space } = key;
    // The user may have joined again, on another device.
    if (local.prefixes.get(space) === "denied") foundation.retry();
    if (this.#followed.has(space)) return;
    if (!local.prefixes.has(space)) await local.follow(space);
    const roster = await this.#rosterOf(key);
    if (this.#isClosed) return;
    const unsubscribe = local.subscribe(space + MEMBERS, (reads) => {
      for (const read of reads) roster.keys.add(read.key);
      this.#refresh([followed]);
    });
    const followed = { roster, unsubscribe, now: new SpaceNow(this.#parts, roster) };
    this.#followed.set(space, followed);
    this.#refresh([]);
    this.#adjust(followed);
  }

  async #rosterOf(key: SpaceKey): Promise<Roster> {
    const roster = new Roster(this.#parts, key);
    for await (const entry of this.#parts.local.entries(key.space + MEMBERS))
      roster.keys.add(entry.key);
    return roster;
  }

  async #unfollow({ space }: SpaceKey): Promise<void> {
    this.#followed.get(space)?.unsubscribe();
    this.#followed.delete(space);
    this.#refresh([]);
    await this.#unfollowMembership(space);
    await this.#parts.local.unfollow(space);
  }

  /** While a space is too large, the copy follows its members and invitations on their own. */
  #adjust(followed: Followed): void {
    const { local } = this.#parts;
    const { space } = followed.roster.key;
    const state = local.prefixes.get(space);
    const ofMembers = local.prefixes.get(space + MEMBERS);
    if (followed.states === `${state} ${ofMembers}`) return;
    followed.states = `${state} ${ofMembers}`;
    const carryOut = async (): Promise<void> => {
      if (!this.#followed.has(space) || local.prefixes.get(space) !== state) return;
      if (state === "current" || state === "denied") return this.#unfollowMembership(space);
      if (state !== "too-large") return;
      // After a removal, the device must ask for the space itself to find it denied.
      if (ofMembers === "denied") return local.follow(space);
      for (const prefix of membershipOf(space))
        if (!local.prefixes.has(prefix)) await local.follow(prefix);
    };
    // The copy may have no room for more prefixes.
    this.#inTurn(carryOut).catch(() => undefined);
  }

  async #unfollowMembership(space: string): Promise<void> {
    const { local } = this.#parts;
    for (const prefix of membershipOf(space))
      if (local.prefixes.has(prefix)) await local.unfollow(prefix);
  }

  #refreshStale(): void {
    const all = [...this.#followed.values()];
    const stale = all.filter(
      ({ now, roster }) =>
        now.state !== roster.state() || now.role !== now.members.get(roster.user),
    );
    if (stale.length > 0) this.#refresh(stale);
    for (const each of all) this.#adjust(each);
  }

  #refresh(changed: readonly Followed[]): void {
    for (const each of changed) each.now = new SpaceNow(this.#parts, each.roster);
    const all = [...this.#followed.values()].map(({ now }) => now);
    this.all = all.sort((a, b) => (a.prefix < b.prefix ? -1 : 1));
    for (const listener of this.#listeners) queueMicrotask(listener);
  }
}

function membershipOf(space: string): string[] {
  return [space + MEMBERS, space + INVITATIONS];
}
