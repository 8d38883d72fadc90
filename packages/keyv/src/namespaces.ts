/**
 * Decides which keys of the cluster belong to a Keyv.
 *
 * Keyv 5 assigns its namespace to the adapter, and passes `namespace:key`, or with
 * `useKeyPrefix: false` the bare key. Keyv 6 assigns nothing, and passes `namespace::key`, or
 * without a namespace the bare key. Prefixed keys are stored as they arrive, and bare ones as
 * `namespace::key`.
 */
import { InvalidOptionError } from "@vclock/sdk";

const DEFAULT_NAMESPACE = "keyv";

/** The keys that a Keyv clears and iterates over. */
export interface Range {
  readonly prefix: string;
  /** Turns a key of the cluster into the one that Keyv passed. */
  readonly keyOf: (stored: string) => string;
}

/** The namespaces of the Keyv instances that use one adapter. */
export class Namespaces {
  readonly #names = new Set<string | undefined>();
  #listenersOfFirst = 0;

  /** False with Keyv 6. */
  get isAssigned(): boolean {
    return this.#names.size > 0;
  }

  /**
   * @param listeners how many error listeners the adapter has. A Keyv adds one before it first
   *   assigns its namespace, which tells a second Keyv from a renamed one.
   */
  assign(name: string | undefined, listeners: number): void {
    this.#listenersOfFirst ||= listeners;
    if (listeners === this.#listenersOfFirst) this.#names.clear();
    this.#names.add(name === "" ? undefined : name);
  }

  /** The name in the cluster of a key that Keyv passed. */
  storedKey(key: string): string {
    if (!this.isAssigned && key.includes("::")) return key;
    const owner = this.#ownerOf(key);
    // The key ":a" of Keyv 5 gets a second prefix, or it would pass for the bare key "a".
    if (owner !== undefined && !key.startsWith(`${owner}::`)) return key;
    return barePrefix(owner ?? this.#only()) + key;
  }

  /** Whether this key of the cluster could be in another namespace. */
  mayBeForeign(key: string): boolean {
    return key.includes(":", 1) && this.#ownerOf(key) === undefined;
  }

  /**
   * @param asked the namespace that Keyv passed, if any. Keyv 6 takes the prefix off the keys
   *   itself.
   */
  range(asked?: string): Range {
    if (!this.isAssigned && asked) return { prefix: `${asked}::`, keyOf: (stored) => stored };
    const name = this.#only();
    const bare = barePrefix(name);
    return {
      prefix: name === undefined ? bare : `${name}:`,
      keyOf: (stored) => (stored.startsWith(bare) ? stored.slice(bare.length) : stored),
    };
  }

  #ownerOf(key: string): string | undefined {
    return [...this.#names].find((name) => name !== undefined && key.startsWith(`${name}:`));
  }

  /**
   * @throws {InvalidOptionError} if there are several: Keyv 5 does not say which of them is calling
   */
  #only(): string | undefined {
    const [first, ...others] = this.#names;
    if (others.length === 0) return first;
    const names = [first, ...others].map((name) => JSON.stringify(name ?? "")).join(" and ");
    throw new InvalidOptionError(
      `The namespaces ${names} share one KeyvVclock, which cannot tell whose call this is`,
      { hint: "Give each Keyv its own KeyvVclock. To share a connection, pass them one `client`." },
    );
  }
}

function barePrefix(name = DEFAULT_NAMESPACE): string {
  return `${name}::`;
}
