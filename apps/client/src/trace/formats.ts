/**
 * Writes executions in the formats of `vc trace`.
 */
import {
  type Execution,
  goVectorLines,
  jsonLines,
  shiVizLines,
  textLines,
  toHtml,
  toMermaid,
  toSvg,
  type TraceEvent,
} from "@vclock/trace";

import { UsageError } from "../cli/errors.js";
import { renumber } from "./filter.js";
import { labelsOf } from "./remarks.js";

export const FORMATS = ["text", "shiviz", "govector", "jsonl", "mermaid", "svg", "html"] as const;
export type Format = (typeof FORMATS)[number];

const LOG_WRITERS = { shiviz: shiVizLines, govector: goVectorLines, jsonl: jsonLines };

/** How to draw. */
export interface Drawing {
  readonly highlight: readonly TraceEvent[];
  /** Whether a stretch without messages becomes one item. */
  readonly fold: boolean | undefined;
  /** In characters, or in pixels for pictures. */
  readonly width: number | undefined;
  /** The width of text if `width` is not set. */
  readonly columns: number;
  readonly color: boolean;
  readonly unicode: boolean;
}

/** The text in pieces, because it may be large. Pictures can show only one execution. */
export function* write(
  executions: readonly Execution[],
  format: Format,
  drawing: Drawing,
): IterableIterator<string> {
  const { highlight, fold, width, columns, color, unicode } = drawing;
  const sized = width === undefined ? {} : { width };
  const folded = fold === undefined ? {} : { fold };
  switch (format) {
    case "text":
      for (const [i, execution] of executions.entries()) {
        const own = executions.length > 1 ? [] : highlight;
        const options = { ...folded, columns: width ?? columns, color, unicode, highlight: own };
        if (i > 0) yield "\n";
        yield* textLines(execution, options);
      }
      return;
    case "shiviz":
    case "govector":
    case "jsonl":
      yield* LOG_WRITERS[format](executions.map(renumber));
      return;
    case "mermaid":
      yield toMermaid(onlyOne(executions, format), { ...folded, highlight });
      return;
    case "svg":
      yield toSvg(onlyOne(executions, format), { ...folded, ...sized, highlight });
      return;
    case "html":
      yield toHtml(onlyOne(executions, format), { ...folded, ...sized });
  }
}

/** @throws UsageError when there are several */
function onlyOne(executions: readonly Execution[], format: Format): Execution {
  const [execution, ...more] = executions;
  if (execution !== undefined && more.length === 0) return execution;
  throw new UsageError(
    `--format ${format} can show only one execution, but the log has ${executions.length}.`,
    `Choose one with --execution: ${labelsOf(executions, "or")}.`,
  );
}
