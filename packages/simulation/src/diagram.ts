/**
 * Space–time diagrams of traces as plain text: a column for each server, time downwards, and
 * messages as arrows where they arrive.
 *
 * @see Lamport 1978, Time, Clocks, and the Ordering of Events in a Distributed System
 * @example
 *  step  ms  s1  s2
 *     1   0  ◆   │   c1: update a=v1 at one; writes s1:1 a=v1
 *     2   0  ▪   │   durable; c1: done s1:1; sends #1
 *     3   5  o───►   #1 operations s1:1 a=v1; applies s1:1 a
 *     4   5  │   !   crash, at rest; down
 *     5   9  o───✗   #2 operations (lost) s1:2 a=v2
 */
import { type Row, rowsOf, serversOf } from "./diagram/rows.js";
import type { TraceEntry } from "./trace.js";

export interface DiagramOptions {
  /** Characters a line; 110 by default, at least 40. */
  readonly width?: number;
  /**
   * Whether to draw entries without consequences: the first contact of the servers, messages with a
   * clock only, and the reads at the end. By default, a short diagram has those that are an action
   * of the schedule, because an action that is left after shrinking matters.
   */
  readonly all?: boolean;
  /** The latest lines are kept; 400 by default. */
  readonly linesMax?: number;
}

const WIDTH = 110;
const WIDTH_MIN = 40;
const LINES_MAX = 400;
/** Diagrams with at most so many rows are short. */
const SHORT_ROWS = 40;
/** Lines of one row. */
const ROW_LINES_MAX = 4;
const VIOLATION_LINES_MAX = 12;

/**
 * Draws what happened.
 *
 * @returns lines of at most `width` characters, each with a line feed; the same for the same trace;
 *   empty for an empty trace
 */
export function diagram(
  trace: readonly TraceEntry[],
  { width = WIDTH, all, linesMax = LINES_MAX }: DiagramOptions = {},
): string {
  if (trace.length === 0) return "";
  const pen = new Pen(trace, Math.max(WIDTH_MIN, Math.floor(width)));
  const lines = selectRows(trace, all).flatMap((row) => pen.draw(row));
  const left = lines.length - Math.max(1, linesMax);
  const kept = left > 0 ? [`… ${left} earlier lines left out`, ...lines.slice(left)] : lines;
  return [pen.heading, ...kept].map((line) => `${line.trimEnd()}\n`).join("");
}

function selectRows(trace: readonly TraceEntry[], all: boolean | undefined): Row[] {
  const rows = rowsOf(trace, all === true ? "all" : "none");
  return all === undefined && rows.length <= SHORT_ROWS ? rowsOf(trace, "acted") : rows;
}

class Pen {
  readonly heading: string;
  readonly #width: number;
  readonly #servers: readonly string[];
  /** Where the first column is, how far the columns are apart, and where the texts begin. */
  readonly #margin: number;
  readonly #step: number;
  readonly #textAt: number;
  readonly #time: (step: string, ms: string) => string;
  readonly #down = new Set<string>();
  /** The first incarnation of each server. */
  readonly #first = new Map<string, string>();
  #last = "";

