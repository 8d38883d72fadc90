/**
 * Carries out a request for keys in spaces. It is a pure state machine: it yields requests for a
 * replica, takes their replies, and returns the reply for the client.
 *
 * The user's roles are read before the request, and again at the clock of its reply.
 *
 * @see SPEC.md
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import { isWrite, type WriteRequest } from "../messages/client-requests.js";
import { StructureError } from "../base/errors.js";
import type {
  ChangesReply,
  ChangesRequest,
  ClientReply,
  Consistency,
  ErrorReply,
  KeyChange,
  KeysRequest,
  ReadReply,
  ReadRequest,
  UpdateRequest,
  WriteReply,
} from "../messages/client-messages.js";
import { packValue } from "../msgpack/pack-value.js";
import { unpackValue } from "../msgpack/unpack-value.js";
import { ValueTag } from "../messages/value.js";
import { changesOf, contextFor, faultOf, roleNeeded } from "./changes.js";
import {
  INVITATIONS,
  isWeaker,
  JOIN,
  memberOf,
  MEMBERS,
  type Role,
  type SpaceKey,
  weakestRole,
} from "./keys.js";

/** The most keys of members that one request may depend on. */
const CHECKED_MAX = 1_000;
const SECRET_BYTES_MAX = 256;

export type SpaceRequest = ReadRequest | KeysRequest | ChangesRequest | WriteRequest;

export interface Applicant {
  readonly user: string;
  /** The name of the server that answers. */
  readonly server: string;
  /** The keys and prefixes of the request that only a role in their space can allow. */
  readonly keys: ReadonlyMap<string, SpaceKey>;
  /** SHA-256, in hexadecimal. */
  readonly hash: (secret: string) => string;
}

export type SpaceStep = Exclude<SpaceRequest, KeysRequest>;

/** The changes of several workers can be newer than `clock`, but not than `newest`. */
export interface GatheredReply extends ChangesReply {
  readonly newest?: VersionVector;
}

export type SpaceSteps<Result = ClientReply> = Generator<SpaceStep, Result, ClientReply>;

/** The weakest role in each key that was read. */
interface Roles {
  readonly clock: VersionVector;
  readonly of: ReadonlyMap<string, Role | undefined>;
}

interface Demand {
  readonly key: SpaceKey;
  readonly role: Role;
}

type Denial = Pick<ErrorReply, "message" | "detail">;

export function checkSpaces(request: SpaceRequest, applicant: Applicant): SpaceSteps {
  return new Check(request, applicant).run();
}

class Check {
  readonly #request: SpaceRequest;
  readonly #applicant: Applicant;

  constructor(request: SpaceRequest, applicant: Applicant) {
    this.#request = request;
    this.#applicant = applicant;
  }

  run(): SpaceSteps {
    const request = this.#request;
    if (request.type === "keys") return this.#list(request);
    if (!isWrite(request)) return this.#read(request);
    const key = this.#applicant.keys.get(request.key);
    const secret =
      key?.path === JOIN && key.owner !== this.#applicant.user ? secretIn(request) : undefined;
    return key && secret ? this.#join(request as UpdateRequest, key, secret) : this.#write(request);
  }

