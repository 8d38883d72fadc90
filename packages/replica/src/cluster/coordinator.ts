/**
 * Turns a client's update or delete into an operation: gives it a dot, and finds out what it
 * supersedes.
 *
 * @see SPEC.md R-1
 */
import { CausalContext, type Dot, type VersionVector } from "@vclock/clock";
import type { Value } from "@vclock/protocol";
import { assert } from "../assert.js";
import { nameOfNode } from "../config.js";
import { applyOperation, type CausalOperation } from "../state/apply-operation.js";
import { reportConflict } from "../state/conflicts.js";
import { type Container, dotsSeen } from "../state/container.js";
import type { Core } from "../state/core.js";
import type { Members } from "../members/members.js";
import type { Operations } from "./transfer/operations.js";
import { stampedLike } from "../values/stamp.js";
import { partValue } from "../values/stored-value.js";
import type { Change } from "../requests/changes-of.js";
import { roomFor } from "../requests/limits.js";
import type { Coordinated, Excess } from "../requests/outcome.js";
import { type NewReceipt, receiptAt } from "../requests/receipts.js";
import { type Author, withStamp } from "../requests/stamping.js";
import { contextOf, type Increment, nextPart, type Owner } from "../requests/stored.js";

export class Coordinator {
  readonly #core: Core;
  readonly #members: Members;
  readonly #operations: Operations;
  readonly #visible: (clock: VersionVector) => VersionVector;

  /**
   * @param visible removes the finalised ids that a clock may leave out (see `finalised-ids.ts`)
   */
  constructor(
    core: Core,
    members: Members,
    operations: Operations,
    visible: (clock: VersionVector) => VersionVector,
  ) {
    this.#core = core;
    this.#members = members;
    this.#operations = operations;
    this.#visible = visible;
  }

