/**
 * Schedules as text, to save and edit.
 *
 * One action a line, in order; `#` begins a comment. Defaults are left out: a message is delivered
 * from the head of its queue, and a crash loses the batch that was not yet on disk.
 *
 * @example
 * # P-7: both updates are shown, although s2 missed the first.
 * seed 42
 * setup servers=2 keys=1 connected pullEntriesMax=1
 * update c1 s1 a one context=none
 * commit s1
 * lose s1 s2
 * pass 250
 * deliver s1 s2 at=2 copy
 * crash s2 batch=torn
 */
import { DEFAULT_TUNING, type Tuning } from "@vclock/replica";
import { formatSeed, parseSeed } from "../seed.js";
import type { Action, Schedule, Setup } from "./action.js";
import { type Spelling, wholeNumber, Words } from "./fields.js";
import { readAction, writeAction } from "./lines.js";
import { ScheduleSyntaxError } from "./syntax-error.js";

/** Limits the cost of a hostile text. Drawn schedules are much shorter. */
const TEXT_CHARACTERS_MAX = 16 << 20;
const ACTIONS_MAX = 100_000;
const SERVERS_MAX = 64;
const KEYS_MAX = 26;

/**
 * Formats a schedule.
 *
 * @param comments for the top, each on its own line or lines
 * @returns text that `parseSchedule` reads as an equal schedule
 */
export function formatSchedule(schedule: Schedule, comments: readonly string[] = []): string {
  const lines = comments
    .flatMap((comment) => comment.split(/\r\n|\r|\n/))
    .map((comment) => `# ${comment}`.trimEnd());
  if (schedule.seed !== undefined) lines.push(`seed ${formatSeed(schedule.seed)}`);
  lines.push(writeSetup(schedule.setup), ...schedule.actions.map(writeAction));
  return `${lines.join("\n")}\n`;
}

/**
 * Reads a schedule. O(length), with limits on length, actions, servers and keys.
 *
 * @throws ScheduleSyntaxError with the line, and what was expected and found there
 */
export function parseSchedule(text: string): Schedule {
  if (text.length > TEXT_CHARACTERS_MAX) {
    throw new ScheduleSyntaxError(1, `at most ${TEXT_CHARACTERS_MAX} characters`, text);
  }
  let seed: bigint | undefined;
  let setup: Setup | undefined;
  const actions: Action[] = [];
  let number = 0;
  for (const line of text.split("\n")) {
    number++;
    const words = new Words(number, wordsOf(line));
    if (words.first === undefined) continue;
    if (setup !== undefined) {
      if (actions.length === ACTIONS_MAX) throw words.error(`at most ${ACTIONS_MAX} actions`);
      actions.push(readAction(words));
    } else if (seed === undefined && words.first === "seed") {
      words.skip();
      seed = words.next(SEED);
      words.end();
    } else setup = readSetup(words);
  }
  if (setup === undefined) throw new ScheduleSyntaxError(number, SETUP_EXPECTED, undefined);
  return { seed, setup, actions };
}

/** More than any line needs. The longest is the setup with all its tuning. */
const WORDS_MAX = 64;

/** The words of a line without its comment. */
function wordsOf(line: string): string[] {
  const comment = line.search(/(?:^|\s)#/);
  const trimmed = (comment < 0 ? line : line.slice(0, comment)).trim();
  return trimmed === "" ? [] : trimmed.split(/\s+/, WORDS_MAX + 1);
}

const SEED: Spelling<bigint> = {
  what: "a seed from 0 to 2^64 - 1, decimal or 0x and hexadecimal",
  read: (word) => {
    try {
      return parseSeed(word);
    } catch {
      return undefined;
    }
  },
};
const SETUP_EXPECTED = "a line such as setup servers=3 keys=1 connected";
const SERVERS = wholeNumber(`a number of servers from 1 to ${SERVERS_MAX}`, 1, SERVERS_MAX);
const KEYS = wholeNumber(`a number of keys from 1 to ${KEYS_MAX}`, 1, KEYS_MAX);
const SITES = wholeNumber("a number of sites from 1 to 9", 1, 9);
const PARTS = wholeNumber("a number of parts from 1 to 1024", 1, 1_024);
const AMOUNT = wholeNumber("an integer");
const TUNING_NAMES = Object.keys(DEFAULT_TUNING) as (keyof Tuning)[];

function writeSetup({ servers, keys, connected, sites, parts, batchBytes, tuning }: Setup): string {
  const changed = TUNING_NAMES.filter((name) => tuning[name] !== undefined);
  return [
    `setup servers=${servers} keys=${keys}`,
    ...(connected ? ["connected"] : []),
    ...(sites === undefined ? [] : [`sites=${sites}`]),
    ...(parts === undefined ? [] : [`parts=${parts}`]),
    ...(batchBytes === undefined ? [] : [`batchBytes=${batchBytes}`]),
    ...changed.map((name) => `${name}=${tuning[name]}`),
  ].join(" ");
}

function readSetup(words: Words): Setup {
  const required = (name: string, spelling: Spelling<number>): number => {
    const value = words.option(name, spelling);
    if (value === undefined) throw words.error(`${name}= and ${spelling.what}`);
    return value;
  };
  if (words.first !== "setup") throw words.error(SETUP_EXPECTED);
  words.skip();
  const servers = required("servers", SERVERS);
  const keys = required("keys", KEYS);
  const connected = words.take((word) => word === "connected") !== undefined;
  const sites = words.option("sites", SITES);
  const parts = words.option("parts", PARTS);
  const batchBytes = words.option("batchBytes", AMOUNT);
  const tuning = Object.fromEntries(
    TUNING_NAMES.map((name) => [name, words.option(name, AMOUNT)]).filter(
      ([, value]) => value !== undefined,
    ),
  ) as Partial<Tuning>;
  words.end();
  return {
    servers,
    keys,
    connected,
    ...(sites === undefined ? {} : { sites }),
    ...(parts === undefined ? {} : { parts }),
    ...(batchBytes === undefined ? {} : { batchBytes }),
    tuning,
  };
}
