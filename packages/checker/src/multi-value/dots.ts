/** Checks that dots name single events, and that each node gives them in order. */
import { compareDots, type Dot, formatDot } from "@vclock/clock";
import { evidence, showKey, showValue, showWrite } from "./describe.js";
import type { Facts } from "./facts.js";
import { byEnd, knownBefore } from "./operations.js";
import type { ReadFact, WriteFact } from "./records.js";
import type { Report } from "./report.js";

export function checkDots(facts: Facts, report: Report): void {
  report.checked("unique-dots", facts.writes.filter(({ dot }) => dot !== undefined).length);
  for (const { first, second } of facts.dots.clashes) {
    report.violated("unique-dots", () => ({
      message: `${showWrite(first)} of ${showKey(first.key.key)} and ${showValue(second.operation.value)} of ${showKey(second.key.key)} have the same dot`,
      evidence: [
        evidence(first.operation, "was acknowledged with the dot"),
        evidence(second.operation, "was acknowledged with the same dot"),
      ],
    }));
  }
  for (const { read, at, write } of facts.dots.mismatches) {
    report.violated("unique-dots", () => ({
      message: `${showKey(read.key)} shows ${showValue(read.values?.[at])} under the dot of ${showWrite(write)} of ${showKey(write.key.key)}`,
      evidence: [
        evidence(write.operation, "was written under the dot"),
        evidence(read, "shows something else under it"),
      ],
    }));
  }
  for (const read of facts.reads) checkOnce(read, report);
  checkOrder(facts, report);
}

function checkOnce({ operation }: ReadFact, report: Report): void {
  const dots = (operation.dots ?? []).toSorted(compareDots);
  for (const [i, dot] of dots.entries()) {
    if (i === 0 || compareDots(dots[i - 1] as Dot, dot) !== 0) continue;
    report.violated("unique-dots", () => ({
      message: `${showKey(operation.key)} shows ${formatDot(dot)} twice`,
      evidence: [evidence(operation, "shows a dot twice")],
    }));
  }
}

/**
 * Compares each write with the greatest dot of its node that was acknowledged before. O(n log n).
 */
function checkOrder(facts: Facts, report: Report): void {
  const operations = facts.writes
    .filter(({ dot }) => dot !== undefined)
    .map(({ operation }) => operation);
  const byStart = operations.toSorted((a, b) => a.start - b.start);
  for (const { operation, known } of knownBefore(byStart, byEnd(operations), facts.learnKnownDot)) {
    const write = facts.written.get(operation) as WriteFact;
    const greatest = known.get((write.dot as Dot).node);
    if (greatest === 0) continue;
    report.checked("dots-in-order");
    if (greatest < write.counter) continue;
    const before = facts.dots.at(write.node, greatest) as WriteFact;
    report.violated("dots-in-order", () => ({
      message: `${showWrite(write)} of ${showKey(write.key.key)} began after ${showWrite(before)} was acknowledged, but has the smaller dot`,
      evidence: [
        evidence(before.operation, "was acknowledged first, with the greater dot"),
        evidence(write.operation, "began afterwards"),
      ],
    }));
  }
}
