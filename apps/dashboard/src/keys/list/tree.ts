/**
 * The tree of keys. Keys with a common prefix up to a separator form a branch. A branch has the
 * longest such prefix, and at least two entries.
 */
import type { LevelPage } from "../../api/types.js";

export const SEPARATORS = "/:.";

export type Row =
  | { readonly type: "key"; readonly name: string; readonly isConflict: boolean }
  | {
      readonly type: "branch";
      /** What all its keys start with. */
      readonly name: string;
      readonly keys: number;
      readonly conflicts: number;
    };

/** The rows of a level: branches first. */
export function rowsOf({ keys, branches }: Pick<LevelPage, "keys" | "branches">): Row[] {
  const rows = branches.map(({ keys, conflicts, first, last }): Row => {
    if (keys === 1) return { type: "key", name: first, isConflict: conflicts > 0 };
    return { type: "branch", name: sharedBranch(first, last), keys, conflicts };
  });
  const others = keys.map(({ key, siblings }): Row => ({
    type: "key",
    name: key,
    isConflict: siblings > 1,
  }));
  const isBranch = ({ type }: Row) => type === "branch";
  const alone = [...rows.filter((row) => !isBranch(row)), ...others];
  return [...rows.filter(isBranch), ...alone.sort((a, b) => (a.name < b.name ? -1 : 1))];
}

/** The longest branch that contains both keys, and so all keys between them. */
function sharedBranch(first: string, last: string): string {
  let end = 0;
  for (let at = 0; at < first.length && first[at] === last[at]; at++) {
    if (SEPARATORS.includes(first.charAt(at))) end = at + 1;
  }
  return first.slice(0, end);
}

/** The branches that the reader has opened. Each opens those around it. */
export type Opened = readonly string[];

export function isOpen(opened: Opened, branch: string): boolean {
  return opened.some((name) => name.startsWith(branch));
}

/** @param name a branch, or a key within one */
export function open(opened: Opened, name: string): Opened {
  return [...opened.filter((other) => other !== name), name];
}

/** Also closes the branches within it. */
export function close(opened: Opened, branch: string): Opened {
  return opened.filter((name) => !name.startsWith(branch));
}
