/** Keys as a tree: keys with the same prefix up to a delimiter form a branch. */
import type { KeyEntry } from "@vclock/protocol";
import { HttpError } from "../../http-error.js";
import { endOf, firstAt, rangeOf, type SortedKeys } from "./sorted-keys.js";

export interface Branch {
  /** What all its keys start with. */
  readonly prefix: string;
  readonly keys: number;
  readonly conflicts: number;
  readonly first: string;
  readonly last: string;
}

/** One page of a level: its branches come before its keys. */
export interface Level {
  readonly keys: readonly KeyEntry[];
  readonly branches: readonly Branch[];
  /** Of all keys with the prefix, in all levels. */
  readonly total: { readonly keys: number; readonly conflicts: number };
  /** The last branch or key of the page; `undefined` on the last page. */
  readonly after: string | undefined;
}

export interface LevelRequest {
  readonly prefix: string;
  readonly after: string | undefined;
  /** How many branches and keys a page may have. */
  readonly limit: number;
  readonly delimiters: string;
  /** Whether a part in braces is never split, and ends a branch. */
  readonly braces: boolean;
}

/** @throws HttpError */
export function checkDelimiters(delimiters: string): string {
  if (/^[\x20-\x7E]{1,16}$/.test(delimiters)) return delimiters;
  throw HttpError.badRequest("delimiters is not 1 to 16 ASCII characters");
}

/** @param all the keys with the prefix of the request */
export function levelOf(all: SortedKeys, request: LevelRequest): Level {
  const { limit } = request;
  const names = all.keys;
  const total = { keys: names.length, conflicts: all.conflicts.length };
  const branchOf = branchFinder(request);
  const branches: Branch[] = [];
  const keys: KeyEntry[] = [];
  let after = request.after === "" ? undefined : request.after;
  const passed = after === undefined ? undefined : branchOf(after);
  const isInKeys = after !== undefined && passed === undefined;
  const start = firstAt(names, 0, (key) => after === undefined || key > after);
  for (let at = isInKeys ? names.length : endOf(names, start, passed); at < names.length;) {
    const first = names[at] ?? "";
    const branch = branchOf(first);
    if (branch === undefined) {
      at++;
      continue;
    }
    if (branches.length === limit) return { keys, branches, total, after };
    const end = endOf(names, at, branch);
    const [from, to] = rangeOf(all.conflicts, branch);
    const last = names[end - 1] ?? first;
    branches.push({ prefix: branch, keys: end - at, conflicts: to - from, first, last });
    after = branch;
    at = end;
  }
  for (let at = isInKeys ? start : 0; at < names.length;) {
    const key = names[at] ?? "";
    const branch = branchOf(key);
    if (branch !== undefined) {
      at = endOf(names, at, branch);
      continue;
    }
    if (branches.length + keys.length === limit) return { keys, branches, total, after };
    keys.push({ key, siblings: all.siblings.get(key) ?? 1 });
    after = key;
    at++;
  }
  return { keys, branches, total, after: undefined };
}

/** @returns a function that gives the branch of a key, or `undefined` if it is in none */
export function branchFinder(request: LevelRequest): (key: string) => string | undefined {
  const { prefix, delimiters, braces } = request;
  const codes = new Set(Buffer.from(delimiters));
  const startsInBraces = braces && prefix.lastIndexOf("{") > prefix.lastIndexOf("}");
  // The slash after a record's braces would make one branch of all its fields.
  const startsAfterBraces = braces && prefix.endsWith("}");
  return (key) => {
    const start = prefix.length + Number(startsAfterBraces && key[prefix.length] === "/");
    for (let at = start; at < key.length; at++) {
      if (startsInBraces || (braces && key[at] === "{"))
        return key.slice(0, key.indexOf("}", at) + 1) || undefined;
      if (codes.has(key.charCodeAt(at))) return key.slice(0, at + 1);
    }
    return undefined;
  };
}