  constructor(trace: readonly TraceEntry[], width: number) {
    this.#width = width;
    this.#servers = serversOf(trace);
    const widest = (values: readonly (string | number)[]): number =>
      Math.max(...values.map((value) => String(value).length));
    const steps = widest(["step", ...trace.map(({ step }) => step)]);
    const times = widest(["ms", ...trace.map(({ atMs }) => atMs)]);
    this.#time = (step, ms) => ` ${step.padStart(steps)} ${ms.padStart(times)}  `;
    this.#margin = steps + times + 4;
    const count = Math.max(1, this.#servers.length);
    const room = Math.floor((width - this.#margin) / 2 / count);
    this.#step = Math.max(1, Math.min(widest(["", ...this.#servers]) + 2, room));
    this.#textAt = Math.min(this.#margin + count * this.#step, width - 10);
    const names = this.#servers.map((name) => truncate(name, this.#step - 1).padEnd(this.#step));
    this.heading = truncate(`${this.#time("step", "ms")}${names.join("")}`, width);
    for (const { server, kind, text } of trace) {
      if (server === undefined || (kind !== "up" && kind !== "down")) continue;
      const [, name, incarnation] = (kind === "up" ? NODE.exec(text) : undefined) ?? [];
      if (name !== undefined && !this.#first.has(name)) this.#first.set(name, incarnation ?? "");
    }
    // A trace can begin in the middle: a server without a start is running.
    const met = new Set<string>();
    for (const { server, kind } of trace) {
      if (server === undefined || (kind !== "up" && kind !== "down") || met.has(server)) continue;
      met.add(server);
      if (kind === "up") this.#down.add(server);
    }
  }

  draw(row: Row): string[] {
    for (const [server, isRunning] of row.states) {
      if (isRunning) this.#down.delete(server);
      else this.#down.add(server);
    }
    const time = this.#time(row.step === 0 ? "" : String(row.step), String(row.atMs));
    const first = this.#lifelines(time === this.#last ? "" : time);
    this.#last = time;
    this.#mark(first, row);
    const linesMax = row.mark === "✖" ? VIOLATION_LINES_MAX : ROW_LINES_MAX;
    const texts = wrap(this.#plain(formatRow(row)), this.#width - this.#textAt, linesMax);
    return texts.map((text, i) => `${(i === 0 ? first : this.#lifelines("")).join("")}${text}`);
  }

  /** A line up to its text. */
  #lifelines(time: string): string[] {
    const cells = Array.from(time.padEnd(this.#textAt).slice(0, this.#textAt));
    for (const server of this.#servers)
      cells[this.#column(server)] = this.#down.has(server) ? "┆" : "│";
    return cells.slice(0, this.#textAt);
  }

  #column(server: string): number {
    return this.#margin + this.#servers.indexOf(server) * this.#step;
  }

  #mark(cells: string[], { server, mark, peer }: Row): void {
    if (server === undefined) return;
    const at = this.#column(server);
    const from = peer === undefined ? at : this.#column(peer);
    const isMessage = mark === "►" || mark === "✗";
    for (let cell = Math.min(at, from) + 1; cell < Math.max(at, from); cell++)
      if (cell < this.#textAt) cells[cell] = !isMessage ? "┄" : cells[cell] === " " ? "─" : "┼";
    if (from < this.#textAt) cells[from] = isMessage && peer !== undefined ? "o" : mark;
    if (at < this.#textAt) cells[at] = mark === "►" && from > at ? "◄" : mark;
  }

  /**
   * Node ids without their incarnation, unless it is not the server's first; and no control
   * characters, which would break the columns.
   */
  #plain(text: string): string {
    return text
      .replaceAll(NODES, (_, name: string, incarnation: string) =>
        (this.#first.get(name) ?? incarnation) === incarnation
          ? name
          : `${name}~${incarnation.replace(/^0+(?=.)/, "")}`,
      )
      .replaceAll(/\p{Cc}+/gu, " ");
  }
}

const NODE = /(?<![A-Za-z0-9._-])([A-Za-z0-9._-]+)~([A-Za-z0-9_-]+)/;
const NODES = new RegExp(NODE, "g");

/** Equal texts in a row are counted, as in `durable ×3`. */
function formatRow({ texts, sends }: Row): string {
  const parts: { readonly text: string; count: number }[] = [];
  const sent = sends.length === 0 ? [] : [`sends ${sends.map((number) => `#${number}`).join(" ")}`];
  for (const text of [...texts, ...sent]) {
    const last = parts.at(-1);
    if (last?.text === text) last.count++;
    else parts.push({ text, count: 1 });
  }
  return parts.map(({ text, count }) => (count === 1 ? text : `${text} ×${count}`)).join("; ");
}

/** Breaks a text at spaces. The last line is cut if there is more. */
function wrap(text: string, width: number, linesMax: number): string[] {
  const lines: string[] = [];
  let rest = text;
  while (rest.length > width && lines.length < linesMax - 1) {
    const space = rest.lastIndexOf(" ", width);
    const end = space > width / 2 ? space : width;
    lines.push(rest.slice(0, end));
    rest = rest.slice(end).trimStart();
  }
  return [...lines, truncate(rest, width)];
}

function truncate(text: string, charactersMax: number): string {
  const characters = Array.from(text);
  if (characters.length <= charactersMax) return text;
  return charactersMax < 1 ? "" : `${characters.slice(0, charactersMax - 1).join("")}…`;
}
