/** Reads the flags of `simulate`. */
import { randomBytes } from "node:crypto";
import { parseSchedule, parseSeed, type Schedule } from "@vclock/simulation";
import { shellWord } from "@vclock/toolkit/text";
import { inputError } from "../check/problems.js";
import { orUsageError } from "../errors.js";
import { readText } from "../files.js";
import type { ThreadSettings } from "./messages.js";

/** `--from`: a seed, or a random one. @throws UsageError */
export function firstSeed(text: string): bigint {
  return text === "random" ? randomBytes(8).readBigUInt64BE() : seedOf("from", text);
}

/**
 * `--replay`: a seed, or the schedule in the file of that name.
 * @throws UsageError, InputSyntaxError
 */
export function replaySource(what: string): bigint | Schedule {
  if (/^(?:0x[0-9a-f]+|\d+)$/i.test(what)) return seedOf("replay", what);
  const text = readText(what, `--replay ${what} is neither a seed nor a readable file`);
  try {
    return parseSchedule(text);
  } catch (error) {
    throw inputError(what, error);
  }
}

/** The flags that are needed to run a seed again. */
export function replayFlags({ actions, system, sites }: ThreadSettings): readonly string[] {
  return [
    ...(sites ? ["--sites"] : []),
    ...(actions === undefined ? [] : ["--actions", String(actions)]),
    ...(system === undefined ? [] : ["--system", shellWord(system)]),
  ];
}

function seedOf(flag: string, text: string): bigint {
  return orUsageError(`--${flag}`, () => parseSeed(text));
}
