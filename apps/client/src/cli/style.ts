/**
 * Colour: only on a terminal, and never with `NO_COLOR`.
 */
import { DEFAULT_CALL, type Call } from "./suggestions.js";

/** Wraps text in colour, or leaves it alone. */
export interface Style {
  readonly bold: (text: string) => string;
  readonly dim: (text: string) => string;
  readonly red: (text: string) => string;
  readonly green: (text: string) => string;
  readonly yellow: (text: string) => string;
  readonly cyan: (text: string) => string;
  /** A colour for each server, by its position in the list. */
  readonly nth: (n: number, text: string) => string;
}

/**
 * The colours of hosts in the diagrams of `@vclock/trace`, so that `s2` has the same colour
 * everywhere.
 */
const SERVER_COLOURS = [36, 33, 35, 32, 34, 96, 93, 95, 92, 94];

/** Whether to colour what is written to `stream`. */
export function wantsColour(
  stream: { readonly isTTY?: boolean },
  env: Readonly<Record<string, string | undefined>>,
): boolean {
  return stream.isTTY === true && !env["NO_COLOR"] && env["TERM"] !== "dumb";
}

/** Without colour, a style returns the text as it is. */
export function makeStyle(colour: boolean): Style {
  const wrap = (open: number, close: number) => (text: string) =>
    colour && text !== "" ? `\u001b[${open}m${text}\u001b[${close}m` : text;
  return {
    bold: wrap(1, 22),
    dim: wrap(2, 22),
    red: wrap(31, 39),
    green: wrap(32, 39),
    yellow: wrap(33, 39),
    cyan: wrap(36, 39),
    nth: (n, text) => wrap(SERVER_COLOURS[n % SERVER_COLOURS.length] ?? 36, 39)(text),
  };
}

/** Where a report is shown. */
export interface View {
  /** For standard output. */
  readonly out: Style;
  /** For standard error. */
  readonly err: Style;
  /** Whether standard output is a terminal. Control characters in values are then escaped. */
  readonly terminal: boolean;
  /** `--json` */
  readonly json: boolean;
  /** Characters per line; at least 40. */
  readonly columns: number;
  /** For suggested commands. */
  readonly call: Call;
  /** Whether the user may lack the permission to write, as far as `vc` knows. */
  readonly mayLackWrite?: boolean;
}

/** The view of a file or pipe. */
export const PLAIN_VIEW: View = {
  out: makeStyle(false),
  err: makeStyle(false),
  terminal: false,
  json: false,
  columns: 100,
  call: DEFAULT_CALL,
};
