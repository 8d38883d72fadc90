/**
 * The value that a command writes: text, standard input, or JSON.
 */
import type { Readable } from "node:stream";

import type { Data } from "@vclock/sdk";

import { UsageError } from "../cli/errors.js";
import { parseJsonValue } from "../values/value.js";

/** More than servers accept by default. Endless input must end somewhere. */
const INPUT_BYTES_MAX = 64 << 20;

/**
 * @param argument `-` for standard input, which is stored as text if it is valid UTF-8, else as bytes
 * @param parse takes the text as JSON
 * @throws UsageError for invalid JSON and for too much input
 */
export async function valueFrom(
  argument: string,
  parse: boolean,
  stdin: () => Readable,
): Promise<Data> {
  if (argument !== "-") return parse ? parseJsonValue(argument) : argument;
  const bytes = await readAll(stdin());
  return parse ? parseJsonValue(await textOf(bytes)) : (decodeUtf8(bytes) ?? bytes);
}

/** Editors also save JSON with a byte order mark or as UTF-16. */
async function textOf(bytes: Uint8Array): Promise<string> {
  const { decodeFile, NotUtf8Error } = await import("@vclock/trace");
  try {
    return decodeFile(bytes);
  } catch (error) {
    if (!(error instanceof NotUtf8Error)) throw error;
    throw new UsageError("Standard input is not JSON: it is not valid UTF-8.", undefined, {
      cause: error,
    });
  }
}

async function readAll(stdin: Readable): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of stdin) {
    const bytes = Buffer.from(chunk as Uint8Array);
    length += bytes.length;
    if (length > INPUT_BYTES_MAX) {
      throw new UsageError(`Standard input is too large: at most ${INPUT_BYTES_MAX >> 20} MiB.`);
    }
    chunks.push(bytes);
  }
  return new Uint8Array(Buffer.concat(chunks));
}

function decodeUtf8(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}
