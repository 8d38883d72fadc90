import { quote } from "../characters/escape.js";
import { isObject, parseJsonObject } from "./clock-reader.js";
import type { Executions } from "./executions.js";
import type { FormatReader } from "./format-reader.js";

/**
 * A line as `toJsonLines` writes it, without fields and escapes. It is read faster than by
 * `JSON.parse`.
 */
const PLAIN = /^\{"host":"([^"\\\p{Cc}]*)","clock":(\{[^{}\\]*\}),"event":"([^"\\\p{Cc}]*)"\}$/u;

/**
 * Reads JSON lines, one event each:
 * `{"host":"a","clock":{"a":1},"event":"sends","fields":{"key":"fruit"},"trace":"first run"}`.
 *
 * `fields` and `trace` are optional, other members are ignored.
 */
export class JsonLines implements FormatReader {
  readonly #executions: Executions;

  constructor(executions: Executions) {
    this.#executions = executions;
  }

  line(line: string, number: number): void {
    const [, host, clock, event] = PLAIN.exec(line) ?? [];
    if (host !== undefined && clock !== undefined && event !== undefined) {
      this.#executions.choose("");
      if (this.#executions.clocks.read(clock, number))
        this.#executions.commit(host, event, [], number);
      return;
    }
    if (line.trim() === "") return;
    const record = recordOf(line);
    if (record === undefined) {
      this.#executions.report.problem(
        "json-line",
        number,
        `${quote(line)} is not an event: expected an object with "host", "clock" and "event".`,
      );
      return;
    }
    this.#executions.choose(record.trace);
    if (this.#executions.clocks.take(record.clock, number)) {
      this.#executions.commit(record.host, record.event, record.fields, number);
    }
  }

  end(): void {
    // No event spans lines.
  }
}

interface JsonEvent {
  readonly host: string;
  readonly clock: object;
  readonly event: string;
  /** Names and values in turn. */
  readonly fields: readonly string[];
  readonly trace: string;
}

function recordOf(line: string): JsonEvent | undefined {
  const record = parseJsonObject(line) as Partial<Record<string, unknown>> | undefined;
  if (record === undefined) return undefined;
  const { host, clock, event, fields = {}, trace = "" } = record;
  if (typeof host !== "string" || typeof event !== "string") return undefined;
  if (typeof trace !== "string" || !isObject(clock) || !isObject(fields)) return undefined;
  const parts = Object.entries(fields).flatMap(([name, value]) => [
    name,
    typeof value === "string" ? value : JSON.stringify(value),
  ]);
  return { host, clock, event, fields: parts, trace };
}
