/**
 * Clients' requests in a site: what each waits for, and what it does next.
 *
 * @see SPEC.md S-5
 */
import type { VersionVector } from "@vclock/clock";
import type { ReadReply, ReadRequest, ServerStatus } from "@vclock/protocol";
import { isWrite } from "@vclock/protocol/internal";
import { nameOfNode } from "../config.js";
import type { Failure } from "../requests/outcome.js";
import { readReply } from "../requests/replies/read-reply.js";
import { RequestFlow } from "../requests/request-flow.js";
import type { RequestTable } from "../requests/request-table.js";
import {
  type CausalRequest,
  type DataRequest,
  neededClock,
  type WaitingRequest,
} from "../requests/waiting-request.js";
import { hasChanged } from "./changed-since.js";
import type { SiteCore } from "./core.js";
import type { RequestAt } from "./io.js";
import type { Logs } from "./logs.js";
import type { Parts } from "./parts.js";
import { counterAfter } from "./sequence.js";
import type { SiteWrites } from "./writes/writes.js";

export interface SiteRequestsDeps {
  readonly core: SiteCore;
  readonly parts: Parts;
  readonly table: RequestTable;
  readonly writes: SiteWrites;
  readonly logs: Logs;
  readonly status: () => ServerStatus;
}

/** A request that goes on when everything up to an entry of the site's log is on disk. */
interface Behind {
  readonly waiting: WaitingRequest;
  readonly counter: number;
}

export class SiteRequests extends RequestFlow {
  readonly #deps: SiteRequestsDeps;
  /** The clock as of which a read may be answered. */
  readonly #at = new WeakMap<ReadRequest, VersionVector>();
  /** The requests for which the end of the site's log has been checked since they arrived. */
  readonly #fresh = new WeakSet<DataRequest>();
  #behind: Behind[] = [];

  constructor(deps: SiteRequestsDeps) {
    super(deps.core, deps.table, deps.status);
    this.#deps = deps;
  }

  /** Accepts a request, and the clock as of which it may be answered. */
  acceptAt({ client, request, at, user, storageBytes }: RequestAt): void {
    if (request.type === "read" && at !== undefined) this.#at.set(request, at);
    this.accept({ type: "client", client, user, storageBytes }, request);
  }

  override readNow(nowMs: number, request: ReadRequest): ReadReply | undefined {
    if (request.consistency !== "one" || this.#notServed(request) !== undefined) return undefined;
    return super.readNow(nowMs, request);
  }

  /** Answers what the durable clock covers now. */
  progressed(): void {
    const { core, logs, writes } = this.#deps;
    writes.progressed();
    if (this.#behind.length === 0) return;
    const { site } = core.site;
    const counter = core.state.durable.clock.get(site);
    const ready = this.#behind.filter((each) => each.counter <= counter);
    this.#behind = this.#behind.filter((each) => each.counter > counter && !each.waiting.done);
    for (const { waiting } of ready) if (!waiting.done) this.advance(waiting);
    if (this.#behind.length > 0) logs.positionChecks.want(site);
  }

  protected postpone(waiting: WaitingRequest): void {
    const { name } = this.#deps.core.site;
    const message = `${name} has just started and is catching up with the logs`;
    const failure: Failure = { code: "catching-up", message, applied: "no" };
    this.table.park(waiting, { type: "log", failure });
  }

  protected serve(waiting: WaitingRequest, request: DataRequest): void {
    const { core, table, writes } = this.#deps;
    const { open, durable } = core.state;
    const isFresh = request.consistency === "one" || this.#fresh.has(request);
    if (isWrite(request)) {
      if (!this.covers(waiting, request, open.clock)) return;
      if (!writes.write(waiting, request, isFresh)) this.#lookFirst(waiting, request);
      return;
    }
    const message = this.#notServed(request);
    if (message !== undefined) table.fail(waiting, { code: "bad-request", message, applied: "no" });
    else if (!this.covers(waiting, request, durable.clock)) return;
    else if (isFresh) this.#read(waiting, request);
    else this.#lookFirst(waiting, request);
  }

  protected covers(waiting: WaitingRequest, request: CausalRequest, clock: VersionVector): boolean {
    const { table, logs } = this.#deps;
    const needed = neededClock(request);
    if (needed === undefined || clock.dominates(needed)) return true;
    for (const [node, counter] of needed) {
      const log = logs.get(node);
      if (clock.get(node) >= counter || (log !== undefined && counter <= log.counterMax)) continue;
      table.fail(waiting, lostWith(node, log !== undefined));
      return false;
    }
    logs.want(needed);
    table.park(waiting, { type: "clock", needed });
    return false;
  }

  /** Goes on with the request when everything is here that the site's log has now. */
  #lookFirst(waiting: WaitingRequest, request: DataRequest): void {
    const { core, logs, table } = this.#deps;
    const { site, name } = core.site;
    const failure = (what: string): Failure => ({
      code: "unavailable",
      message: `${name} ${what} the log of ${nameOfNode(site)} in time`,
      applied: "no",
    });
    waiting.wait = { type: "log", failure: failure("could not reach") };
    logs.positionChecks.ask(site, (last) => {
      if (waiting.done) return;
      if (typeof last !== "number") return table.fail(waiting, last);
      waiting.wait = { type: "log", failure: failure("could not catch up with") };
      this.#fresh.add(request);
      this.#behind.push({ waiting, counter: counterAfter(last) });
    });
  }

  #read(waiting: WaitingRequest, request: ReadRequest): void {
    const at = this.#at.get(request);
    const reply = (): ReadReply => {
      const shown = this.show(request);
      const isSame = at !== undefined && !hasChanged(this.core, request, shown, at);
      return isSame ? { ...shown, clock: at } : shown;
    };
    if (request.page !== undefined || at !== undefined) this.answerWhenIdle(waiting, reply);
    else this.answer(waiting, reply);
  }

  protected show(request: ReadRequest): ReadReply {
    const { clock } = this.core.state.durable;
    return readReply(this.core, request, clock, this.table.participation([]));
  }

  #notServed({ key, others = [], page }: ReadRequest): string | undefined {
    if (page !== undefined) return undefined;
    const { parts } = this.#deps;
    const other = [key, ...others].find((name) => parts.served(name) === undefined);
    return other === undefined ? undefined : parts.notServed(other);
  }
}

function lostWith(node: string, isRetired: boolean): Failure {
  const why = isRetired ? "which was lost with its site" : "a log that this worker does not read";
  return {
    code: "lost",
    message: `the context or session names an update in ${node}, ${why}: read the key again for a new context`,
    applied: "no",
  };
}
