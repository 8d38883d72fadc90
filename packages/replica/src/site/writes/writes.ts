/**
 * Updates and deletes: published to the site's log, and answered when they come back and are on
 * disk here.
 *
 * @see SPEC.md S-4
 */
import { CausalContext, type Dot, formatDot } from "@vclock/clock";
import {
  ENTRY_CHANGES_MAX,
  type LogChange,
  type UpdateRequest,
  type Writer,
} from "@vclock/protocol";
import {
  partOfKey,
  receiptKeyIn,
  receiptPrefix,
  type WriteRequest,
} from "@vclock/protocol/internal";
import { assert } from "../../assert.js";
import { nameOfNode } from "../../config.js";
import {
  batchedIncrements,
  changesOf,
  faultOf,
  isRetry,
  keepsTtl,
  needsRoom,
} from "../../requests/changes-of.js";
import { storeFull } from "../../requests/replies/failures.js";
import { roomFor } from "../../requests/limits.js";
import type { Coordinated, Excess, Failure } from "../../requests/outcome.js";
import { type Cost, costOf, excessOfQuota, quotaOf } from "../../requests/quota.js";
import {
  decide,
  type NewReceipt,
  findRepeat,
  fingerprintOf,
  receiptAt,
  repeated,
} from "../../requests/receipts.js";
import type { RequestTable } from "../../requests/request-table.js";
import { authorOf, withStamp } from "../../requests/stamping.js";
import { contextOf } from "../../requests/stored.js";
import type { Wait, WaitingRequest } from "../../requests/waiting-request.js";
import { nothingDeleted, writeReply } from "../../requests/replies/write-reply.js";
import { type Container, dotsSeen } from "../../state/container.js";
import type { FullDisk } from "../../state/full-disk.js";
import type { Applied, EntryInput } from "../apply-entry.js";
import { Batcher } from "./batcher.js";
import type { SiteCore } from "../core.js";
import { additionTo, correctionOf, foldOf } from "./counters.js";
import type { LogInput } from "../io.js";
import type { Publisher } from "../logs.js";
import type { Parts } from "../parts.js";
import { counterAfter, dotOfChange } from "../sequence.js";

/** The publish timeout for entries that no client waits for. */
const UPKEEP_MS = 10_000;
/**
 * The most increments in flight for one counter. Each is a version until the next fold, and
 * applying one takes time for every version.
 */
const INCREMENTS_MAX = 24;
/** Starts the id of a fold's entry. The oldest dot that the fold replaces follows. */
const FOLD = "fold ";

/** What a request changes, and the containers of its keys now. */
interface Plan {
  readonly changes: readonly LogChange[];
  readonly containers: readonly Container[];
  /** For each change: whether it is an update, or a delete that finds something. */
  readonly found: readonly boolean[];
}

interface SiteReceipt extends NewReceipt {
  /** The same at every worker of the site, so that the log keeps one entry for the request. */
  readonly entryId: string;
}

interface Unconfirmed {
  readonly id: string;
  /** The site's counter in the clock once the entry is applied. */
  readonly counter: number;
  readonly replies: readonly (readonly [WaitingRequest, Coordinated])[];
}

export class SiteWrites implements Publisher {
  readonly batcher: Batcher;
  readonly #core: SiteCore;
  readonly #parts: Parts;
  readonly #table: RequestTable;
  readonly #fullDisk: FullDisk;
  readonly #waitForLog: Wait;
  /** By their ids, entries that no client waits for, and what to do when they are in the log. */
  readonly #upkeep = new Map<string, () => void>();
  /** Applied, but not on disk. */
  #unconfirmed: Unconfirmed[] = [];

  constructor(core: SiteCore, parts: Parts, table: RequestTable, fullDisk: FullDisk) {
    this.#core = core;
    this.#parts = parts;
    this.#table = table;
    this.#fullDisk = fullDisk;
    this.batcher = new Batcher(core);
    this.#waitForLog = { type: "log", failure: unconfirmed(core) };
  }

