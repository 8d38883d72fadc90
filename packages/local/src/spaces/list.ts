/**
 * The keys of a user's list of spaces. Under the list's prefix, the key `SPACE` is `true` for a
 * member and `false` for one who has left. `SPACElabel` has the label; earlier releases skip it.
 *
 * @see SPEC.md A-7
 */
import { spaceKeyOf, unpacked } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import { encodeValue, type Foundation, isSameValue } from "../foundation/index.js";

const LABEL = "label";
const LABEL_LENGTH_MAX = 200;

export class SpaceList {
  readonly #foundation: Foundation;
  readonly #joined = encodeValue(true);
  readonly #left = encodeValue(false);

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
    const values = versions.map(({ value }) => unpacked(value));
    return values.reverse().find((value) => typeof value === "string");
  }
}

export function labelKey(list: string, space: string): string {
  return list + space + LABEL;
}

export function checkLabel(label: unknown): string {
  if (typeof label === "string" && label.length <= LABEL_LENGTH_MAX) return label;
  throw new InvalidOptionError(`A label must be a string of up to ${LABEL_LENGTH_MAX} characters`);
}
