/**
 * Sets and maps: each member is a key of its own. So a member that one client adds stays, although another removes it at the same time.
 */
import type { Access } from "../client.js";
import type { MemberOptions, MembersOptions, StoredMap, StoredSet } from "./collections.js";
import { InvalidKeyError, InvalidOptionError } from "../errors.js";
import type { Requester } from "../keys/requests.js";
import type { GetOptions, Storable } from "../options/options.js";
import { keyOf } from "../keys/plans.js";
import { pagesOf } from "../keys/read-many.js";
import type { Entry } from "../keys/read-result.js";
import { resolverOf, resolveValue } from "../values/resolve-value.js";

/** What sets and maps have in common. */
class Members {
  readonly prefix: string;
  protected readonly access: Access & Requester;

  constructor(access: Access & Requester, name: string) {
    this.access = access;
    this.prefix = keyOf(name).endsWith("/") ? name : `${name}/`;
  }

  async delete(member: string, options?: MemberOptions): Promise<boolean> {
    return (await this.access.delete(this.keyOf(member), options)).deleted;
  }

  async has(member: string, options?: MembersOptions): Promise<boolean> {
    return (await this.access.read(this.keyOf(member), options)).type !== "absent";
  }

  protected async *list<T>(options: MembersOptions): AsyncGenerator<Entry<T>, void, undefined> {
    for await (const page of pagesOf<T>(this.access, this.prefix, options)) {
      if (page === undefined) yield* this.access.entries<T>(this.prefix, options);
      else for (const entry of page) if (entry.type !== "absent") yield entry;
    }
  }

  /** What is no text becomes one, such as a number. All plain objects would become the same. */
  protected keyOf(member: string): string {
    const key = this.prefix + member;
    if (typeof member === "string" || !key.endsWith("/[object Object]")) return key;
    throw new InvalidKeyError("A member of a set, and a name in a map, must be a text", {
      hint: 'Store the object as a value: map(name).set("its id", object).',
    });
  }

  protected nameOf({ key }: Entry<unknown>): string {
    return key.slice(this.prefix.length);
  }
}

export class KeySet extends Members implements StoredSet {
  async add(member: string, options?: MemberOptions): Promise<void> {
    if (typeof options === "string") {
      throw new InvalidOptionError("add takes one member", { hint: "Call it for each member." });
    }
    // Written again if it is there: a delete at the same time elsewhere must not remove it.
    await this.access.update(this.keyOf(member), true, options);
  }

  async *values(options: MembersOptions = {}): AsyncGenerator<string, void, undefined> {
    for await (const entry of this.list(options)) yield this.nameOf(entry);
  }

  [Symbol.asyncIterator](): AsyncIterableIterator<string> {
    return this.values();
  }
}

export class KeyMap<T> extends Members implements StoredMap<T> {
  async get(name: string, options?: GetOptions<T>): Promise<T | undefined> {
    return this.access.get<T>(this.keyOf(name), options);
  }

  async set(name: string, value: T & Storable, options?: MemberOptions): Promise<void> {
    await this.access.update(this.keyOf(name), value, options);
  }

  async *entries(
    options: GetOptions<T> = {},
  ): AsyncGenerator<readonly [string, T], void, undefined> {
    const resolver = resolverOf(options, this.access.shared.settings);
    for await (const entry of this.list<T>(options)) {
      yield [this.nameOf(entry), (await resolveValue(entry, resolver)) as T];
    }
  }

  [Symbol.asyncIterator](): AsyncIterableIterator<readonly [string, T]> {
    return this.entries();
  }
}
