/**
 * What the tests' child processes run: `node child.mjs COMMAND DIRECTORY [SEGMENT_BYTES]`. Prints
 * one line of JSON for each thing that happened, and ends when its standard input does.
 */
import { cpSync, writeSync } from "node:fs";
import { setImmediate } from "node:timers/promises";

import { StoreFullError, StoreWriteError } from "@vclock/replica";

import { loadCopy } from "../../src/copy/load.js";
import { DirectoryHeldError } from "../../src/errors.js";
import type { LmdbStore } from "../../src/lmdb-store.js";
import { canMap, reserve } from "../../src/native.js";
import { openLmdbStore, openWith } from "../../src/open.js";
import { batchOf, lastWhole } from "./batches.js";
import { compact, records } from "./records.js";
import { incrementsOf, lastIncrement } from "./counters.js";

const [command, directory = "", segmentBytes, absentKeys = "0"] = process.argv.slice(2);

function open(): Promise<LmdbStore> {
  return segmentBytes === undefined
    ? openLmdbStore({ directory })
    : openWith({ directory }, Number(segmentBytes));
}

function say(line: object): void {
  writeSync(1, `${JSON.stringify(line)}\n`);
}

/** Opens, and says whether it could. */
async function openOnly(): Promise<void> {
  try {
    const store = await open();
    say({ event: "open" });
    process.stdin.resume().on("end", () => void store.close().then(() => process.exit(0)));
  } catch (error) {
    if (!(error instanceof DirectoryHeldError)) throw error;
    say({ event: "held", holder: error.holder, message: error.message });
  }
}

/**
 * Says the last batch it finds, and writes more until it is killed; says each one's number once it
 * is durable.
 */
async function writeForever(): Promise<void> {
  const store = await open();
  const last = lastWhole(store);
  say({ event: "found", n: last });
  // Deleting these changes nothing, but makes a batch too long for the journal.
  const absent = Array.from({ length: Number(absentKeys) }, (_, i) => Buffer.alloc(1900 - i, 0xff));
  for (let n = last + 1; ; n++) {
    const { puts, deletes } = batchOf(n);
    const padded = n % 3 === 0 ? deletes : [...deletes, ...absent];
    await store.write({ puts, deletes: padded, mayBlock: n % 2 === 1 });
    say({ event: "durable", n });
  }
}

/** The same with increments of long counters. */
async function countForever(): Promise<void> {
  const store = await open();
  const last = lastIncrement(store);
  say({ event: "found", n: last });
  for (let n = last + 1; ; n++) {
    await store.write(incrementsOf(n));
    say({ event: "durable", n });
  }
}

/** Writes until there is no room, then once more for each line read, and says how it went. */
async function fill(): Promise<void> {
  await attempts(async (attempt) => {
    while (await attempt());
  });
}

/** Writes a batch for each line read, and says how it went. */
async function writeAsTold(): Promise<void> {
  await attempts(async () => say({ event: "open" }));
}

/**
 * The same, after it has copied its own directory: that opens and closes the files which LMDB has
 * locks on.
 */
async function writeAfterCopying(): Promise<void> {
  await attempts(async () => {
    cpSync(directory, `${directory}.copy`, { recursive: true });
    say({ event: "open" });
  });
}

/** The same with no more address space than addresses of 39 bits have. */
async function writeInLittleSpace(): Promise<void> {
  for (let bytes = 2 ** 47; bytes >= 2 ** 38; bytes /= 2)
    while (canMap(2 ** 39) && reserve(bytes) !== undefined);
  await writeAsTold();
}

/**
 * Writes until it is killed, and copies the store meanwhile, again and again. Says the last batch
 * before each copy.
 */
async function copyForever(): Promise<void> {
  const store = await open();
  let last = lastWhole(store);
  void (async () => {
    for (;;) {
      await store.write(batchOf(last + 1));
      last++;
      await setImmediate();
    }
  })();
  for (let copy = 0; ; copy++) {
    say({ event: "copying", copy, last });
    await loadCopy(`${directory}-${copy}`, store.copy());
    say({ event: "copied", copy });
  }
}

/** Starts the conversion to packs. */
async function convert(): Promise<void> {
  const store = await open();
  say({ event: "open" });
  await store.write(compact(records(0, 1)));
  process.stdin.resume();
}

async function attempts(begin: (attempt: () => Promise<boolean>) => Promise<void>): Promise<void> {
  const store = await open();
  let n = lastWhole(store) + 1;
  const attempt = async (): Promise<boolean> => {
    try {
      await store.write({ ...batchOf(n), mayBlock: n % 2 === 1 });
    } catch (error) {
      if (!(error instanceof StoreFullError || error instanceof StoreWriteError)) throw error;
      const event = error instanceof StoreFullError ? "full" : "failed";
      say({ event, message: error.message, n, last: lastWhole(store) });
      return false;
    }
    say({ event: "durable", n });
    n++;
    return true;
  };
  await begin(attempt);
  process.stdin.on("data", () => void attempt());
  process.stdin.on("end", () => void store.close().then(() => process.exit(0)));
}

const commands: Record<string, () => Promise<void>> = {
  open: openOnly,
  write: writeForever,
  count: countForever,
  told: writeAsTold,
  copy: writeAfterCopying,
  copies: copyForever,
  cramped: writeInLittleSpace,
  fill,
  convert,
};
await commands[command ?? ""]?.();
