/**
 * Updates and deletes: coordinated here, and answered when enough servers have them on disk.
 *
 * @see SPEC.md R-1
 */
import type { VersionVector } from "@vclock/clock";
import { receiptPrefix, type WriteRequest } from "@vclock/protocol/internal";
import { assert } from "../assert.js";
import type { Confirmation } from "./members/confirmation.js";
import type { Members } from "../members/members.js";
import type { Core } from "../state/core.js";
import type { FullDisk } from "../state/full-disk.js";
import { Acknowledgements } from "./acknowledgements.js";
import {
  type Change,
  changesOf,
  DELETION,
  faultOf,
  isRetry,
  needsRoom,
} from "../requests/changes-of.js";
import type { Coordinator } from "./coordinator.js";
import { acknowledgedBy, storeFull, stuck } from "../requests/replies/failures.js";
import type { Coordinated, Excess } from "../requests/outcome.js";
import { costOf, excessOfQuota, quotaOf } from "../requests/quota.js";
import { decide, type NewReceipt, type Repeat, repeated } from "../requests/receipts.js";
import type { RequestTable } from "../requests/request-table.js";
import { authorOf } from "../requests/stamping.js";
import { storedUpdate } from "../requests/stored.js";
import type { WaitingRequest } from "../requests/waiting-request.js";
import { nothingDeleted, writeReply } from "../requests/replies/write-reply.js";

export interface WritesDeps {
  readonly core: Core;
  readonly table: RequestTable;
  readonly members: Members;
  readonly confirmation: Confirmation;
  readonly fullDisk: FullDisk;
  readonly coordinator: Coordinator;
  /** Removes the finalised ids that a clock may leave out (see `finalised-ids.ts`). */
  readonly visible: (clock: VersionVector) => VersionVector;
}

export class Writes {
  readonly #deps: WritesDeps;
  readonly #acknowledgements: Acknowledgements;

