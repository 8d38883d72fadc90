/** Makes a complete pull the device's cut, in one step. @see SPEC.md D-4, D-5, D-10 */
import { CausalContext, type Dot, dotsEqual, VersionVector } from "@vclock/clock";
import type { Receipt } from "@vclock/protocol";
import { isWithin, type Partitioning, withinTest } from "@vclock/protocol/internal";
import { assert } from "../assert.js";
import { checkFilesAfterPull } from "../files/uploaded.js";
import type { Pair } from "../key-order.js";
import { listActivePrefixes, timeOf } from "../meta.js";
import { noticeRestore, type RestoreEvidence } from "../outbox/restore.js";
import { edit } from "../outbox/edit.js";
import { confirm, settle } from "../outbox/outcome.js";
import { listLeftOut, pause } from "../paused.js";
import { endLeases } from "../prefixes.js";
import type { Row, StoredVersion, StateChanges } from "../state.js";
import { correctTime, type Reading } from "../time.js";
import { compare, findReusedInPause, isIn, isSameVersion, findSafeDots } from "./compare.js";
import { forgetFound, fork, reset } from "./lost.js";
import type { Pull } from "./pull.js";

const RUNS_MAX = 32;

export interface InstallOptions extends Omit<RestoreEvidence, "number"> {
  /** Whether to install a cut that goes back. */
  readonly mayReset: boolean;
  /** Whether no server has more of the old cut, so that it cannot come back. */
  readonly isFinal: boolean;
  /** Whether to send lost versions again at once. */
  readonly resends: boolean;
  /** How the servers divide the keys. A cluster has one part. */
  readonly parts: Partitioning;
  readonly wallMs: number;
  /** The server's time in the last reply. */
  readonly reading: Reading | undefined;
}

/**
 * @returns `stale` if another step has changed the cut meanwhile; `unfit` if the new cut goes back,
 *   or must wait for a paused prefix (D-21). Both change nothing.
 */
export function install(
  delta: StateChanges,
  pull: Pull,
  options: InstallOptions,
): "done" | "stale" | "unfit" {
  const before = delta.meta;
  pull.narrow(listActivePrefixes(before));
  if (pull.isStale(before) || !pull.isComplete || pull.prefixes.length === 0) return "stale";
  const [clock, nowMs] = [pull.since, timeOf(before, options.wallMs)];
  assert(
    pull.isMoved || clock.dominates(before.clock),
    "the cut went back unnoticed (SPEC.md D-10)",
  );
  if (pull.isMoved) loseSetAside(pull, clock);
  const { goesBack, isReused } = compare(delta, pull, nowMs);
  const isReset = goesBack || isReused;
  // A push that was acknowledged meanwhile would look lost.
  if (isReset && !before.confirmed.equals(pull.confirmed)) return "stale";
  if (goesBack && !options.mayReset) return "unfit";
  const leftOut = options.parts.count > 1 ? listLeftOut(before, pull.prefixes) : [];
  // What the servers have lost, or a copy of this storage has sent, shows only in all prefixes.
  const isDoubtful = isReset || pull.isMoved || isRestoredWithChanges(delta, pull);
  if (isDoubtful && leftOut.length > 0) return "unfit";

  if (isReset) {
    // If one node was rolled back, the others may have been too, and have caught up since.
    const safe = findSafeDots(delta, pull, isReused || pull.reusing.size > 0);
    loseSetAside(pull, safe);
    reset(delta, pull.overlay.rows, safe, nowMs);
  } else if (!clock.dominates(before.clock) || pull.reusing.size > 0)
    fork(delta, findSafeDots(delta, pull, false));
  const reused = findReusedInPause(delta, pull, nowMs);
  if (reused.length > 0) fork(delta, clockBefore(reused, clock));
  delta.setMeta({
    clock,
    seen: isReset || options.isFinal ? clock : before.seen.merge(clock),
    cuts: before.cuts + 1,
    syncedAtMs: options.wallMs,
  });
  if (pull.isCheck) delta.setMeta({ isUnchecked: undefined });
  const replaced = installRows(delta, pull);
  pause(delta, before, leftOut);
  const sent = delta.sent().filter(({ isCopied }) => !isCopied);
  takeReceipts(delta, pull, options, nowMs);
  const shouldResend = isReset && options.resends;
  delta.rules.afterPull(delta, {
    keys: pull.overlay.rows.keys(),
    replaced,
    sent,
    shouldResend,
    nowMs,
  });
  checkFilesAfterPull(delta, before, options.resends);
  if (options.reading !== undefined) correctTime(delta, options.reading);
  endLeases(delta, before.syncedAtMs ?? 0);
  return "done";
}

