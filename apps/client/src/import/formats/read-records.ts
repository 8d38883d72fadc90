/**
 * Reads a file of keys and values in any supported format, which its first characters show.
 */
import { FileDecoder } from "@vclock/trace";

import { UsageError } from "../../cli/errors.js";
import { winningRevisions } from "./couchdb.js";
import { csvRecords } from "./csv.js";
import { jsonRecords } from "./json-records.js";
import { Notes } from "./notes.js";
import type { FileRecord } from "./record.js";

const REDIS_GUIDE =
  "https://github.com/vclock/vclock/blob/main/docs/services/migrate.md#from-redis";
const START_CHARACTERS_MAX = 1 << 20;
/** A key such as `{user1}:name` or `[north] fee`, which starts a row of CSV despite its bracket. */
const BRACKETED_KEY = /^[{[][^\s"'{}[\],][^\r\n"'{}[\],]{0,1024}[}\]][^\S\r\n]{0,64}\S/;
/** Too little to tell JSON from such a key. */
const UNDECIDED = /^(?:[{[][^\r\n"'{}[\],]{0,1025}(?:[}\]][^\S\r\n]{0,64})?)?$/;

/** O(length). @throws UsageError naming the line that cannot be read */
export async function* readRecords(
  chunks: AsyncIterable<Uint8Array>,
  notes: Notes = new Notes(),
): AsyncGenerator<FileRecord, void> {
  const { isJson, texts } = await openText(chunks);
  yield* isJson ? winningRevisions(jsonRecords(texts, notes), notes) : csvRecords(texts, notes);
}

/** Decodes a file, and tells JSON from CSV. @throws UsageError if it is empty, or not text */
export async function openText(
  chunks: AsyncIterable<Uint8Array>,
): Promise<{ readonly isJson: boolean; readonly texts: AsyncIterable<string> }> {
  const texts = decoded(chunks);
  let start = "";
  let visible = "";
  while (UNDECIDED.test(visible)) {
    if (start.length > START_CHARACTERS_MAX)
      throw new UsageError("The file starts with too much white space.");
    const { value, done } = await texts.next();
    if (done === true) break;
    start += value;
    visible = (visible + value).trimStart();
  }
  if (visible === "") throw new UsageError("The file is empty.");
  const isJson = /^[{[]/.test(visible) && !BRACKETED_KEY.test(visible);
  return { isJson, texts: withStart(start, texts) };
}

async function* withStart(
  start: string,
  rest: AsyncGenerator<string, void>,
): AsyncGenerator<string, void> {
  yield start;
  yield* rest;
}

async function* decoded(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string, void> {
  const decoder = new FileDecoder();
  const check = (text: string): string => {
    if (decoder.notUtf8 === undefined && !text.includes("\0")) return text;
    throw new UsageError(
      `The file is not UTF-8 text. ${decoder.notUtf8?.message ?? "It has NUL bytes."}`,
      text.startsWith("REDIS0")
        ? `vc cannot read RDB files. To export the keys from Redis, see ${REDIS_GUIDE}`
        : [
            "If it is compressed, decompress it first. If it is a workbook, save it as CSV.",
            "Otherwise, save it as UTF-8, or name its encoding:  --encoding windows-1252",
          ],
      { cause: decoder.notUtf8 },
    );
  };
  for await (const chunk of chunks) yield check(decoder.decode(chunk));
  yield check(decoder.end());
}
