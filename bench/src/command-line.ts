/**
 * `npm run bench -- [BENCHMARK…] [FLAGS]`: one table of flags, from which the command line is read and the help is written.
 */
import { parseArgs } from "node:util";

/** The command line has a mistake. */
export class UsageError extends Error {}

interface Flag<T> {
  /** Stands for the value in the help; a flag without it takes none. */
  readonly placeholder?: string;
  readonly help: string;
  readonly fallback: T;
  /** @throws UsageError with the rule that the value breaks */
  readonly parse: (text: string) => T;
}

const FLAGS = {
  quick: toggle("one short turn of everything: shows that it works, not how fast it is"),
  write: toggle("write the results into bench/RESULTS.md"),
  json: text("FILE", "write the results as JSON"),
  dir: text("FOLDER", "where servers keep their data; default: the temporary folder"),
  profile: text("FOLDER", "where vclock servers leave CPU profiles"),
  systems: text("NAMES", "compare only these, such as vclock,etcd"),
  repetitions: count("N", "repeat each measurement so often; figures are medians", undefined),
  keys: count("N", "keys in the store", undefined),
  help: toggle("show this help"),
};

const LOAD_FLAGS = {
  servers: text("LIST", "host:port,… of running servers. Overwrites their keys key-…"),
  echo: toggle("measure the bare echo server"),
  connections: count("N", "default: 50", 50),
  depth: count("N", "requests under way on each connection; default: 1", 1),
  zipf: decimal("THETA", "prefer few keys, as YCSB does with 0.99; default: all alike", undefined),
  "read-share": decimal("SHARE", "0 to 1; the other operations are updates; default: 0.5", 0.5, 1),
  reads: level("default: quorum"),
  updates: level("default: quorum"),
  "value-bytes": count("N", "default: 100", 100),
  seconds: decimal("S", "default: 5", 5),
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
    settings[name] =
      typeof given === "string" ? parse(name, flag, given) : (given ?? flag.fallback);
  }
  return { names: positionals, settings: settings as Settings };
}

/** @param benchmarks those that run when none is named, and `load` */
export function help(
  benchmarks: readonly { readonly name: string; readonly title: string }[],
): string {
  const lines = (flags: Record<string, Flag<unknown>>): string[] =>
    Object.entries(flags).map(([name, { placeholder = "", help: what }]) =>
      line(`--${name} ${placeholder}`, what),
    );
  return [
    "Measures vclock: beside other systems, and its parts by themselves.",
    "\nUsage: npm run bench -- [BENCHMARK…] [FLAGS]\n",
    "Without a name, all benchmarks run but load.\n",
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
  const options = Object.entries<Flag<unknown>>(ALL_FLAGS).map(([name, { placeholder }]) => {
    return [name, { type: placeholder === undefined ? "boolean" : "string" }] as const;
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

function parse(name: string, flag: Flag<unknown>, given: string): unknown {
  try {
    return flag.parse(given);
  } catch (error) {
    throw new UsageError(`--${name}: ${(error as Error).message}, not "${given}".`);
  }
}

function toggle(help: string): Flag<boolean> {
  return { help, fallback: false, parse: Boolean };
}

function text(placeholder: string, help: string): Flag<string | undefined> {
  return { placeholder, help, fallback: undefined, parse: String };
}

function level(help: string): Flag<"one" | "quorum" | "all"> {
  const parse = (given: string): "one" | "quorum" | "all" => {
    if (given === "one" || given === "quorum" || given === "all") return given;
    throw new UsageError("must be one, quorum or all");
  };
  return { placeholder: "LEVEL", help, fallback: "quorum", parse };
}

function count<T extends number | undefined>(
  placeholder: string,
  help: string,
  fallback: T,
): Flag<T | number> {
  const parse = (given: string): number => {
    if (/^[1-9]\d{0,8}$/.test(given)) return Number(given);
    throw new UsageError("must be a whole number from 1");
  };
  return { placeholder, help, fallback, parse };
}

function decimal<T extends number | undefined>(
  placeholder: string,
  help: string,
  fallback: T,
  max = 1_000,
): Flag<T | number> {
  const parse = (given: string): number => {
    const value = Number.parseFloat(given);
    if (/^\d*\.?\d+$/.test(given) && value <= max) return value;
    throw new UsageError(`must be a number from 0 to ${max}`);
  };
  return { placeholder, help, fallback, parse };
}
