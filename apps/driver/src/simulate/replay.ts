/** Shows everything that one seed or one schedule did. The same seed always gives the same text. */
import { isClean } from "@vclock/checker";
import { diagram, formatSchedule } from "@vclock/simulation";
import { count } from "@vclock/toolkit/text";
import { onlyViolated, verdictReport } from "../report/verdict.js";
import type { Paint } from "../report/words.js";
import type { Examined } from "./examine.js";
import { failureLines, statisticsLines } from "./report.js";

/** More than the diagram of any schedule has. */
const LINES_MAX = 1_000_000;

export interface Replayed extends Examined {
  /** `seed 42`, or the name of the schedule's file. */
  readonly name: string;
}

/** A space-time diagram, what the cluster did, and what it violated. */
export function replayReport({ name, failure, run }: Replayed, paint: Paint): string {
  const wrong =
    failure === undefined
      ? [paint("green", `✓ ${name}: no violation`)]
      : [paint("red", `✗ ${name}`), ...failureLines(failure, paint)];
  if (run === undefined) return wrong.join("\n");
  const { result, verdict } = run;
  const { servers, keys } = result.schedule.setup;
  return [
    paint("bold", `${name}: ${count(servers, "server")}, ${count(keys, "key")}`),
    "",
    diagram(result.trace, { linesMax: LINES_MAX }).trimEnd(),
    "",
    ...statisticsLines(result.statistics),
    "",
    ...(isClean(verdict) ? [] : [verdictReport(onlyViolated(verdict), "history", paint), ""]),
    ...wrong,
  ].join("\n");
}

export function replayJson({ name, failure, run }: Replayed): string {
  const document = {
    name,
    outcome: failure === undefined ? "passed" : "failed",
    failure,
    schedule: run && formatSchedule(run.result.schedule),
    statistics: run?.result.statistics,
    verdict: run?.verdict,
  };
  return JSON.stringify(document, undefined, 2);
}
