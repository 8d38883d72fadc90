/**
 * The words that can be completed, from oclif's manifest.
 */
import type { Command } from "@oclif/core";

import { nameOf } from "../tables.js";
import { TOPICS } from "../topics.js";

export interface FlagWords {
  readonly name: string;
  readonly char: string | undefined;
  readonly summary: string;
  /** Whether the flag has a value. */
  readonly takesValue: boolean;
  /** The possible values, if they can be listed. */
  readonly values: readonly string[];
  /** Whether the values are names of servers, which depend on the configuration. */
  readonly isServer: boolean;
}

export interface CommandWords {
  /** One word, or two for a command of a topic: `access add`. */
  readonly name: string;
  readonly summary: string;
  readonly flags: readonly FlagWords[];
  /** The possible values of its arguments, if they can be listed. */
  readonly values: readonly string[];
}

/** The part of oclif's command table that is used here. */
type TableCommand = Pick<Command.Cached, "id" | "summary" | "flags" | "args">;

/** What can follow `vc`: a command, or a topic with commands of its own. */
export interface FirstWord {
  readonly word: string;
  readonly summary: string;
  /** The words that can follow a topic; none for a command. */
  readonly actions: readonly string[];
}

const HELP = "Show help for vc or for a command.";

const SERVER_FLAGS = new Set(["server", "only"]);

/** Commands and flags, sorted by name. */
export function wordsOf({
  commands,
}: {
  readonly commands: readonly TableCommand[];
}): CommandWords[] {
  const ids = [
    ...commands.map(({ id }) => id.replace(/:.*/, "")),
    ...TOPICS.map(({ name }) => name),
  ];
  const names = [...new Set(ids)].sort();
  return commands
    .map(({ id, summary, flags, args }) => ({
      name: nameOf(id),
      summary: summary ?? HELP,
      values: id === "help" ? names : Object.values(args).flatMap(({ options = [] }) => options),
      flags: Object.entries(flags)
        .map(([name, flag]) => flagWords(name, flag))
        .sort((a, b) => a.name.localeCompare(b.name)),
    }))
    .sort((a, b) => a.name.localeCompare(b.name));
}

export function firstWords(commands: readonly CommandWords[]): readonly FirstWord[] {
  const words = new Map<string, FirstWord>();
  for (const { name, summary } of commands) {
    const [word = "", action] = name.split(" ");
    const actions = (words.get(word)?.actions ?? []).concat(action ?? []);
    words.set(word, {
      word,
      summary: action === undefined ? summary : `Commands: ${actions.join(", ")}.`,
      actions,
    });
  }
  return [...words.values()];
}

function flagWords(name: string, flag: Command.Flag.Cached): FlagWords {
  return {
    name,
    char: flag.char,
    summary: flag.summary ?? flag.description ?? "",
    takesValue: flag.type === "option",
    values: (flag.type === "option" && flag.options) || [],
    isServer: SERVER_FLAGS.has(name),
  };
}
