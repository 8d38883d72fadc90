/**
 * The versions that a record was made from, which its next edit needs as its base. They stay in
 * memory as long as the app holds the record, and a list can hold many thousands, so they are
 * packed.
 */
import type { NodeId } from "@vclock/clock";
import {
  copyOf,
  type Fields,
  type RecordVersion,
  type VersionsByField,
} from "@vclock/protocol/internal";

type Versions = readonly RecordVersion[];

/** A record as it was read. */
export interface Opened {
  readonly id: string;
  readonly named: VersionsByField;
  readonly heads: Versions;
  /** The fields as the app has got them, and whether they have passed the schema. */
  readonly shown: Fields;
  readonly isChecked: boolean;
}

/** The items of one name. Without a node, `value` has its versions as they are. */
type Items = [
  name: string,
  value: unknown,
  node: NodeId | undefined,
  counter: number,
  writtenAtMs: number | undefined,
  user: string | undefined,
];
const ITEMS = 6;

/**
 * Keeps all versions in one flat array, which takes a quarter of the memory of their objects. Only
 * a change of the record reads them, and each read makes new objects.
 */
export class PackedOpened implements Opened {
  readonly id: string;
  readonly shown: Fields;
  readonly isChecked: boolean;
  /** The head comes first. */
  readonly #items: readonly unknown[];

  constructor({ id, named, heads, shown, isChecked }: Opened) {
    this.id = id;
    // Copied, because the app may change a value in place before it saves it.
    this.shown = copyOf(shown);
    this.isChecked = isChecked;
    const items: unknown[] = [];
    pack(items, "", heads);
    for (const [name, versions] of named) pack(items, name, versions);
    // An array that has grown has spare room, and its copy has none.
    this.#items = items.slice();
  }

  get heads(): Versions {
    return this.#unpack(0);
  }

  get named(): VersionsByField {
    const named = new Map<string, Versions>();
    for (let at = ITEMS; at < this.#items.length; at += ITEMS)
      named.set(this.#items[at] as string, this.#unpack(at));
    return named;
  }

  #unpack(at: number): Versions {
    const [, value, node, counter, writtenAtMs, user] = this.#items.slice(at, at + ITEMS) as Items;
    if (node === undefined) return value as Versions;
    const writtenAt = writtenAtMs === undefined ? undefined : new Date(writtenAtMs);
    return [{ type: "value", value, dot: { node, counter }, writtenAt, user }];
  }
}

function pack(items: unknown[], name: string, versions: Versions): void {
  const version = versions[0];
  if (versions.length === 1 && version?.type === "value" && isPlain(version)) {
    const { value, dot, writtenAt, user } = version;
    items.push(name, value, dot.node, dot.counter, writtenAt?.getTime(), user);
  } else items.push(name, versions, undefined, 0, undefined, undefined);
}

/** Whether the servers have it, without a TTL. */
function isPlain(version: RecordVersion): boolean {
  return version.dot !== undefined && !("pending" in version) && !("ttlMs" in version);
}
