/**
 * Reports an unknown command, and suggests one.
 */
import type { Hook, Interfaces } from "@oclif/core";
import { closest } from "@vclock/toolkit/similar";
import { escapeInLine } from "@vclock/toolkit/text";

import { ExitCode, UsageError } from "../cli/errors.js";
import { advice, vc, type Hint } from "../cli/hint.js";
import { callOf } from "../cli/suggestions.js";
import { Ui } from "../cli/ui.js";
import { nameOf, type Described } from "./tables.js";
import { TOPICS } from "./topics.js";

/** oclif's `command_not_found` hook. */
export const commandNotFound: Hook.CommandNotFound = async ({ id, argv = [], config }) =>
  reportUnknown(id, argv, config);

export function reportUnknown(
  id: string,
  argv: readonly string[],
  config: Interfaces.Config,
): void {
  const { commands } = config;
  // oclif may take further words for parts of the command's name.
  const [first = id, second] = id.split(":");
  const isTopic = commands.some((command) => command.id.startsWith(`${first}:`));
  const word = isTopic && second !== undefined ? `${first} ${second}` : first;
  const message = word.startsWith("-")
    ? `Missing command before ${escapeInLine(word)}.`
    : `Unknown command: ${escapeInLine(word)}`;
  const { stdout, stderr, env } = process;
  const json = word === "--json" || argv.includes("--json");
  const ui = new Ui(stdout, stderr, env, json, callOf([], env));
  const { code } = new UsageError(message);
  ui.error({ code, message, hint: hintFor(word, commands) });
  process.exitCode = ExitCode.usage;
}

function hintFor(word: string, commands: readonly Described[]): Hint {
  if (word.startsWith("-"))
    return advice`Put flags after the command, for example:  vc read KEY --json\nTo list the commands:  ${vc("help")}`;
  if (word === "version") return "Did you mean this?\n  vc --version";
  if (TOPICS.some(({ name }) => name === word))
    return advice`Did you mean this?\n  ${vc("help", word)}`;
  const known = commands.find(({ synonyms }) => synonyms?.includes(word));
  const names = commands.map(({ id }) => nameOf(id));
  const like = known === undefined ? closest(word, names) : nameOf(known.id);
  return like === undefined
    ? advice`To list the commands:  ${vc("help")}`
    : advice`Did you mean this?\n  ${vc(like)}`;
}
