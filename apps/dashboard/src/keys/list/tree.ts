/**
 * The tree of keys. Keys with a common prefix up to a separator form a branch. A branch has the
 * longest such prefix, and at least two entries. A part in braces is never split, and ends a
 * branch: so a space or a record is one entry.
 */
import { collectionOfHead } from "@vclock/protocol/internal";
import type { Cluster, LevelPage } from "../../api/types.js";

export const SEPARATORS = "/:.";
/** For exact counts, a server reads the names of all keys. */
const COUNTED_KEYS_MAX = 50_000;

export type Row =
  | { readonly type: "key"; readonly name: string; readonly isConflict: boolean }
  | {
      readonly type: "branch";
      /** What all its keys start with. */
      readonly name: string;
      readonly keys: number;
      readonly conflicts: number;
      /** Whether only its first keys are counted. */
      readonly isPartial: boolean;
      /** Whether its name is the head of a record. */
      readonly isRecord: boolean;
    };

/** Whether the store is known to be small enough for exact counts. */
export function isCountable({ members }: Cluster): boolean {
  const status = members.find(({ isSelf }) => isSelf)?.status;
  if (status === undefined) return false;
  const { keys, site } = status;
  const share = site === undefined ? 1 : (site.last - site.first + 1) / site.parts;
  return keys / share <= COUNTED_KEYS_MAX;
}

/** How many keys are in some rows; `undefined` if a branch is partial. */
export function countKeys(rows: readonly Row[]): number | undefined {
  if (rows.some((row) => row.type === "branch" && row.isPartial)) return undefined;
  return rows.reduce((sum, row) => sum + (row.type === "key" ? 1 : row.keys), 0);
}

/** The rows of a level: branches first. */
export function rowsOf({ keys, branches }: Pick<LevelPage, "keys" | "branches">): Row[] {
  const rows = branches.map(({ prefix, keys, conflicts, first, last, isPartial = false }): Row => {
    if (keys === 1 && !isPartial) return { type: "key", name: first, isConflict: conflicts > 0 };
    const name = isPartial ? prefix : sharedBranch(first, last);
    const isRecord = name === first && collectionOfHead(name) !== undefined;
    return { type: "branch", name, keys, conflicts, isPartial, isRecord };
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
  let isInBraces = false;
  for (let at = 0; at < first.length && first[at] === last[at]; at++) {
    const character = first.charAt(at);
    if (isInBraces ? character === "}" : SEPARATORS.includes(character)) end = at + 1;
    isInBraces = isInBraces ? character !== "}" : character === "{";
  }
  return first.slice(0, end);
}

/** What a row adds to the name of the branch around it. */
export function nameIn(around: string, name: string): string {
  const rest = name.slice(around.length);
  if (!around.endsWith("}")) return rest || name;
  return rest === "" ? "(the record itself)" : rest.replace(/^\/(?=.)/, "");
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
