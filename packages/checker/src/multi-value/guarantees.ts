/**
 * Checks that answers cover what was known when the request began: to the session, to the server,
 * and to every quorum.
 *
 * @see Terry, Demers, Petersen, Spreitzer, Theimer, Welch 1994, Session Guarantees for Weakly
 *   Consistent Replicated Data
 * @see Gifford 1979, Weighted Voting for Replicated Data: any two majorities share a server
 */
import { formatDot } from "@vclock/clock";
import { groupBy } from "../collections.js";
import type { HistoryOperation } from "../history/history.js";
import { evidence, showKey, showWrite } from "./describe.js";
import type { Facts } from "./facts.js";
import {
  byEnd,
  isQuorum,
  knownBefore,
  type Learn,
  learnClock,
  learnDot,
  sourceOf,
} from "./operations.js";
import type { WriteFact } from "./records.js";
import type { Report } from "./report.js";
import type { Rule } from "./rules.js";
import { noteLeftOut, type SessionFacts } from "./sessions.js";
import { sitesOfServers } from "./sites.js";

export function checkGuarantees(
  facts: Facts,
  sessions: readonly SessionFacts[],
  report: Report,
): void {
  for (const operation of facts.operations) checkCover(facts, operation, report);
  noteLeftOut(sessions, report, "read-your-writes", "monotonic-reads");
  for (const { operations, answers, guarantee } of sessions) {
    if (guarantee === undefined) continue;
    const reads = operations.filter(({ operation }) => operation === "read");
    const readAnswers = answers.filter(({ operation }) => operation === "read");
    const later = "came later in the same session, does not cover it";
    checkGrowth(facts, reads, answers, learnDot, report, {
      rule: "read-your-writes",
      first: "was acknowledged",
      later,
    });
    checkGrowth(facts, reads, readAnswers, learnClock, report, {
      rule: "monotonic-reads",
      first: "had read it",
      later,
    });
  }
  if (!facts.lostDisks) {
    const answered = facts.operations.filter(
      ({ server, clock, outcome }) =>
        server !== undefined && clock !== undefined && outcome === "ok",
    );
    for (const operations of groupBy(answered, ({ server }) => server).values()) {
      operations.sort((a, b) => a.start - b.start);
      checkGrowth(facts, operations, byEnd(operations), learnClock, report, {
        rule: "server-clock-never-goes-back",
        first: "was answered first",
        later: "came later from the same server, does not cover it",
      });
    }
  }
  checkQuorums(facts, report);
}

function checkCover(facts: Facts, operation: HistoryOperation, report: Report): void {
  const { after, clock, outcome, end } = operation;
  if (outcome !== "ok" || after === undefined || clock === undefined || end === undefined) return;
  report.checked("answers-cover-session");
  const missing = facts.missing(clock, after, end);
  if (missing === undefined) return;
  report.violated("answers-cover-session", () => ({
    message: `the answer for ${showKey(operation.key)} does not cover ${formatDot(missing)}, which its session had seen: ${after.toString()}`,
    evidence: [evidence(operation, `must cover ${after.toString()}`)],
  }));
}

/** Checks that answers cover what was learnt from the answers before their requests. O(n log n). */
function checkGrowth(
  facts: Facts,
  operations: readonly HistoryOperation[],
  answers: readonly HistoryOperation[],
  learn: Learn,
  report: Report,
  { rule, first, later }: { readonly rule: Rule; readonly first: string; readonly later: string },
): void {
  for (const { operation, known } of knownBefore(operations, answers, learn)) {
    const { clock, outcome, end } = operation;
    if (outcome !== "ok" || clock === undefined || end === undefined || known.size === 0) continue;
    report.checked(rule);
    const missing = facts.missing(clock, known, end);
    if (missing === undefined) continue;
    report.violated(rule, () => {
      const source = sourceOf(answers, operation, missing, learn);
      return {
        message: `the answer for ${showKey(operation.key)} does not cover ${formatDot(missing)}`,
        evidence: [
          ...(source === undefined ? [] : [evidence(source, `${first}: ${formatDot(missing)}`)]),
          evidence(operation, later),
        ],
      };
    });
  }
}

function checkQuorums(facts: Facts, report: Report): void {
  const rule = "quorum-visibility";
  const acknowledged = byEnd(facts.writes.map(({ operation }) => operation).filter(isQuorum));
  const reads = facts.reads
    .map(({ operation }) => operation)
    .filter(isQuorum)
    .sort((a, b) => a.start - b.start);
  const sites = facts.sites ? sitesOfServers(facts.operations) : undefined;
  for (const { operation, known: all } of knownBefore(reads, acknowledged, facts.learnKnownDot)) {
    const { clock, end, server } = operation;
    // Levels apply within a site.
    const known = sites === undefined ? all : all.filter((node) => node === sites.get(server));
    if (clock === undefined || end === undefined || known.size === 0) continue;
    report.checked(rule);
    const missing = facts.missing(clock, known, end);
    if (missing === undefined) continue;
    report.violated(rule, () => {
      const write = facts.dots.find(missing) as WriteFact;
      return {
        message: `a read of ${showKey(operation.key)} at ${operation.consistency ?? ""} does not cover ${formatDot(missing)}: ${showWrite(write)} of ${showKey(write.key.key)} was acknowledged at ${write.operation.consistency ?? ""} before`,
        evidence: [
          evidence(write.operation, "was acknowledged first"),
          evidence(operation, "began afterwards, does not cover it"),
        ],
      };
    });
  }
}