  /**
   * Carries out an update or delete.
   *
   * @param isFresh whether this worker has what the site's log had when the request arrived
   * @returns false if the outcome depends on that: for a retry, a repeat, a kept TTL, and a delete
   *   that finds nothing here
   */
  write(waiting: WaitingRequest, request: WriteRequest, isFresh: boolean): boolean {
    const { config } = this.#core;
    const { writer } = request;
    if (needsRoom(request) && this.#fullDisk.isFull) {
      this.#table.fail(waiting, storeFull(config.name));
      return true;
    }
    if (!isFresh && (isRetry(request) || keepsTtl(request) || writer?.isRepeat === true))
      return false;
    const receipt = writer && this.#newReceipt(waiting, request, writer);
    if (writer !== undefined && receipt === undefined) return true;
    const plan = this.#withinQuota(waiting, this.#plan(request), receipt);
    if (plan === "crowded") {
      this.#table.park(waiting, { type: "log", failure: crowded(this.#core) });
    } else if ("code" in plan) {
      this.#table.fail(waiting, { applied: "no", ...plan });
    } else if (receipt !== undefined) {
      waiting.wait = this.#waitForLog;
      const changes = this.#stamped(waiting, plan);
      this.batcher.add(waiting, withReceipt({ ...plan, changes }, receipt), receipt.entryId);
    } else if (plan.found.includes(true)) {
      waiting.wait = this.#waitForLog;
      this.batcher.add(waiting, this.#stamped(waiting, plan));
    } else if (isFresh) {
      this.#answerNothingDeleted(waiting, request, plan);
    } else return false;
    return true;
  }

  /**
   * Publishes a change that no client waits for. Other workers may publish the same: the log keeps
   * the first.
   *
   * @param done called when it is about to be applied, or was not published
   * @returns whether it is new here
   */
  keepUp(id: string, change: LogChange, done: () => void = () => {}): boolean {
    if (this.#upkeep.has(id)) return false;
    this.#upkeep.set(id, done);
    const { nowMs, state, commands } = this.#core;
    const part = this.#parts.served(change.key);
    assert(part !== undefined, () => `${id} changes no key of this worker`);
    const entry = { deps: state.open.clock, changes: [change] };
    commands.push({ type: "publish", id, part, entry, untilMs: nowMs + UPKEEP_MS });
    return true;
  }

  notPublished(input: Extract<LogInput, { type: "notPublished" }>): void {
    const { id, applied, message, code = "unavailable" } = input;
    this.#upkeepDone(id);
    const { detail = code === "unavailable" ? "log-unconfirmed" : undefined } = input;
    for (const { waiting } of this.batcher.writesOf(id) ?? [])
      if (!waiting.done) this.#table.fail(waiting, { code, detail, message, applied });
    this.batcher.forget(id);
  }

  arrived({ id, site, sequence, entry }: EntryInput): boolean {
    if (id === undefined) return false;
    this.#upkeepDone(id);
    if (id.startsWith(FOLD) && site === this.#core.site.site)
      for (const change of entry.changes) this.#checkFold(change, dotOfChange(site, sequence, 0));
    this.batcher.arrived(id);
    return this.batcher.writesOf(id) !== undefined;
  }

  applied({ id = "", sequence }: EntryInput, outcome: readonly Applied[]): void {
    const counters = new Set<string>();
    let at = 0;
    const replies = (this.batcher.writesOf(id) ?? []).flatMap(({ waiting, changes }) => {
      const request = waiting.request as UpdateRequest;
      const coordinated =
        request.writer === undefined
          ? coordinatedOf(request, outcome.slice(at, (at += changes.length)))
          : coordinatedOnce(request, outcome);
      if (request.add !== undefined) counters.add(request.key);
      for (const position of batchedIncrements(request).keys())
        counters.add((changes[position] as LogChange).key);
      if (coordinated === undefined && !waiting.done) this.#table.park(waiting, this.#waitForLog);
      return coordinated === undefined ? [] : [[waiting, coordinated] as const];
    });
    this.#unconfirmed.push({ id, counter: counterAfter(sequence), replies });
    for (const key of counters) this.fold(key, this.#core.state.container(key));
  }

  /** Replaces many versions of a counter by one. @param isForced even if there are few */
  fold(key: string, container: Container, isForced = false): void {
    this.#publishFold(foldOf(this.#core, key, container, isForced));
  }

  #publishFold(fold: LogChange | undefined): void {
    const oldest = fold?.context?.dots[0];
    if (fold !== undefined && oldest !== undefined) this.keepUp(FOLD + formatDot(oldest), fold);
  }

  /** The durable clock advanced. */
  progressed(): void {
    const { state, site } = this.#core;
    const counter = state.durable.clock.get(site.site);
    while ((this.#unconfirmed[0]?.counter ?? Number.POSITIVE_INFINITY) <= counter) {
      const { id, replies } = this.#unconfirmed.shift() as Unconfirmed;
      this.batcher.forget(id);
      for (const [waiting, outcome] of replies) if (!waiting.done) this.#confirm(waiting, outcome);
    }
  }

  /** Batches were refused: their entries are applied again. */
  rolledBack(): void {
    this.#unconfirmed = [];
  }

  /**
   * Publishes a correction if a fold needs one. All workers of the part compute the same
   * correction, and the log keeps the first. A worker that is catching up leaves this to the
   * others.
   */
  #checkFold(change: LogChange, dot: Dot): void {
    const { state, phase } = this.#core;
    if (phase !== "serving") return;
    const correction = correctionOf(this.#core, change, dot, state.container(change.key));
    if (correction !== undefined) this.keepUp(FOLD + formatDot(dot), correction);
  }

  #upkeepDone(id: string): void {
    const done = this.#upkeep.get(id);
    this.#upkeep.delete(id);
    done?.();
  }

  /**
   * @returns `undefined` if the request is a repeat, has failed, or waits for an entry of its
   *   writer
   */
  #newReceipt(
    waiting: WaitingRequest,
    request: WriteRequest,
    writer: Writer,
  ): SiteReceipt | undefined {
    const { state, site } = this.#core;
    const part = partOfKey(request.key, site.parts);
    const key = receiptKeyIn(writer.id, part, site.parts.count);
    // A cluster that has moved here may have applied the request, whatever parts its keys are in.
    const decided =
      findRepeat(this.#core, receiptPrefix(writer.id), request, writer) ??
      this.#faultOfParts(request) ??
      decide(this.#core, key, request, writer, authorOf(waiting));
    if ("code" in decided) this.#table.fail(waiting, this.#refusalOf(decided));
    else if ("receipt" in decided && decided.isIn(state.durable.clock))
      this.#confirm(waiting, repeated(this.#core, request, decided.receipt));
    else if ("receipt" in decided || this.batcher.inFlight.updatesOf(key) > 0)
      this.#table.park(waiting, this.#waitForLog);
    else {
      const name = encodeURIComponent(`${site.site} ${writer.id}`);
      return { ...decided, entryId: `receipt ${name} ${part} ${writer.number}` };
    }
    return undefined;
  }

  /**
   * A device that knows no patterns names the wrong receipts as handled, until its next pull. If
   * too many pile up, it must wait for that pull. At `too-many-siblings`, it would drop its change.
   */
  #refusalOf(excess: Excess): Failure {
    const waits = excess.code === "too-many-siblings" && this.#core.site.parts.patterns;
    return { applied: "no", ...excess, ...(waits && { code: "unavailable" }) };
  }

  /** @returns `crowded` if it has to wait until the updates in flight of a key have come back */
  #plan(request: WriteRequest): Plan | Excess | "crowded" {
    const { state, tuning } = this.#core;
    const fault = faultOf(this.#core, request) ?? this.#faultOfParts(request);
    if (fault !== undefined) return fault;
    const { key } = request;
    if (request.type === "update" && request.add !== undefined) {
      if (this.batcher.inFlight.updatesOf(key) >= INCREMENTS_MAX) return "crowded";
      const before = state.container(key);
      const increment = { add: request.add, ttlMs: request.ttlMs, isRetry: isRetry(request) };
      const change = additionTo(this.#core, key, before, increment);
      return "code" in change ? change : { changes: [change], containers: [before], found: [true] };
    }
    const increments = batchedIncrements(request);
    const changes = changesOf(this.#core, request, (name, increment) =>
      additionTo(this.#core, name, state.container(name), increment),
    );
    if ("code" in changes) return changes;
    const containers = changes.map((change) => state.container(change.key));
    const folds: LogChange[] = [];
    const found: boolean[] = [];
    for (const [at, change] of changes.entries()) {
      const { key: name, value, context } = change;
      const before = containers[at] ?? [];
      if (increments.has(at)) {
        if (this.batcher.inFlight.updatesOf(name) >= INCREMENTS_MAX) return "crowded";
        found.push(true);
        continue;
      }
      if (this.batcher.inFlight.mayCrowdOut(change, before, tuning)) return "crowded";
      const supersedes = dotsSeen(before, context ?? state.open.clock);
      // A device counts back from the receipt to its increments, so that must name all other dots.
      found.push(value !== undefined || supersedes.length > 0 || increments.size > 0);
      const room = value && roomFor(this.#core, name, before, supersedes, value);
      if (room === undefined) continue;
      if ("code" in room)
        return changes.length === 1 ? room : { ...room, message: `${name}: ${room.message}` };
      folds.push(room);
    }
    for (const fold of folds) this.#publishFold(fold);
    return { changes, containers, found };
  }

  /**
   * The user's sum lacks the writes in flight, and these may supersede the same versions. So a
   * write waits for them, unless it fits even if nothing is freed.
   */
  #withinQuota(
    { origin }: WaitingRequest,
    plan: Plan | Excess | "crowded",
    receipt: NewReceipt | undefined,
  ): Plan | Excess | "crowded" {
    const quota = quotaOf(origin);
    if (quota === undefined || plan === "crowded" || "code" in plan) return plan;
    const cost = costOf(this.#core, quota, plan.changes, receipt);
    const excess = excessOfQuota(this.#core, quota, cost);
    const { inFlight } = this.batcher;
    const pending = inFlight.chargesOf(quota.user);
    if (excess !== undefined || pending === 0) return excess ?? plan;
    const isRacing = plan.changes.some(({ key, value }) => value && inFlight.updatesOf(key) > 0);
    const worst: Cost = {
      data: { added: cost.data.added, freed: 0 },
      receipt: { added: cost.receipt.added, freed: 0 },
      shrinks: cost.shrinks && !isRacing,
      usesReserve: cost.usesReserve && !isRacing,
    };
    return excessOfQuota(this.#core, quota, worst, pending) === undefined ? plan : "crowded";
  }

  #stamped(waiting: WaitingRequest, { changes, containers }: Plan): readonly LogChange[] {
    return changes.map(({ key, value, context }, at) => {
      const before = containers[at] ?? [];
      const supersedes = dotsSeen(before, context ?? this.#core.state.open.clock);
      const author = authorOf(waiting, at);
      return {
        key,
        value: value && withStamp(this.#core, value, before, supersedes, author),
        context,
      };
    });
  }

  /** Keys that change together are in one entry, and so in one part. */
  #faultOfParts({ key, others = [] }: WriteRequest): Excess | undefined {
    const code = "bad-request";
    const part = this.#parts.served(key);
    if (part === undefined) return { code, message: this.#parts.notServed(key) };
    if (others.length >= ENTRY_CHANGES_MAX)
      return { code, message: `at most ${ENTRY_CHANGES_MAX} keys can change together` };
    const other = others.find((each) => this.#parts.served(each.key) !== part)?.key;
    if (other === undefined) return undefined;
    return {
      code,
      message:
        `${key} and ${other} are in different parts, so they cannot change together: ` +
        `give such keys a common tag, as in {order:7}state and {order:7}items`,
    };
  }

  #answerNothingDeleted(waiting: WaitingRequest, request: WriteRequest, plan: Plan): void {
    const outcomes = plan.changes.map(({ key }, at) => {
      const container = plan.containers[at] ?? [];
      return { key, dot: undefined, context: CausalContext.empty, container };
    });
    const [first, ...others] = outcomes;
    assert(first !== undefined, () => "a request changes nothing");
    const group = request.others && { first: undefined, others };
    const { clock } = this.#core.state.durable;
    const durable = nothingDeleted(this.#core, request, { ...first, group }, clock);
    if (durable === undefined) this.#table.park(waiting, { type: "idleStore" });
    else this.#confirm(waiting, durable);
  }

  #confirm(waiting: WaitingRequest, coordinated: Coordinated): void {
    const request = waiting.request as WriteRequest;
    const { clock } = this.#core.state.durable;
    const who = this.#table.participation([]);
    this.#table.finish(waiting, writeReply(this.#core, request, coordinated, clock, who));
  }
}

/** Builds a request's outcome. @param outcome what each of its changes did */
function coordinatedOf({ add, others }: UpdateRequest, outcome: readonly Applied[]): Coordinated {
  const first = outcome[0] as Applied;
  // The reply shows the sum, so its context covers all of it: an update with this context replaces
  // the counter.
  if (add !== undefined) return { ...first, context: contextOf(first.container) };
  if (others === undefined) return first;
  const dot = outcome.findLast((each) => each.dot !== undefined)?.dot;
  return { ...first, dot, group: { first: first.dot, others: outcome.slice(1) } };
}

/** The changes of a request and its receipt, which have successive dots. */
function withReceipt({ changes, found }: Plan, { key, value, context }: NewReceipt): LogChange[] {
  const distances = found.map((finds, at) => (finds ? found.length - at : 0));
  return [...changes, { key, value: value(distances), context }];
}

/**
 * @returns `undefined` if the log has kept the entry of a different request with this writer and
 *   number
 */
function coordinatedOnce(
  request: UpdateRequest,
  outcome: readonly Applied[],
): Coordinated | undefined {
  const { container, dot } = outcome.at(-1) as Applied;
  const receipt = receiptAt(container, dot);
  if (receipt?.print !== fingerprintOf(request)) return undefined;
  return { ...coordinatedOf(request, outcome.slice(0, -1)), receipt };
}

function crowded({ config }: SiteCore): Failure {
  return {
    code: "unavailable",
    message: `${config.name} did not get earlier updates of the key or user back from the log in time`,
    applied: "no",
  };
}

function unconfirmed({ config, site }: SiteCore): Failure {
  return {
    code: "unavailable",
    detail: "log-unconfirmed",
    message: `${config.name} did not get the update back from the log of ${nameOfNode(site.site)} in time`,
    applied: "unknown",
  };
}
