import { checkHistory, type CheckOptions, HistoryParser, type Verdict } from "@vclock/checker";
import type { Source } from "./source.js";

export interface MultiValueOptions extends CheckOptions {
  /** The number of servers, unless the history has it. */
  readonly servers?: number | undefined;
}

/**
 * Reads and checks a history of multi-value registers.
 * @throws InputSyntaxError or HistorySyntaxError for any other file
 */
export async function checkMultiValue(
  source: Source,
  options: MultiValueOptions,
): Promise<Verdict> {
  const parser = new HistoryParser();
  let lines = 0;
  for await (const line of source.lines()) {
    parser.push(line);
    lines += 1;
  }
  if (lines === 0) throw source.problem("is empty");
  const parsed = parser.end();
  if (parsed.model !== "multi-value") {
    throw source.problem("is a history of transactions. Use --format json-lines.");
  }
  const { history } = parsed;
  return checkHistory({ ...history, servers: options.servers ?? history.servers }, options);
}
