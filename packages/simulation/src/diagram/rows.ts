/** Selects what a diagram shows of a trace. The entries of one step at one server share a row. */
import type { TraceEntry } from "../trace.js";

export interface Row {
  readonly step: number;
  readonly atMs: number;
  /** The server with the mark; `undefined` if the row concerns none. */
  readonly server: string | undefined;
  readonly mark: string;
  /** The sender of a message, or the other end of a connection. */
  readonly peer: string | undefined;
  readonly texts: string[];
  /** Numbers of the messages that the server sent then. */
  readonly sends: number[];
  /** Servers that start or stop here. */
  readonly states: (readonly [server: string, isRunning: boolean])[];
}

/**
 * Which of the entries without consequences to show, such as messages with a clock only: none, all,
 * or those that were an action of their own.
 */
export type Quiet = "none" | "acted" | "all";

/** How an entry looks at its server. */
const MARKS: Partial<Record<TraceEntry["kind"], readonly [mark: string, prefix: string]>> = {
  request: ["◆", ""],
  reply: ["◇", ""],
  coordinated: ["●", "writes "],
  applied: ["●", "applies "],
  held: ["●", "holds "],
  pulled: ["●", "has "],
  durable: ["▪", "durable"],
  refused: ["✗", "refused: "],
  up: ["▲", "up "],
  down: ["▼", "down"],
  fault: ["!", ""],
  end: ["■", "ends, "],
  violation: ["✖", ""],
};

export function rowsOf(trace: readonly TraceEntry[], quiet: Quiet): Row[] {
  const builder = new RowBuilder(trace, quiet);
  for (let from = 0, to = 0; from < trace.length; from = to) {
    while (trace[to]?.step === trace[from]?.step) to++;
    builder.addStep(trace.slice(from, to), from === 0);
  }
  return builder.rows;
}

class RowBuilder {
  readonly rows: Row[] = [];
  readonly #quiet: Quiet;
  /** The content of each message when it was sent. */
  readonly #sent = new Map<number, string>();
  /** Messages that were delivered or lost. */
  readonly #arrived = new Set<number>();
  readonly #servers: ReadonlySet<string>;
  #isQuietShown = false;
  /** Faults of the next message. */
  #tags: string[] = [];

  constructor(trace: readonly TraceEntry[], quiet: Quiet) {
    this.#quiet = quiet;
    this.#servers = new Set(serversOf(trace));
    for (const { kind, message, text } of trace) {
      if (message === undefined) continue;
      if (kind === "send") this.#sent.set(message, text);
      else this.#arrived.add(message);
    }
  }

