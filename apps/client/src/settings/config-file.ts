/**
 * The config file: `vclock.json` or `.config/vclock.json`, in the current folder or the nearest one
 * above that has either.
 *
 * @example
 * { "cluster": "shop", "servers": ["localhost:9990", { "name": "b", "host": "10.0.0.2", "port": 9990 }],
 *   "server": "b", "consistency": "quorum", "timeoutMs": 3000 }
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { decodeFile, NotUtf8Error } from "@vclock/trace";
import { statAny } from "@vclock/toolkit/stat";
import { list } from "@vclock/toolkit/text";

import { ConfigError } from "../cli/errors.js";
import { FIELDS, SETTINGS, type Field, type Values } from "./table.js";

/** The path of the nearest config file at or above `dir`. */
export function findConfigFile(dir: string): string | undefined {
  for (let folder = dir; ; folder = dirname(folder)) {
    const names = [join(folder, "vclock.json"), join(folder, ".config", "vclock.json")];
    const found = names.find(exists);
    if (found !== undefined || dirname(folder) === folder) return found;
  }
}

/** True also for a file that this user cannot open: reading it then reports why. */
function exists(path: string): boolean {
  try {
    statAny(path);
    return true;
  } catch (error) {
    return !isMissing(error);
  }
}

function isMissing(error: unknown): boolean {
  return ["ENOENT", "ENOTDIR"].includes(String((error as NodeJS.ErrnoException).code));
}

/** @throws ConfigError when the file cannot be read, or has an unknown or invalid field */
export function readConfigFile(path: string): Values {
  const parsed = parseFile(path);
  if (typeof parsed !== "object" || parsed === null || Array.isArray(parsed)) {
    throw new ConfigError(`${path}: not a JSON object`);
  }
  const values = Object.entries(parsed).map(([field, given]) => {
    if (!Object.hasOwn(SETTINGS, field)) {
      const hint = `The fields are ${list(FIELDS)}.`;
      throw new ConfigError(`${path}: unknown field ${JSON.stringify(field)}`, hint);
    }
    const { type } = SETTINGS[field as Field];
    const value = type.fromJson(given, `${path}: ${field}`);
    if (value === undefined) throw new ConfigError(`${path}: ${field}: not ${type.name}`);
    return [field, value];
  });
  return Object.fromEntries(values) as Values;
}

function parseFile(path: string): unknown {
  let text = "";
  try {
    const bytes = readFileSync(path);
    text = bytes.toString("latin1");
    text = decodeFile(bytes);
    return JSON.parse(text);
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException;
    // Parser messages quote part of the file. Cut the quote if the file may contain a token.
    const safe = text.includes("token")
      ? message.replace(/(?:, (?:\.{3})?"| In Latin).*$/s, "")
      : message;
    const why =
      error instanceof NotUtf8Error
        ? safe
        : error instanceof SyntaxError
          ? `not JSON: ${safe}`
          : isMissing(error)
            ? "the config file does not exist"
            : `the config file cannot be read (${code})`;
    throw new ConfigError(`${path}: ${why}`);
  }
}
