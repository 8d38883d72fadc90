/**
 * Commands that `vc` suggests. Each works exactly as printed: it starts as this command did and
 * includes the flags that the user gave.
 */
import { resolve } from "node:path";

import { calledAs, type Program } from "@vclock/toolkit/program";
import { shellWord } from "@vclock/toolkit/text";

/** `vclock` is for machines on which another program is called `vc`. */
export const VC: Program = { names: ["vc", "vclock"], packageName: "@vclock/cli" };

/** How the user called `vc`. */
export interface Call {
  /** `vc`, or `npx vc`, … */
  readonly vc: string;
  /** The flags that suggested commands include, in the order given. */
  readonly flags: readonly GivenFlag[];
  /**
   * The variables that name the cluster, as `NAME=VALUE`, quoted for a shell. Another terminal may
   * not have them.
   */
  readonly env: readonly string[];
  /** In the shell: its commands, which are typed without `vc` and these flags. */
  readonly shellCommands?: readonly string[];
  /**
   * The workers that last ran at the addresses of the missing servers. A plain `vc serve` would
   * start cluster servers in their place.
   */
  readonly workers?: readonly WorkerStart[];
  /**
   * The servers of this machine, if they keep their data in several folders. One `vc serve` would
   * start some of them empty.
   */
  readonly apart?: readonly WorkerStart[];
}

/** The start command of a server that must be started separately. */
export interface WorkerStart {
  /** The name of the server at its address. */
  readonly name: string;
  /** The whole command. */
  readonly line: string;
  /**
   * The worker's site, and its parts as `--worker` or `--serve-parts` name them. `undefined` parts
   * mean all, or unknown.
   */
  readonly site?: string;
  readonly parts?: string | undefined;
}

/** A flag with its values, quoted for a shell: `--ports 1 2`. */
export interface GivenFlag {
  readonly name: string;
  readonly text: string;
}

/** `vc` without flags. */
export const DEFAULT_CALL: Call = { vc: "vc", flags: [], env: [] };

const CLUSTER = ["hosts", "ports", "cluster", "config"];
const TLS = ["tls-ca", "tls-cert", "tls-key"];
const CLIENT = [...CLUSTER, ...TLS, "token-file"];
const SERVER = ["cluster-secret-file", "access-file", "data", "http-ports"];
const SITE = ["nats", "site", "nats-creds", "nats-ca", "nats-cert", "nats-key"];
/**
 * The flags that a suggested command takes over from this call. Most commands read or write keys.
 */
const KEY_COMMAND = [...CLIENT, "server", "consistency"];
/** The same for the other commands that `vc` suggests, by name or by topic. */
const OTHER_COMMANDS: ReadonlyMap<string, readonly string[]> = new Map([
  ["access", ["config", "access-file"]],
  ["access erase", [...CLIENT, "server", "http-ports"]],
  ["access spaces", [...CLIENT, "server", "http-ports"]],
  ["add", [...KEY_COMMAND, "id", "ttl"]],
  ["backup", [...CLIENT, "http-ports"]],
  ["certs", CLUSTER],
  ["dev", []],
  ["doctor", [...CLIENT, ...SERVER]],
  ["recover", [...KEY_COMMAND, "http-ports"]],
  ["restore", [...CLUSTER, "data"]],
  ["serve", [...CLUSTER, ...TLS, ...SERVER, ...SITE, "only", "merge"]],
  ["site backup", [...SITE, "config"]],
  ["site init", [...SITE, "config"]],
  ["site migrate", []],
  ["site move", [...SITE, ...CLIENT, "http-ports"]],
  ["site restore", [...SITE.filter((flag) => flag !== "site"), "config"]],
  ["site retire", [...SITE, "config"]],
  ["status", CLIENT],
  ["trace", CLIENT],
  ["users", [...CLIENT, "server", "http-ports"]],
]);
export const TAKEN_OVER: ReadonlySet<string> = new Set([...OTHER_COMMANDS.values()].flat());
const WITH_MANY_VALUES = new Set(["hosts", "only", "merge"]);

/** Never the token itself: it would be on the screen, and in the history of a shell. */
const CLUSTER_VARIABLES = ["VC_SERVERS", "VC_CLUSTER"];
const FILE_VARIABLES = ["VC_CONFIG", "VC_TLS_CA", "VC_TLS_CERT", "VC_TLS_KEY", "VC_TOKEN_FILE"];
const SERVE_VARIABLES = [
  "VC_CLUSTER_SECRET_FILE",
  "VC_ACCESS_FILE",
  "VC_ALLOWED_HOSTS",
  "VC_ALLOWED_ORIGINS",
  "VC_TRUSTED_PROXIES",
  "VC_PUBLIC_LISTEN",
  ...["CREDS", "CA", "CERT", "KEY"].map((name) => `VC_NATS_${name}`),
];
const FILE_FLAG =
  /^--(?:config|tls-ca|tls-cert|tls-key|token-file|cluster-secret-file|access-file|nats-\w+)$/;

/**
 * The flag of each port after the first, by its position. A list of ports ends at the first other
 * word, so arguments can follow it.
 *
 * @example
 * furtherPorts(["--ports", "1", "2", "color", "3"]) //=> Map { 2 => "--ports" }
 */
