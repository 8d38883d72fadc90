/** Keeps the user's list of spaces, and makes the copy follow it. @see SPEC.md A-7 */
import { type SpaceKey, spaceKeyOf } from "@vclock/protocol/internal";
import {
  BadRequestError,
  ClosedError,
  InvalidOptionError,
  NotAllowedError,
  remove,
} from "@vclock/sdk";
import type { Local } from "../api.js";
import { checkOptions } from "../check-options.js";
import { failureOf, foundationOf, PREFIXES_MAX, type Write } from "../foundation/index.js";
import type { OffSpace, Space, Spaces, SpacesOptions } from "./api.js";
import { CallOrder, type Opening } from "./call-order.js";
import { Followed, unfollowMembership } from "./followed.js";
import { askToJoin, isListLoading, listArrived, sync, userOf, workerAnswered } from "./join.js";
import { parseLink, randomHex } from "./link.js";
import { labelKey, SpaceList } from "./list.js";
import { type SpaceParts, write } from "./parts.js";
import { Roster } from "./roster.js";
import { SpaceNow } from "./space.js";

/** With `sync: "opened"`, the device keeps so many of the spaces that were opened last. */
const OPENED_MAX = 100;

type Waiting = { readonly signal?: AbortSignal | undefined };

/**
 * Opens the spaces of a copy's user. It does not wait for a server.
 *
 * @throws {InvalidOptionError | InvalidKeyError}
 */
export async function openSpaces(local: Local, options: SpacesOptions): Promise<Spaces> {
  checkOptions(options, "list", "prefix", "sync");
  const { list, prefix = "spaces/", sync: which = "all" } = options ?? {};
  foundationOf(local);
  if (!list) throw new InvalidOptionError('list must be a prefix such as "users/ann/spaces/"');
  if (typeof prefix !== "string" || !/^[^{}]+\/$/.test(prefix))
    throw new InvalidOptionError('prefix must end with a slash and have no braces, as "spaces/"');
  if (which !== "all" && which !== "opened")
    throw new InvalidOptionError('sync must be "all" or "opened"');
  const spaces = new UserSpaces(local, list, prefix, which === "all");
  await spaces.start().catch((error: unknown) => {
    spaces.close();
    throw error;
  });
  return spaces;
}

class UserSpaces implements Spaces {
  all: readonly Space[] = [];
  off: readonly OffSpace[] = [];
  isLoading: boolean;
  readonly #parts: SpaceParts;
  readonly #calls: CallOrder;
  readonly #stem: string;
  readonly #syncsAll: boolean;
  /** Each space of the list is in one of these two, by its prefix. */
  readonly #followed = new Map<string, Followed>();
  readonly #off = new Map<string, OffSpace>();
  readonly #listeners = new Set<() => void>();
  readonly #ends: (() => void)[] = [];
  /** The prefixes of the copy at its last status. */
  #prefixes: Local["prefixes"];
  /** Changes of the list are carried out one after the other. */
  #turn: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(local: Local, list: string, stem: string, syncsAll: boolean) {
    const foundation = foundationOf(local);
    const unlist: SpaceParts["unlist"] = (space, writes) => this.#unlist(space, writes);
    this.#parts = { foundation, local, list: new SpaceList(foundation, list), unlist };
    this.isLoading = isListLoading(this.#parts);
    this.#calls = CallOrder.of(foundation);
    this.#stem = stem;
    this.#syncsAll = syncsAll;
    this.#prefixes = local.prefixes;
  }

  get [Symbol.toStringTag](): string {
    return "Spaces";
  }

