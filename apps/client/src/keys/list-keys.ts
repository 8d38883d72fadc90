/**
 * Prints keys as a stream: few of them are in memory, and servers are asked only for those that the reader takes.
 */
import type { KeyEntry } from "@vclock/sdk";
import { escapeInLine } from "@vclock/toolkit/text";

import { keyDocument } from "./reports/documents.js";
import type { Ui } from "../cli/ui.js";

/** How much is gathered for one write: a write for each key would cost more than the listing. */
const CHUNK_CHARACTERS = 16_384;

export interface Listed {
  readonly keys: number;
  readonly conflicts: number;
}

/**
 * Prints each key on a line, until there are no more or the reader closes the pipe.
 *
 * @param quiet removes the progress line; called before the first key is printed
 */
export async function listKeys(
  entries: AsyncIterable<KeyEntry>,
  ui: Ui,
  quiet: () => void,
): Promise<Listed> {
  let keys = 0;
  let conflicts = 0;
  let chunk = "";
  for await (const entry of entries) {
    keys += 1;
    if (entry.siblings > 1) conflicts += 1;
    chunk += `${keyLine(entry, ui)}\n`;
    if (chunk.length >= CHUNK_CHARACTERS) {
      quiet();
      await ui.lines(chunk);
      chunk = "";
      if (ui.outputClosed) break;
    }
  }
  quiet();
  if (chunk !== "") await ui.lines(chunk);
  return { keys, conflicts };
}

/** A key. On a terminal, a conflict is marked after a tab. */
function keyLine(entry: KeyEntry, { json, view }: Ui): string {
  if (json) return JSON.stringify(keyDocument(entry));
  // A program gets the key as `vc read` takes it, except for line breaks.
  if (!view.terminal) return entry.key.replaceAll("\n", "\\n");
  const key = escapeInLine(entry.key);
  return entry.siblings > 1
    ? `${key}\t${view.out.yellow(`conflict (${entry.siblings} values)`)}`
    : key;
}