export function furtherPorts(argv: readonly string[]): ReadonlyMap<number, string> {
  const found = new Map<number, string>();
  for (let at = 0; at < argv.length && argv[at] !== "--"; at += 1) {
    const [, flag, equals] = /^(--(?:http-|admin-)?ports)(=|$)/.exec(argv[at] ?? "") ?? [];
    if (flag === undefined) continue;
    const port = flag === "--ports" ? /^\d+\r?$/ : /^(?:\d+\r?|none)$/;
    if (!equals) at += 1;
    while (port.test(argv[at + 1] ?? "")) found.set((at += 1), flag);
  }
  return found;
}

/** @param argv the words after the command's name */
export function callOf(
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): Call {
  const flags: { name: string; text: string }[] = [];
  let room = 0;
  const ports = furtherPorts(argv);
  for (const [at, word] of argv.entries()) {
    if (word === "--") break;
    if (word.startsWith("--")) {
      const [name = "", value] = word
        .replace(/^--admin-/, "--http-")
        .slice(2)
        .split("=", 2);
      const isKnown = TAKEN_OVER.has(name);
      if (isKnown) flags.push({ name, text: shellWord(word) });
      room = WITH_MANY_VALUES.has(name) ? Infinity : Number(isKnown && value === undefined);
    } else if (room > 0 || ports.has(at)) {
      const last = flags.at(-1);
      if (last !== undefined) last.text += ` ${shellWord(word)}`;
      room -= 1;
    }
  }
  const names = [...CLUSTER_VARIABLES, ...FILE_VARIABLES, ...SERVE_VARIABLES];
  const variables = names.flatMap((name) => {
    const value = env[name]?.trim();
    if (!value) return [];
    return [`${name}=${shellWord(CLUSTER_VARIABLES.includes(name) ? value : absolute(value))}`];
  });
  return { vc: calledAs(VC, env), flags, env: variables };
}

/**
 * The same words for a terminal in another folder: with absolute paths of files.
 *
 * @param configFile the config file that was found from the present folder, if any
 */
export function inAnyFolder(argv: readonly string[], configFile?: string): string[] {
  const words = argv.map((word, i) => {
    const [flag = "", ...value] = word.split("=");
    if (value.length > 0 && FILE_FLAG.test(flag)) return `${flag}=${absolute(value.join("="))}`;
    return FILE_FLAG.test(argv[i - 1] ?? "") ? absolute(word) : word;
  });
  return configFile === undefined ? words : [...words, "--config", configFile];
}

/** `system` stands for the authorities that Node knows. */
function absolute(path: string): string {
  return path === "system" ? path : resolve(path);
}

/** The same call with other values of a flag, or without it if there are none. */
export function withFlag(call: Call, name: string, ...values: readonly string[]): Call {
  const others = call.flags.filter((flag) => flag.name !== name);
  const text = [`--${name}`, ...values.map(shellWord)].join(" ");
  return { ...call, flags: values.length === 0 ? others : [...others, { name, text }] };
}

/** A command with arguments and flags, quoted for a shell. */
export function commandLine(
  call: Call,
  command: string,
  words: readonly string[] = [],
  flags: readonly string[] = [],
): string {
  const quoted = words.map(shellWord);
  const isForShell = flags.length === 0 && call.shellCommands?.includes(command) === true;
  const allFlags = isForShell ? [] : [...flags.map(shellWord), ...flagsFor(call, command)];
  // An argument that starts with a dash must follow a double dash.
  const ordered = words.some((word) => word.startsWith("-"))
    ? [...allFlags, "--", ...quoted]
    : [...quoted, ...allFlags];
  return [...(isForShell ? [] : [call.vc]), command, ...ordered].join(" ");
}

/**
 * The command that exports this call's variables in another terminal, so that commands suggested
 * there work too.
 *
 * @returns `undefined` if there are none for clients
 */
export function variablesElsewhere({ env }: Call): string | undefined {
  const own = env.filter((each) => !SERVE_VARIABLES.some((name) => each.startsWith(name)));
  return own.length === 0 ? undefined : `export ${own.join(" ")}`;
}

/**
 * The variables that name the cluster, for another machine. Omits file paths, which differ there.
 */
export function clusterVariables({ env }: Call): readonly string[] {
  return env.filter((each) => CLUSTER_VARIABLES.some((name) => each.startsWith(`${name}=`)));
}

/**
 * The commands that start servers one by one. Each runs until Ctrl-C, so it needs a terminal of its
 * own.
 */
export function startOfAll(starts: readonly WorkerStart[]): string {
  return starts.map(({ line }) => line).join("\nIn another terminal:  ");
}

/** The flags of this call that a command takes over. */
export function flagsFor(call: Call, command: string): string[] {
  return call.flags.filter(({ name }) => takes(command, name)).map(({ text }) => text);
}

/** Whether a command has a flag that suggested commands include. */
export function takes(command: string, flag: string): boolean {
  const [topic = ""] = command.split(" ");
  return (OTHER_COMMANDS.get(command) ?? OTHER_COMMANDS.get(topic) ?? KEY_COMMAND).includes(flag);
}
