/**
 * What the checks know of simulated sites: exact causal histories, read from the logs one entry
 * after another.
 */
import { CausalContext, type Dot, formatDot, VersionVector } from "@vclock/clock";
import type { LogChange, LogEntry } from "@vclock/protocol";
import { interpret } from "@vclock/replica/inspect";
import { dotOfChange, partOf } from "@vclock/replica/site";
import { formatValue } from "../cluster/describe.js";
import { type Asked, changesOf, COUNTER } from "../cluster/requests.js";
import { CausalModel } from "../model/causal-model.js";
import { Violation } from "../violation.js";
import { LAG_MS, type SimulatedLog, type StoredEntry } from "./log.js";
import type { SimulatedSites } from "./sites.js";

/** An update that a client asked for. */
interface Requested {
  readonly key: string;
  readonly context: CausalContext | undefined;
  readonly session: VersionVector | undefined;
  readonly ttlMs: number | undefined;
  readonly atMs: number;
}

export class SiteKnowledge {
  readonly sites: SimulatedSites;
  readonly model: CausalModel = new CausalModel();
  /** The amounts of increments by their ids. */
  readonly additions: Map<string, number> = new Map();
  /** Values whose updates were answered with "not applied". */
  readonly refused: Set<string> = new Set();
  /** The values in the logs. */
  readonly written: Set<string> = new Set();
  /** By value: each update has its own. */
  readonly #requested = new Map<string, Requested>();
  /** The logs and parts that have a fence. */
  readonly #fenced = new Set<string>();

  constructor(sites: SimulatedSites) {
    this.sites = sites;
  }

  requested({ request }: Asked): void {
    if (request.type === "read") return;
    const { session } = request;
    const { add, ttlMs } = request.type === "update" ? request : {};
    if (add?.id !== undefined) this.additions.set(add.id, add.amount);
    for (const { key, value, context } of changesOf(request)) {
      if (value === undefined) continue;
      const atMs = this.sites.nowMs;
      this.#requested.set(formatValue(value), { key, context, session, ttlMs, atMs });
    }
  }

  /** A log has a new entry. @throws Violation if it is not what a client asked for */
  appended({ site }: SimulatedLog, sequence: number, { id, part, entry, atMs }: StoredEntry): void {
    if (entry.changes.length === 0) this.#fenced.add(`${site} ${part}`);
    for (const [at, change] of entry.changes.entries()) {
      const dot = dotOfChange(site, sequence, at);
      const isFenced = this.#fenced.has(`${site} ${partOf(change.key, this.sites.parts.count)}`);
      if (entry.type === "batch" && !isFenced)
        throw new Violation("S-10", `${formatDot(dot)} is in a batch, but its part has no fence`);
      if (change.value !== undefined) this.written.add(formatValue(change.value));
      this.#check(`${formatDot(dot)} (${id})`, change, entry);
      if (id.startsWith("expired")) this.#checkExpired(change, atMs);
      const seen =
        change.context ?? CausalContext.of(entry.deps.with(dot.node, Math.max(0, dot.counter - 1)));
      this.model.record({
        key: change.key,
        dot,
        value: change.value && formatValue(change.value),
        context: seen.add(dot),
        deps: entry.deps,
        additions: additionsOf(change),
        expiresAtMs: change.value && interpret(change.value)?.expiry?.atMs,
      });
    }
  }

  /** The sum of all increments in a cut. */
  sum(cut: VersionVector): number {
    const ids = new Set(
      this.model.operations(COUNTER, cut).flatMap(({ additions = [] }) => additions),
    );
    return [...ids].reduce((sum, id) => sum + (this.additions.get(id) ?? 0), 0);
  }

  #check(name: string, { key, value, context }: LogChange, { deps }: LogEntry): void {
    const text = value && formatValue(value);
    const asked = text === undefined ? undefined : this.#requested.get(text);
    if (asked === undefined || text === undefined) return;
    if (this.refused.has(text))
      throw new Violation(
        "S-4",
        `${name} is ${text}, whose client was told that it is not applied`,
      );
    if (asked.key !== key) throw new Violation("S-1", `${name} writes ${text} to ${key}`);
    const isSame =
      context === undefined || asked.context === undefined
        ? context === asked.context
        : context.equals(asked.context);
    if (!isSame)
      throw new Violation(
        "S-1",
        `${name} has the context ${context?.toString()}, but its client sent ${asked.context?.toString()}`,
      );
    const needed = (asked.session ?? VersionVector.empty).merge(
      asked.context?.ceiling() ?? VersionVector.empty,
    );
    if (!deps.dominates(needed))
      throw new Violation(
        "S-1",
        `${name} depends on ${deps.toString()}, but its client had seen ${needed.toString()}`,
      );
  }

  #checkExpired({ key, context }: LogChange, atMs: number): void {
    for (const { dot, value = "" } of this.model.operations(key, ALL)) {
      const asked = this.#requested.get(value);
      if (context?.covers(dot) !== true || asked === undefined) continue;
      if (asked.ttlMs !== undefined && atMs - asked.atMs >= asked.ttlMs - LAG_MS) continue;
      const passed = `after ${atMs - asked.atMs} ms instead of ${asked.ttlMs} ms`;
      throw new Violation("S-8", `${formatDot(dot)} of ${key} expires ${passed}`);
    }
  }
}

/** A cut with everything. */
const ALL = { covers: (_: Dot) => true } as VersionVector;

/** The increments that a part of a counter names. Other names start with `settled` or `folded`. */
function additionsOf({ key, value }: LogChange): readonly string[] | undefined {
  const found = value && interpret(value);
  if (key !== COUNTER || found?.type !== "part") return undefined;
  return [...found.part.recent.keys()].filter((name) => name.startsWith("addition"));
}
