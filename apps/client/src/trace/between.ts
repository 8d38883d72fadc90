/**
 * Finds which of two events happened before the other, and how they are connected.
 */
import type { CausalOrder } from "@vclock/clock";
import { count, escapeInLine, shellWord } from "@vclock/toolkit/text";
import { type Execution, isUnseenUpdate, type TraceEvent, updateDot } from "@vclock/trace";

import { UsageError } from "../cli/errors.js";
import { serverOfNode } from "../cli/report.js";
import { hostHint } from "./filter.js";

type EventName = Pick<TraceEvent, "host" | "index">;

export interface Between {
  readonly execution: Execution;
  readonly a: TraceEvent;
  readonly b: TraceEvent;
  readonly order: CausalOrder;
  /**
   * Events from the earlier one to the later one, each a direct cause of the next. Empty if they
   * are concurrent.
   */
  readonly path: readonly TraceEvent[];
  /** The result in words. */
  readonly text: string;
}

/**
 * @param names two events, each as `host:number`
 * @throws UsageError when there are no such events in one execution
 */
export function between(executions: readonly Execution[], names: readonly string[]): Between {
  const [first, second, ...more] = names.map(parseEvent);
  if (first === undefined || second === undefined || more.length > 0) {
    throw new UsageError("--between needs two events.", "For example:  --between s1:3 s2:7");
  }
  for (const execution of executions) {
    const a = execution.event(first.host, first.index);
    const b = execution.event(second.host, second.index);
    if (a === undefined || b === undefined) continue;
    const order = execution.compare(a, b);
    const path = (order === "after" ? execution.path(b, a) : execution.path(a, b)) ?? [];
    const found = { execution, a, b, order, path };
    return { ...found, text: `${explain(found)}${dotHint(found, names)}` };
  }
  for (const name of [first, second]) {
    if (executions.some((execution) => execution.event(name.host, name.index))) continue;
    throw new UsageError(`--between: unknown event ${nameOf(name)}`, hintFor(name, executions));
  }
  throw new UsageError(
    "--between: these events are in different executions and cannot be compared.",
  );
}

/** `s1:3`. */
export function nameOf({ host, index }: EventName): string {
  return `${escapeInLine(host)}:${index}`;
}

function explain({ execution, a, b, order, path }: Omit<Between, "text">): string {
  const nameA = withDot(a);
  const nameB = withDot(b);
  if (order === "equal") return `Both are the same event: ${nameA}.`;
  if (order === "concurrent") {
    const seen = (event: TraceEvent, { host }: TraceEvent): string => {
      const last = execution.clockEntry(event, host);
      const what =
        last === 0
          ? `no event of ${escapeInLine(host)}`
          : `events up to ${nameOf({ host, index: last })}`;
      return `${nameOf(event)} had seen ${what}.`;
    };
    return `${nameA} and ${nameB} are concurrent: neither can have caused the other.\n${seen(a, b)} ${seen(b, a)}`;
  }
  const [earlier, later] = order === "before" ? [a, b] : [b, a];
  if (isUnseenUpdate(execution, earlier, later)) {
    const where =
      a.host === b.host ? `Server ${escapeInLine(a.host)} processed` : "The servers processed";
    return `${where} ${withDot(earlier)} before ${withDot(later)}, but the client of ${nameOf(later)} had not seen ${nameOf(earlier)}.\nThe updates are concurrent, and both values were kept.`;
  }
  const messages = path.filter(({ host }, i) => i > 0 && path[i - 1]?.host !== host).length;
  const how =
    messages === 0
      ? "both are events of one host"
      : `they are connected by ${count(messages, "message")}`;
  return `${withDot(earlier)} happened before ${withDot(later)}: ${how}.`;
}

/** `s1:204`, or `s1:204 (dot s1~k3q9x7:84)` for an update. */
function withDot(event: TraceEvent): string {
  const dot = updateDot(event);
  return dot === undefined ? nameOf(event) : `${nameOf(event)} (dot ${escapeInLine(dot)})`;
}

/**
 * A hint for when the arguments match unrelated events, but are also the dots of two updates of one
 * key.
 */
function dotHint({ execution, a, b }: Omit<Between, "text">, names: readonly string[]): string {
  const [first, second] = names.map((name) => updateOf(execution, name));
  if (updateDot(a) !== undefined && updateDot(b) !== undefined) return "";
  if (first === undefined || second === undefined) return "";
  if (first.fields["key"] !== second.fields["key"]) return "";
  const events = [first, second].map((update) => shellWord(nameOf(update)));
  return `\nIf these are the dots of two updates, use --between ${events.join(" ")}`;
}

function parseEvent(text: string): EventName {
  const at = text.lastIndexOf(":");
  const index = Number(text.slice(at + 1));
  if (at < 1 || !/^\d+$/.test(text.slice(at + 1)) || !Number.isSafeInteger(index) || index < 1) {
    throw new UsageError(
      `--between: ${JSON.stringify(text)} is not an event`,
      "Give the host and number of an event, as in s1:3.",
    );
  }
  return { host: text.slice(0, at), index };
}

function hintFor(name: EventName, executions: readonly Execution[]): string {
  const { host } = name;
  for (const execution of executions) {
    const update = updateOf(execution, `${host}:${name.index}`);
    if (update !== undefined)
      return `This is the dot of an update. Its event is ${nameOf(update)}.`;
    const events = execution.eventsOf(host);
    const first = events[0];
    const last = events.at(-1);
    if (first !== undefined && last !== undefined) {
      return `The events of ${escapeInLine(host)} are ${nameOf(first)} to ${nameOf(last)}.`;
    }
  }
  return hostHint(host, [...new Set(executions.flatMap(({ hosts }) => hosts))]);
}

/**
 * Finds an update by its dot: `s1~k3q9x7:84`, or `s1:84` as the dashboard shows it. The latest, if
 * a server had several ids.
 */
function updateOf(execution: Execution, name: string): TraceEvent | undefined {
  return [...execution.all()].findLast((event) => {
    const dot = updateDot(event);
    return dot !== undefined && (dot === name || shortDot(dot) === name);
  });
}

function shortDot(dot: string): string {
  return `${serverOfNode(dot)}${dot.slice(dot.lastIndexOf(":"))}`;
}