  /** Resolves when `all` and `off` have the list as the copy has it now. */
  async start(): Promise<void> {
    const { local, foundation, list } = this.#parts;
    const changed = (keys: readonly string[]): Promise<unknown> =>
      this.#reconcile(keys.flatMap((key) => list.spaceOf(key) ?? [])).catch(failureOf);
    this.#ends.push(
      foundation.watch(list.prefix, (keys) => void changed(keys)),
      foundation.beforeSynced(() => this.#turn),
      local.onEvent(({ type }) => type === "status" && this.#statusChanged()),
    );
    const keys: string[] = [];
    for await (const { key } of local.entries(list.prefix)) keys.push(key);
    await changed(keys);
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  async create(options: Waiting = {}): Promise<Space> {
    checkOptions(options, "signal");
    const space = `${this.#stem}{${await userOf(this.#parts, options.signal)}/${randomHex(8)}}/`;
    return this.#calls.open(space, (opening) => this.#add(opening));
  }

  async join(link: string, options: Waiting = {}): Promise<Space> {
    checkOptions(options, "signal");
    const { space, secret } = parseLink(link, this.#stem);
    return this.#calls.open(space, (opening) => this.#join(opening, secret, options));
  }

  async #join(opening: Opening, secret: string, { signal }: Waiting): Promise<Space> {
    const { space } = opening;
    const isCreator = (await userOf(this.#parts, signal)) === spaceKeyOf(space)?.owner;
    const known = this.#followed.get(space)?.now;
    const isOnDevice = this.#parts.local.prefixes.has(space);
    if (isOnDevice && known?.role === "owner" && known.state === "current") return known;
    await workerAnswered(this.#parts, space, signal);
    await askToJoin(this.#parts, { space, secret }, signal, () => this.#add(opening));
    const joined = await this.#add(opening);
    if (!isCreator || opening.isCancelled) return joined;
    // Until the members have arrived, a creator who has stepped down would look like the owner.
    const roster = new Roster(this.#parts, checkSpace(space));
    await sync(this.#parts, signal, () => roster.state() !== "loading");
    await roster.read();
    return new SpaceNow(this.#parts, roster);
  }

  async open(prefix: string, options: Waiting = {}): Promise<Space> {
    checkOptions(options, "signal");
    const { space } = checkSpace(prefix);
    return this.#calls.open(space, (opening) => this.#open(opening, options));
  }

  async #open(opening: Opening, { signal }: Waiting): Promise<Space> {
    const { space } = opening;
    await listArrived(this.#parts, signal);
    if (!this.#followed.has(space) && this.#parts.list.has(space) !== true) {
      const hint = "To get into a space, the user needs a link for join().";
      const message = `${space} is not in the user's list of spaces`;
      throw new NotAllowedError(message, { detail: "no-permission", hint });
    }
    await this.#bring(opening);
    return this.#shown(space);
  }

  async drop(prefix: string): Promise<void> {
    const { space } = checkSpace(prefix);
    if (this.#syncsAll) {
      const hint = 'Open the spaces with { sync: "opened" }.';
      throw new InvalidOptionError("This device syncs all spaces", { hint });
    }
    if (await this.#release(space)) return this.#reconcile([space]);
    throw new BadRequestError(`Only this device has some of the user's work in ${space}`, {
      detail: "changes-pending",
      hint: "Wait until it is saved, and check rejected() and lost().",
    });
  }

  close(): void {
    this.#isClosed = true;
    for (const end of this.#ends) end();
    for (const { stop } of this.#followed.values()) stop();
  }

  async #add(opening: Opening): Promise<Space> {
    const { space } = opening;
    await this.#bring(opening);
    await write(this.#parts, [[this.#parts.list.prefix + space, true]]);
    return this.#shown(space);
  }

  /** Puts a space on the device, as the one that was opened last. */
  async #bring(opening: Opening): Promise<void> {
    const { space } = opening;
    const { local, foundation } = this.#parts;
    const state = local.prefixes.get(space);
    if (state === undefined && !this.#syncsAll && !opening.isCancelled) await this.#makeRoom();
    if (opening.isCancelled) return;
    if (state === undefined) await local.follow(space);
    // This only changes the order, so a full storage is no reason to fail. A space that is too
    // large would be downloaded again.
    else if (state !== "too-large") await local.follow(space).catch(failureOf);
    foundation.prefer(space);
  }

  /** The copy has its prefixes in the order in which they were last followed. */
  async #makeRoom(): Promise<void> {
    const opened = [...this.#parts.local.prefixes.keys()].filter((each) =>
      this.#followed.has(each),
    );
    let count = opened.length;
    const droppable = opened.filter((space) => !this.#parts.foundation.keepsFiles(space));
    for (const space of droppable) {
      if (count < OPENED_MAX) return;
      if (!this.#calls.isOpening(space) && (await this.#release(space))) count--;
    }
  }

  /** @returns `false` if the space has work that is not settled */
  #release(space: string): Promise<boolean> {
    const { local, foundation } = this.#parts;
    return this.#calls.drop(space, async () => {
      const isGone = await foundation.unfollowSettled(space);
      if (isGone) await unfollowMembership(local, space);
      return isGone;
    });
  }

  async #shown(space: string): Promise<Space> {
    await this.#reconcile([space]);
    const followed = this.#followed.get(space);
    if (followed !== undefined) return followed.now;
    // The list was closed or has changed meanwhile, or the copy was destroyed.
    if (this.#parts.foundation.closed.aborted) throw new ClosedError("The local copy is closed");
    return new SpaceNow(this.#parts, new Roster(this.#parts, checkSpace(space)));
  }

  async #unlist(space: string, writes: readonly Write[]): Promise<void> {
    const { list } = this.#parts;
    const series = writes[0]?.[0];
    const all: Write[] = [...writes, [list.prefix + space, false]];
    if (list.labelOf(space) !== undefined) all.push([labelKey(list.prefix, space), remove]);
    const inSeries = all.map(([key, value]): Write => [key, value, { series }]);
    await write(this.#parts, inSeries, { usesReserve: true });
    await this.#reconcile([space]);
  }

  /**
   * Makes the copy, `all` and `off` agree with the list about these spaces. Only `false` in the
   * list takes a space away, because an absent entry may have been lost.
   */
  #reconcile(given: readonly string[], follows: boolean = this.#syncsAll): Promise<void> {
    const { local, list } = this.#parts;
    return this.#inTurn(async () => {
      const [listed, left]: [string[], string[]] = [[], []];
      for (const space of new Set(given)) {
        const isKnown = this.#followed.has(space) || this.#off.has(space);
        if (list.has(space) ?? isKnown) listed.push(space);
        else if (isKnown || (local.prefixes.has(space) && list.has(space) === false))
          left.push(space);
      }
      for (const space of left) await this.#forget(space);
      if (follows) await this.#followAll(listed);
      for (const space of listed) {
        if (local.prefixes.has(space)) await this.#showOnDevice(space);
        else this.#showOff(space);
      }
      if (listed.length === 0 && left.length === 0) return;
      this.#publish();
      this.#adjust();
    });
  }

  #inTurn(carryOut: () => Promise<void>): Promise<void> {
    const turn = this.#turn.then(() => (this.#isClosed ? undefined : carryOut()));
    this.#turn = turn.catch(() => undefined);
    return turn;
  }

  /** A space that does not fit into the copy stays off, and is tried again at the next start. */
  async #followAll(spaces: readonly string[]): Promise<void> {
    const { local, foundation } = this.#parts;
    const missing = spaces.filter((space) => !local.prefixes.has(space));
    const fitting = missing.slice(0, PREFIXES_MAX - local.prefixes.size);
    if (fitting.length > 0) await foundation.follow(fitting).catch(failureOf);
  }

  async #showOnDevice(space: string): Promise<void> {
    const { local, foundation, list } = this.#parts;
    // The user may have joined again, on another device.
    if (local.prefixes.get(space) === "denied") foundation.retry();
    const known = this.#followed.get(space);
    if (known !== undefined && known.now.label !== list.labelOf(space)) known.renew();
    if (known !== undefined || this.#isClosed) return;
    const followed = new Followed(this.#parts, checkSpace(space), () => this.#publish());
    await followed.read();
    if (this.#isClosed) return followed.stop();
    this.#followed.set(space, followed);
    this.#off.delete(space);
  }

  #showOff(space: string): void {
    this.#followed.get(space)?.stop();
    this.#followed.delete(space);
    this.#off.set(space, { prefix: space, label: this.#parts.list.labelOf(space) });
  }

  async #forget(space: string): Promise<void> {
    const { local } = this.#parts;
    this.#followed.get(space)?.stop();
    this.#followed.delete(space);
    this.#off.delete(space);
    this.#publish();
    await unfollowMembership(local, space);
    if (local.prefixes.has(space)) await local.unfollow(space);
  }

  /** Any tab may have opened or dropped a space, or its download may have ended. */
  #statusChanged(): void {
    const [before, now] = [this.#prefixes, this.#parts.local.prefixes];
    this.#prefixes = now;
    const moved = [...before.keys(), ...now.keys()].filter(
      (prefix) => before.has(prefix) !== now.has(prefix),
    );
    const known = moved.filter((space) => this.#followed.has(space) || this.#off.has(space));
    if (known.length > 0) this.#reconcile(known, false).catch(failureOf);
    const stale = [...this.#followed.values()].filter(({ isStale }) => isStale);
    for (const each of stale) each.renew();
    if (stale.length > 0) this.#publish();
    if (before !== now) this.#adjust();
    if (this.isLoading && !isListLoading(this.#parts)) this.#endLoading();
  }

  /** Its turn comes after that of the entries which have just arrived. */
  #endLoading(): void {
    void this.#inTurn(async () => {
      this.isLoading = false;
      this.#publish();
    });
  }

  /** It fails if the copy has no room for more prefixes. */
  #adjust(): void {
    this.#inTurn(async () => {
      for (const each of this.#followed.values()) await each.adjust().catch(failureOf);
    }).catch(failureOf);
  }

  #publish(): void {
    this.all = [...this.#followed.values()].map(({ now }) => now).sort(byPrefix);
    // Most calls are for a change of members, and there may be thousands of spaces that are off.
    const isSame = (each: OffSpace): boolean => this.#off.get(each.prefix) === each;
    if (this.off.length !== this.#off.size || !this.off.every(isSame))
      this.off = [...this.#off.values()].sort(byPrefix);
    for (const listener of this.#listeners) queueMicrotask(listener);
  }
}

function checkSpace(prefix: string): SpaceKey {
  const key = typeof prefix === "string" ? spaceKeyOf(prefix) : undefined;
  if (key?.path === "") return key;
  throw new InvalidOptionError('Pass the prefix of a space, such as "spaces/{app:ann/acme}/"');
}

function byPrefix(a: { readonly prefix: string }, b: { readonly prefix: string }): number {
  return a.prefix < b.prefix ? -1 : 1;
}
