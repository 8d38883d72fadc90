/** The reports on simulated clusters: for people, for programs and for build servers. */
import { join } from "node:path";
import type { Statistics } from "@vclock/simulation";
import { columns, count, duration, escapeInLine, indent } from "@vclock/toolkit/text";
import { type JUnitCase, junitDocument } from "../report/junit.js";
import { type Paint, painter, wrapped } from "../report/words.js";
import {
  type Counts,
  type FailedSeed,
  type Failure,
  type SimulationOutcome,
  sums,
} from "./outcome.js";
import { replayCommand } from "./seeds.js";

const FOUND_BY = {
  model: "Found by the model",
  history: "Found by the history checker",
  crash: "The code threw an error",
} as const;

/** What a failing seed did, its reduced schedule, and how to run it again. */
export function failedSeedReport(
  { seed, failure, evidence, folder, again }: FailedSeed,
  flags: readonly string[],
  paint: Paint,
): string {
  const lines = [
    paint("red", `✗ seed ${seed}`),
    ...failureLines(evidence?.failure ?? failure, paint),
  ];
  if (evidence === undefined) return [...lines, `  To see it: ${again}`, ""].join("\n");
  const { actionsBefore, actionsAfter, attempts, diagram } = evidence;
  const reduced = `Reduced from ${count(actionsBefore, "action")} to ${actionsAfter} in ${count(attempts, "attempt")}`;
  lines.push(paint("dim", `  ${reduced}:`), "", diagram.trimEnd(), "");
  if (folder !== undefined) {
    lines.push(
      `  All files are in ${folder}. To run the seed again, or only the reduced schedule:`,
      `    ${again}`,
      `    ${replayCommand(join(folder, "shrunk.schedule"), flags)}`,
    );
  }
  return [...lines, ""].join("\n");
}

/** The violated rule, and how it was found. */
export function failureLines({ by, rule, message, at }: Failure, paint: Paint): readonly string[] {
  const where = at === undefined ? "" : `, after action ${at}`;
  const text = by === "model" ? message : `${rule}: ${message}`;
  return [wrapped(text, "  ", "  "), paint("dim", `  ${FOUND_BY[by]}${where}.`)];
}

/** The last lines of the output. */
export function simulationSummary(outcome: SimulationOutcome, paint: Paint): string {
  const { totals, failures, endedBy, elapsedMs, from } = outcome;
  const rate = elapsedMs === 0 ? 0 : Math.round((totals.clusters * 1_000) / elapsedMs);
  const failed = failures.length === 0 ? "none failed" : `${count(failures.length, "seed")} failed`;
  const head = `${count(totals.clusters, "cluster")} from seed ${from}: ${failed}`;
  const lines = [
    `${paint(failures.length === 0 ? "green" : "red", head)} in ${duration(elapsedMs)} (${rate} per second)`,
    ...section("", {
      actions: totals.actions,
      "operations of clients": totals.operations,
      "messages between servers": totals.messages,
      "batches written": totals.batches,
      "rounds until all servers agreed, at most": totals.healingRoundsMax,
    }),
    ...section("faults", totals.faults),
    ...section("events", totals.events),
  ];
  if (failures.length > 0) {
    lines.push("", "failed seeds");
    lines.push(...failures.map(({ seed, failure }) => `  ${seed}  ${escapeInLine(failure.rule)}`));
  }
  if (endedBy === "failures") lines.push("", "Stopped early. To run all seeds, use --keep-going.");
  if (endedBy === "interrupt") lines.push("", "Interrupted before all seeds had run.");
  return lines.join("\n");
}

/** What one cluster did, for the report of a replay. */
export function statisticsLines(statistics: Statistics): readonly string[] {
  const { actions, operations, messages, batches, healingRounds, faults, events } = statistics;
  const healed =
    healingRounds === undefined
      ? "the servers did not agree"
      : `all servers agreed after ${count(healingRounds, "round")}`;
  const did = [
    count(actions, "action"),
    count(operations, "operation"),
    count(messages, "message"),
    count(batches, "batch", "batches"),
  ];
  return [
    `${did.join(", ")}; ${healed}`,
    ...section("faults", sums(faults)),
    ...section("events", sums(events)),
  ];
}

function section(title: string, counts: Counts): readonly string[] {
  const rows = Object.entries(counts).map(([name, times]) => [
    { text: times.toLocaleString("en-US"), right: true },
    { text: name },
  ]);
  if (rows.length === 0) return [];
  return ["", ...(title === "" ? [] : [title]), indent(columns(rows), "  ")];
}

/** One JSON document. Seeds are texts, because JSON's numbers are too small for them. */
export function simulationJson(outcome: SimulationOutcome): string {
  const { from, totals, failures, endedBy, elapsedMs } = outcome;
  const document = {
    from: String(from),
    ...totals,
    failed: failures.length,
    endedBy,
    elapsedMs,
    failures: failures.map(failedSeedJson),
  };
  return JSON.stringify(document, undefined, 2);
}

function failedSeedJson({ seed, failure, evidence, folder, again }: FailedSeed): object {
  return {
    seed: String(seed),
    ...failure,
    folder,
    again,
    shrunk: evidence && {
      actionsBefore: evidence.actionsBefore,
      actionsAfter: evidence.actionsAfter,
      attempts: evidence.attempts,
      message: evidence.failure.message,
      schedule: evidence.files["shrunk.schedule"],
    },
  };
}

/** A JUnit document with a test case for all seeds together, and one for each that failed. */
export function simulationJunit(outcome: SimulationOutcome, flags: readonly string[]): string {
  const { from, totals, failures, elapsedMs } = outcome;
  const name = `${totals.clusters} clusters from seed ${from}`;
  const all: JUnitCase = { name, elapsedMs, outcome: "passed" };
  if (failures.length === 0) return junitDocument([all], elapsedMs);
  const summary = {
    message: `${count(failures.length, "seed")} failed`,
    type: "VC_DRIVER_SIMULATION",
    text: simulationSummary(outcome, painter(false)),
  };
  const cases = failures.map((failed): JUnitCase => {
    const { seed, failure } = failed;
    const text = failedSeedReport(failed, flags, painter(false));
    const reported = { message: failure.message, type: failure.rule, text };
    return { name: `seed ${seed}`, elapsedMs: 0, outcome: "failed", failure: reported };
  });
  return junitDocument([{ ...all, outcome: "failed", failure: summary }, ...cases], elapsedMs);
}