  *#read(request: ReadRequest | ChangesRequest): SpaceSteps {
    const since = request.type === "changes" ? request.since : undefined;
    const before = yield* this.#admit(this.#toRead(), joined(request.session, since));
    if ("type" in before) return before;
    const reply = (yield request) as ReadReply | GatheredReply | ErrorReply;
    if (reply.type === "errorReply") return reply;
    const clock = ("newest" in reply && reply.newest) || reply.clock;
    if (before.clock.dominates(clock)) return reply;
    const after = yield* this.#admit(this.#toRead(), before.clock.merge(clock));
    return "type" in after ? after : reply;
  }

  /**
   * A `keys` reply has no clock at which to check the role, so this reads a page of values instead.
   */
  *#list({ id, prefix, after, limit, conflictsOnly, timeoutMs }: KeysRequest): SpaceSteps {
    const terms = { id, consistency: "one", session: undefined, timeoutMs } as const;
    const reply = yield* this.#read({
      type: "read",
      key: prefix,
      page: { after, limit },
      ...terms,
    });
    if (reply.type !== "readReply") return reply;
    const keys = (reply.others ?? [])
      .map(({ key, versions }) => ({ key, siblings: versions.length }))
      .filter(({ siblings }) => siblings > (conflictsOnly ? 1 : 0));
    return { type: "keysReply", id, keys, after: reply.after, server: reply.server };
  }

  *#write(asked: WriteRequest): SpaceSteps {
    const { user, keys } = this.#applicant;
    const changes = changesOf(asked);
    const isRepeat = asked.writer?.isRepeat === true;
    const demands: Demand[] = [];
    for (const change of changes) {
      const key = keys.get(change.key);
      const fault = key && faultOf(change, key);
      if (fault !== undefined) return this.#error({ message: fault });
      if (key !== undefined) demands.push({ key, role: roleNeeded(change, key, user, isRepeat) });
    }
    const members = [...keys.keys()].filter((key) => memberOf(key) !== undefined);
    const seen = joined(asked.session, ...changes.map(({ context }) => context?.ceiling()));
    const before = yield* this.#admit(demands, seen, members);
    if ("type" in before) return before;
    const bounded = (change: KeyChange): KeyChange =>
      keys.has(change.key) ? { ...change, context: contextFor(change, before.clock) } : change;
    const [first, ...others] = changes.map(bounded);
    const request = { ...asked, context: first?.context, others: asked.others && others };
    return yield* this.#apply(request, before.clock);
  }

  /** An existing role is kept, so an invitation cannot bring back a removed member. */
  *#join(asked: UpdateRequest, { space }: SpaceKey, secret: string): SpaceSteps {
    const { user, hash } = this.#applicant;
    const key = space + MEMBERS + user;
    const invitation = space + INVITATIONS + hash(secret);
    const roles = yield* this.#look([key, invitation], asked.session, asked.consistency);
    if ("type" in roles) return roles;
    const offered = roles.of.get(invitation) ?? "none";
    if (offered === "none")
      return this.#deny({
        message: "the invitation is unknown, has expired, or was withdrawn",
        detail: "not-a-member",
      });
    const role = roles.of.get(key) ?? offered;
    if (role === "none") return this.#deny(removal(user, space));
    const value = { tag: ValueTag.msgpack, bytes: packValue(role) };
    const request = { ...asked, key, value, context: CausalContext.of(roles.clock) };
    return yield* this.#apply(request, roles.clock);
  }

  /**
   * An applied write is never denied afterwards. If the user may no longer read, the reply omits
   * the siblings.
   */
  *#apply(step: SpaceStep, checked: VersionVector): SpaceSteps {
    const reply = (yield step) as WriteReply | ErrorReply;
    if (reply.type === "errorReply" || reply.versions === undefined) return reply;
    const after = yield* this.#admit(this.#toRead(), checked.merge(reply.clock));
    if (!("type" in after)) return reply;
    const blank = <T>(outcome: T): T => ({ ...outcome, versions: [] });
    return blank({ ...reply, others: reply.others?.map(blank) });
  }

  #toRead(): Demand[] {
    return [...this.#applicant.keys.values()].map((key) => ({ key, role: "reader" }));
  }

  /**
   * Reads the user's roles, and denies the request unless they suffice.
   * @param more other keys to read
   */
  *#admit(
    all: readonly Demand[],
    session: VersionVector | undefined,
    more: readonly string[] = [],
  ): SpaceSteps<Roles | ErrorReply> {
    const { user } = this.#applicant;
    const demands = all.filter(({ key }) => key.owner !== user);
    const keys = [...new Set([...demands.map(({ key }) => key.space + MEMBERS + user), ...more])];
    if (keys.length > CHECKED_MAX)
      return this.#error({
        message: `a request can name at most ${CHECKED_MAX} spaces and members`,
      });
    const level = "consistency" in this.#request ? this.#request.consistency : "one";
    let denial: Denial | undefined;
    // Before it denies a request, a server that lags catches up as far as the level asks.
    for (const consistency of new Set(["one", level] as const)) {
      const roles = yield* this.#look(keys, session, consistency);
      if ("type" in roles) return roles;
      denial = denialOf(user, demands, roles);
      if (denial === undefined) return roles;
    }
    return this.#deny(denial as Denial);
  }

  *#look(
    keys: readonly string[],
    session: VersionVector | undefined,
    consistency: Consistency,
  ): SpaceSteps<Roles | ErrorReply> {
    const [key, ...others] = keys;
    if (key === undefined) return { clock: VersionVector.empty, of: new Map() };
    const { id, timeoutMs } = this.#request;
    const terms = { id, consistency, session, timeoutMs, unmerged: true };
    const reply = (yield { type: "read", key, others, ...terms }) as ReadReply | ErrorReply;
    if (reply.type === "errorReply") return reply;
    const found = [{ key, versions: reply.versions }, ...(reply.others ?? [])];
    const of = new Map(found.map((each) => [each.key, weakestRole(each.versions)]));
    return { clock: reply.clock, of };
  }

  #deny(denial: Denial): ErrorReply {
    return { ...this.#error(denial), reason: "not-allowed" };
  }

  #error(why: Denial): ErrorReply {
    const { id } = this.#request;
    const { server } = this.#applicant;
    const who = { server, answered: [], unreachable: [] };
    return {
      type: "errorReply",
      id,
      code: "bad-request",
      applied: "no",
      dot: undefined,
      ...who,
      ...why,
    };
  }
}

/** A non-member gets the same answer, whether or not the space exists. */
function denialOf(user: string, demands: readonly Demand[], roles: Roles): Denial | undefined {
  for (const { key, role: needed } of demands) {
    const role = roles.of.get(key.space + MEMBERS + user);
    if (role === undefined)
      return { message: `${user} is not a member of ${key.space}`, detail: "not-a-member" };
    if (!isWeaker(role, needed)) continue;
    if (role === "none") return removal(user, key.space);
    return {
      message: `${user} has the role ${role} in ${key.space}, and this needs ${needed}`,
      detail: "weak-role",
    };
  }
  return undefined;
}

function removal(user: string, space: string): Denial {
  return { message: `${user} was removed from ${space}`, detail: "removed" };
}

/** `undefined` unless the request is nothing but an update with a short text. */
function secretIn(request: WriteRequest): string | undefined {
  const [{ value, ttlMs } = {}, ...others] = changesOf(request);
  const isPlain = value?.tag === ValueTag.msgpack && ttlMs === undefined && others.length === 0;
  if (!isPlain || value.bytes.length > SECRET_BYTES_MAX) return undefined;
  try {
    const secret = unpackValue(value.bytes);
    return typeof secret === "string" ? secret : undefined;
  } catch (error) {
    if (error instanceof StructureError) return undefined;
    throw error;
  }
}

function joined(...clocks: readonly (VersionVector | undefined)[]): VersionVector | undefined {
  return clocks.reduce((all, clock) => (all && clock ? all.merge(clock) : (all ?? clock)));
}
