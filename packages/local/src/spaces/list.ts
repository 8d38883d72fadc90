/**
 * The keys of a user's list of spaces. Under the list's prefix, the key `SPACE` is `true` for a
 * member and `false` for one who has left. `SPACElabel` has the label; earlier releases skip it.
 *
 * @see SPEC.md A-7
 */
import { packValue, unpackValue, type Value, ValueTag } from "@vclock/protocol";
import { spaceKeyOf } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import { type Foundation, isSameValue } from "../foundation/index.js";

const LABEL = "label";
const LABEL_LENGTH_MAX = 200;

export class SpaceList {
  readonly #foundation: Foundation;
  readonly #joined: Value = { tag: ValueTag.msgpack, bytes: packValue(true) };
  readonly #left: Value = { tag: ValueTag.msgpack, bytes: packValue(false) };

  constructor(
    foundation: Foundation,
    readonly prefix: string,
  ) {
    this.#foundation = foundation;
  }

  /** The space that a key of the list is about. */
  spaceOf(key: string): string | undefined {
    const { space, path } = spaceKeyOf(key.slice(this.prefix.length)) ?? {};
    return path === "" || path === LABEL ? space : undefined;
  }

  /** `undefined` if the space has no entry, which may mean that a restore has lost it. */
  has(space: string): boolean | undefined {
    const versions = this.#foundation.peek(this.prefix + space);
    if (versions.some(({ value }) => isSameValue(value, this.#joined))) return true;
    return versions.some(({ value }) => isSameValue(value, this.#left)) ? false : undefined;
  }

  /** Of concurrent labels, the one that was written last. */
  labelOf(space: string): string | undefined {
    const versions = [...this.#foundation.peek(labelKey(this.prefix, space))];
    versions.sort((a, b) => (a.writtenAtMs ?? 0) - (b.writtenAtMs ?? 0));
    return versions.flatMap(({ value }) => textIn(value) ?? []).at(-1);
  }
}

export function labelKey(list: string, space: string): string {
  return list + space + LABEL;
}

export function checkLabel(label: unknown): string {
  if (typeof label === "string" && label.length <= LABEL_LENGTH_MAX) return label;
  throw new InvalidOptionError(`A label must be a text of up to ${LABEL_LENGTH_MAX} characters`);
}

function textIn({ tag, bytes }: Value): string | undefined {
  try {
    const text: unknown = tag === ValueTag.msgpack ? unpackValue(bytes) : undefined;
    return typeof text === "string" ? text : undefined;
  } catch {
    return undefined;
  }
}