  addStep(entries: readonly TraceEntry[], isFirst: boolean): void {
    const [beginning] = entries;
    const isBeginning = isFirst && beginning?.step === 0 && !entries.some(isViolation);
    if (isBeginning && this.#quiet !== "all") {
      // The servers start and meet: always the same.
      const states = entries.flatMap(stateOf);
      const names = states.flatMap(([server, isRunning]) => (isRunning ? server : []));
      const meet = entries.some(({ kind }) => kind === "deliver") ? " and meet" : "";
      if (names.length > 0)
        this.#add(beginning, undefined, "", [`${names.join(" ")} start${meet}`]).states.push(
          ...states,
        );
      return;
    }
    const arrivals = entries.filter((entry) => isArrival(entry) || entry.kind === "durable");
    this.#isQuietShown = this.#quiet === "all" || (this.#quiet === "acted" && arrivals.length <= 1);
    const first = this.rows.length;
    for (const [at, entry] of entries.entries()) {
      if (entry.kind === "send") this.#addSend(entry, first);
      else if (isArrival(entry)) {
        if (this.#isShown(entry, entries, at)) this.#addMessage(entry);
        this.#tags = [];
      } else if (isFaultOfMessage(entries, at)) this.#tags.push(entry.text.split(" ")[0] ?? "");
      else if (this.#isShown(entry, entries, at)) this.#addEvent(entry, first);
    }
  }

  #isShown(entry: TraceEntry, step: readonly TraceEntry[], at: number): boolean {
    const { kind, text } = entry;
    if (this.#quiet === "all") return true;
    if (kind === "note" && entry.server !== undefined) return !isUsualNote(text);
    // After healing, every key is read for the history.
    if (kind === "request" || kind === "reply") return !text.startsWith("final-");
    const canBeQuiet = kind === "durable" || (isArrival(entry) && isQuiet(this.#contentOf(entry)));
    if (!canBeQuiet || this.#isQuietShown) return true;
    return kind !== "lose" && hasConsequences(step, at);
  }

  #addMessage(entry: TraceEntry): void {
    const isLost = entry.kind === "lose";
    const [from, to] = isLost ? [entry.server, entry.peer] : [entry.peer, entry.server];
    const [name = "", ...content] = this.#contentOf(entry).split(" ");
    const tags = isLost ? ["(lost)"] : this.#tags.map((tag) => `(${tag})`);
    const title = [`#${entry.message ?? 0}`, name, ...tags, ...content].join(" ");
    this.#add(entry, to, isLost ? "✗" : "►", [title], from);
  }

  #addSend(entry: TraceEntry, first: number): void {
    const { server, message = 0, text } = entry;
    if (isQuiet(text) && !(this.#isQuietShown && this.#arrived.has(message))) return;
    const row = this.#rowAt(server, first);
    // A clock alone is worth no row: servers send it again and again.
    if (row !== undefined) row.sends.push(message);
    else if (!isQuiet(text) || this.#quiet === "all")
      this.#add(entry, server, "·", []).sends.push(message);
  }

  #addEvent(entry: TraceEntry, first: number): void {
    const { kind, text } = entry;
    const [mark, prefix] = MARKS[kind] ?? ["·", ""];
    const said = kind === "durable" ? "" : kind === "note" ? plainNote(text) : text;
    const [server, peer, ...more] = text.split(/[^\w']+/).filter((word) => this.#servers.has(word));
    if (entry.server === undefined) {
      if (kind === "violation")
        this.#add(entry, server, mark, [server === undefined ? `✖ ${text}` : text]);
      else if (peer === undefined || more.length > 0) this.#add(entry, undefined, "", [text]);
      else this.#add(entry, server, kind === "fault" ? "!" : "o", [text], peer);
      return;
    }
    if (kind === "note" && text.startsWith("connected to ")) {
      this.#add(entry, entry.server, "o", ["connected"], server);
      return;
    }
    const last = kind === "violation" ? undefined : this.#rowAt(entry.server, first);
    const row = last ?? this.#add(entry, entry.server, mark, []);
    row.texts.push(`${prefix}${said}`);
    row.states.push(...stateOf(entry));
  }

  /** The last row, if it is of this step and server. */
  #rowAt(server: string | undefined, first: number): Row | undefined {
    const last = this.rows.length > first ? this.rows.at(-1) : undefined;
    const isOpen = last?.mark !== "✖" && last?.mark !== "✗" && last?.mark !== "o";
    return last?.server === server && isOpen ? last : undefined;
  }

  #add(
    entry: TraceEntry | undefined,
    server: string | undefined,
    mark: string,
    texts: string[],
    peer?: string,
  ): Row {
    const { step = 0, atMs = 0 } = entry ?? {};
    const row = { step, atMs, server, mark, peer, texts, sends: [], states: [] };
    this.rows.push(row);
    return row;
  }

  #contentOf({ message, text }: TraceEntry): string {
    return (message === undefined ? undefined : this.#sent.get(message)) ?? text;
  }
}

/** The servers of a trace, s2 before s10. */
export function serversOf(trace: readonly TraceEntry[]): string[] {
  const names = new Set(trace.flatMap(({ server, peer }) => [server ?? [], peer ?? []].flat()));
  const number = (name: string): number => Number.parseInt(name.replace(/^\D+/, ""), 10) || 0;
  return [...names].sort((a, b) => number(a) - number(b) || (a < b ? -1 : 1));
}

function stateOf({ kind, server }: TraceEntry): (readonly [string, boolean])[] {
  return server !== undefined && (kind === "up" || kind === "down")
    ? [[server, kind === "up"]]
    : [];
}

const isViolation = ({ kind }: TraceEntry): boolean => kind === "violation";
const isArrival = ({ kind }: TraceEntry): boolean => kind === "deliver" || kind === "lose";
/** Whether a message contains no more than a clock. */
const isQuiet = (text: string): boolean => /^(?:clock|askClock|greet)\b/.test(text);
/** Notes of what the diagram shows anyway, or of what always happens. */
const isUsualNote = (text: string): boolean =>
  /^(?:peer met|peer greeted|pull begins|pull complete)\b/.test(text);

/** The consequences of an entry directly follow it in the trace. */
const CONSEQUENCES_MAX = 64;

/** Whether the delivery or batch had any consequences. */
function hasConsequences(step: readonly TraceEntry[], at: number): boolean {
  for (const entry of step.slice(at + 1, at + 1 + CONSEQUENCES_MAX)) {
    const { kind, text, server } = entry;
    if (isViolation(entry)) return true;
    if (isArrival(entry) || server !== step[at]?.server) return false;
    const isUsual =
      kind === "batch" || (kind === "note" ? isUsualNote(text) : kind === "send" && isQuiet(text));
    if (!isUsual) return true;
  }
  return false;
}

/** Whether an entry is a fault of the message that is delivered or lost directly after it. */
function isFaultOfMessage(entries: readonly TraceEntry[], at: number): boolean {
  if (entries[at]?.kind !== "fault" || entries[at]?.server !== undefined) return false;
  const next = entries.slice(at).find(({ kind }) => kind !== "fault");
  return next !== undefined && isArrival(next);
}

/** A note without punctuation: `phase {"from":"serving"}` becomes `phase from serving`. */
function plainNote(text: string): string {
  const [, what, json] = /^([^{}]+) (\{[^]*\})$/.exec(text) ?? [];
  if (what === undefined || json === undefined) return text;
  try {
    const fields = Object.entries(JSON.parse(json) as object);
    const plain = fields.flatMap(([name, value]: [string, unknown]) => [
      name,
      typeof value === "string" ? value : JSON.stringify(value),
    ]);
    return [what, ...plain].join(" ");
  } catch {
    return text;
  }
}
