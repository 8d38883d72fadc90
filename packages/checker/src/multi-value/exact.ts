/**
 * Checks that an answer shows exactly the versions that its clock covers and that no covered write
 * supersedes.
 *
 * The answers of a key are sorted by clock and divided into chains of growing clocks, usually one
 * for each server. Each chain keeps the versions that its latest clock shows. So a read costs what
 * changed since the previous one of its chain.
 *
 * @see Burckhardt, Gotsman, Yang, Zawirski 2014, Replicated Data Types: Specification,
 *   Verification, Optimality, §3
 */
import { VersionVector } from "@vclock/clock";
import { Chains, type Item } from "./chains.js";
import type { Closure, ClosureOf } from "./closure.js";
import { Doubt } from "./doubt.js";
import {
  reportLost,
  reportNotCovered,
  reportNotDeleted,
  reportSuperseded,
} from "./exact-report.js";
import type { Facts } from "./facts.js";
import { DenseClock } from "./nodes.js";
import { precedes } from "./operations.js";
import type { KeyFacts, ReadFact, WriteFact } from "./records.js";
import type { Report } from "./report.js";
import type { Rule } from "./rules.js";
import { Timeline } from "./timeline.js";
import { Witnesses } from "./witnesses.js";

/** Limits the steps for histories whose clocks form no chains. */
const EXTRA_STEPS_MAX = 100_000_000;

const RULES_OF_READS: readonly Rule[] = [
  "no-lost-update",
  "no-false-conflict",
  "clock-covers-values",
  "no-resurrection",
];

export function checkExact(facts: Facts, causal: ClosureOf, report: Report): void {
  const cut = new DenseClock(facts.nodes);
  const budget = { steps: EXTRA_STEPS_MAX, skipped: 0 };
  for (const key of facts.keys.values()) {
    const items = itemsOf(key);
    const clockless = key.reads.filter(hasDotsWithoutClock);
    if (items.length === 0 && clockless.length === 0) continue;
    const check = new KeyCheck(facts, key, cut, report);
    for (const item of items) check.answer(item, budget);
    for (const read of clockless) check.clockless(read, causal(key));
  }
  if (budget.skipped === 0) return;
  const note = `${budget.skipped} answers left out: their clocks contradict each other too much`;
  for (const rule of [...RULES_OF_READS, "same-clock-same-values", "deletes-take-effect"] as const)
    report.note(rule, note);
}

class KeyCheck {
  readonly #facts: Facts;
  readonly #cut: DenseClock;
  readonly #report: Report;
  readonly #timeline: Timeline;
  readonly #doubt: Doubt;
  readonly #chains: Chains;
  readonly #witnesses: Witnesses;

  constructor(facts: Facts, key: KeyFacts, cut: DenseClock, report: Report) {
    this.#facts = facts;
    this.#cut = cut;
    this.#report = report;
    this.#timeline = new Timeline(facts, key);
    this.#doubt = new Doubt(facts, key);
    this.#chains = new Chains(this.#timeline);
    this.#witnesses = new Witnesses(this.#timeline, this.#doubt, report);
  }

