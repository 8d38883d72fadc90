/** Which files a device may have the content of. */
import { type FileJob, type Meta, listUnrevokedPrefixes } from "../meta.js";
import type { State } from "../state.js";
import { jobOf } from "./jobs.js";

/**
 * A new file is stored before its job. Its time of use lies this far in the future, so that no tab
 * takes it for a cached one in between.
 */
export const NEW_FILE_MS = 600_000;

/** Differs for each copy that the storage has held. */
export function generationOf({ destroyed }: Meta): string {
  return destroyed.at(-1) ?? "";
}

/** The name under which the device stores the content of a file. */
export function contentName(generation: string, { hash, key }: FileJob["file"]): string {
  return `${generation} ${hash} ${key}`;
}

export function mayKeep(state: State, key: string): boolean {
  const job = jobOf(state.meta, { key });
  if (job?.type === "upload") return true;
  // If the servers have refused a delete, the file still exists.
  return (job === undefined || job.isFailed === true) && hasHome(state, key);
}

/** Whether a step has changed the prefixes, or has begun or ended a delete. */
export function affectsCache(before: Meta, after: Meta): boolean {
  const deletes = ({ files }: Meta): number =>
    files.filter(({ type, isFailed }) => type === "delete" && !isFailed).length;
  const ofPrefixes = ["refused", "followed", "opened"] as const;
  return (
    ofPrefixes.some((name) => before[name] !== after[name]) || deletes(before) !== deletes(after)
  );
}

/**
 * Whether a file may stay cached. Files under `X+files/` belong to the prefix `X/`, and are cached
 * only while the copy follows that prefix.
 */
function hasHome({ meta, rules }: State, key: string): boolean {
  const end = key.lastIndexOf("+files/");
  if (end < 0) return true;
  const home = rules.classifyKey(key).scope ?? `${key.slice(0, end)}/`;
  const overlaps = (prefix: string): boolean => home.startsWith(prefix) || prefix.startsWith(home);
  return listUnrevokedPrefixes(meta).some(overlaps);
}
