/**
 * The tables of exit codes and JSON documents, derived from what each command says about itself.
 */
import type { About, Exit } from "../cli/about.js";
import { takes } from "../cli/suggestions.js";

/** A command in oclif's manifest. */
export interface Described extends About {
  readonly id: string;
}

export interface ExitRow extends Exit {
  /** The commands that use this code; empty: all. */
  readonly of: readonly string[];
}

export interface DocumentRow {
  /** The commands, some with a flag: `read --prefix`. */
  readonly of: readonly string[];
  readonly document: string;
}

const COMMON_EXITS: readonly Exit[] = [
  { code: 0, when: "success" },
  { code: 1, when: "unexpected error: a bug" },
  { code: 2, when: "invalid flag, key, token, JSON or configuration" },
  { code: 130, when: "interrupted by Ctrl-C; serve, watch and trace --follow end with 0" },
  { code: 143, when: "ended by SIGTERM, which `timeout` and CI systems send; serve ends with 0" },
];

/** Rows are sorted by code. These, each named by its code and one of its commands, have a fixed order after the common row. */
const FIXED_ORDER = [
  ["1 doctor", "1 trace", "1 serve", "1 export", "1 backup"],
  ["6 add", "5 site init", "6 site init", "6 import", "6 site migrate", "6 access test"],
];

/** Any command that fails. */
export const JSON_ERROR =
  '{"error": {"code", "message", "hint"?, "applied"?}}; applied is there if the command changes keys: "no" if nothing was changed, "unknown" if something may have been changed';

/** The name of a command, as people type it, of its id in oclif: `access:add`. */
export function nameOf(id: string): string {
  return id.replaceAll(":", " ");
}

/** The exit codes of these commands. A code with the same meaning in several of them has one row. */
export function exitTable(commands: readonly Described[]): readonly ExitRow[] {
  const rows = new Map(COMMON_EXITS.map((exit) => [exit.when, { ...exit, of: [] as string[] }]));
  for (const { id, exits = [] } of commands.toSorted(keyCommandsFirst)) {
    for (const exit of exits) {
      rows.set(exit.when, { ...exit, of: [...(rows.get(exit.when)?.of ?? []), nameOf(id)] });
    }
  }
  return [...rows.values()].sort((a, b) => placeOf(a) - placeOf(b));
}

function keyCommandsFirst(a: Described, b: Described): number {
  const group = ({ id }: Described): number => (takes(nameOf(id), "consistency") ? 0 : 1);
  return group(a) - group(b) || a.id.localeCompare(b.id);
}

/** The code, plus a fraction for the order among rows with that code. */
function placeOf({ code, of }: ExitRow): number {
  if (of.length === 0) return code;
  for (const order of FIXED_ORDER) {
    const at = order.findIndex((row) => of.some((name) => row === `${code} ${name}`));
    if (at !== -1) return Number.parseInt(order[0] ?? "", 10) + (at + 1) / 100;
  }
  return code + 0.5;
}

/** What these commands print with `--json`, in their order. A shared document follows the last command that has it. */
export function documentTable(commands: readonly Described[]): readonly DocumentRow[] {
  const rows = new Map<string, readonly string[]>();
  for (const { id, documents = {} } of commands) {
    for (const [flag, document] of Object.entries(documents)) {
      const others = rows.get(document) ?? [];
      rows.delete(document);
      rows.set(document, [...others, flag === "--json" ? nameOf(id) : `${nameOf(id)} ${flag}`]);
    }
  }
  return [...rows].map(([document, of]) => ({ of, document }));
}
