/** Keeps the user's list of spaces, and makes the copy follow it. @see SPEC.md A-7 */
import { packValue, ValueTag } from "@vclock/protocol";
import { isMemberName, JOIN, MEMBERS, type SpaceKey, spaceKeyOf } from "@vclock/protocol/internal";
import { AbortedError, ClosedError, InvalidOptionError, NotAllowedError } from "@vclock/sdk";
import type { Local } from "../api.js";
import { checkOptions } from "../check-options.js";
import { foundationOf, isSameValue, type Outcome } from "../foundation/index.js";
import type { Space, Spaces, SpacesOptions } from "./api.js";
import { parseLink, randomHex } from "./link.js";
import { SpaceNow, type SpaceParts, write } from "./space.js";

type Waiting = { readonly signal?: AbortSignal | undefined };

/** A space that the copy follows. */
interface Followed {
  readonly key: SpaceKey;
  readonly memberKeys: Set<string>;
  readonly unsubscribe: () => void;
  now: Space;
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
    this.#parts = { ...parts, unlist: (space) => this.#setListed(space, false) };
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
    const space = `${this.#stem}{${await this.#user(options)}/${randomHex(8)}}/`;
    return this.#add(space);
  }

  async join(link: string, options: Waiting = {}): Promise<Space> {
    checkOptions(options, "signal");
    const { local } = this.#parts;
    const { space, secret } = parseLink(link, this.#stem);
    if ((await this.#user(options)) === spaceKeyOf(space)?.owner) return this.#add(space);
    // The join goes through the outbox, so that it gets a receipt and the session covers it.
    let outcome: Outcome | undefined;
    await write(this.#parts, space + JOIN, secret, { onOutcome: (next) => (outcome = next) });
    await local.synced(options);
    const refusals = (await local.rejected()).filter(({ key }) => key === space + JOIN);
    for (const { id } of refusals) await local.discard(id);
    if (outcome?.type === "lost") throw new AbortedError("The request to join was discarded");
    if (outcome?.type === "rejected") {
      const message = `Cannot join: ${outcome.error.message}`;
      throw new NotAllowedError(message, { detail: "no-permission" });
    }
    return this.#add(space);
  }

  close(): void {
    this.#isClosed = true;
    for (const end of this.#ends) end();
    for (const { unsubscribe } of this.#followed.values()) unsubscribe();
  }

  /** The name that the servers have given the user. */
  async #user(options: Waiting): Promise<string> {
    const { local, foundation } = this.#parts;
    const name = (): string => foundation.user ?? "";
    if (!isMemberName(name())) await local.synced(options);
    if (isMemberName(name())) return name();
    const message = "Only a user who has signed in through an issuer can have spaces";
    throw new NotAllowedError(message, { detail: "not-signed-in" });
  }

  async #add(space: string): Promise<Space> {
    await this.#parts.local.follow(space);
    await this.#setListed(space, true);
    const followed = this.#followed.get(space);
    if (followed !== undefined) return followed.now;
    // The list was closed or has changed meanwhile, or the copy was destroyed.
    if (this.#parts.foundation.closed.aborted) throw new ClosedError("The local copy is closed");
    return new SpaceNow(this.#parts, spaceKeyOf(space) as SpaceKey, new Set());
  }

  async #setListed(space: string, isListed: boolean): Promise<void> {
    await write(this.#parts, this.#list + space, isListed);
    await this.#reconcile(this.#list + space);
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
    const carryOut = async (): Promise<void> => {
      if (key?.path !== "" || this.#isClosed) return;
      if (holds(true)) await this.#follow(key);
      else if (holds(false) && (local.prefixes.has(key.space) || this.#followed.has(key.space)))
        await this.#unfollow(key);
    };
    const turn = this.#turn.then(carryOut);
    this.#turn = turn.catch(() => undefined);
    return turn;
  }

  async #follow(key: SpaceKey): Promise<void> {
    const { local } = this.#parts;
    const { space } = key;
    const memberKeys = new Set<string>();
    if (this.#followed.has(space)) return;
    if (!local.prefixes.has(space)) await local.follow(space);
    for await (const member of local.entries(space + MEMBERS)) memberKeys.add(member.key);
    if (this.#isClosed) return;
    const unsubscribe = local.subscribe(space + MEMBERS, (reads) => {
      for (const read of reads) memberKeys.add(read.key);
      this.#refresh([followed]);
    });
    const now = new SpaceNow(this.#parts, key, memberKeys);
    const followed = { key, memberKeys, unsubscribe, now };
    this.#followed.set(space, followed);
    this.#refresh([]);
  }

  async #unfollow({ space }: SpaceKey): Promise<void> {
    this.#followed.get(space)?.unsubscribe();
    this.#followed.delete(space);
    this.#refresh([]);
    await this.#parts.local.unfollow(space);
  }

  #refreshStale(): void {
    const { local, foundation } = this.#parts;
    const user = foundation.user ?? "";
    const stale = [...this.#followed.values()].filter(
      ({ now }) =>
        now.state !== local.prefixes.get(now.prefix) || now.role !== now.members.get(user),
    );
    if (stale.length > 0) this.#refresh(stale);
  }

  #refresh(changed: readonly Followed[]): void {
    for (const each of changed) each.now = new SpaceNow(this.#parts, each.key, each.memberKeys);
    const all = [...this.#followed.values()].map(({ now }) => now);
    this.all = all.sort((a, b) => (a.prefix < b.prefix ? -1 : 1));
    for (const listener of this.#listeners) queueMicrotask(listener);
  }
}
