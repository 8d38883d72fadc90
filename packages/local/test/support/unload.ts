/** Unload notes for a copy in jsdom, which has `localStorage` but no IndexedDB. */
import { ClosedError } from "@vclock/sdk";
import { foundationOf } from "../../src/foundation/index.js";
import type { Local } from "../../src/index.js";
import { UnloadNotes } from "../../src/storage/unload-notes.js";

export function withUnloadNotes(local: Local): Local {
  // There is no other tab to watch.
  const unloadNotes = Object.assign(new UnloadNotes("test"), { watch: () => {} });
  Object.assign(foundationOf(local), { unloadNotes });
  return local;
}

/** The page unloads before the edits of `last` are stored, and can change nothing afterwards. */
export async function unload(local: Local, last: () => void): Promise<void> {
  const foundation = foundationOf(local);
  Object.assign(foundation, { transact: () => Promise.reject(new ClosedError("unloaded")) });
  last();
  dispatchEvent(new Event("pagehide"));
  Object.assign(foundation.unloadNotes!, { remove: () => {}, put: () => true });
  await local.close();
}