/** The largest part of a clock that covers none of these dots. */
function clockBefore(dots: readonly Dot[], clock: VersionVector): VersionVector {
  let left = clock;
  for (const { node, counter } of dots)
    if (left.get(node) >= counter)
      left = counter === 1 ? left.without(node) : left.with(node, counter - 1);
  return left;
}

function isRestoredWithChanges({ meta, base }: StateChanges, { receipts }: Pull): boolean {
  return base.pendingCount > 0 && [...receipts.values()].some(({ number }) => number > meta.push);
}

/**
 * Removes the versions outside the pulled prefixes that `kept` does not cover. No pull compares
 * them, so only their dots can reveal a loss.
 */
function loseSetAside({ overlay, prefixes }: Pull, kept: VersionVector): void {
  overlay.remove([""], (each, key) => !isWithin(prefixes, key) && !isIn(kept, each));
}

/** @returns the rows that have changed, as they were before */
function installRows(delta: StateChanges, { overlay, prefixes, runs: more }: Pull): Pair<Row>[] {
  const { copied, runs, ahead, clock } = delta.meta;
  // An entry stores only the fields that are new objects.
  if (prefixes.length !== copied.length || prefixes.some((prefix) => !copied.includes(prefix)))
    delta.setMeta({ copied: prefixes });
  if (more.size > 0) delta.setMeta({ runs: [...runs, ...more].slice(-RUNS_MAX) });
  if (ahead.length > 0) delta.setMeta({ ahead: ahead.filter(({ dot }) => !clock.covers(dot)) });
  const edited = delta.editedKeys();
  const isPulled = withinTest(prefixes);
  const replaced: Pair<Row>[] = [];
  for (const [key, versions] of overlay.rows) {
    const row = delta.row(key);
    const old = row.versions;
    const isKept = (version: StoredVersion, at: number): boolean =>
      isSameVersion(version, old[at] as StoredVersion) &&
      (version.expiresAtMs ?? version.parts) === undefined;
    if (old.length !== versions.length || !versions.every(isKept)) {
      if (copied.length > 0 && isPulled(key)) replaced.push([key, row]);
      delta.setRow(key, { versions }, row);
    }
    if (edited.has(key)) forgetFound(delta, key);
  }
  return replaced;
}

function takeReceipts(
  delta: StateChanges,
  pull: Pull,
  options: InstallOptions,
  nowMs: number,
): void {
  const receipts = [...pull.receipts.values()];
  for (const receipt of receipts) {
    confirm(delta, receipt, options.parts);
    deleteDuplicates(delta, pull, receipt, nowMs);
  }
  const { clock, copied, push: last } = delta.meta;
  const pulled = CausalContext.of(
    clock,
    receipts.map(({ dot }) => dot),
  );
  const numbers = new Set(receipts.map(({ number }) => number));
  for (const change of delta.sent()) {
    const { key, receipt, amount, push = 0 } = change;
    if (receipt === undefined || change.isCopied || !isWithin(copied, key)) continue;
    // Any receipt of an increment's push is enough, because the counter counts duplicates once.
    if (pulled.covers(receipt) || (amount !== undefined && numbers.has(push)))
      delta.setChange(change, { isCopied: true });
  }
  settle(delta);
  const number = Math.max(...numbers);
  if (number > last) noticeRestore(delta, { ...options, number });
}

/** A second receipt for a push means that a server which was cut off applied it too. */
function deleteDuplicates(delta: StateChanges, pull: Pull, receipt: Receipt, atMs: number): void {
  const { number, print, dot, dots } = receipt;
  const first = delta.meta.repeats.find((each) => each.number === number);
  if (first === undefined || dotsEqual(first.dot, dot)) return;
  const isSplit = first.dot.node === delta.meta.node;
  if (!isSplit && first.print !== print) return;
  const written = dots.filter((each) => each !== undefined);
  const duplicates = CausalContext.of(VersionVector.empty, written);
  for (const [key, versions] of pull.overlay.rows) {
    const duplicate = versions.find((each) => duplicates.covers(each.dot));
    // A change of a split batch may have been rejected or discarded since.
    const isOnly = isSplit && versions.length + delta.row(key).changes.length === 1;
    if (duplicate === undefined || isOnly) continue;
    const context = CausalContext.empty.add(duplicate.dot);
    edit(delta, [{ key, context, atMs, isCleanup: true }]);
  }
}
