/**
 * The manual page vc(1), generated from oclif's manifest and the facts in `facts.ts`.
 */
import type { Command } from "@oclif/core";

import { ENVIRONMENT, FILES } from "./facts.js";
import { example, line, macro, tagged } from "./roff.js";
import { documentTable, exitTable, JSON_ERROR, nameOf, type Described } from "./tables.js";

/** The part of oclif's manifest that is used here. */
export interface Manifest {
  readonly version: string;
  readonly commands: Readonly<Record<string, ManualCommand>>;
}

interface ManualCommand extends Described, Pick<Command.Cached, "args" | "flags"> {
  readonly summary?: string;
  readonly description?: string;
  readonly examples?: readonly { readonly description: string; readonly command: string }[];
}

type ManualFlag = Command.Flag.Cached;

/** Flags that this many commands share are described once. */
const SHARED_BY = 3;

/**
 * @param description of the program
 * @param date as `2026-01-31`
 */
export function manualPage(
  { version, commands }: Manifest,
  description: string,
  date: string,
): string {
  const shown = Object.values(commands).sort((a, b) => (a.id < b.id ? -1 : 1));
  const shared = sharedFlags(shown);
  return [
    `.TH VC 1 "${date}" "vc ${version}" "vclock"`,
    ".nh",
    ".ad l",
    macro("SH", "NAME"),
    line(`vc - ${description.replace(/^The vc command: /, "").replace(/\.$/, "")}`),
    macro("SH", "SYNOPSIS"),
    ".B vc",
    ".I COMMAND",
    line("[ARGUMENT]... [FLAG]..."),
    macro("SH", "DESCRIPTION"),
    line(
      "vclock is a replicated key-value store that never loses a concurrent update: if two clients write a key at the same time, both values are kept, and you decide. vc starts the servers, reads and writes keys, and shows the state of the servers and the causal order of events.",
    ),
    ".PP",
    line(
      "Results go to standard output, everything else to standard error. Put a KEY or VALUE that begins with a dash after --. Flags with several values, such as --hosts and --ports, take every word that follows: put KEY and VALUE before them, or after --.",
    ),
    macro("SH", "COMMANDS"),
    ...shown.flatMap((command) => commandSection(command, shared)),
    macro("SH", "COMMON FLAGS"),
    line("The synopsis of each command shows which of these flags it has."),
    ...[...shared.values()].flatMap(flagEntry),
    macro("SH", "JSON"),
    line("What the commands print with --json:"),
    ...documentTable(Object.values(commands)).flatMap(({ of, document }) =>
      tagged(of.join(", "), sentence(document)),
    ),
    ...tagged("after an error", sentence(JSON_ERROR)),
    macro("SH", "ENVIRONMENT"),
    ...ENVIRONMENT.flatMap(({ name, about }) => tagged(name, sentence(about))),
    macro("SH", "FILES"),
    ...FILES.flatMap(({ name, about }) => tagged(name, sentence(about))),
    macro("SH", "EXIT STATUS"),
    ...exitTable(shown).flatMap(({ code, when, of }) =>
      tagged(String(code), sentence(of.length === 0 ? when : `${when} (${of.join(", ")})`)),
    ),
    macro("SH", "SEE ALSO"),
    line("vc help COMMAND and vc doctor; https://github.com/vclock/vclock"),
    "",
  ].join("\n");
}

/** Flags with the same name and description in several commands, sorted by name. */
function sharedFlags(commands: readonly ManualCommand[]): ReadonlyMap<string, ManualFlag> {
  const seen = new Map<string, { readonly flag: ManualFlag; readonly times: number }>();
  for (const { flags } of commands) {
    for (const flag of Object.values(flags)) {
      const key = flagKey(flag);
      seen.set(key, { flag, times: (seen.get(key)?.times ?? 0) + 1 });
    }
  }
  const shared = [...seen].filter(([, { times }]) => times >= SHARED_BY);
  return new Map(
    shared.map(([key, { flag }]) => [key, flag] as const).sort(([a], [b]) => (a < b ? -1 : 1)),
  );
}

function flagKey({ name, description }: ManualFlag): string {
  return `${name}: ${description}`;
}

function commandSection(
  command: ManualCommand,
  shared: ReadonlyMap<string, ManualFlag>,
): readonly string[] {
  const { summary = "", description = "", examples = [], related = [], args, flags } = command;
  const id = nameOf(command.id);
  const own = Object.values(flags).filter((flag) => !shared.has(flagKey(flag)));
  const codes = exitTable([command]).map(({ code }) => code);
  return [
    macro("SS", `vc ${id}`),
    line(synopsis(command)),
    ".PP",
    line(summary),
    ...paragraphs(description),
    ...Object.values(args).flatMap(argEntry),
    ...own.flatMap(flagEntry),
    ...(examples.length === 0 ? [] : [".PP", line("Examples:")]),
    ...examples.map((each) =>
      [".PP", line(each.description.replace(/:?$/, ":")), ...example(each.command)].join("\n"),
    ),
    ".PP",
    line(
      `Exit status: ${[...new Set(codes)].join(", ")}. See also: ${related.map((name) => `vc ${name}`).join(", ")}.`,
    ),
  ];
}

function synopsis({ id, args, flags }: ManualCommand): string {
  const words = Object.values(args).map(({ name, required }) =>
    required === true ? name.toUpperCase() : `[${name.toUpperCase()}]`,
  );
  const shown = Object.values(flags).map((flag) => `[--${flag.name}${placeholder(flag)}]`);
  return ["vc", nameOf(id), ...words, ...shown].join(" ");
}

function placeholder(flag: ManualFlag): string {
  if (flag.type === "boolean") return "";
  const { helpValue, options, multiple, name } = flag;
  const value = helpValue ?? options?.join("|") ?? name.toUpperCase();
  return ` ${String(value)}${multiple === true ? "..." : ""}`;
}

function flagEntry(flag: ManualFlag): readonly string[] {
  const { char, name, description, summary } = flag;
  const about = description ?? summary ?? "";
  const isStated =
    flag.default === undefined || flag.default === false || about.includes("[default");
  return tagged(
    `${char === undefined ? "" : `-${char}, `}--${name}${placeholder(flag)}`,
    sentence(`${about}${isStated ? "" : ` [default: ${String(flag.default)}]`}`),
  );
}

function argEntry({ name, description = "", options }: Command.Arg.Cached): readonly string[] {
  const choice = options === undefined ? "" : `: ${options.join(", ")}`;
  return tagged(name.toUpperCase(), sentence(`${description}${choice}`));
}

function paragraphs(text: string): readonly string[] {
  return text.split(/\n+/).flatMap((part) => (part.trim() === "" ? [] : [".PP", line(part)]));
}

function sentence(text: string): string {
  const capital = /^(?!vc )[a-z]/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
  return /[.!?\]]$/.test(capital) ? capital : `${capital}.`;
}
