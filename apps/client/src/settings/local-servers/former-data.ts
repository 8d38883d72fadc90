/**
 * Remembers where each server of this machine keeps its data, so that `vc serve` can warn before a server starts empty in
 * another folder. The record is in the user's state directory, as is the history of `vc shell`.
 */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";

import { formatAddress } from "../address.js";
import { statePath } from "../state.js";
import type { Settings } from "../settings.js";
import { readTextMap, recordTexts } from "./text-map.js";

type Env = Readonly<Record<string, string | undefined>>;

/** Data that a start would not use. */
export interface FormerData {
  /** The servers that would start empty. */
  readonly names: readonly string[];
  /** The folder with their data: a value for `--data`. */
  readonly dir: string;
}

/**
 * The data of servers that have none in `settings.data`. If a server has run there before, its folder was lost or moved away. It
 * then has to fetch the data of the others: what it had before that start is older.
 */
export function formerData(
  settings: Settings,
  names: readonly string[],
  env: Env,
): FormerData | undefined {
  const folders = readTextMap(pathIn(env));
  const empty = names.filter((name) => {
    const folder = join(settings.data, name);
    return !hasData(folder) && folders.get(doubtfulKeyOf(settings, name)) !== folder;
  });
  return dataElsewhere(settings, empty, env);
}

/** The data of these servers in another folder than `settings.data`. */
export function dataElsewhere(
  settings: Settings,
  names: readonly string[],
  env: Env,
): FormerData | undefined {
  const folders = readTextMap(pathIn(env));
  const found = names.flatMap((name) => {
    const folder = folders.get(keyOf(settings, name));
    if (folder === undefined || folder === join(settings.data, name)) return [];
    return hasData(folder) ? [{ name, dir: dirname(folder) }] : [];
  });
  const dir = found[0]?.dir;
  if (dir === undefined) return undefined;
  return { dir, names: found.filter((each) => each.dir === dir).map(({ name }) => name) };
}

/**
 * Records that these servers keep their data in `settings.data`.
 *
 * @param isDoubtful whether they started empty there, perhaps by mistake. Then their former data stays on record, too.
 */
export function rememberData(
  settings: Settings,
  names: readonly string[],
  env: Env,
  isDoubtful: boolean = false,
): void {
  const entries = names.flatMap((name): [string, string | undefined][] => {
    const folder = join(settings.data, name);
    const doubtful = doubtfulKeyOf(settings, name);
    if (isDoubtful) return [[doubtful, folder]];
    return [
      [doubtful, undefined],
      [keyOf(settings, name), folder],
    ];
  });
  recordTexts(pathIn(env), entries);
}

function pathIn(env: Env): string {
  return statePath(env, "data-folders.json");
}

function keyOf({ cluster, servers }: Settings, name: string): string {
  const server = servers.find((each) => each.name === name);
  return `${cluster} ${name} ${server === undefined ? "" : formatAddress(server)}`;
}

function doubtfulKeyOf(settings: Settings, name: string): string {
  return `${keyOf(settings, name)} started empty`;
}

/** Whether the folder of a server has data. */
export function hasData(folder: string): boolean {
  return existsSync(join(folder, "data.mdb"));
}
