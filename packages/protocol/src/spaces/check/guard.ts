/**
 * Reads the roles that a request needs, and words its denial.
 *
 * @see SPEC.md A-4
 */
import { VersionVector } from "@vclock/clock";
import type { WriteRequest } from "../../messages/client-requests.js";
import type { Consistency, ErrorReply, ReadReply } from "../../messages/client-messages.js";
import type { Version } from "../../messages/value.js";
import { DELETED, type SpaceKey, STEPPED_DOWN } from "../keys.js";
import { isWeaker } from "../roles.js";
import { findStanding, standingKeys } from "../standing.js";
import { textIn } from "../text.js";
import type { Need } from "./changes.js";
import type { Applicant, SpaceRequest, SpaceSteps } from "./steps.js";

/** The most spaces that one request may depend on. */
const CHECKED_MAX = 1_000;

/** Some keys, as they were at one clock. */
export interface View {
  readonly clock: VersionVector;
  readonly versionsOf: (key: string) => readonly Version[];
}

export interface Demand {
  readonly key: SpaceKey;
  readonly role: Need;
  readonly isWrite?: boolean;
  /** Explains a denial of a weaker role, if a write rule makes the demand. */
  readonly message?: string;
}

export type Denial = Pick<ErrorReply, "message" | "detail">;

interface Admitting {
  /** The level of the first read. Default: `one`. */
  readonly level?: Consistency;
  /** Other keys to read. */
  readonly more?: readonly string[];
  /** Another reason to refuse, once the roles suffice. */
  readonly faultIn?: (view: View) => string | undefined;
}

export class Guard {
  readonly applicant: Applicant;
  readonly #request: SpaceRequest;

  constructor(request: SpaceRequest, applicant: Applicant) {
    this.#request = request;
    this.applicant = applicant;
  }

  /** What it takes to read all keys of the request. */
  toRead(): Demand[] {
    return [...this.applicant.keys.values()].map((key) => ({ key, role: "reader" }));
  }

  /**
   * The level at which a write reads the roles. At `quorum`, the server then has every confirmed
   * removal, so the write depends on it (P-16).
   *
   * The writer chooses the level. So what no admin can undo is always checked at `quorum`.
   */
  levelBefore({ consistency }: WriteRequest, demands: readonly Demand[]): Consistency {
    if (this.applicant.isAlone === true) return "one";
    const isFinal = demands.some(({ key, role }) => role === "owner" || key.path === STEPPED_DOWN);
    return consistency === "one" && !isFinal ? "one" : "quorum";
  }

  /** Reads the user's roles, and denies the request unless they suffice. */
  *admit(
    demands: readonly Demand[],
    session: VersionVector | undefined,
    { level = "one", more = [], faultIn }: Admitting = {},
  ): SpaceSteps<View | ErrorReply> {
    if (demands.length > CHECKED_MAX && spacesIn(demands) > CHECKED_MAX)
      return this.error({ message: `a request can name at most ${CHECKED_MAX} spaces` });
    const keys = [...demands.flatMap((demand) => this.#keysFor(demand)), ...more];
    const asked = "consistency" in this.#request ? this.#request.consistency : "one";
    let refusal: ErrorReply | undefined;
    // Before it denies a request, a server that lags catches up as far as the request's level asks.
    for (const consistency of level === asked ? [level] : [level, asked]) {
      const view = yield* this.look(keys, session, consistency);
      if ("type" in view) return view;
      refusal = this.#refusal(demands, view, faultIn);
      if (refusal === undefined) return view;
    }
    return refusal as ErrorReply;
  }

  *look(
    keys: readonly string[],
    session: VersionVector | undefined,
    consistency: Consistency,
  ): SpaceSteps<View | ErrorReply> {
    const [key, ...others] = new Set(keys);
    if (key === undefined) return { clock: VersionVector.empty, versionsOf: () => [] };
    const request = this.#request;
    const { id } = request;
    // A device adds its wait for a change to the timeout. It must learn sooner of a missing worker.
    const waitMs = request.type === "changes" && request.device !== undefined ? request.waitMs : 0;
    const timeoutMs = waitMs < request.timeoutMs ? request.timeoutMs - waitMs : request.timeoutMs;
    const terms = { id, consistency, session, timeoutMs, unmerged: true };
    const reply = (yield { type: "read", key, others, ...terms }) as ReadReply | ErrorReply;
    if (reply.type === "errorReply") return reply;
    const found = new Map((reply.others ?? []).map((each) => [each.key, each.versions]));
    found.set(key, reply.versions);
    return { clock: reply.clock, versionsOf: (each) => found.get(each) ?? [] };
  }

  deny(denial: Denial): ErrorReply {
    return { ...this.error(denial), reason: "not-allowed" };
  }

  error(why: Denial): ErrorReply {
    const { id } = this.#request;
    const who = { server: this.applicant.server, answered: [], unreachable: [] };
    const refusal = { code: "bad-request", applied: "no", dot: undefined } as const;
    return { type: "errorReply", id, ...refusal, ...who, ...why };
  }

  /** A step-down changes only the creator's role, and who has the owner's rights. */
  #keysFor({ key, role }: Demand): string[] {
    const { user } = this.applicant;
    const keys = standingKeys(key, user);
    if (user === key.owner || role === "owner") return keys;
    return keys.filter((each) => each !== key.space + STEPPED_DOWN);
  }

  #refusal(
    demands: readonly Demand[],
    view: View,
    faultIn: Admitting["faultIn"],
  ): ErrorReply | undefined {
    for (const demand of demands) {
      const denial = denialOf(this.applicant.user, demand, view);
      if (denial !== undefined) return this.deny(denial);
    }
    const message = faultIn?.(view);
    return message === undefined ? undefined : this.error({ message });
  }
}

function spacesIn(demands: readonly Demand[]): number {
  return new Set(demands.map(({ key }) => key.space)).size;
}

/** A non-member gets the same answer, whether or not the space exists. */
function denialOf(user: string, demand: Demand, view: View): Denial | undefined {
  const { key, role: needed } = demand;
  const { space } = key;
  const { role, isOwner, isDeleted } = findStanding(key, user, view.versionsOf);
  if (role === undefined)
    return { message: `${user} is not a member of ${space}`, detail: "not-a-member" };
  const hasDeleted = (): boolean =>
    view.versionsOf(space + DELETED).some(({ value }) => textIn(value) === user);
  const isEnough = needed === "owner" ? isOwner || hasDeleted() : !isWeaker(role, needed);
  // Not even its owner, or a member who retries leaving, may put a key into a deleted space.
  const addsKey = demand.isWrite === true && needed !== "owner";
  if (isDeleted && (!isEnough || addsKey)) return deletion(space);
  if (isEnough) return undefined;
  if (role === "none")
    return { message: `${user} was removed from ${space}, or has left it`, detail: "removed" };
  const what = needed === "owner" ? "the owner's rights" : needed;
  const message = `${user} has the role ${role} in ${space}, and this needs ${what}`;
  return { message: demand.message ?? message, detail: "weak-role" };
}

export function removal(user: string, space: string): Denial {
  return { message: `${user} was removed from ${space}`, detail: "removed" };
}

export function deletion(space: string): Denial {
  return { message: `${space} was deleted`, detail: "removed" };
}

export function joined(
  ...clocks: readonly (VersionVector | undefined)[]
): VersionVector | undefined {
  return clocks.reduce((all, clock) => (all && clock ? all.merge(clock) : (all ?? clock)));
}