  /** Checks an answer whose clock is not smaller than those before. */
  answer(item: Item, budget: { steps: number; skipped: number }): void {
    this.#cut.load(item.clock);
    const chain = this.#chains.find(item);
    if (!chain.grows) budget.steps -= chain.versions.distance(this.#cut);
    if (budget.steps < 0) {
      budget.skipped++;
      return;
    }
    chain.versions.move(this.#cut);
    const { live } = chain.versions;
    if (item.read === undefined) this.#checkIdleDelete(item, live);
    else {
      const shown = this.#checkShown(item.read, live);
      budget.steps -= this.#checkLost(item.read, shown, live);
      if (chain.grows) this.#witnesses.take(item, chain, shown);
    }
    chain.last = item;
  }

  /**
   * A read without a clock covers at least what it shows, what that depends on, and what its
   * session had seen.
   */
  clockless(read: ReadFact, closure: Closure): void {
    const { supersession } = this.#timeline;
    this.#cut.load(read.operation.after ?? VersionVector.empty);
    const versions = read.shown.filter(hasDot);
    for (const { node, counter } of versions) this.#cut.raise(node, counter);
    closure.close(this.#cut);
    this.#report.checked("no-false-conflict");
    for (const version of versions) {
      const isCovered = ({ node, counter }: WriteFact): boolean => counter <= this.#cut.get(node);
      if (supersession.firsts(version).some(isCovered))
        reportSuperseded(this.#report, supersession, read, version, this.#cut);
    }
  }

  /**
   * Reports versions that the read should not show.
   * @returns the numbers of the versions that it shows
   */
  #checkShown(read: ReadFact, live: ReadonlySet<number>): ReadonlySet<number> {
    const shown = new Set<number>();
    for (const rule of RULES_OF_READS) this.#report.checked(rule);
    for (const version of read.shown) {
      const number = typeof version === "string" ? undefined : this.#timeline.number(version);
      if (typeof version === "string" || number === undefined) continue;
      shown.add(number);
      if (live.has(number)) continue;
      if (this.#cut.get(version.node) < version.counter)
        reportNotCovered(this.#report, read, version);
      else reportSuperseded(this.#report, this.#timeline.supersession, read, version, this.#cut);
    }
    return shown;
  }

  /** Reports versions that the read should show. @returns how many versions it compared */
  #checkLost(read: ReadFact, shown: ReadonlySet<number>, live: ReadonlySet<number>): number {
    if (live.size <= shown.size && isSubset(live, shown)) return 0;
    for (const number of live) {
      const version = this.#timeline.versions[number] as WriteFact;
      if (shown.has(number)) continue;
      if (this.#doubt.maySupersede(version, this.#cut, read.operation.end as number)) continue;
      reportLost(this.#report, "no-lost-update", read, version);
      const { operation } = read;
      if (
        operation.final &&
        this.#facts.isPromised(version) &&
        precedes(version.operation, operation)
      )
        reportLost(this.#report, "survival", read, version);
    }
    return live.size;
  }

  #checkIdleDelete({ operation }: Item, live: ReadonlySet<number>): void {
    if (operation.operation === "read" || operation.seen === undefined) return;
    this.#report.checked("deletes-take-effect");
    for (const number of live) {
      const version = this.#timeline.versions[number] as WriteFact;
      if (version.dot === undefined || !operation.seen.covers(version.dot)) continue;
      if (!this.#doubt.maySupersede(version, this.#cut, operation.end as number))
        reportNotDeleted(this.#report, operation, version);
    }
  }
}

function hasDot(version: ReadFact["shown"][number]): version is WriteFact {
  return typeof version !== "string" && version.dot !== undefined;
}

function hasDotsWithoutClock({ operation, shown }: ReadFact): boolean {
  return operation.clock === undefined && shown.some(hasDot);
}

/**
 * Answered reads and idle deletes with a clock, by the sum of the clock's entries: a smaller clock
 * comes first.
 */
function itemsOf(key: KeyFacts): Item[] {
  const items: Item[] = [];
  for (const read of key.reads) {
    const { operation, shown } = read;
    const { clock } = operation;
    if (clock !== undefined && !shown.includes("ambiguous"))
      items.push({ operation, read, clock, sum: sumOf(clock) });
  }
  for (const operation of key.idleDeletes) {
    // Without a given context, the acknowledgement's context is the server's cut.
    const cut = operation.context === undefined ? operation.seen?.cut : undefined;
    const clock = operation.clock ?? cut;
    if (clock !== undefined) items.push({ operation, read: undefined, clock, sum: sumOf(clock) });
  }
  return items.sort((a, b) => a.sum - b.sum || a.operation.start - b.operation.start);
}

function sumOf(clock: VersionVector): number {
  let sum = 0;
  for (const id of clock.nodes()) sum += clock.get(id);
  return sum;
}

function isSubset(few: ReadonlySet<number>, many: ReadonlySet<number>): boolean {
  for (const number of few) if (!many.has(number)) return false;
  return true;
}
