/**
 * Remembers the files that protected the servers of this machine, and their merge rules, so that a suggested command starts their data
 * with the same ones. The records are in the user's state directory.
 */
import { join, resolve } from "node:path";

import type { Security } from "../security.js";
import type { Settings } from "../settings.js";
import { statePath } from "../state.js";
import type { Call } from "../../cli/suggestions.js";
import { readTextMap, recordTexts } from "./text-map.js";

const PROTECTION = "protection.json";
const MERGE = "merge-flags.json";

type Env = Readonly<Record<string, string | undefined>>;
/** A flag and its values. */
export type Flag = readonly [name: string, ...values: string[]];

/** Records how these servers are protected, with paths only, and their merge rules. */
export function rememberFlags(
  { data, security }: Settings,
  names: readonly string[],
  mergeRules: Readonly<Record<string, string>> = {},
  env: Env,
): void {
  const record = (file: string, flags: readonly unknown[]): void => {
    const text = flags.length === 0 ? undefined : JSON.stringify(flags);
    recordTexts(
      statePath(env, file),
      names.map((name) => [join(data, name), text]),
    );
  };
  const rules = Object.entries(mergeRules).map((rule) => rule.join("="));
  record(PROTECTION, protectionFlags(security));
  record(MERGE, rules.length === 0 ? [] : ["--merge", ...rules]);
}

/**
 * The flags that these servers had with their data in `settings.data`: those that protected them, if the present settings protect no
 * server, and their merge rules, if `call` has none.
 */
export function formerFlags(
  { data, security }: Settings,
  names: readonly string[],
  call: Call,
  env: Env,
): { readonly flags: readonly Flag[]; readonly isProtected: boolean } {
  const recorded = (file: string): unknown => {
    const texts = readTextMap(statePath(env, file));
    return JSON.parse(names.map((name) => texts.get(join(data, name))).find(Boolean) ?? "[]");
  };
  const protection =
    protectionFlags(security).length > 0 ? [] : (recorded(PROTECTION) as readonly Flag[]);
  const hasRules = call.flags.some(({ name }) => name === "merge");
  const [, ...rules] = hasRules ? [] : (recorded(MERGE) as readonly string[]);
  return {
    flags: rules.length === 0 ? protection : [...protection, ["merge", ...rules]],
    isProtected: protection.length > 0,
  };
}

/** As words for `vc serve`. */
export function wordsOf(flags: readonly Flag[]): readonly string[] {
  return flags.flatMap(([name, ...values]) => [`--${name}`, ...values]);
}

/** The flags that protect servers as these settings do, in any folder. A config file stands for all that it names. */
function protectionFlags({ tls, clusterSecretFile, accessFile }: Security): readonly Flag[] {
  const files = [
    ["tls-cert", tls?.cert],
    ["tls-key", tls?.key],
    ["tls-ca", tls?.cert && tls.ca],
    ["cluster-secret-file", clusterSecretFile],
    ["access-file", accessFile],
  ] as const;
  const flags = files.flatMap(([name, file]): [string, string][] => {
    if (file === undefined) return [];
    const config = /^(.+): \w+$/.exec(file.source)?.[1];
    return [config === undefined ? [name, file.path] : ["config", resolve(config)]];
  });
  return [...new Map(flags)];
}
