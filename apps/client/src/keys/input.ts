/**
 * What users give to the commands for keys: values, amounts and context tokens.
 */
import { isUtf8 } from "node:buffer";
import type { Readable } from "node:stream";
import { isatty } from "node:tty";

import type { CausalContext } from "@vclock/clock";
import type { Data } from "@vclock/sdk";
import { statAny } from "@vclock/toolkit/stat";

import { UsageError, FileError, COPY_TOKEN } from "../cli/errors.js";
import { parseJsonValue } from "../values/value.js";

/** More than servers accept by default. Endless input must end somewhere. */
const INPUT_BYTES_MAX = 64 << 20;

/**
 * @param argument `-` for standard input, which is stored as text if it is valid UTF-8, else as
 *   bytes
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
  if (parse) return parseJsonValue(await decodeInput(bytes));
  return isUtf8(bytes) ? Buffer.from(bytes).toString() : bytes;
}

/** Editors also save JSON with a byte order mark or as UTF-16. */
async function decodeInput(bytes: Uint8Array): Promise<string> {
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

/**
 * @throws FileError if it is a folder: Node takes that for an empty file, and `vc` would write an
 *   empty value
 */
export function standardInput(): NodeJS.ReadStream & { fd: 0 } {
  if (!isatty(0) && statAny(0).isDirectory())
    throw new FileError("Cannot read standard input: it is a folder.");
  return process.stdin;
}

/** @throws UsageError unless it is an integer that counters can hold */
export function parseAmount(text = "1"): number {
  if (!/^[+-]?\d+$/.test(text)) {
    throw new UsageError(`AMOUNT must be an integer, not ${JSON.stringify(text)}`);
  }
  const amount = Number(text);
  if (Number.isSafeInteger(amount)) return amount;
  throw new UsageError(
    `AMOUNT must be between -${Number.MAX_SAFE_INTEGER} and ${Number.MAX_SAFE_INTEGER}, not ${text}`,
  );
}

/** @throws UsageError when the token is invalid */
export async function readToken(token: string): Promise<CausalContext> {
  const { CausalContext, ClockError } = await import("@vclock/clock");
  try {
    return CausalContext.fromToken(token.trim());
  } catch (error) {
    if (!(error instanceof ClockError)) throw error;
    throw new UsageError(error.message, COPY_TOKEN, { cause: error });
  }
}

/** The value of `--context` as an option for the SDK. */
export async function contextOption(
  flag: string | undefined,
): Promise<{ readonly context?: CausalContext | "none" }> {
  if (flag === undefined) return {};
  if (flag.trim() === "") {
    throw new UsageError(
      "--context is empty. Nothing was sent.",
      "If it comes from a variable, check that this is set.",
    );
  }
  return { context: flag === "none" ? "none" : await readToken(flag) };
}