  constructor(deps: WritesDeps) {
    this.#deps = deps;
    const { core, members } = deps;
    this.#acknowledgements = new Acknowledgements(core, members, (waiting, coordinated) => {
      this.#confirm(waiting, coordinated, acknowledgedBy(coordinated.dot, members));
    });
  }

  write(waiting: WaitingRequest, request: WriteRequest): void {
    const { core, table, confirmation, fullDisk } = this.#deps;
    const { writer } = request;
    const decided =
      writer && decide(core, receiptPrefix(writer.id), request, writer, authorOf(waiting));
    if (decided !== undefined && "receipt" in decided) {
      this.#answerRepeat(waiting, request, decided);
      return;
    }
    if (needsRoom(request) && fullDisk.isFull) {
      table.fail(waiting, storeFull(core.config.name));
      return;
    }
    if (!confirmation.isDone) {
      table.park(waiting, { type: "confirmation", missing: () => confirmation.missing() });
      return;
    }
    const outcome = decided
      ? this.#coordinateOnce(waiting, request, decided)
      : this.#coordinate(waiting, request, undefined);
    if ("code" in outcome) {
      table.fail(waiting, { applied: "no", ...outcome });
    } else if (outcome.dot === undefined) {
      this.#answerNothingDeleted(waiting, request, outcome);
    } else {
      this.#acknowledgements.await(waiting, outcome);
      core.state.batch.onRefused(this.#refused);
    }
  }

  /** The durable clock, or what a peer has on disk, advanced. */
  progressed(): void {
    this.#acknowledgements.check();
  }

  #coordinate(
    waiting: WaitingRequest,
    request: WriteRequest,
    receipt: NewReceipt | undefined,
  ): Coordinated | Excess {
    const { core, coordinator } = this.#deps;
    const { key, context, others } = request;
    const { value, ttlMs, add } = request.type === "update" ? request : DELETION;
    const fault = faultOf(core, request) ?? this.#excessOfQuota(waiting, request, receipt);
    if (fault !== undefined) return fault;
    const author = authorOf(waiting);
    if (add !== undefined)
      return coordinator.add(key, { add, ttlMs, isRetry: isRetry(request) }, author);
    if (others !== undefined) {
      const changes = this.#changesOf(request);
      if ("code" in changes) return changes;
      return coordinator.coordinateAll(changes, (at) => authorOf(waiting, at));
    }
    const stored = value && storedUpdate(core, key, value, ttlMs);
    return coordinator.coordinate(key, stored, context, author);
  }

  #excessOfQuota(
    { origin }: WaitingRequest,
    request: WriteRequest,
    receipt: NewReceipt | undefined,
  ): Excess | undefined {
    const { core, coordinator } = this.#deps;
    const quota = quotaOf(origin);
    if (quota === undefined) return undefined;
    const { ttlMs, add } = request.type === "update" ? request : DELETION;
    const addition =
      add && coordinator.additionTo(request.key, { add, ttlMs, isRetry: isRetry(request) });
    if (addition !== undefined && "code" in addition) return addition;
    const changes = addition === undefined ? this.#changesOf(request) : [addition];
    if ("code" in changes) return changes;
    return excessOfQuota(core, quota, costOf(core, quota, changes, receipt));
  }

  #changesOf(request: WriteRequest): readonly Change[] | Excess {
    const { core, coordinator } = this.#deps;
    return changesOf(core, request, (key, increment) => coordinator.additionTo(key, increment));
  }

  #coordinateOnce(
    waiting: WaitingRequest,
    request: WriteRequest,
    next: NewReceipt | Excess,
  ): Coordinated | Excess {
    if ("code" in next) return next;
    return this.#deps.coordinator.withReceipt(next, () => this.#coordinate(waiting, request, next));
  }

  /**
   * Answers a repeated write once its receipts are on enough disks. Until then, each step decides
   * again, because the store may still refuse their batch.
   */
  #answerRepeat(waiting: WaitingRequest, request: WriteRequest, { receipt, isIn }: Repeat): void {
    const { core, table, members } = this.#deps;
    const holders = members.others.filter((member) => isIn(members.has(member)));
    const answered = holders.map(({ name }) => name);
    const needed = members.needed(request.consistency);
    if (isIn(core.state.durable.clock) && 1 + answered.length >= needed) {
      this.#confirm(waiting, repeated(core, request, receipt), answered);
      return;
    }
    const message = `the request was applied before, but too few servers have confirmed it for level ${request.consistency}`;
    const failure = { code: "unavailable", message, applied: "unknown", answered } as const;
    table.park(waiting, { type: "receipts", failure });
  }

  readonly #refused = (): void => {
    const { core, table } = this.#deps;
    for (const waiting of this.#acknowledgements.takeRefused())
      table.fail(waiting, storeFull(core.config.name));
  };

  #answerNothingDeleted(
    waiting: WaitingRequest,
    request: WriteRequest,
    outcome: Coordinated,
  ): void {
    const { core, table, visible, fullDisk, members } = this.#deps;
    if (request.consistency !== "one" && fullDisk.isStuck && members.isAnyAhead) {
      table.fail(waiting, stuck(core.config.name));
      return;
    }
    const durable = nothingDeleted(core, request, outcome, visible(core.state.durable.clock));
    if (durable === undefined) table.park(waiting, { type: "idleStore" });
    else this.#confirm(waiting, durable, []);
  }

  #confirm(waiting: WaitingRequest, coordinated: Coordinated, answered: readonly string[]): void {
    const { core, table, visible } = this.#deps;
    const { dot } = coordinated;
    const { clock } = core.state.durable;
    assert(
      dot === undefined || clock.covers(dot),
      () => `${dot?.node}:${dot?.counter} would be confirmed before it is on disk (SPEC.md I-9)`,
    );
    const request = waiting.request as WriteRequest;
    const who = table.participation(answered);
    table.finish(waiting, writeReply(core, request, coordinated, visible(clock), who));
  }
}
