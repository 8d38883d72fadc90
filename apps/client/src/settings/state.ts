/**
 * Small files that `vc` keeps between runs. They are useful but not necessary: a missing or damaged
 * file is empty, and a failure to write is ignored.
 */
import * as fs from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";

import { ignoringErrors } from "../cli/errors.js";
import type { Env } from "./table.js";

/**
 * A path in the user's state directory: `$XDG_STATE_HOME/vclock`, by default
 * `~/.local/state/vclock`.
 */
export function statePath(env: Env, file: string): string {
  return join(env["XDG_STATE_HOME"] || join(homedir(), ".local", "state"), "vclock", file);
}

export function readJson(path: string): unknown {
  return ignoringErrors((): unknown => JSON.parse(fs.readFileSync(path, "utf8")));
}

/** The fields of a JSON object that are strings. */
export function readTextMap(path: string): Map<string, string> {
  const fields = Object.entries(readJson(path) ?? {});
  return new Map(fields.filter(([, text]) => typeof text === "string"));
}

/** Replaces the file atomically. Only its owner can read it. A symbolic link stays one. */
export function writeJson(path: string, value: unknown): void {
  ignoringErrors(() => {
    const target = fs.existsSync(path) ? fs.realpathSync(path) : path;
    const temporary = `${target}.${process.pid}`;
    fs.mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    try {
      fs.writeFileSync(temporary, `${JSON.stringify(value, undefined, 2)}\n`, { mode: 0o600 });
      fs.renameSync(temporary, target);
    } finally {
      // A full disk leaves it empty.
      fs.rmSync(temporary, { force: true });
    }
  });
}
