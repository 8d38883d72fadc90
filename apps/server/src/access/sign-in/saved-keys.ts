/**
 * The fetched keys of all issuers, in a file of the data folder, so that users can sign in after a
 * restart while their issuer is down. It is only a cache: a file that cannot be read is ignored.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { renameWhenFreeSync } from "@vclock/store-lmdb/internal/rename";
import { ISSUER_KEYS, PROTECTED } from "../../incarnation/data-dir.js";
import { KeySet } from "./key-set.js";
import type { RemoteParts } from "./remote-keys.js";

const FORMAT = 1;

interface Saved {
  readonly format: number;
  /** By address. `loadedAtMs` is from the wall clock, the only one that outlasts a restart. */
  readonly keys: Readonly<Record<string, { readonly text: string; readonly loadedAtMs: number }>>;
}

export function readSavedKeys(dataDir: string, url: string): RemoteParts["saved"] {
  try {
    const { format, keys } = JSON.parse(readFileSync(join(dataDir, ISSUER_KEYS), "utf8")) as Saved;
    const saved = keys[url];
    if (format !== FORMAT || saved === undefined) return undefined;
    return { keys: new KeySet(saved.text), ageMs: Math.max(0, Date.now() - saved.loadedAtMs) };
  } catch {
    return undefined;
  }
}

/**
 * @returns `false` if the folder has no store yet. Nothing is saved then, because a store cannot be
 *   created in a folder with an unknown file
 */
export function saveKeys(
  dataDir: string,
  byUrl: Iterable<[string, { readonly keys: KeySet | undefined; readonly ageMs: number }]>,
): boolean {
  if (!existsSync(join(dataDir, PROTECTED))) return false;
  const entries = [...byUrl].flatMap(([url, { keys, ageMs }]) =>
    keys ? [[url, { text: keys.text, loadedAtMs: Math.round(Date.now() - ageMs) }] as const] : [],
  );
  const saved: Saved = { format: FORMAT, keys: Object.fromEntries(entries) };
  const path = join(dataDir, ISSUER_KEYS);
  try {
    writeFileSync(`${path}.next`, JSON.stringify(saved), { mode: 0o600 });
    renameWhenFreeSync(`${path}.next`, path);
    return true;
  } catch (error) {
    // The former file may have a key that was withdrawn.
    rmSync(path, { force: true });
    throw error;
  }
}
