import { jsonOf } from "../characters/escape.js";
import type { Execution } from "../execution.js";
import { clockWriter } from "./clock-text.js";

/** One execution, or several of one log. */
export type Executions = Execution | Iterable<Execution>;

export function listOf(executions: Executions): Execution[] {
  return Symbol.iterator in executions ? [...executions] : [executions];
}

/**
 * Writes executions as JSON lines, one event each, causes first:
 * `{"host":"a","clock":{"a":1},"event":"…","fields":{…},"trace":"…"}`. `readJsonLines` reads
 * everything back except line numbers.
 *
 * @example
 * const { executions } = readLog('starts\na {"a":1}');
 * toJsonLines(executions) //=> '{"host":"a","clock":{"a":1},"event":"starts"}\n'
 */
export function toJsonLines(executions: Executions): string {
  return [...jsonLines(executions)].join("");
}

/** The same line by line, for logs that are too long for one string. */
export function* jsonLines(executions: Executions): IterableIterator<string> {
  for (const execution of listOf(executions)) {
    const clockOf = clockWriter(execution, ",");
    const trace = execution.label === "" ? "" : `,"trace":${jsonOf(execution.label)}`;
    for (const event of execution.all()) {
      const hasFields = Object.keys(event.fields).length > 0;
      const fields = hasFields ? `,"fields":${jsonOf(event.fields)}` : "";
      yield `{"host":${jsonOf(event.host)},"clock":${clockOf(event)},"event":${jsonOf(event.text)}${fields}${trace}}\n`;
    }
  }
}
