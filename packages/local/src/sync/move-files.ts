/** Prepares the move of a guest's files, whose content is outside the copy's state. */
import { KEY_BYTES_MAX, utf8Length } from "@vclock/protocol";
import { contentName, generationOf, NEW_FILE_MS } from "../device/files/keeping.js";
import type { FileJob, Meta } from "../device/meta.js";
import { movedKey, type Moves } from "../rules/guest.js";
import { fileStorageOf } from "../storage/file-storages.js";
import type { DeviceStorage } from "../storage/storage.js";

/**
 * Copies the content of each upload to its new name. The old name stays until its job has moved, so
 * a crash loses nothing. The cache then removes it.
 *
 * @returns the new key of each file whose job may move now, by its old key
 */
export async function copyFiles(
  storage: DeviceStorage | string,
  meta: Meta,
  moves: Moves,
  wallMs: () => number,
): Promise<Map<string, string>> {
  const nameOf = (file: FileJob["file"]): string => contentName(generationOf(meta), file);
  const keys = new Map<string, string>();
  for (const { type, file } of meta.files) {
    const key = movedKey(moves, file.key);
    if (key === file.key || utf8Length(`${key}/index`) > KEY_BYTES_MAX) continue;
    try {
      const contents = fileStorageOf(storage);
      const blob = type === "upload" && (await contents.read(nameOf(file), wallMs()));
      if (blob) await contents.write(nameOf({ ...file, key }), blob, wallMs() + NEW_FILE_MS);
      keys.set(file.key, key);
    } catch {
      // A full device must still open. The job keeps its content, and the next opening tries again.
    }
  }
  return keys;
}
