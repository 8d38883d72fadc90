/**
 * How to call `vc serve` so that the servers start with the data that they had. All commands that suggest a start use it.
 */
import { join } from "node:path";

import type { ServerAddress } from "../address.js";
import { isOnThisMachine } from "../locality.js";
import type { Settings } from "../settings.js";
import { commandLine, withFlag, type Call, type WorkerStart } from "../../cli/suggestions.js";
import { dataElsewhere, formerData, hasData, type FormerData } from "./former-data.js";
import { formerFlags, type Flag } from "./former-flags.js";
import { lastServers, listWithNames } from "../../serve/former-names.js";

export interface Start {
  readonly call: Call;
  /** The data, if it is not in the folder of the settings. */
  readonly former: FormerData | undefined;
  /** The servers that the data belongs to, if they are not those of the settings. */
  readonly last: readonly ServerAddress[] | undefined;
}

/** @param call with `--data`, if the user gave the folder */
export function startOf(
  call: Call,
  settings: Settings,
  env: Readonly<Record<string, string | undefined>>,
): Start {
  const wanted = settings.server === undefined ? settings.servers : [settings.server];
  const names = wanted.filter(isOnThisMachine).map(({ name }) => name);
  const isGiven = call.flags.some(({ name }) => name === "data");
  const former = isGiven ? undefined : formerData(settings, names, env);
  const there = { ...settings, data: former?.dir ?? settings.data };
  const last = lastServers(there);
  const { flags, isProtected } = formerFlags(there, names, call, env);
  const isElsewhere = former !== undefined || (isProtected && !isGiven);
  const more: Flag[] = [...(isElsewhere ? [["data", there.data] as const] : []), ...flags];
  if (former !== undefined) {
    // Other servers that keep their data in another folder would start empty here.
    const others = names.filter((name) => !former.names.includes(name));
    if (dataElsewhere(there, others, env) !== undefined) more.push(["only", ...former.names]);
  }
  const vc = last === undefined ? call.vc : `VC_SERVERS=${listWithNames(last)} ${call.vc}`;
  const apart = startsApart({ ...call, vc }, settings, names, env);
  return { call: { ...withFlags(call, more), vc, apart }, former, last };
}

/** The folder in which a server has data: a value for `--data`. */
export function dataOf(
  settings: Settings,
  name: string,
  env: Readonly<Record<string, string | undefined>>,
): string | undefined {
  if (hasData(join(settings.data, name))) return settings.data;
  return dataElsewhere(settings, [name], env)?.dir;
}

/** A command for each server, if they keep their data in several folders. */
function startsApart(
  call: Call,
  settings: Settings,
  names: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): readonly WorkerStart[] {
  const found = names.map((name) => dataOf(settings, name, env));
  if (new Set(found.filter((dir) => dir !== undefined)).size < 2) return [];
  return names.map((name, i) => {
    const data = found[i] ?? settings.data;
    const { flags } = formerFlags({ ...settings, data }, [name], call, env);
    const start = withFlags(call, [["only", name], ["data", data], ...flags]);
    // All but one run in terminals that may lack the variables.
    return { name, line: [...call.env, commandLine(start, "serve")].join(" ") };
  });
}

function withFlags(call: Call, flags: readonly Flag[]): Call {
  return flags.reduce((given, flag) => withFlag(given, ...flag), call);
}
