/**
 * Reads all keys with a prefix, in order, while only a few of them are in memory.
 */
import type { Client, ReadResult } from "@vclock/sdk";

import { readDocument } from "./reports/documents.js";
import { siblingList } from "./reports/siblings.js";
import type { Ui } from "../cli/ui.js";
import type { Listed } from "./list-keys.js";
import { changeLine } from "./watch.js";

const AT_ONCE = 64;

/** Keys that are deleted between the listing and their read are left out. */
export async function* readKeys(
  client: Client,
  prefix: string,
  signal: AbortSignal,
): AsyncGenerator<ReadResult, void> {
  const reads: Promise<ReadResult>[] = [];
  const next = async function* (count: number): AsyncGenerator<ReadResult, void> {
    while (reads.length > count) {
      const read = await reads.shift();
      if (read !== undefined && read.versions.length > 0) yield read;
    }
  };
  for await (const { key } of client.keys(prefix, { signal })) {
    const read = client.read(key, { signal });
    // Another one may fail first.
    read.catch(() => undefined);
    reads.push(read);
    yield* next(AT_ONCE - 1);
  }
  yield* next(0);
}

interface PrintOptions {
  /** Removes the progress line. */
  readonly quiet: () => void;
  /** Prints no conflicts on standard error. */
  readonly silent: boolean;
}

/** Prints each key with its value on a line. A program gets no conflicting values, which it could mistake for one value. */
export async function printKeys(
  reads: AsyncIterable<ReadResult>,
  ui: Ui,
  { quiet, silent }: PrintOptions,
): Promise<Listed> {
  let keys = 0;
  let conflicts = 0;
  for await (const read of reads) {
    quiet();
    keys += 1;
    const { key, versions } = read;
    const isConflict = versions.length > 1;
    if (isConflict) conflicts += 1;
    if (ui.json) await ui.lines(`${JSON.stringify(readDocument(read))}\n`);
    else if (!isConflict || ui.view.terminal) await ui.lines(`${changeLine(read, ui.view)}\n`);
    else if (!silent)
      ui.note(`${ui.view.err.red("error:")} ${siblingList(key, versions, ui.view)}`);
    if (ui.outputClosed) break;
  }
  return { keys, conflicts };
}
