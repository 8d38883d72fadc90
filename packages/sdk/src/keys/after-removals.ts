/**
 * Orders a client's writes to a space after its own removals from that space, at any
 * server and even at level `one`. It adds their clock to the session of each such write.
 *
 * @see SPEC.md A-6
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import type { ClientReply, KeyChange, WriteReply } from "@vclock/protocol";
import {
  DELETED,
  isSpaceState,
  memberOf,
  roleIn,
  type SpaceKey,
  spaceKeyOf,
  type WriteRequest,
} from "@vclock/protocol/internal";
import { LostError } from "../api/errors.js";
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
    let clock = VersionVector.empty;
    for (const space of spaces) clock = clock.merge(removals.clockOf(space));
    try {
      const reply = await this.#route.call(withSession(plan, clock), budget);
      // What only one server has can hold up later writes, so there it must be a real removal.
      const made = changes.filter(plan.consistency === "one" ? removes : mayLower);
      const written = made.length > 0 ? writtenBy(reply) : VersionVector.empty;
      for (const { space } of made) removals.add(space, written);
      return reply;
    } catch (error) {
      if (error instanceof LostError) await this.#reportLoss(spaces, budget);
      throw error;
    }
  }

  /**
   * A context or a session can be lost too, so this asks about the removals alone.
   * @throws {LostError} if the servers have lost one
   */
  async #reportLoss(spaces: Iterable<string>, budget: Budget): Promise<void> {
    for (const space of spaces) {
      const clock = this.#removals.clockOf(space);
      const read = readPlan(space + DELETED, "one", clock);
      const cause = await this.#route.call(read, budget).catch((error: unknown) => error);
      if (!(cause instanceof LostError)) continue;
      this.#removals.lost(space, clock);
      const hint = "Check its members, and repeat the removals. Then write again.";
      const message = `The servers may have lost this client's removals from ${space}`;
      throw new LostError(message, { server: cause.server, hint, cause });
    }
  }
}

/** The clock of the reply may also cover updates that only its server has. */
function writtenBy(reply: WriteReply): VersionVector {
  const dots = [reply, ...(reply.others ?? [])].flatMap(({ dot }) => dot ?? []);
  return CausalContext.of(VersionVector.empty, dots).ceiling();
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

function removes(change: Change): boolean {
  return mayLower(change) && ((change.value && roleIn(change.value)) ?? "none") === "none";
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
