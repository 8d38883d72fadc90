/**
 * Checks a history of multi-value registers. The time grows about linearly with the history.
 *
 * Missing data never counts against the store. A write with an unknown outcome may have happened or
 * not; reads can tell which.
 *
 * @example
 * const verdict = checkHistory(history);
 * for (const { rule, message } of verdict.findings) console.error(`${rule}: ${message}`);
 */
import type { History } from "../history/history.js";
import type { Verdict } from "../verdict.js";
import { checkBounds } from "./bounds.js";
import { causalClosure, checkCausality, inferSeen } from "./causality.js";
import { checkDots } from "./dots.js";
import { checkExact } from "./exact.js";
import { Facts } from "./facts.js";
import { checkFinal } from "./final.js";
import { checkGuarantees } from "./guarantees.js";
import { checkHappensBefore } from "./happens-before.js";
import type { CheckOptions } from "./options.js";
import { Report } from "./report.js";
import { sessionsOf } from "./sessions.js";
import { checkThinAir } from "./thin-air.js";
import { checkWrites } from "./writes.js";

const FINDINGS_MAX = 3;

/**
 * Checks every rule. 100,000 operations take about a second, on one key or on many.
 *
 * Two operations are concurrent if one ended exactly when the other began.
 */
export function checkHistory(history: History, options: CheckOptions = {}): Verdict {
  const report = new Report(options.findingsMax ?? FINDINGS_MAX);
  const facts = new Facts(history, options);
  const sessions = sessionsOf(facts);
  const closure = causalClosure(facts);
  inferSeen(facts, closure);
  checkDots(facts, report);
  checkThinAir(facts, report);
  checkExact(facts, closure, report);
  checkWrites(facts, report);
  checkCausality(facts, sessions, closure, report);
  checkGuarantees(facts, sessions, report);
  checkHappensBefore(facts, sessions, report);
  checkFinal(facts, report);
  checkBounds(facts, report);
  return {
    operations: facts.operations.length,
    sessions: facts.sessions.size,
    keys: facts.keys.size,
    ...report.conclude(facts.restoredDisks),
  };
}
