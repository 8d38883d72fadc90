/**
 * Replicates operations: sends those of this server's clients to the others, and applies those of
 * the others in causal order.
 *
 * @see SPEC.md
 */
import type { Dot, NodeId, VersionVector } from "@vclock/clock";
import type { Operation, Operations as OperationsMessage } from "@vclock/protocol";
import { assert } from "../../assert.js";
import type { ReplicaEvent } from "../../io.js";
import type { Member } from "../../members/member.js";
import type { Members } from "../../members/members.js";
import type { RetiredIds } from "../members/retired-ids.js";
import { applyOperation, type CausalOperation, isNext } from "../../state/apply-operation.js";
import { reportConflict } from "../../state/conflicts.js";
import type { Core } from "../../state/core.js";
import type { PendingBatch } from "../../state/pending-batch.js";
import { OperationQueue, weight } from "./operation-queue.js";

/**
 * While this server does not serve, this many times more operations may wait. If one of them finds
 * no room, another transfer has to follow.
 */
const QUEUE_FACTOR = 4;

export class Operations {
  readonly #core: Core;
  readonly #members: Members;
  readonly #retiredIds: RetiredIds;
  readonly #queue: OperationQueue;

  constructor(core: Core, members: Members, retiredIds: RetiredIds) {
    this.#core = core;
    this.#members = members;
    this.#retiredIds = retiredIds;
    this.#queue = new OperationQueue(core.tuning);
  }

  /** Operations that wait for others that they depend on. */
  get held(): number {
    return this.#queue.size;
  }

