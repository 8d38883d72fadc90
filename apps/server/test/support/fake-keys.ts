/** ASCII keys that answer listings and requests for changes, and count what they read. */
import { type NodeId, VersionVector } from "@vclock/clock";
import type { ChangesRequest, KeysRequest } from "@vclock/protocol";
import type { Ask } from "../../src/clients/operations.js";

const NODE = "s1" as NodeId;

export class FakeKeys {
  /** How many keys listings have looked at. */
  reads = 0;
  readonly siblings: Map<string, number> = new Map();
  readonly #pageKeys: number;
  readonly #changed: string[] = [];
  #clock = VersionVector.empty;
  #floor = VersionVector.empty;
  #sorted: string[] | undefined;

  constructor(keys: readonly string[], pageKeys = 1_000) {
    this.#pageKeys = pageKeys;
    for (const key of keys) this.set(key, 1);
  }

  readonly ask = (async (request: KeysRequest | ChangesRequest) =>
    request.type === "keys" ? this.#list(request) : this.#changes(request)) as Ask;

  /** @param siblings 0 deletes the key */
  set(key: string, siblings: number): void {
    if (siblings === 0) this.siblings.delete(key);
    else this.siblings.set(key, siblings);
    this.#changed.push(key);
    this.#clock = this.#clock.with(NODE, this.#changed.length);
    this.#sorted = undefined;
  }

  /** Raises the delete horizon. */
  forgetChanges(): void {
    this.#floor = this.#clock;
  }

  #list({ prefix, after = "", limit, conflictsOnly }: KeysRequest): object {
    this.#sorted ??= [...this.siblings.keys()].sort();
    const left = this.#sorted.filter((key) => key > after && key.startsWith(prefix));
    const page = left.slice(0, Math.min(limit, this.#pageKeys));
    this.reads += page.length;
    const keys = page
      .map((key) => ({ key, siblings: this.siblings.get(key) }))
      .filter(({ siblings }) => !conflictsOnly || siblings !== 1);
    return { keys, after: page.length < left.length ? page.at(-1) : undefined };
  }

  #changes({ prefix, since }: ChangesRequest): object {
    const clock = this.#clock;
    const changes = this.#changed
      .slice((since ?? clock).merge(this.#floor).get(NODE))
      .filter((key) => key.startsWith(prefix))
      .map((key) => ({ key, versions: Array.from({ length: this.siblings.get(key) ?? 0 }) }));
    return { changes, next: clock, clock, floor: this.#floor };
  }
}

/** Keys such as `a/000`, in order. */
export function numbered(prefix: string, length: number): string[] {
  return Array.from({ length }, (_, at) => prefix + String(at).padStart(3, "0"));
}
