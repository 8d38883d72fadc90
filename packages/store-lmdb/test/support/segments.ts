/**
 * The journal's files as they were before they were emptied, which happens as soon as LMDB has what
 * is in them.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { SEGMENT_FILES } from "../../src/journal/segment.js";

export type Segments = readonly Buffer[];

/**
 * Of each file the newest state that has as many records as any before. To be called after each
 * batch.
 */
export function fullestSegments(directory: string, before: Segments = []): Segments {
  return SEGMENT_FILES.map((name, i) => {
    const now = readFileSync(join(directory, name));
    const former = before[i];
    return former === undefined || recordsIn(now) >= recordsIn(former) ? now : former;
  });
}

function recordsIn(segment: Buffer): number {
  return segment.toString("latin1").split("\xf1vcj").length;
}