  /**
   * Applies an update, or a delete without a value, and sends it to the other servers once it is
   * durable.
   *
   * @param given what the writer has seen, which this server's clock covers; this server's clock if
   *   it is left out
   * @param author of a client's update, for its stamp
   * @param before the key's container now
   */
  coordinate(
    key: string,
    value: Value | undefined,
    given: CausalContext | undefined,
    author?: Author,
    before: Container = this.#core.state.container(key),
  ): Coordinated | Excess {
    const deps = this.#visible(this.#core.state.open.clock);
    const context = given ?? CausalContext.of(deps);
    const supersedes = dotsSeen(before, context);
    if (value === undefined && supersedes.length === 0) {
      return { dot: undefined, context, container: before };
    }
    const room = value && roomFor(this.#core, key, before, supersedes, value);
    if (room !== undefined && "code" in room) return room;
    const stored =
      value && author ? withStamp(this.#core, value, before, supersedes, author) : value;
    const done = this.#issue({ key, value: stored, supersedes, deps }, context, before);
    // The fold is a separate operation, because the writer's context must not cover siblings that
    // the writer has not seen.
    if (room !== undefined)
      this.coordinate(key, room.value, room.context, undefined, done.container);
    return done;
  }

  /** Issues a delete that supersedes nothing, so that followers get the key again. */
  notice(key: string): void {
    const { state } = this.#core;
    const deps = this.#visible(state.open.clock);
    const nothing = { key, value: undefined, supersedes: [], deps };
    this.#issue(nothing, CausalContext.empty, state.container(key));
  }

  #issue(
    { key, value, supersedes, deps }: Omit<CausalOperation, "dot" | "run">,
    context: CausalContext,
    before: Container,
  ): Coordinated {
    const { state, config, outbox } = this.#core;
    const { node } = state.identity;
    const dot: Dot = { node, counter: state.open.clock.get(node) + 1 };
    assert(
      !context.covers(dot) && state.identity.ownRuns.at(-1)?.run === config.run,
      () => `${node}:${dot.counter} was issued before (SPEC.md I-2)`,
    );
    const operation = { key, dot, value, supersedes, deps, run: config.run };
    const container = applyOperation(state, operation, before);
    this.#operations.replicate(operation);
    const seen = context.add(dot);
    outbox.event({ type: "coordinated", key, dot, value, supersedes, deps, context: seen });
    reportConflict(this.#core, key, before, container);
    return { dot, context: seen, container };
  }

  /**
   * Applies several changes of different keys, or none. They become durable, and reach each server,
   * together.
   */
  coordinateAll(
    changes: readonly Change[],
    authorAt: (at: number) => Author,
  ): Coordinated | Excess {
    const { state } = this.#core;
    // Read all containers before any change: a read may fail, and then nothing must have changed.
    const containers = new Map(changes.map(({ key }) => [key, state.container(key)]));
    for (const { key, value, context } of changes) {
      const before = containers.get(key) ?? [];
      const seen = context ?? CausalContext.of(this.#visible(state.open.clock));
      const supersedes = dotsSeen(before, seen);
      const room = value && roomFor(this.#core, key, before, supersedes, value);
      if (room !== undefined && "code" in room)
        return { ...room, message: `${key}: ${room.message}` };
    }
    const begin = state.batch.operations.length;
    const outcomes = changes.map(({ key, value, context }, at) => {
      const outcome = this.coordinate(key, value, context, authorAt(at), containers.get(key));
      assert("container" in outcome, () => `${key} passed the check of its group, and failed`);
      return { ...outcome, key };
    });
    this.#join(begin);
    const [first, ...others] = outcomes;
    assert(first !== undefined, () => "a group has no changes");
    const dot = outcomes.findLast((outcome) => outcome.dot !== undefined)?.dot;
    return { ...first, dot, group: { first: first.dot, others } };
  }

  /**
   * Applies a request and then its receipt, as one group.
   * @param apply makes the changes of the request, or none
   */
  withReceipt(next: NewReceipt, apply: () => Coordinated | Excess): Coordinated | Excess {
    const { state } = this.#core;
    const begin = state.batch.operations.length;
    const outcome = apply();
    if ("code" in outcome) return outcome;
    const { key, before, context } = next;
    const { group = { first: outcome.dot, others: [] } } = outcome;
    const counter = state.open.clock.get(state.identity.node) + 1;
    const dots = [group.first, ...group.others.map(({ dot }) => dot)];
    const value = next.value(dots.map((dot) => (dot === undefined ? 0 : counter - dot.counter)));
    const deps = this.#visible(state.open.clock);
    const supersedes = dotsSeen(before, context);
    const { dot, container } = this.#issue({ key, value, supersedes, deps }, context, before);
    this.#join(begin);
    return { ...outcome, dot, group, receipt: receiptAt(container, dot) };
  }

  /** Makes a group of the open batch's operations, from this position on. */
  #join(begin: number): void {
    const { batch } = this.#core.state;
    for (const operation of batch.operations.slice(begin + 1)) batch.joined.add(operation);
  }

  /** Adds to a counter. Without an author, the counter keeps its stamp. */
  add(key: string, increment: Increment, author?: Author): Coordinated | Excess {
    const before = this.#core.state.container(key);
    const next = nextPart(this.#core, before, increment, this.#owner(before));
    if ("code" in next) return next;
    const part = partValue(next.part, next.expiry);
    const value = author === undefined ? stampedLike(part, before) : part;
    const outcome = this.coordinate(key, value, next.context, author, before);
    if ("code" in outcome) return outcome;
    // The reply shows the sum, so its context covers all of it: an update with this context
    // replaces the counter.
    return { ...outcome, context: contextOf(outcome.container) };
  }

  /** The change that {@link add} would make. */
  additionTo(key: string, increment: Increment): Change | Excess {
    const before = this.#core.state.container(key);
    const next = nextPart(this.#core, before, increment, this.#owner(before));
    if ("code" in next) return next;
    return { key, value: partValue(next.part, next.expiry), context: next.context };
  }

  /** Describes this server as the owner of its part of a counter. */
  #owner(before: Container): Owner {
    const { state, config, tuning } = this.#core;
    const { node, closed } = state.identity;
    const { newAdditionsMax: newest, awayAdditionsMax: afterMark } = tuning;
    const seen = this.#members.seen();
    const mine = before.find(({ dot }) => dot.node === node)?.dot.counter ?? 0;
    const isSeen = [...seen.values()].every((last) => last >= mine);
    return {
      node,
      isMine: ({ version: { dot } }) => {
        if (dot.node === node) return true;
        return isSeen && nameOfNode(dot.node) === config.name && closed.covers(dot);
      },
      kept: { newest, afterMark, before: state.open.clock.get(node), seen },
    };
  }
}
