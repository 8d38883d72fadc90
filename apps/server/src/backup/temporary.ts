/** A temporary place for the store of a backup, which must not be opened where it is. */
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** The name of a copy starts with this and the id of its process. */
const COPY = "vc-backup-copy-";

/** @param use gets a path that does not exist yet, and a function that removes it early */
export async function withTemporaryPath<T>(
  use: (directory: string, remove: () => Promise<void>) => Promise<T>,
): Promise<T> {
  await removeAbandoned();
  const parent = await mkdtemp(join(tmpdir(), `${COPY}${process.pid}-`));
  const remove = (): Promise<void> => rm(parent, { recursive: true, force: true });
  try {
    return await use(join(parent, "store"), remove);
  } finally {
    await remove();
  }
}

/** Removes the copies of processes that were killed while they made them. */
async function removeAbandoned(): Promise<void> {
  for (const name of await readdir(tmpdir()).catch(() => [])) {
    if (!name.startsWith(COPY) || isRunning(Number.parseInt(name.slice(COPY.length), 10))) continue;
    // It may be another user's.
    await rm(join(tmpdir(), name), { recursive: true, force: true }).catch(() => undefined);
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== "ESRCH";
  }
}
