/**
 * Reports an unknown command, and suggests one.
 */
import type { Hook } from "@oclif/core";
import { closest } from "@vclock/toolkit/similar";
import { escapeInLine } from "@vclock/toolkit/text";

import { ExitCode, UsageError } from "../cli/errors.js";
import { callOf } from "../cli/suggestions.js";
import { Ui } from "../cli/ui.js";

/** Names of these commands in other programs. */
const SYNONYMS: Readonly<Record<string, string>> = {
  decr: "add",
  del: "delete",
  expire: "update",
  get: "read",
  health: "doctor",
  incr: "add",
  incrby: "add",
  info: "status",
  list: "keys",
  log: "trace",
  ls: "keys",
  merge: "resolve",
  ps: "status",
  put: "update",
  remove: "delete",
  rm: "delete",
  run: "serve",
  scan: "keys",
  server: "serve",
  set: "update",
  start: "serve",
  subscribe: "watch",
  ttl: "read",
  up: "serve",
  write: "update",
};

/** oclif's `command_not_found` hook; also for `vc help` with an unknown command. */
export const commandNotFound: Hook.CommandNotFound = async ({ id, argv, config }) => {
  const names = config.commands
    .filter((command) => !command.hidden)
    .map((command) => command.id.replace(":", " "));
  // oclif may take further words for parts of the command's name.
  const [first = id, second] = id.split(":");
  const isTopic = names.some((name) => name.startsWith(`${first} `));
  const word = isTopic && second !== undefined ? `${first} ${second}` : first;
  const error = new UsageError(
    word.startsWith("-")
      ? `Missing command before ${escapeInLine(word)}.`
      : `Unknown command: ${escapeInLine(word)}`,
    hintFor(word, names),
  );
  const isJson = word === "--json" || (argv?.includes("--json") ?? false);
  const call = callOf([], process.env);
  const ui = new Ui(process.stdout, process.stderr, process.env, isJson, call);
  const { code, message, hint } = error;
  ui.error({ code, message, hint });
  process.exitCode = ExitCode.usage;
};

function hintFor(word: string, commands: readonly string[]): string {
  if (word.startsWith("-"))
    return "Put flags after the command, for example:  vc read KEY --json\nTo list the commands:  `vc help`";
  if (word === "version") return "Did you mean this?\n  vc --version";
  const like = Object.hasOwn(SYNONYMS, word) ? SYNONYMS[word] : closest(word, commands);
  return like === undefined
    ? "To list the commands:  `vc help`"
    : `Did you mean this?\n  \`vc ${like}\``;
}
