/** Checks the option `move` of `openLocal`. */
import { isPlainObject } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import { checkPrefix } from "@vclock/sdk/internal";
import type { Moves } from "./rules/guest.js";

const hint = 'For example: move: { "users/guest/": "users/ann/" }.';

/**
 * @param prefixes those of the copy
 * @returns the moves, and those of the files beside their prefixes
 * @throws {InvalidOptionError | InvalidKeyError}
 */
export function checkMoves(given: unknown = {}, prefixes: readonly string[]): Moves {
  if (!isPlainObject(given)) throw new InvalidOptionError("move must be an object", { hint });
  const moves = Object.entries(given)
    .map(([source, target]) => [checkFolder(source), checkFolder(target)] as const)
    .filter(([source, target]) => source !== target);
  for (const move of moves) {
    const [source] = move;
    const name = JSON.stringify(source);
    if (!isApart(source, move, moves))
      throw new InvalidOptionError(`${name} overlaps another prefix in move`, { hint });
    if (prefixes.some((prefix) => prefix.startsWith(source)))
      throw new InvalidOptionError(`Cannot move ${name} while prefixes has keys under it`, {
        hint: "List the user's prefixes in place of the guest's.",
      });
  }
  const ofFiles = moves.map(([source, target]) => [filesOf(source), filesOf(target)] as const);
  return [...moves, ...ofFiles.filter((move) => isApart(move[0], move, [...moves, ...ofFiles]))];
}

/** Without the slash, `users/guest` would also match `users/guests/`. */
function checkFolder(prefix: unknown): string {
  if (typeof prefix === "string" && prefix.endsWith("/")) return checkPrefix(prefix);
  throw new InvalidOptionError("Each prefix in move must end with a slash", { hint });
}

/** Otherwise a change could move again at each opening. */
function isApart(source: string, own: Moves[number], moves: Moves): boolean {
  const others = moves.flatMap((move) => (move === own ? [move[1]] : move));
  return !others.some((other) => other.startsWith(source) || source.startsWith(other));
}

function filesOf(prefix: string): string {
  return `${prefix.slice(0, -1)}+files/`;
}
