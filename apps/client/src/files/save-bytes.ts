import { statSync, writeFileSync } from "node:fs";

import { CliError, FileError } from "../cli/errors.js";
import { NextFile } from "./next-file.js";

/**
 * Saves bytes in a file. If that fails, the file is as it was before. Devices and pipes are written directly.
 *
 * @throws FileError
 */
export async function saveBytes(path: string, bytes: Uint8Array): Promise<void> {
  try {
    const present = statSync(path, { throwIfNoEntry: false });
    if (present !== undefined && !present.isFile()) {
      writeFileSync(path, bytes);
      return;
    }
    const next = await NextFile.open(path);
    try {
      next.write(bytes, 0o666 & ~process.umask());
      next.replace();
    } finally {
      next.discard();
    }
  } catch (cause) {
    const { message, path: named } = cause as NodeJS.ErrnoException;
    const reason =
      cause instanceof CliError || named === path ? message : `Cannot write ${path}: ${message}`;
    throw new FileError(reason, undefined, { cause });
  }
}
