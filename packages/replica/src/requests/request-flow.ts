/**
 * The path of a client's request from its arrival to its reply, as far as it is the same in a
 * cluster and in a site.
 */
import type { VersionVector } from "@vclock/clock";
import type {
  ClientReply,
  ClientRequest,
  ReadReply,
  ReadRequest,
  ServerStatus,
} from "@vclock/protocol";
import { StoreError } from "../errors.js";
import type { Core } from "../state/core.js";
import type { FullDisk } from "../state/full-disk.js";
import { Changes } from "./changes/changes.js";
import type { Expiries } from "./expiries.js";
import { listKeys } from "./replies/listing.js";
import { ReplyTooLargeError } from "./replies/read-reply.js";
import type { RequestTable } from "./request-table.js";
import type { CausalRequest, DataRequest, Origin, WaitingRequest } from "./waiting-request.js";

/** Deadlines are kept to this many milliseconds. */
const DEADLINE_GRAIN_MS = 5;

export abstract class RequestFlow {
  protected readonly core: Core;
  readonly table: RequestTable;
  /**
   * Requests that walk the store for their reply, and so wait for a moment when no batch is in
   * flight.
   */
  readonly #walks: { readonly waiting: WaitingRequest; readonly reply: () => ClientReply }[] = [];
  readonly #changes: Changes;
  readonly #status: () => ServerStatus;

  constructor(core: Core, table: RequestTable, status: () => ServerStatus) {
    this.core = core;
    this.table = table;
    this.#changes = new Changes(core, table);
    this.#status = status;
  }

  /** Whether clients follow the changes here. */
  readonly hasFollowers = (): boolean => this.#changes.hasFollowers;

  /** When requests, expiring values or a full disk need the next step. */
  wakeAtMs(expiries: Expiries, fullDisk: FullDisk): number {
    const { nowMs, phase, state } = this.core;
    const never = Number.POSITIVE_INFINITY;
    const isIdle = !state.batchIsOut;
    const wantsStore =
      phase === "serving" && (this.#walks.length > 0 || this.#changes.waitsForIdleStore);
    return Math.min(
      isIdle && !fullDisk.isResting ? expiries.wakeAtMs() : never,
      isIdle && wantsStore ? nowMs : never,
      Math.max(this.table.earliestDeadlineMs, nowMs + DEADLINE_GRAIN_MS),
      fullDisk.wakeAtMs(),
    );
  }

  accept(origin: Origin, request: ClientRequest): void {
    const waiting = this.table.admit(origin, request, this.#changes.count, this.#status);
    if (waiting === undefined) return;
    this.advance(waiting);
    // Most reads are answered at once.
    if (!waiting.done) this.table.add(waiting);
  }

  /**
   * Answers a read at level `one` between two steps, if it depends on nothing but what is on disk
   * here.
   *
   * @returns `undefined` for a read that has to go through a step
   */
  readNow(nowMs: number, request: ReadRequest): ReadReply | undefined {
    const { phase, state, outbox } = this.core;
    if (outbox.end !== undefined) return undefined;
    this.core.nowMs = nowMs;
    const { consistency, page, session } = request;
    if (consistency !== "one" || page !== undefined || phase !== "serving") return undefined;
    if (this.table.isFullFor(request, this.#changes.count)) return undefined;
    if (session !== undefined && !state.durable.clock.dominates(session)) return undefined;
    try {
      return this.show(request, []);
    } catch (error) {
      // The step reports it.
      if (error instanceof StoreError || error instanceof ReplyTooLargeError) return undefined;
      throw error;
    }
  }

  /** Tries the parked requests again: what they wait for may have happened. */
  retry(): void {
    for (const waiting of this.table.takeParked()) this.advance(waiting);
  }

  /** Answers the requests that have timed out. */
  expire(): void {
    for (const waiting of this.table.expired()) {
      if (waiting.wait.type === "change") this.#changes.expired(waiting, waiting.wait.since);
      else this.table.failTimedOut(waiting);
    }
  }

  /** Answers requests that walk the store. Called while no batch is in flight. */
  onStoreIdle(): void {
    if (this.core.phase !== "serving") return;
    this.#changes.onStoreIdle();
    const first = this.#walks.shift();
    if (first?.waiting.done === false) this.answer(first.waiting, first.reply);
  }

  protected answer(waiting: WaitingRequest, reply: () => ClientReply): void {
    this.table.guard(waiting, () => this.table.finish(waiting, reply()));
  }

  /** Answers when no batch is in flight: the store then shows the durable cut. */
  protected answerWhenIdle(waiting: WaitingRequest, reply: () => ClientReply): void {
    waiting.wait = { type: "idleStore" };
    this.#walks.push({ waiting, reply });
  }

  /** Takes the request as far as it gets now. */
  protected advance(waiting: WaitingRequest): void {
    const { request } = waiting;
    const { phase, state } = this.core;
    if (phase !== "serving") {
      this.postpone(waiting);
      return;
    }
    switch (request.type) {
      case "keys":
        this.answerWhenIdle(waiting, () => listKeys(this.core, request));
        break;
      case "changes":
        // The client's earlier replies are complete up to a cut. Only a server that has this cut
        // can send the rest.
        if (this.covers(waiting, request, state.durable.clock)) this.#changes.add(waiting);
        break;
      case "read":
      case "update":
      case "delete":
        this.table.guard(waiting, () => this.serve(waiting, request));
        break;
      case "status":
      case "trace":
        // Answered on arrival.
        break;
    }
  }

  /** This server does not serve yet. */
  protected abstract postpone(waiting: WaitingRequest): void;

  protected abstract serve(waiting: WaitingRequest, request: DataRequest): void;

  /**
   * Whether a clock covers what the request depends on. If not, it waits, or fails if that never
   * comes.
   */
  protected abstract covers(
    waiting: WaitingRequest,
    request: CausalRequest,
    clock: VersionVector,
  ): boolean;

  /** The reply to a read, from what is on disk. @param answered the other members that took part */
  protected abstract show(request: ReadRequest, answered: readonly string[]): ReadReply;
}
