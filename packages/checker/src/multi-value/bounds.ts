/**
 * Checks that metadata stays small. A clock has the present servers, and their earlier incarnations
 * only while a live version has their id. An acknowledgement adds one dot to a context. An answer
 * has at most as many siblings as there were updates.
 */
import { upperBound } from "../collections.js";
import type { HistoryOperation } from "../history/history.js";
import { evidence, showKey } from "./describe.js";
import type { Facts } from "./facts.js";
import { serverName } from "./nodes.js";
import type { KeyFacts } from "./records.js";
import type { Report } from "./report.js";

const RULE = "metadata-bounds";

export function checkBounds(facts: Facts, report: Report): void {
  for (const operation of facts.operations) {
    if (operation.outcome !== "ok") continue;
    checkEntries(facts, operation, report);
    if (operation.operation === "read" || operation.seen === undefined) continue;
    const { context, seen, key } = operation;
    const dotsMax = (context?.dots.length ?? 0) + 1;
    if (seen.dots.length <= dotsMax) continue;
    report.violated(RULE, () => ({
      message: `the context of the acknowledgement for ${showKey(key)} has ${seen.dots.length} single dots; ${dotsMax} are enough`,
      evidence: [evidence(operation, "has too large a context")],
    }));
  }
  for (const key of facts.keys.values()) checkSiblings(facts, key, report);
}

function checkEntries(
  { servers, newIds }: Facts,
  operation: HistoryOperation,
  report: Report,
): void {
  const { clock, key } = operation;
  if (clock === undefined) return;
  report.checked(RULE);
  if (servers === undefined || clock.size <= servers) return;
  const names = new Set([...clock.nodes()].map(serverName)).size;
  if (names <= servers && newIds) return;
  report.violated(RULE, () => ({
    message: `the clock of the answer for ${showKey(key)} has ${clock.size} entries of ${names} servers, but there are only ${servers}`,
    evidence: [evidence(operation, "has too large a clock")],
  }));
}

function checkSiblings(facts: Facts, { key, writes, reads }: KeyFacts, report: Report): void {
  const updates = writes.filter(({ operation }) => operation.operation === "update");
  const starts = Float64Array.from(updates, ({ operation }) => operation.start).sort();
  for (const { operation, shown } of reads) {
    // It is not known how many versions are older than the history.
    if (facts.before.size > 0 && shown.includes("ambiguous")) continue;
    report.checked(RULE);
    const count = operation.values?.length ?? 0;
    const written = upperBound(starts, operation.end as number);
    if (count <= written) continue;
    report.violated(RULE, () => ({
      message: `${showKey(key)} shows ${count} versions, but only ${written} updates had begun`,
      evidence: [evidence(operation, "shows more versions than were written")],
    }));
  }
}
