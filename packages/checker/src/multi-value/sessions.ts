/**
 * The sessions that have the session guarantees: all their requests carry the session's clock, or
 * one server answered all of them (SPEC.md P-4).
 *
 * @see Terry, Demers, Petersen, Spreitzer, Theimer, Welch 1994, Session Guarantees for Weakly
 *   Consistent Replicated Data
 */
import type { HistoryOperation } from "../history/history.js";
import type { Facts } from "./facts.js";
import { byEnd } from "./operations.js";
import type { Report } from "./report.js";
import type { Rule } from "./rules.js";

export interface SessionFacts {
  readonly name: string;
  /** By start. */
  readonly operations: readonly HistoryOperation[];
  /** The answered ones by end. */
  readonly answers: readonly HistoryOperation[];
  /** Why it has the guarantees; `undefined` if it has none. */
  readonly guarantee: "token" | "server" | undefined;
}

export function sessionsOf(facts: Facts): readonly SessionFacts[] {
  return [...facts.sessions].map(([name, operations]) => {
    let guarantee: SessionFacts["guarantee"];
    if (isTokenSession(operations)) guarantee = "token";
    else if (!facts.lostDisks && isServerSession(operations)) guarantee = "server";
    return { name, operations, answers: byEnd(operations), guarantee };
  });
}

/** Notes for some rules how many sessions have no guarantees. */
export function noteLeftOut(
  sessions: readonly SessionFacts[],
  report: Report,
  ...rules: readonly Rule[]
): void {
  const left = sessions.filter(({ guarantee }) => guarantee === undefined).length;
  if (left === 0) return;
  const note = `${left} of ${sessions.length} sessions left out: some of their requests lack the session's clock, and several servers answered them`;
  for (const rule of rules) report.note(rule, note);
}

/** Whether all requests carry a clock, from the time that the session first got one. */
function isTokenSession(operations: readonly HistoryOperation[]): boolean {
  let reportedAt = Number.POSITIVE_INFINITY;
  let carries = false;
  for (const { start, end, outcome, clock, after } of operations) {
    if (reportedAt < start && after === undefined) return false;
    if (after !== undefined) carries = true;
    if (outcome === "ok" && clock !== undefined && end !== undefined && end < reportedAt)
      reportedAt = end;
  }
  return carries;
}

function isServerSession(operations: readonly HistoryOperation[]): boolean {
  const answered = operations.filter(({ outcome }) => outcome === "ok");
  const server = answered[0]?.server;
  return server !== undefined && answered.every((operation) => operation.server === server);
}
