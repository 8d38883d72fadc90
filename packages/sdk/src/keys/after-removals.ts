/**
 * Orders a client's writes to a space after its own removals from that space, at any server and at
 * any level. It adds their clock to the session of each such write.
 *
 * @see SPEC.md A-6
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import type { ClientReply, Consistency, KeyChange, WriteReply } from "@vclock/protocol";
import {
  DELETED,
  isSpaceState,
  memberOf,
  roleIn,
  type SpaceKey,
  spaceKeyOf,
  type WriteRequest,
} from "@vclock/protocol/internal";
import { LostError, NotAllowedError, VclockError } from "../api/errors.js";
import type { Plan } from "../connection/pending.js";
import type { Route } from "../routing/route.js";
import type { Budget } from "../time/deadline.js";
import { readPlan } from "./plans.js";
import type { Removals } from "./removals.js";

type Change = Pick<KeyChange, "key" | "value"> & Pick<SpaceKey, "space" | "owner" | "path">;

const NO_CHANGES: readonly Change[] = [];

export class AfterRemovals implements Route {
  readonly #route: Route;
  readonly #removals: Removals;

  constructor(route: Route, removals: Removals) {
    this.#route = route;
    this.#removals = removals;
  }

  call<R extends ClientReply>(plan: Plan<R>, budget: Budget): Promise<R> {
    const changes = plan.writes ? changesInSpaces(plan) : NO_CHANGES;
    if (changes.length === 0) return this.#route.call(plan, budget);
    return this.#write(plan as Plan<WriteReply>, changes, budget) as Promise<R>;
  }

  async #write(
    plan: Plan<WriteReply>,
    changes: readonly Change[],
    budget: Budget,
  ): Promise<WriteReply> {
    const removals = this.#removals;
    const spaces = new Set(changes.filter(mustWait).map(({ space }) => space));
    const lowering = changes.filter(mayLower);
    try {
      let clock = VersionVector.empty;
      for (const space of spaces) {
        if (removals.doubtOf(space) !== undefined) await this.#settle(space, budget);
        clock = clock.merge(removals.clockOf(space));
      }
      const reply = await this.#route.call(withSession(plan, clock), budget);
      for (const { space, key } of lowering) removals.applied(space, key, reply.clock);
      return reply;
    } catch (error) {
      if (error instanceof VclockError && error.applied === "unknown") {
        const named = CausalContext.of(VersionVector.empty, error.dot ? [error.dot] : []).ceiling();
        for (const { space, key } of lowering) removals.mayBeApplied(space, key, named);
      }
      if (error instanceof LostError) await this.#reportLoss(spaces, budget);
      throw error;
    }
  }

  /** A majority has the removal if it was confirmed, and only its reply was lost. */
  async #settle(space: string, budget: Budget): Promise<void> {
    const doubt = this.#removals.doubtOf(space);
    if (doubt === undefined) return;
    try {
      this.#removals.settled(space, doubt, await this.#read(space, "quorum", doubt.clock, budget));
    } catch (error) {
      // A user who has left may still join again.
      if (!(error instanceof NotAllowedError)) throw error;
    }
  }

  /**
   * A context or a session can be lost too, so this asks about the removals alone.
   * @throws {LostError} if the servers have lost one
   */
  async #reportLoss(spaces: Iterable<string>, budget: Budget): Promise<void> {
    for (const space of spaces) {
      const doubted = this.#removals.doubtOf(space)?.clock ?? VersionVector.empty;
      const clock = this.#removals.clockOf(space).merge(doubted);
      const cause = await this.#read(space, "one", clock, budget).catch((error: unknown) => error);
      if (!(cause instanceof LostError)) continue;
      this.#removals.lost(space, clock);
      const hint = "Check its members, and repeat the removals. Then write again.";
      const message = `The servers may have lost this client's removals from ${space}`;
      throw new LostError(message, { server: cause.server, hint, cause });
    }
  }

  /** Reads a short key. @returns the clock of the reply */
  async #read(
    space: string,
    level: Consistency,
    session: VersionVector,
    budget: Budget,
  ): Promise<VersionVector> {
    return (await this.#route.call(readPlan(space + DELETED, level, session), budget)).clock;
  }
}

/** Most keys have no brace, and cost neither a match nor an allocation. */
function changesInSpaces({ key = "", value, others }: Plan): readonly Change[] {
  if (others === undefined && !key.includes("}")) return NO_CHANGES;
  return [{ key, value }, ...(others ?? [])].flatMap((change) => {
    const found = spaceKeyOf(change.key);
    if (found === undefined) return [];
    const { space, owner, path } = found;
    return { key: change.key, value: change.value, space, owner, path };
  });
}

/** The client does not know the earlier role, so any but the strongest may be a demotion. */
function mayLower({ key, value }: Change): boolean {
  if (isSpaceState(key)) return value !== undefined;
  return memberOf(key) !== undefined && (value === undefined || roleIn(value) !== "admin");
}

/** A removal or a lock reveals nothing. But the creator can go only after the step-down. */
function mustWait({ key, value, owner, path }: Change): boolean {
  if (value === undefined) return true;
  const isRemoval = (memberOf(key) ?? owner) !== owner && roleIn(value) === "none";
  return !isRemoval && path !== DELETED;
}

function withSession(plan: Plan<WriteReply>, clock: VersionVector): Plan<WriteReply> {
  if (clock.equals(VersionVector.empty)) return plan;
  return {
    ...plan,
    request: (id, timeoutMs, to) => {
      const request = plan.request(id, timeoutMs, to) as WriteRequest;
      return { ...request, session: request.session?.merge(clock) ?? clock };
    },
  };
}
