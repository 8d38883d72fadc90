/**
 * A client as a user, for as long as it is served. Without an access file, nothing is denied or
 * filtered.
 */
import { isDeepStrictEqual } from "node:util";
import { VersionVector } from "@vclock/clock";
import type { ChangesRequest, ClientReply, ClientRequest, ErrorReply } from "@vclock/protocol";
import {
  type Applicant,
  checkSpaces,
  costOfWrite,
  isWrite,
  KEYS_PER_REQUEST,
  namedAuthors,
  namesAuthors,
  type SpaceRequest,
  type SpaceSteps,
  StreamCheck,
} from "@vclock/protocol/internal";
import { failure } from "../errors/failure.js";
import { type Access, type Asker, type Caller, TOKEN_EXPIRED } from "./access.js";
import { hasExpired } from "./issuers.js";
import { isAllowed, REQUEST_NEEDS } from "./rules.js";
import { applicantOf, asMember, spaceKeysOf, spansOwnSpaces } from "./spaces.js";
import { UNRESTRICTED, type User } from "./user.js";
import {
  denial as noPermission,
  narrow,
  privateId,
  visible,
  whyDenied,
  withPrivateWriter,
} from "./visible.js";
import { ruleDemandsOf, whyRulesDeny } from "./write-rules.js";

/** A client that may connect. */
export interface Guest extends Asker {
  readonly agent: string;
  /** The features that it understands. */
  readonly capabilities: readonly string[];
}

export interface SessionUser {
  readonly user: User;
  /** `undefined`: the user never changes. */
  readonly caller: Caller | undefined;
  /**
   * Whether the transport applies the user's permissions itself. Any change of them then denies all
   * requests.
   */
  readonly isUnfiltered?: boolean;
  /** The account that its use of the pools counts against. Default: the name of `user`. */
  readonly account?: string | undefined;
  /** The quota of that account. */
  readonly storageBytes?: number | undefined;
}

/** For requests that have no user, or whose user another worker has checked. */
export const SERVER_ITSELF: SessionUser = { user: UNRESTRICTED, caller: undefined };

export const USER_GONE = "this user may not connect any longer";
const PERMISSIONS_CHANGED = "permissions have changed: list the keys again";

/** A request above the rate of its user waits at most this long. */
const DELAY_MS_MAX = 1_000;

/** A request, or a piece of one. */
type Answerable = Pick<ClientRequest, "id">;

export class Session {
  /**
   * The name under which the session uses the pools. It stays the same when the access file
   * changes.
   */
  readonly account: string;
  readonly #access: Access;
  readonly #server: string;
  readonly #caller: Caller | undefined;
  readonly #isUnfiltered: boolean;
  readonly #checkedName: string | undefined;
  readonly #checkedQuota: number | undefined;
  #user: User;
  #state: "same" | "changed" | "gone" = "same";
  /** The last writer. A device names the same one in each request, and hashing it is slow. */
  #writer: { readonly id: string; readonly user: User; readonly own: string } | undefined;

  /** @param server the name of this server */
  constructor(access: Access, server: string, asker: SessionUser) {
    const { user, caller, isUnfiltered = false, account = user.name } = asker;
    this.account = account;
    this.#checkedName = asker.account;
    this.#checkedQuota = asker.storageBytes;
    this.#access = access;
    this.#server = server;
    this.#caller = caller;
    this.#user = user;
    this.#isUnfiltered = isUnfiltered || user === UNRESTRICTED;
  }

  get user(): User {
    return this.#user;
  }

  /**
   * The user's name, even if another worker has checked the user. `undefined` without an access
   * file.
   */
  get userName(): string | undefined {
    return this.#user === UNRESTRICTED ? this.#checkedName : this.#user.name;
  }

  /** The user's quota, even if another worker has checked the user. */
  get storageBytes(): number | undefined {
    return this.#user.storageBytes ?? this.#checkedQuota;
  }

  /** Whether the access file no longer admits the client, or its token has expired. */
  get isGone(): boolean {
    return this.#state === "gone";
  }

  /** What to tell the client if its user is banned. */
  get ban(): string | undefined {
    return this.#caller && this.#access.banOf(this.#caller);
  }

