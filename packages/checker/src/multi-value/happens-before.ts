/**
 * Checks causal reads without clocks. Of the updates of a key that happened before a read, the one
 * that began last must be shown, unless a write that is shown, or a delete, can have superseded it.
 * Also, a version that a session saw disappear must not return.
 *
 * Only the latest update needs a check: a write that can have superseded it can have superseded all
 * earlier ones, too.
 *
 * @see Ahamad, Neiger, Burns, Kohli, Hutto 1995, Causal Memory: Definitions, Implementation, and
 *   Programming
 * @see Bouajjani, Enea, Guerraoui, Hamza 2017, On Verifying Causal Consistency, for the bad
 *   patterns of single-value registers
 */
import { getOrAdd, groupBy, upperBound } from "../collections.js";
import type { HistoryOperation } from "../history/history.js";
import { evidence, showKey, showWrite } from "./describe.js";
import type { Facts } from "./facts.js";
import { precedes } from "./operations.js";
import type { KeyFacts, ReadFact, WriteFact } from "./records.js";
import type { Report } from "./report.js";
import type { Rule } from "./rules.js";
import type { SessionFacts } from "./sessions.js";
import { type Past, Strands } from "./strands.js";
import { endOf } from "./superseding.js";

export function checkHappensBefore(
  facts: Facts,
  sessions: readonly SessionFacts[],
  report: Report,
): void {
  if (facts.lostDisks) return;
  const guaranteed = new Set(
    sessions.filter(({ guarantee }) => guarantee !== undefined).map(({ name }) => name),
  );
  const reads = facts.reads.filter(
    ({ operation }) => operation.clock === undefined && guaranteed.has(operation.session),
  );
  if (reads.length === 0) return;
  for (const ofSession of groupBy(reads, ({ operation }) => operation.session).values())
    for (const ofKey of groupBy(ofSession, ({ key }) => key).values()) checkReturns(ofKey, report);
  const strands = new Strands(facts, guaranteed);
  if (strands.isPartial)
    report.note("causal-reads", "writes of some sessions without dots were left out");
  new Sweep(facts, strands, guaranteed, report).run();
}

interface Event {
  readonly at: number;
  readonly isEnd: boolean;
  readonly fact: WriteFact | ReadFact;
}

/** Goes through all starts and ends in time, and keeps the causal past of each session. */
class Sweep {
  readonly #facts: Facts;
  readonly #strands: Strands;
  readonly #guaranteed: ReadonlySet<string>;
  readonly #report: Report;
  readonly #pasts = new Map<string, Past>();
  readonly #begun = new Map<ReadFact, Past>();
  readonly #deletes = new Map<KeyFacts, Deletes>();

  constructor(facts: Facts, strands: Strands, guaranteed: ReadonlySet<string>, report: Report) {
    this.#facts = facts;
    this.#strands = strands;
    this.#guaranteed = guaranteed;
    this.#report = report;
  }

