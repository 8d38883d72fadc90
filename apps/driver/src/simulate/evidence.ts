/** Reduces a failing seed, and collects everything that explains what it violates. */
import { formatHeader, formatOperation, type History } from "@vclock/checker";
import {
  diagram,
  formatSchedule,
  judgeClients,
  type Schedule,
  shrink,
  type ShrinkProgress,
  type SimulationOptions,
  type TraceEntry,
} from "@vclock/simulation";
import { verdictReport } from "../report/verdict.js";
import { painter } from "../report/words.js";
import { examine } from "./examine.js";
import type { Evidence, Failure } from "./outcome.js";

/** More than the diagram of almost any schedule has. */
const DIAGRAM_LINES_MAX = 100_000;

/**
 * @param failure what the whole seed violates
 * @returns `undefined` when the seed does not fail again, so that the failure does not depend on
 *   the seed alone
 */
export function gatherEvidence(
  seed: bigint,
  failure: Failure,
  options: SimulationOptions,
  onProgress: (progress: ShrinkProgress) => void,
): Evidence | undefined {
  const first = examine(seed, options);
  const same = (found: Failure | undefined): boolean =>
    found?.by === failure.by && found.rule === failure.rule;
  if (first.run === undefined || !same(first.failure)) return undefined;
  const original = first.run.result.schedule;
  const isFailing = (schedule: Schedule): boolean => same(examine(schedule, options).failure);
  const { schedule, attempts } = shrink(original, isFailing, { onProgress });
  const small = examine(schedule, { ...options, trace: true });
  if (small.run === undefined || small.failure === undefined) return undefined;
  const { result } = small.run;
  const verdict = judgeClients({ ...result, history: asInFile(result.history) });
  const comments = [`Seed ${seed}, reduced.`, small.failure.message];
  return {
    actionsBefore: original.actions.length,
    actionsAfter: schedule.actions.length,
    attempts,
    failure: small.failure,
    diagram: diagram(result.trace),
    files: {
      "seed.txt": `${seed}\n`,
      "original.schedule": formatSchedule(original, [failure.message]),
      "shrunk.schedule": formatSchedule(result.schedule, comments),
      "diagram.txt": diagram(result.trace, { linesMax: DIAGRAM_LINES_MAX }),
      "trace.txt": traceText(result.trace),
      "history.jsonl": historyText(result.history),
      "verdict.txt": `${verdictReport(verdict, "history.jsonl", painter(false))}\n`,
    },
  };
}

/** The history with the line that each operation has in the file. */
function asInFile({ servers, operations }: History): History {
  return { servers, operations: operations.map((each, index) => ({ ...each, line: index + 2 })) };
}

/** A history as the text of a file. */
export function historyText(history: History): string {
  return [formatHeader(history), ...history.operations.map(formatOperation), ""].join("\n");
}

/**
 * A trace in full, a line an entry: step, simulated time, server, kind, message, and what happened.
 */
export function traceText(trace: readonly TraceEntry[]): string {
  return trace.map((entry) => `${traceLine(entry)}\n`).join("");
}

function traceLine({ step, atMs, server, kind, text, message, peer }: TraceEntry): string {
  const words = [String(step), `${atMs} ms`, server ?? "-", kind];
  if (message !== undefined) words.push(`#${message}`);
  if (peer !== undefined) words.push(kind === "deliver" ? `from ${peer}` : `to ${peer}`);
  return `${words.join(" ")}: ${text.replaceAll("\n", String.raw`\n`)}`;
}
