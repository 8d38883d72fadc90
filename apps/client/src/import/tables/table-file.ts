/**
 * Holds a file so that it can be read several times, even if it comes from a pipe. Its bytes are
 * outside the heap, and cannot change between the check and the import.
 */
import { StringDecoder } from "node:string_decoder";
import { setImmediate } from "node:timers/promises";

import { interrupted } from "../../cli/errors.js";
import { openText } from "../formats/read-records.js";
import { tooLarge } from "./table.js";

const CHARACTERS_MAX = 128_000_000;
const PART_BYTES = 1 << 16;

export interface TableFile {
  readonly isJson: boolean;
  /** In UTF-8. */
  readonly bytes: Buffer;
  /**
   * The text of some of these bytes, in parts. Between two parts, the process can do other work.
   */
  readonly texts: (bytes: Buffer) => AsyncIterable<string>;
}

/** @throws UsageError if it is not text, or too large */
export async function readTableFile(
  chunks: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): Promise<TableFile> {
  const { isJson, texts } = await openText(chunks);
  const parts: Buffer[] = [];
  let characters = 0;
  for await (const text of texts) {
    characters += text.length;
    if (characters > CHARACTERS_MAX) throw tooLarge(CHARACTERS_MAX, "character");
    parts.push(Buffer.from(text));
  }
  return { isJson, bytes: Buffer.concat(parts.splice(0)), texts: (of) => textsOf(of, signal) };
}

async function* textsOf(bytes: Buffer, signal: AbortSignal): AsyncGenerator<string> {
  const decoder = new StringDecoder();
  for (let at = 0; at < bytes.length; at += PART_BYTES) {
    if (at > 0) await setImmediate();
    if (signal.aborted) throw interrupted();
    yield decoder.write(bytes.subarray(at, at + PART_BYTES));
  }
}