  /**
   * Sends an operation of the open batch to the other servers, with all others of that batch, once
   * it is durable.
   */
  replicate(operation: Operation): void {
    const { batch } = this.#core.state;
    batch.operations.push(operation);
    batch.onDurable(this.#send);
  }

  /**
   * Takes operations from the server that coordinated them. While this server does not serve, they
   * wait: they continue from the cut at which its transfer ends.
   */
  receive(member: Member, message: OperationsMessage): void {
    let deps: VersionVector | undefined;
    let before: Dot | undefined;
    for (const operation of message.operations) {
      deps =
        operation.deps ??
        (before === undefined ? undefined : deps?.with(before.node, before.counter));
      before = operation.dot;
      if (deps === undefined || operation.dot.node !== member.node) {
        this.#core.outbox.note("warn", "operation refused: not its sender's", {
          peer: member.name,
        });
        return;
      }
      const { key, dot, value, supersedes } = operation;
      this.#take(member, { key, dot, value, supersedes, deps, run: message.run });
    }
    this.#applyReady();
  }

  /**
   * The clock advanced by a pull, or this server serves again: operations that waited may be ready,
   * or already covered.
   */
  clockAdvanced(): void {
    this.dropCovered(this.#core.state.open.clock);
    this.#applyReady();
  }

  /** Drops what a transfer brings, and so makes room for what follows it. */
  dropCovered(clock: VersionVector): void {
    this.#queue.dropCovered(clock);
  }

  /**
   * Drops what a node sent on an earlier connection: its storage may have gone back since, and it
   * can be pulled from.
   */
  dropNode(node: NodeId): void {
    this.#queue.dropNode(node);
  }

  /** Drops what retired ids sent: only pulls bring what others have of them. */
  dropRetired(): void {
    for (const node of this.#queue.nodes())
      if (this.#retiredIds.has(node)) this.#queue.dropNode(node);
  }

  /** A batch was refused: drops all that waits. A pull brings it. */
  rolledBack(): void {
    this.#queue.clear();
  }

  readonly #send = ({ operations, joined }: PendingBatch): void => {
    const { state, outbox } = this.#core;
    const newest = (operations.at(-1) as Operation).dot;
    assert(
      state.durable.clock.covers(newest),
      () => `${newest.node}:${newest.counter} would be sent before it is on disk (SPEC.md I-1)`,
    );
    const messages = this.#messages(operations, joined);
    for (const member of this.#members.others) {
      if (!member.isReady) continue;
      for (const message of messages) outbox.send(member.name, message);
    }
  };

  #take(member: Member, operation: CausalOperation): void {
    const { state, outbox, nowMs, tuning, phase } = this.#core;
    const { dot, deps } = operation;
    const isServing = phase === "serving";
    if (state.open.clock.covers(dot)) {
      if (state.durable.clock.covers(dot)) member.acknowledge();
      // The operation is in a batch that is not durable yet: acknowledge it when that is.
      else for (const batch of state.pending) batch.onDurable(member.acknowledge);
    } else if (isServing && isNext(operation, state.open.clock)) {
      this.#apply(operation, member);
    } else if (this.#queue.hold(operation, isServing ? 1 : QUEUE_FACTOR)) {
      outbox.event(heldBack(operation, state.open.clock));
    } else {
      // The sender has all that is missing: pull it now. A part of the message must not wait here,
      // or it could be applied alone.
      this.#queue.dropNode(dot.node);
      member.lead = { clock: deps, sinceMs: nowMs - tuning.graceMs };
    }
  }

  #applyReady(): void {
    if (this.#core.phase !== "serving") return;
    for (;;) {
      const operation = this.#queue.takeReady(this.#core.state.open.clock);
      if (operation === undefined) return;
      const { node } = operation.dot;
      if (this.#retiredIds.has(node)) continue;
      this.#apply(
        operation,
        this.#members.others.find((member) => member.node === node),
      );
    }
  }

  /** Applies an operation, and acknowledges it to its coordinator once it is durable. */
  #apply(operation: CausalOperation, coordinator: Member | undefined): void {
    const { state, outbox } = this.#core;
    const { key, dot } = operation;
    const before = state.container(key);
    const container = applyOperation(state, operation, before);
    outbox.event({ type: "applied", key, dot });
    reportConflict(this.#core, key, before, container);
    if (coordinator !== undefined) state.batch.onDurable(coordinator.acknowledge);
  }

  /**
   * Splits operations into messages. Dependencies that follow from the operation before are left
   * out.
   *
   * @param joined the operations that must be in the same message as their predecessor
   */
  #messages(operations: readonly Operation[], joined: ReadonlySet<Operation>): OperationsMessage[] {
    const { operationsPerMessageMax, operationBytesPerMessageMax } = this.#core.tuning;
    const { run } = this.#core.config;
    const messages: OperationsMessage[] = [];
    let part: Operation[] = [];
    let bytes = 0;
    let before: Operation | undefined;
    for (const operation of operations) {
      const size = weight(operation);
      const isFull =
        part.length >= operationsPerMessageMax || bytes + size > operationBytesPerMessageMax;
      if (part.length > 0 && isFull && !joined.has(operation)) {
        messages.push({ type: "operations", run, operations: part });
        part = [];
        bytes = 0;
      }
      const isImplied = part.length > 0 && follows(operation, before);
      part.push(isImplied ? withoutDeps(operation) : operation);
      bytes += size;
      before = operation;
    }
    if (part.length > 0) messages.push({ type: "operations", run, operations: part });
    return messages;
  }
}

/** Lists the fields, because an object spread is several times slower. */
function withoutDeps({ key, dot, value, supersedes }: Operation): Operation {
  return { key, dot, value, supersedes, deps: undefined };
}

/** Whether the operation depends on exactly what the one before it did, and on that one. */
function follows({ deps }: Operation, before: Operation | undefined): boolean {
  if (before?.deps === undefined || deps === undefined) return false;
  return deps.equals(before.deps.with(before.dot.node, before.dot.counter));
}

function heldBack({ key, dot, deps }: CausalOperation, clock: VersionVector): ReplicaEvent {
  const lacks = deps.filter((node, counter) => clock.get(node) < counter);
  // An operation also depends on those before it of its own coordinator, whether named or not.
  const before = dot.counter - 1;
  const hasBefore = clock.get(dot.node) >= before;
  return { type: "held", key, dot, lacks: hasBefore ? lacks : lacks.with(dot.node, before) };
}
