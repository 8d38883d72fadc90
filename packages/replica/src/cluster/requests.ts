/** Clients' requests in a cluster: what each waits for, and what it does next. */
import type { VersionVector } from "@vclock/clock";
import type { ClientReply, ReadReply, ReadRequest, ServerStatus } from "@vclock/protocol";
import { isWrite, withTimeLeft } from "@vclock/protocol/internal";
import { assert } from "../assert.js";
import type { RequestInput } from "../io.js";
import type { Confirmation } from "./members/confirmation.js";
import type { Members } from "../members/members.js";
import type { RetiredIds } from "./members/retired-ids.js";
import type { Core } from "../state/core.js";
import type { FullDisk } from "../state/full-disk.js";
import type { Operations } from "./transfer/operations.js";
import { Coordinator } from "./coordinator.js";
import { Expiries } from "../requests/expiries.js";
import { lost, stuck } from "../requests/replies/failures.js";
import { Forwards } from "./forwards.js";
import { MemberExpiries } from "./member-expiries.js";
import { Pacing } from "./pacing.js";
import { readReply } from "../requests/replies/read-reply.js";
import { RequestFlow } from "../requests/request-flow.js";
import { RequestTable } from "../requests/request-table.js";
import { Rounds } from "./rounds.js";
import {
  type CausalRequest,
  type DataRequest,
  neededClock,
  type WaitingRequest,
} from "../requests/waiting-request.js";
import { Writes } from "./writes.js";

export interface RequestsDeps {
  readonly core: Core;
  readonly members: Members;
  readonly retiredIds: RetiredIds;
  readonly confirmation: Confirmation;
  readonly fullDisk: FullDisk;
  readonly operations: Operations;
  /** Removes the finalised ids that a clock may leave out (see `finalised-ids.ts`). */
  readonly visible: (clock: VersionVector) => VersionVector;
  readonly status: () => ServerStatus;
}

export class Requests extends RequestFlow {
  readonly rounds: Rounds;
  readonly expiries: Expiries;
  readonly pacing: Pacing;
  readonly #deps: RequestsDeps;
  readonly #writes: Writes;
  readonly #forwards: Forwards;
  /** The repeated writes whose round is complete. */
  readonly #fresh = new WeakSet<WaitingRequest>();

  constructor(deps: RequestsDeps) {
    const { core, members, operations, visible, status } = deps;
    const table = new RequestTable(core, members);
    super(core, table, status);
    this.#deps = deps;
    this.pacing = new Pacing(core);
    this.#forwards = new Forwards(core, members);
    const coordinator = new Coordinator(core, members, operations, visible);
    this.#writes = new Writes({ ...deps, table, coordinator });
    const rules = new MemberExpiries(core, members, deps.confirmation, coordinator);
    this.expiries = new Expiries(core, rules, this.hasFollowers);
    this.rounds = new Rounds(core, members, (waiting, answered) => {
      if (!isWrite(waiting.request)) return this.#read(waiting, answered);
      this.#fresh.add(waiting);
      table.park(waiting, { type: "start" });
    });
  }

  override retry(): void {
    super.retry();
    for (const waiting of this.pacing.release()) this.advance(waiting);
  }

  /** A peer answered a request that was forwarded to it. */
  forwardAnswered(peer: string, forward: number, reply: ClientReply): void {
    const waiting = this.#forwards.answered(peer, forward);
    if (waiting !== undefined) this.table.finish(waiting, { ...reply, id: waiting.request.id });
  }

  /**
   * A peer's connection is gone. Whether it made the writes that were forwarded to it is unknown;
   * reads are tried again.
   */
  peerGone(peer: string): void {
    for (const waiting of this.#forwards.peerGone(peer)) {
      if (isWrite(waiting.request)) this.table.failTimedOut(waiting);
      else this.table.park(waiting, { type: "serving" });
    }
  }

  /**
   * Gives back the clients' requests about which nothing was done yet: another replica can take
   * them.
   */
  release(): RequestInput[] {
    const released: RequestInput[] = [];
    for (const waiting of this.table) {
      const { origin, wait } = waiting;
      if (origin.type !== "client" || wait.type === "acknowledgements" || wait.type === "forwarded")
        continue;
      // A request that stands may have had replies, and would start over.
      if (origin.mayStand === true && wait.type === "change") continue;
      const request = withTimeLeft(waiting.request, waiting.deadlineMs - this.#deps.core.nowMs);
      released.push({ ...origin, type: "request", request });
      this.table.drop(waiting);
    }
    return released;
  }

  /** The durable clock, or what a peer has on disk, advanced. */
  progressed(): void {
    this.rounds.checkAll();
    this.#writes.progressed();
  }

  /** Whether writes, or values that expire, wait for this server's id to be confirmed. */
  get wantsConfirmation(): boolean {
    return this.table.isAnyParkedFor("confirmation") || this.expiries.waits;
  }

  protected postpone(waiting: WaitingRequest): void {
    if (!this.#forwards.forward(waiting)) this.table.park(waiting, { type: "serving" });
  }

  protected serve(waiting: WaitingRequest, request: DataRequest): void {
    const { core, members } = this.#deps;
    if (isWrite(request) && waiting.wait.type === "start" && this.pacing.holds(waiting)) return;
    // A write goes into the open batch; a read shows the durable cut only.
    const clock = isWrite(request) ? core.state.open.clock : core.state.durable.clock;
    if (!this.covers(waiting, request, clock)) return;
    if (!isWrite(request)) {
      if (request.consistency === "one") this.#read(waiting, []);
      else this.#joinRound(waiting);
      return;
    }
    const needed = members.needed(request.consistency);
    if (1 + members.servingCount < needed) this.table.park(waiting, { type: "peers" });
    else if (request.writer?.isRepeat === true && needed > 1 && !this.#fresh.has(waiting))
      this.#joinRound(waiting);
    else this.#writes.write(waiting, request);
  }

  #joinRound(waiting: WaitingRequest): void {
    const { core, members, fullDisk } = this.#deps;
    if (fullDisk.isStuck && members.isAnyAhead) this.table.fail(waiting, stuck(core.config.name));
    else this.rounds.join(waiting);
  }

  protected covers(waiting: WaitingRequest, request: CausalRequest, clock: VersionVector): boolean {
    const needed = neededClock(request);
    if (needed === undefined) return true;
    const lostNode = this.#deps.retiredIds.lostIn(needed);
    if (lostNode !== undefined) {
      this.table.fail(waiting, lost(lostNode));
      return false;
    }
    if (clock.dominates(needed)) return true;
    if (waiting.wait.type !== "clock") this.#askForClocks();
    this.table.park(waiting, { type: "clock", needed });
    return false;
  }

  #read(waiting: WaitingRequest, answered: readonly string[]): void {
    const request = waiting.request as ReadRequest;
    const reply = (): ClientReply => this.show(request, answered);
    if (request.page !== undefined) this.answerWhenIdle(waiting, reply);
    else this.answer(waiting, reply);
  }

  protected show(request: ReadRequest, answered: readonly string[]): ReadReply {
    const { core, visible } = this.#deps;
    assert(core.phase === "serving", () => "a read was answered during an install (SPEC.md R-4)");
    const clock = visible(core.state.durable.clock);
    return readReply(core, request, clock, this.table.participation(answered));
  }

  #askForClocks(): void {
    const { core, members } = this.#deps;
    for (const { name, isReady } of members.others) {
      if (isReady) core.outbox.send(name, { type: "askClock", round: 0 });
    }
  }
}
