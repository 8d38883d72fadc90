/**
 * `npm run bench -- [BENCHMARK…] [FLAGS]`: one table of flags, from which the command line is read
 * and the help is written.
 */
import { parseArgs } from "node:util";
import type { Consistency } from "@vclock/sdk";
import { durationMs } from "@vclock/toolkit/text";

/** The command line has a mistake. */
export class UsageError extends Error {}

/** The values that a flag takes. */
interface Value<T> {
  /** Stands for the value in the help. */
  readonly placeholder: string;
  /** Completes "must be …". */
  readonly rule?: string;
  /** @returns `undefined` for a value that breaks the rule */
  readonly parse: (text: string) => T | undefined;
}

interface Flag<T> {
  /** A flag without it is a switch. */
  readonly value?: Value<T>;
  readonly help: string;
  readonly fallback: T;
}

const COUNT: Value<number> = {
  placeholder: "N",
  rule: "an integer from 1",
  parse: (given) => (/^[1-9]\d{0,8}$/.test(given) ? Number(given) : undefined),
};

const LEVEL: Value<Consistency> = {
  placeholder: "LEVEL",
  rule: "one, quorum or all",
  parse: (given) => (["one", "quorum", "all"] as const).find((level) => level === given),
};

const SHARE: Value<number> = {
  placeholder: "SHARE",
  rule: "a number from 0 to 1",
  parse: (given) => (/^\d*\.?\d+$/.test(given) && Number(given) <= 1 ? Number(given) : undefined),
};

const SECONDS: Value<number> = {
  placeholder: "TIME",
  rule: "a time up to 1000s, such as 5 or 2m",
  parse: (given) => {
    const seconds = durationMs(given.replace(/^\./, "0.")) / 1_000;
    return seconds <= 1_000 ? seconds : undefined;
  },
};

const FLAGS = {
  quick: toggle("one short round of everything: shows that it works, not how fast it is"),
  write: toggle("write the results into bench/RESULTS.md"),
  json: option(text("FILE"), "write the results as JSON"),
  dir: option(text("FOLDER"), "where servers keep their data; default: the temporary folder"),
  profile: option(text("FOLDER"), "where vclock servers and pages leave CPU profiles"),
  systems: option(text("NAMES"), "compare only these, such as vclock,etcd or vclock,yjs"),
  repetitions: option(COUNT, "repeat each measurement N times; figures are medians"),
  keys: option(COUNT, "keys in the store; of large-store, in the large ones"),
  records: option(COUNT, "of storage, growth and day: how many; default: 100000, 2000000, 500000"),
  devices: option(COUNT, "of day, accounts, devices and workers; default: 2000, 40, 10000, 1000"),
  cases: option(
    text("NAMES"),
    "of day, network, year and workers: only these, such as first-sync,files",
  ),
  help: toggle("show this help"),
};

const LOAD_FLAGS = {
  servers: option(text("LIST"), "host:port,… of running servers. Overwrites their keys key-…"),
  connections: option(COUNT, "connections to the servers", 50),
  depth: option(COUNT, "requests in flight on each connection", 1),
  "read-share": option(SHARE, "0 to 1; the other operations are updates", 0.5),
  reads: option(LEVEL, "consistency level of reads", "quorum"),
  updates: option(LEVEL, "consistency level of updates", "quorum"),
  "value-bytes": option(COUNT, "size of each value", 100),
  seconds: option(SECONDS, "how long to measure: seconds, or a time such as 2m", 5),
};

const ALL_FLAGS = { ...FLAGS, ...LOAD_FLAGS };

export type Settings = {
  readonly [Name in keyof typeof ALL_FLAGS]: (typeof ALL_FLAGS)[Name]["fallback"];
};

export interface CommandLine {
  /** The benchmarks to run, as typed. */
  readonly names: readonly string[];
  readonly settings: Settings;
}

/** @throws UsageError */
export function parseCommandLine(args: readonly string[]): CommandLine {
  const { values, positionals } = split(args);
  const settings: Record<string, unknown> = {};
  for (const [name, flag] of Object.entries<Flag<unknown>>(ALL_FLAGS)) {
    const given = values[name];
    if (given !== undefined && name in LOAD_FLAGS && positionals.join() !== "load") {
      throw new UsageError(`--${name} only works with the benchmark load.`);
    }
    const value = typeof given === "string" ? flag.value?.parse(given) : given;
    if (given !== undefined && value === undefined) {
      throw new UsageError(`--${name}: must be ${flag.value?.rule}, not "${String(given)}".`);
    }
    settings[name] = value ?? flag.fallback;
  }
  return { names: positionals, settings: settings as Settings };
}

/**
 * The cases of a benchmark that `--cases` selects, with their names.
 * @throws UsageError
 */
export function wantedCases<Case>(
  settings: Settings,
  cases: Readonly<Record<string, Case>>,
): [string, Case][] {
  const known = Object.keys(cases);
  return (settings.cases?.split(",") ?? known).map((name) => {
    if (known.includes(name)) return [name, cases[name] as Case];
    throw new UsageError(`--cases: unknown case "${name}". Use some of ${known.join(",")}.`);
  });
}

export function help(
  benchmarks: readonly { readonly name: string; readonly title: string }[],
): string {
  const lines = (flags: Record<string, Flag<unknown>>): string[] =>
    Object.entries(flags).map(([name, { value, help }]) =>
      line(`--${name} ${value?.placeholder ?? ""}`, help),
    );
  return [
    "Measures vclock, and compares it with other systems.",
    "\nUsage: npm run bench -- [BENCHMARK…] [FLAGS]\n",
    "Without a name, all benchmarks except growth and load run.\n",
    ...benchmarks.map(({ name, title }) => line(name, title)),
    "\nFlags:",
    ...lines(FLAGS),
    "\nFlags of load:",
    ...lines(LOAD_FLAGS),
  ].join("\n");
}

function line(name: string, what: string): string {
  return `  ${name.padEnd(20)}  ${what}`;
}

function split(args: readonly string[]): ReturnType<typeof parseArgs> {
  const options = Object.entries<Flag<unknown>>(ALL_FLAGS).map(([name, { value }]) => {
    return [name, { type: value === undefined ? "boolean" : "string" }] as const;
  });
  try {
    return parseArgs({
      args: args.filter((arg) => arg !== "--"),
      options: Object.fromEntries(options),
      allowPositionals: true,
    });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

function toggle(help: string): Flag<boolean> {
  return { help, fallback: false };
}

function option<T>(value: Value<T>, help: string): Flag<T | undefined>;
function option<T>(value: Value<T>, help: string, fallback: T): Flag<T>;
function option<T>(value: Value<T>, help: string, fallback?: T): Flag<T | undefined> {
  const withDefault = fallback === undefined ? help : `${help}; default: ${String(fallback)}`;
  return { value, help: withDefault, fallback };
}

function text(placeholder: string): Value<string> {
  return { placeholder, parse: String };
}