  run(): void {
    const events = [...this.#facts.writes, ...this.#facts.reads].flatMap((fact): Event[] => {
      const { start, end, outcome } = fact.operation;
      const begins = { at: start, isEnd: false, fact };
      return outcome === "ok" && end !== undefined
        ? [begins, { at: end, isEnd: true, fact }]
        : [begins];
    });
    events.sort((a, b) => a.at - b.at || Number(a.isEnd) - Number(b.isEnd));
    for (const { isEnd, fact } of events) {
      const { session, outcome, after } = fact.operation;
      const isBound = this.#guaranteed.has(session);
      if ("shown" in fact) {
        if (isBound && isEnd) this.#endRead(fact);
        else if (isBound) this.#begun.set(fact, this.#past(session).slice());
      } else if (!isEnd) {
        const isKnown = isBound && (outcome === "ok" || after !== undefined);
        this.#strands.begin(fact, isKnown ? this.#past(session) : this.#strands.empty());
      } else if (isBound) this.#strands.join(this.#past(session), fact);
    }
  }

  #past(session: string): Past {
    return getOrAdd(this.#pasts, session, () => this.#strands.empty());
  }

  #endRead(read: ReadFact): void {
    const before = this.#begun.get(read) as Past;
    this.#begun.delete(read);
    const past = this.#past(read.operation.session);
    const versions = read.shown.filter((shown) => typeof shown !== "string");
    for (const version of versions) {
      this.#strands.join(before, version);
      this.#strands.join(past, version);
    }
    if (read.operation.clock === undefined && versions.length === read.shown.length)
      this.#check(read, versions, before);
  }

  #check(read: ReadFact, versions: readonly WriteFact[], past: Past): void {
    const { operation, key } = read;
    const latest = this.#strands.latest(past, key);
    if (latest === undefined) return;
    const rule = this.#ruleOf(read, latest);
    this.#report.checked(rule);
    const { start } = latest.operation;
    if (versions.some((version) => version === latest || endOf(version) >= start)) return;
    const deletes = getOrAdd(this.#deletes, key, () => deletesOf(key));
    const begun = upperBound(deletes.starts, operation.end as number);
    if ((deletes.ends[begun - 1] ?? Number.NEGATIVE_INFINITY) >= start) return;
    this.#report.violated(rule, () => ({
      message: `${showKey(key.key)} does not show ${showWrite(latest)}, which happened before the read, nor a write that can have superseded it`,
      evidence: [
        evidence(latest.operation, "wrote it"),
        ...this.#link(read, latest).map((other) =>
          evidence(other, "comes after it, and before the read"),
        ),
        evidence(operation, "does not show it"),
      ],
    }));
  }

  /** The rule by which the read must show the update. */
  #ruleOf({ operation }: ReadFact, { operation: written, shownBy }: WriteFact): Rule {
    if (written.session === operation.session) return "read-your-writes";
    return shownBy?.session === operation.session && precedes(shownBy, operation)
      ? "monotonic-reads"
      : "causal-reads";
  }

  /**
   * The operations through which the reader's session learnt of the update, unless it wrote the
   * update itself.
   */
  #link(read: ReadFact, write: WriteFact): HistoryOperation[] {
    const { operation } = read;
    if (write.operation.session === operation.session) return [];
    for (const other of this.#facts.reads) {
      if (other.operation.session !== operation.session) continue;
      if (other !== read && !precedes(other.operation, operation)) continue;
      for (const shown of other.shown) {
        if (typeof shown === "string") continue;
        const past = this.#strands.empty();
        this.#strands.join(past, shown);
        if (!this.#strands.includes(past, write)) continue;
        const links = shown === write ? [] : [shown.operation];
        return other === read ? links : [...links, other.operation];
      }
    }
    return [];
  }
}

interface Deletes {
  /** Ascending. */
  readonly starts: Float64Array;
  /** For each delete the last end of it and those before it. */
  readonly ends: Float64Array;
}

function deletesOf(key: KeyFacts): Deletes {
  const deletes = key.writes.filter(({ operation }) => operation.operation === "delete");
  deletes.sort((a, b) => a.operation.start - b.operation.start);
  let last = Number.NEGATIVE_INFINITY;
  return {
    starts: Float64Array.from(deletes, ({ operation }) => operation.start),
    ends: Float64Array.from(deletes, (write) => (last = Math.max(last, endOf(write)))),
  };
}

/** Checks the reads of one session and key: a version that disappeared must not return. */
function checkReturns(reads: ReadFact[], report: Report): void {
  reads.sort((a, b) => a.operation.start - b.operation.start);
  const alive = new Map<WriteFact, ReadFact>();
  const gone = new Map<WriteFact, ReadFact>();
  for (const read of reads) {
    if (read.shown.includes("ambiguous")) continue;
    report.checked("no-resurrection");
    const shown = new Set(read.shown);
    for (const [version, seenBy] of alive) {
      if (shown.has(version) || !precedes(seenBy.operation, read.operation)) continue;
      alive.delete(version);
      gone.set(version, read);
    }
    for (const version of shown) {
      if (typeof version === "string") continue;
      const missedBy = gone.get(version);
      if (missedBy === undefined) getOrAdd(alive, version, () => read);
      else if (precedes(missedBy.operation, read.operation)) {
        report.violated("no-resurrection", () => ({
          message: `${showKey(read.key.key)} shows ${showWrite(version)} again, although its session had seen it disappear`,
          evidence: [
            evidence(version.operation, "wrote it"),
            evidence(missedBy.operation, "came after it was shown, does not show it"),
            evidence(read.operation, "came later in the same session, shows it again"),
          ],
        }));
      }
    }
  }
}
