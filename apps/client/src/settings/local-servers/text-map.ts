/**
 * Small files that map texts to texts, for records that are useful but not necessary: a missing or damaged file is an empty
 * map, and a failure to write is ignored.
 */
import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import { dirname } from "node:path";

const ENTRIES_MAX = 1_000;

export function readTextMap(path: string): Map<string, string> {
  try {
    const fields: unknown = JSON.parse(readFileSync(path, "utf8"));
    return new Map(Object.entries(fields ?? {}).filter(([, text]) => typeof text === "string"));
  } catch {
    return new Map();
  }
}

/** Replaces the file atomically. Only its owner can read it. A symbolic link stays one. */
export function writeTextMap(path: string, map: ReadonlyMap<string, string>): void {
  try {
    const target = existsSync(path) ? realpathSync(path) : path;
    const temporary = `${target}.${process.pid}`;
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    const text = `${JSON.stringify(Object.fromEntries(map), undefined, 2)}\n`;
    writeFileSync(temporary, text, { mode: 0o600 });
    renameSync(temporary, target);
  } catch {
    // For example, the disk is read-only.
  }
}

/** Changes entries; `undefined` removes one. The oldest entries are first, and are dropped first. */
export function recordTexts(
  path: string,
  entries: Iterable<readonly [key: string, text: string | undefined]>,
): void {
  const map = readTextMap(path);
  const before = map.size;
  for (const [key, text] of entries) {
    map.delete(key);
    if (text !== undefined) map.set(key, text);
  }
  if (before + map.size > 0) writeTextMap(path, new Map([...map].slice(-ENTRIES_MAX)));
}
