/**
 * A level of the tree without the exact counts, which would need every key below it.
 *
 * It lists short pages, and skips the rest of a branch that fills one. So `users/` costs at most
 * two pages, whether it has a thousand keys or a billion.
 */
import { setImmediate } from "node:timers/promises";
import type { KeyEntry, KeysReply } from "@vclock/protocol";
import { lastKey } from "../../../access/visible.js";
import type { Ask } from "../../../clients/operations.js";
import { TIMEOUT_MS } from "../parameters.js";
import { type Branch, branchFinder, type Level, type LevelRequest } from "./key-tree.js";

const PAGE_KEYS = 100;
/** For one response. */
const PAGES_MAX = 500;

/** If it is partial, its counts and its last key are only of the keys that were read. */
type SkimmedBranch = { -readonly [Field in keyof Branch]: Branch[Field] } & { isPartial?: true };

/** The next branches and keys, in the order of their names. */
interface SkimmedLevel extends Pick<Level, "keys" | "after"> {
  readonly branches: readonly SkimmedBranch[];
}

/** @param ask sends requests with the user's permissions */
export async function skimLevel(ask: Ask, request: LevelRequest): Promise<SkimmedLevel> {
  const { prefix, limit } = request;
  const listing = { prefix, limit: PAGE_KEYS, conflictsOnly: false, timeoutMs: TIMEOUT_MS };
  const branchOf = branchFinder(request);
  const keys: KeyEntry[] = [];
  const branches: SkimmedBranch[] = [];
  /** The branch of the last key that was read. */
  let open: SkimmedBranch | undefined;
  let { after } = request;
  for (let pages = 1; pages <= PAGES_MAX; pages++) {
    const page = await ask({ type: "keys", ...listing, after });
    for (const entry of page.keys) {
      if (open !== undefined && entry.key.startsWith(open.prefix)) {
        countKey(open, entry);
        continue;
      }
      if (keys.length + branches.length === limit)
        return { keys, branches, after: open ? lastKey(open.prefix) : keys.at(-1)?.key };
      const name = branchOf(entry.key);
      open = name === undefined ? undefined : startBranch(name, entry);
      if (open === undefined) keys.push(entry);
      else branches.push(open);
    }
    after = page.after;
    if (after === undefined) break;
    // A response must not end within a branch, or the next one would have that branch again.
    if (open && after.startsWith(open.prefix) && (fills(open, page) || pages === PAGES_MAX)) {
      open.isPartial = true;
      after = lastKey(open.prefix);
    }
    // A server answers some of its own requests at once, which would keep its clients waiting.
    await setImmediate();
  }
  return { keys, branches, after };
}

function startBranch(prefix: string, { key, siblings }: KeyEntry): SkimmedBranch {
  return { prefix, keys: 1, conflicts: Number(siblings > 1), first: key, last: key };
}

function countKey(branch: SkimmedBranch, { key, siblings }: KeyEntry): void {
  branch.keys += 1;
  branch.conflicts += Number(siblings > 1);
  branch.last = key;
}

/** A full page ends at its last key. With large values, it has fewer keys than were requested. */
function fills(branch: Branch, { keys, after }: KeysReply): boolean {
  return after === branch.last && branch.keys >= keys.length;
}
