/**
 * Finds the space of a key. Stored data has this form, so it never changes.
 *
 * @see SPEC.md A-1
 */

/** A key, or a prefix, within a space. */
export interface SpaceKey {
  /** The issuer's setting `spaces`. */
  readonly stem: string;
  /** The prefix of the space, as in `spaces/{app:ann/k3q9x7}/`. */
  readonly space: string;
  /** Who created it. They may have stepped down since. */
  readonly owner: string;
  readonly part: "keys" | "files" | "presence";
  /** The prefix of that part. */
  readonly area: string;
  /** What follows `space`; `undefined` for files and presence. */
  readonly path: string | undefined;
}

/** An update of this path with the secret of an invitation makes its user a member. */
export const JOIN = "join";

/** An issuer's name, and a subject, which has any printable characters but the slash. */
export const USER: string = String.raw`[\w.@-]{1,64}:[!-.0-~]{1,190}`;
const SPACE = new RegExp(String.raw`^(([^{]*)\{(${USER})/[\w-]{1,64}\})(?:\+(files|presence))?/`);

/** `undefined` unless it has the form of a key in a space. */
export function spaceKeyOf(key: string): SpaceKey | undefined {
  const [area, name, stem = "", owner = "", part = "keys"] = SPACE.exec(key) ?? [];
  if (area === undefined) return undefined;
  const path = part === "keys" ? key.slice(area.length) : undefined;
  return { stem, space: `${name}/`, owner, part: part as SpaceKey["part"], area, path };
}
