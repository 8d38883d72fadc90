/** Exports the keys of a backup's folder. */
import { setImmediate as nextTurn } from "node:timers/promises";

import { CausalContext } from "@vclock/clock";

import { readBackup } from "../backup/read-backup.js";
import { interrupted } from "../cli/errors.js";
import { fileLine, toFileVersion } from "../values/file-version.js";
import { Spool } from "./spool.js";

/** Reading a backup never waits, so it pauses after this many keys to notice Ctrl-C. */
const TURN_KEYS = 1_000;

/** @param use gets the lines of the file @throws CliError */
export function exportBackup(
  folder: string,
  prefix: string,
  signal: AbortSignal,
  use: (lines: Iterable<string>) => Promise<void>,
): Promise<void> {
  return readBackup(folder, prefix, signal, async (backup) => {
    const spool = new Spool();
    try {
      let conflicts = 0;
      for (const { key, versions } of backup.keys(prefix)) {
        if (versions.length === 0) continue;
        if (versions.length > 1) conflicts += 1;
        spool.set(key, fileLine(key, versions.map(toFileVersion)));
        if (spool.size % TURN_KEYS === 0) await nextTurn();
        if (signal.aborted) throw interrupted();
      }
      const token = CausalContext.of(backup.clock).toToken();
      const header = { vclock: "export", version: 1, prefix, token, keys: spool.size, conflicts };
      const partial = backup.isShare || undefined;
      await use(spool.lines(`${JSON.stringify({ ...header, partial })}\n`));
    } finally {
      spool.close();
    }
  });
}
