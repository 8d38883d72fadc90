/** Checks a store that was made from a copy. It only reads, so it works on a full disk. */
import { join } from "node:path";

import { checkValues } from "../check-file.js";
import { DirectoryDamagedError } from "../errors.js";
import { MARKER_FILE, readMarker } from "../marker.js";
import { DATA_FILE, damagedData } from "../survey.js";

/** @throws DirectoryDamagedError, DirectoryNewerError, and errors of the file system */
export async function verifyStore(directory: string): Promise<void> {
  if ((await readMarker(directory)) === undefined)
    throw new DirectoryDamagedError(directory, `${MARKER_FILE} is gone`);
  const { problem } = checkValues(join(directory, DATA_FILE));
  if (problem !== undefined) throw damagedData(directory, problem);
}
