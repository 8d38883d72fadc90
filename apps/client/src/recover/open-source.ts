/** Opens the old data: a backup's folder, an export, or an undo file. */
import { statSync } from "node:fs";

import { type Backup, readBackup } from "../backup/read-backup.js";
import { ignoringErrors, UsageError } from "../cli/errors.js";
import { advice, vc } from "../cli/hint.js";
import { toGivenVersion } from "../values/given-version.js";
import { headAround, isInScope, type KeyScope, scopeOf } from "./scope.js";
import { withSavedFile } from "./saved-file.js";
import type { Source } from "./source.js";
import type { SavedKey } from "./units.js";

/** @throws CliError, and the errors of `use` */
export function withSource<T>(
  path: string,
  prefix: string,
  signal: AbortSignal,
  use: (source: Source) => Promise<T>,
): Promise<T> {
  const isFile = ignoringErrors(() => !statSync(path).isDirectory()) === true;
  if (isFile) return withSavedFile(path, prefix, signal, use);
  return readBackup(path, headAround(prefix) ?? prefix, signal, (backup) =>
    use(sourceOf(backup, prefix)),
  );
}

function sourceOf(backup: Backup, prefix: string): Source {
  const { path, cluster, clock, closed, isShare } = backup;
  if (isShare) throw onlyShare(path);
  const scope = scopeOf(prefix);
  const head = headAround(prefix);
  const [first] = head === undefined ? [] : backup.keys(head);
  return {
    type: "backup",
    path,
    cluster,
    clock: clock.merge(closed),
    scope,
    cutRecord: first?.key === head ? head : undefined,
    keys: () => keysOf(backup, scope),
  };
}

function* keysOf(backup: Backup, scope: KeyScope): Generator<SavedKey, void> {
  for (const { start, isOneKey } of scope) {
    for (const { key, versions, isCounter } of backup.keys(start)) {
      if (isOneKey && key !== start) break;
      if (isInScope(scope, key)) yield { key, versions: versions.map(toGivenVersion), isCounter };
    }
  }
}

function onlyShare(path: string): UsageError {
  return new UsageError(
    `${path} is the folder of one worker, and has only a share of the keys.`,
    advice`Give a folder of ${vc("site backup")}, or an export of the whole site.`,
  );
}