  get hasExpired(): boolean {
    return hasExpired(this.#caller?.jwt);
  }

  /**
   * Counts a request, and checks whether its user may make it.
   *
   * @returns how many milliseconds it has to wait, or the reply if the user may not make it
   */
  admit(request: ClientRequest): number | ErrorReply {
    const user = this.#user;
    const caller = this.#caller;
    const access = this.#access;
    if (user === UNRESTRICTED || caller === undefined) return 0;
    const waitMs = access.limits.waitMs(user);
    const isTooLate = waitMs > 0 && "timeoutMs" in request && waitMs >= request.timeoutMs;
    if (isTooLate || waitMs > DELAY_MS_MAX) return this.overload(request);
    if (isPush(request)) access.limits.pushed(user, costOf(request));
    else access.limits.requested(user, costOf(request));
    const denial = this.denial(request);
    // Clients use status requests as pings. A denial serves that purpose too, so it is not logged.
    const isPing = request.type === "status" && denial !== undefined;
    const guarded = { name: request.type, need: REQUEST_NEEDS[request.type] };
    if (!isPing) access.note({ user, caller }, guarded, denial === undefined);
    if (denial === undefined && isWrite(request) && namesAuthors(request))
      access.authors.note({ user, caller }, namedAuthors(request), request.key);
    return denial ?? waitMs;
  }

  /**
   * Counts a further reply of a stream as a request. The stream ends if the permissions change, so
   * they need no new check.
   *
   * @returns how many milliseconds it has to wait. If that is too long, nothing is counted
   */
  admitNext(waitMsMax: number = DELAY_MS_MAX): number | undefined {
    const user = this.#user;
    const { limits } = this.#access;
    if (user === UNRESTRICTED || this.#caller === undefined) return 0;
    const waitMs = limits.waitMs(user);
    if (waitMs > waitMsMax) return undefined;
    limits.requested(user);
    return waitMs;
  }

  /**
   * Counts an upload in pieces as one request. Its keys are not known yet.
   *
   * @returns the reply if the user is above its rate, or may write nothing
   */
  admitUpload(piece: Answerable): ErrorReply | undefined {
    const user = this.#user;
    const caller = this.#caller;
    const access = this.#access;
    if (user === UNRESTRICTED || caller === undefined) return undefined;
    if (access.limits.waitMs(user) > DELAY_MS_MAX) return this.overload(piece);
    access.limits.requested(user);
    if (this.isGone) return this.#gone(piece);
    if (isAllowed(user, "write")) return undefined;
    access.note({ user, caller }, { name: "update", need: "write" }, false);
    return this.#deny(piece, noPermission(user, "write"));
  }

  /** The reply to a request above the user's rate. */
  overload({ id }: Answerable): ErrorReply {
    const { name, requestsPerSecond } = this.#user;
    const message = `${name} has reached its limit of ${requestsPerSecond} requests per second`;
    return failure(this.#server, { id, code: "overloaded", message });
  }

  /** The reply to a request that the user may not make now. */
  denial(request: ClientRequest): ErrorReply | undefined {
    if (this.isGone) return this.#gone(request);
    if (namesAuthors(request) && !this.#mayNameAuthors()) {
      const why = `${this.#user.name} has no permission to name the author or the time of a write: that needs "administer"`;
      return this.#deny(request, why);
    }
    if (this.#isUnfiltered)
      return this.#state === "same" ? undefined : this.#deny(request, PERMISSIONS_CHANGED);
    const why = whyDenied(this.#userFor(request), request) ?? whyRulesDeny(this.#user, request);
    return why === undefined ? undefined : this.#deny(request, why);
  }

  /** An allowed request, as the replica gets it. */
  narrow(asked: ClientRequest): ClientRequest {
    // A request without a caller is the server's own, or was already narrowed at this worker or
    // another.
    const request = this.#caller === undefined ? asked : withPrivateWriter(asked, this.#ownId);
    return this.#isUnfiltered ? request : narrow(this.#userFor(request), request);
  }

  /** Whether only a role in a space can allow a request. It must then take {@link spaceSteps}. */
  needsRole(request: ClientRequest): boolean {
    if (this.#isUnfiltered) return false;
    return this.#userFor(request) !== this.#user || spansOwnSpaces(this.#user, request);
  }

  /** @param isAlone whether this server is a whole cluster */
  spaceSteps(request: ClientRequest, isAlone: boolean): SpaceSteps | undefined {
    const applicant = this.#applicantOf(request, isAlone);
    return applicant && checkSpaces(request as SpaceRequest, applicant);
  }

  /** The check of the roles for a stream. It holds until the user's permissions change. */
  streamCheck(request: ChangesRequest, isAlone: boolean): StreamCheck {
    return new StreamCheck(request, this.#applicantOf(request, isAlone));
  }

  #applicantOf(request: ClientRequest, isAlone: boolean): Applicant | undefined {
    const list = this.#isUnfiltered ? undefined : this.#access.list;
    if (list === undefined) return undefined;
    const ruled = ruleDemandsOf(this.#user, request);
    return applicantOf(list, this.#user, request, { server: this.#server, isAlone, ruled });
  }

  /** A reply, as the client gets it. @param request as the client sent it */
  show(request: ClientRequest, reply: ClientReply): ClientReply {
    if (this.#state !== "same") {
      // A write that was made, or may have been, is not denied afterwards.
      const isCancelled =
        reply.type === "errorReply" && reply.code === "stopped" && reply.applied === "no";
      const isRead = reply.type !== "errorReply" && reply.type !== "writeReply";
      const denial = isCancelled || isRead ? this.denial(request) : undefined;
      if (denial !== undefined) return denial;
    }
    if (this.#isUnfiltered) return reply;
    const shown = visible(this.#userFor(request), request, reply);
    return shown ?? this.#deny(request, PERMISSIONS_CHANGED);
  }

  /** Takes new permissions from the access file. @returns whether they differ */
  renew(): boolean {
    if (this.#caller === undefined || this.isGone) return false;
    const user = this.#access.userOf(this.#caller);
    if (isDeepStrictEqual(user, this.#user)) return false;
    this.#state = user === undefined ? "gone" : "changed";
    this.#user = user ?? this.#user;
    return true;
  }

  /**
   * The reply to a waiting request after a change of permissions. `undefined`: it can go on
   * waiting.
   *
   * The replica looks for changes within the former permissions. So a watch gets an empty reply,
   * and its client asks again.
   */
  interrupt(request: ClientRequest): ClientReply | undefined {
    const denial = this.denial(request);
    if (denial !== undefined || request.type !== "changes" || request.since === undefined)
      return denial;
    const { id, since, session, device } = request;
    const clock = session === undefined ? since : since.merge(session);
    const floor = VersionVector.empty;
    return {
      type: "changesReply",
      id,
      changes: [],
      next: since,
      clock,
      floor,
      server: this.#server,
      receipts: device && [],
    };
  }

  /**
   * The user, treated as a member of the spaces that a request names. The roles are checked later.
   */
  #userFor(request: ClientRequest): User {
    const keys = this.#isUnfiltered ? undefined : spaceKeysOf(this.#user, request);
    return keys === undefined ? this.#user : asMember(this.#user, keys.values());
  }

  /** An end user never may, although they can inherit the permission from `anonymous`. */
  #mayNameAuthors(): boolean {
    return this.#user.administer && this.#caller?.jwt?.type !== "signed";
  }

  readonly #ownId = (id: string): string => {
    const user = this.#user;
    if (this.#writer?.id !== id || this.#writer.user !== user)
      this.#writer = { id, user, own: privateId(user, id) };
    return this.#writer.own;
  };

  #gone({ id }: Answerable): ErrorReply {
    const gone = failure(this.#server, { id, code: "stopped", message: USER_GONE });
    if (this.ban !== undefined) return { ...gone, message: this.ban, detail: "banned" };
    return this.hasExpired ? { ...gone, message: TOKEN_EXPIRED, detail: "token-expired" } : gone;
  }

  #deny({ id }: Answerable, message: string): ErrorReply {
    const denial = failure(this.#server, { id, code: "bad-request", message });
    return { ...denial, reason: "not-allowed" };
  }
}

/** Each key whose versions a reply shows counts as a request, because each can be long. */
function costOf(request: ClientRequest): number {
  const keys = 1 + ("others" in request ? (request.others?.length ?? 0) : 0);
  return isWrite(request) && !request.returnVersions ? costOfWrite(keys, KEYS_PER_REQUEST) : keys;
}

/** Whether a request has the form of a device's push (SPEC.md D-3). */
function isPush(request: ClientRequest): boolean {
  return isWrite(request) && request.writer?.handled !== undefined && !request.returnVersions;
}
