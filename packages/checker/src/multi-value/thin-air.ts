/**
 * Checks that each value read was written to that key, by an update that had begun and did not
 * fail.
 */
import { formatDot } from "@vclock/clock";
import type { HistoryValue, ReadOperation, WriteOperation } from "../history/history.js";
import type { Finding } from "../verdict.js";
import { evidence, showKey, showValue, showWrite } from "./describe.js";
import type { Facts } from "./facts.js";
import { precedes } from "./operations.js";
import type { KeyFacts, WriteFact } from "./records.js";
import type { Report } from "./report.js";
import { sameValue, valueKey } from "./value-key.js";

export function checkThinAir(facts: Facts, report: Report): void {
  for (const key of facts.keys.values()) {
    const failed = failedByValue(key);
    if (key.reads.length > 0) report.checked("failed-means-failed", failed.size);
    let firsts: ReadonlyMap<string, WriteFact> | undefined;
    for (const { operation, shown } of key.reads) {
      report.checked("no-thin-air");
      for (const [at, version] of shown.entries()) {
        if (version === "unknown") checkUnknown(facts, operation, at, failed, report);
        else if (version !== "ambiguous") checkFuture(operation, version, report);
        else if (!facts.mayBeOlder(operation.dots?.[at])) {
          firsts ??= firstByValue(key);
          const first = firsts.get(valueKey(operation.values?.[at]));
          if (first !== undefined) checkFuture(operation, first, report);
        }
      }
    }
  }
}

function checkUnknown(
  facts: Facts,
  read: ReadOperation,
  at: number,
  failed: ReadonlyMap<string, WriteOperation>,
  report: Report,
): void {
  const value = read.values?.[at];
  const culprit = failed.get(valueKey(value));
  if (culprit === undefined) report.violated("no-thin-air", () => thinAir(facts, read, value, at));
  else
    report.violated("failed-means-failed", () => ({
      message: `${showKey(read.key)} shows ${showValue(value)}, although its update failed`,
      evidence: [evidence(culprit, "failed"), evidence(read, "shows it")],
    }));
}

function thinAir(
  facts: Facts,
  read: ReadOperation,
  value: HistoryValue | undefined,
  at: number,
): Omit<Finding, "rule"> {
  const dot = read.dots?.[at];
  const shown = `${showKey(read.key)} shows ${showValue(value)}${dot === undefined ? "" : ` under ${formatDot(dot)}`}`;
  // The same value elsewhere is the best hint.
  const wrote = ({ operation }: WriteFact): boolean =>
    operation.operation === "update" && sameValue(operation.value, value);
  const elsewhere = facts.keys.get(read.key)?.writes.find(wrote) ?? facts.writes.find(wrote);
  if (elsewhere === undefined) {
    return {
      message: `${shown}, which was never written`,
      evidence: [evidence(read, "shows a value that was never written")],
    };
  }
  const { operation } = elsewhere;
  return {
    message: `${shown}, which was written ${operation.key === read.key ? "under another dot" : "to another key"}`,
    evidence: [evidence(operation, "wrote the value"), evidence(read, "shows it")],
  };
}

function checkFuture(read: ReadOperation, write: WriteFact, report: Report): void {
  if (!precedes(read, write.operation)) return;
  report.violated("no-thin-air", () => ({
    message: `${showKey(read.key)} shows ${showWrite(write)} before it was written`,
    evidence: [
      evidence(read, "shows it, and ended first"),
      evidence(write.operation, "began to write it afterwards"),
    ],
  }));
}

/** For each value the update that began first. */
function firstByValue({ writes }: KeyFacts): ReadonlyMap<string, WriteFact> {
  const updates = writes.filter(({ operation }) => operation.operation === "update");
  updates.sort((a, b) => b.operation.start - a.operation.start);
  return new Map(updates.map((write) => [valueKey(write.operation.value), write]));
}

/** Failed updates by value, without values that another write of the key has. */
function failedByValue({ failed, writes }: KeyFacts): ReadonlyMap<string, WriteOperation> {
  const byValue = new Map<string, WriteOperation>();
  for (const operation of failed)
    if (operation.operation === "update") byValue.set(valueKey(operation.value), operation);
  if (byValue.size === 0) return byValue;
  for (const { operation } of writes)
    if (operation.operation === "update") byValue.delete(valueKey(operation.value));
  return byValue;
}
