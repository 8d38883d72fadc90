/**
 * Completes commands, names of servers and keys in the shell.
 */
import { shellWord } from "@vclock/toolkit/text";

import type { ShellSession } from "./session.js";

const KEYS_MAX = 50;
const KEYS_TIMEOUT_MS = 500;

/** @returns the candidates, and the part of the line that they replace: what readline expects */
export async function complete(
  session: ShellSession,
  line: string,
): Promise<[candidates: string[], replaced: string]> {
  const { commands, settings } = session;
  const word = line.split(/\s/).at(-1) ?? "";
  const before = line.slice(0, line.length - word.length).trim();
  const startingWith = (words: readonly string[]): [string[], string] => [
    words.filter((each) => each.startsWith(word)).map((each) => `${each} `),
    word,
  ];
  if (before === "") return startingWith(commands.map(({ name }) => name));
  const command = session.commandNamed(before);
  if (command?.name === "use") {
    return startingWith([...settings.servers.map(({ name }) => name), "any"]);
  }
  return startingWith(command?.takesKey ? await keysLike(session, word) : []);
}

/**
 * Keys that the server has or, if it does not answer quickly, those that were used in this shell.
 */
async function keysLike(session: ShellSession, start: string): Promise<string[]> {
  const found = new Set([...session.contexts.keys()].filter((key) => key.startsWith(start)));
  try {
    const options = { pageSize: KEYS_MAX, timeoutMs: KEYS_TIMEOUT_MS };
    for await (const { key } of session.access.keys(start, options)) {
      found.add(key);
      if (found.size >= KEYS_MAX) break;
    }
  } catch {
    // Completion is optional.
  }
  return [...found].map(shellWord);
}
