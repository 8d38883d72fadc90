/**
 * The manual page vc(1), generated from oclif's manifest and the tables of `topics.ts`.
 */
import type { Command } from "@oclif/core";

import { example, line, macro, tagged } from "./roff.js";
import { argRow, exitTable, flagRow, nameOf, placeholder, usageOf } from "./tables.js";
import type { Described, Row } from "./tables.js";
import { TOPICS, topicOf } from "./topics.js";

interface Documented extends Described, Pick<Command.Cached, "args" | "flags" | "summary"> {
  readonly aliases?: readonly string[];
  readonly description?: string;
  readonly examples?: readonly { readonly description: string; readonly command: string }[];
}

/** The part of oclif's manifest that is used here. */
export interface Manifest {
  readonly version: string;
  readonly commands: Readonly<Record<string, Documented>>;
}

const DESCRIPTION = `vclock is a replicated key-value store that keeps concurrent updates as a conflict, which you resolve. vc starts the servers, reads and writes keys, and shows the state of the servers and the causal order of events.
Results go to standard output, everything else to standard error. Put a KEY or VALUE that starts with a dash after --.`;

/**
 * @param description of the program
 * @param date as `2026-01-31`
 */
export function manualPage(
  { version, commands }: Manifest,
  description: string,
  date: string,
): string {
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
    ...paragraphs(DESCRIPTION).slice(1),
    macro("SH", "COMMANDS"),
    ...Object.values(commands).flatMap(commandSection),
    ...TOPICS.flatMap(({ name, introduction, rows }) =>
      [macro("SH", name.toUpperCase().replace("EXIT-CODES", "EXIT STATUS"))].concat(
        paragraphs(introduction).slice(1),
        rows(Object.values(commands)).flatMap(entry),
      ),
    ),
    macro("SH", "SEE ALSO"),
    line("vc help COMMAND and vc doctor; https://github.com/vclock/vclock"),
    "",
  ].join("\n");
}

function commandSection(command: Documented): readonly string[] {
  const { summary = "", description = "", examples = [], related = [], args, flags } = command;
  const own = Object.values(flags).filter((flag) => topicOf(flag) === undefined);
  const synopsis = Object.values(flags).map((flag) => `[--${flag.name}${placeholder(flag)}]`);
  const codes = exitTable([command]).map(({ code }) => code);
  return [
    macro("SS", `vc ${nameOf(command.id)}`),
    line([usageOf(command), ...synopsis].join(" ")),
    ".PP",
    line([summary, ...(command.aliases ?? []).map((alias) => `Alias: vc ${alias}.`)].join(" ")),
    ...paragraphs(description),
    ...Object.values(args).map(argRow).flatMap(entry),
    ...own.map(flagRow).flatMap(entry),
    ...paragraphs(examples.length === 0 ? "" : "Examples:"),
    ...examples.map((each) =>
      [".PP", line(each.description.replace(/:?$/, ":")), ...example(each.command)].join("\n"),
    ),
    ".PP",
    line(
      `Exit status: ${[...new Set(codes)].join(", ")}. See also: ${related.map((name) => `vc ${name}`).join(", ")}.`,
    ),
  ];
}

function entry([label, about]: Row): readonly string[] {
  return tagged(label, sentence(about));
}

function paragraphs(text: string): readonly string[] {
  return text.split(/\n+/).flatMap((part) => (part.trim() === "" ? [] : [".PP", line(part)]));
}

function sentence(text: string): string {
  const capital = /^(?!vc )[a-z]/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
  return /[.!?\]]$/.test(capital) ? capital : `${capital}.`;
}
