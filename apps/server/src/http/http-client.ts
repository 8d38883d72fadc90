/**
 * An HTTP request as a client of the admission. It is closed with its response, which cancels its
 * requests and frees its memory.
 */
import type { ServerResponse } from "node:http";
import type { CausalContext, VersionVector } from "@vclock/clock";
import type { SpaceKey } from "@vclock/protocol/internal";
import { TOKEN_EXPIRED, TOKEN_UNKNOWN } from "../access/access.js";
import { SERVER_ITSELF, type SessionUser } from "../access/session.js";
import { asMember, guardedSpace } from "../access/spaces.js";
import type { User } from "../access/user.js";
import type { Admission } from "../clients/admission.js";
import { LocalClient } from "../clients/local-client.js";
import { type Holder, PATIENCE_MS, SMALL_BYTES } from "../clients/memory-budget.js";
import { type Ask, Operations, type ReplyOf, type Unnumbered } from "../clients/operations.js";
import { cancelled, HttpError } from "./http-error.js";

/**
 * How long the writes of a fully received request continue after the client disconnects. Some
 * clients do not wait for the response.
 */
const LINGER_MS = 2_000;
const ROLE_CHECK_MS = 5_000;

/** A request for nothing, which a space allows only to its members. */
const NO_CHANGES = {
  type: "changes",
  since: undefined,
  limit: 1,
  waitMs: 0,
  timeoutMs: ROLE_CHECK_MS,
} as const;

export interface Unfiltered {
  /** The permissions to apply to the replies. */
  readonly user: User;
  readonly ask: Ask;
  /**
   * The permissions cover all spaces that the user created. This finds those among some keys in
   * which the user has no role any more, as of these contexts.
   *
   * @returns the space of a key that must not be shown
   */
  readonly findLeft: (
    keys: readonly string[],
    contexts: readonly CausalContext[],
  ) => Promise<(key: string) => SpaceKey | undefined>;
}

interface Seen<T> {
  readonly result: T;
  /** Of the values in the result. The role must be at least as new as they are. */
  readonly contexts: readonly CausalContext[];
}

export class HttpClient extends LocalClient implements Holder {
  readonly keys: Operations = new Operations((request) => this.ask(request));
  readonly #admission: Admission;
  readonly #asker: SessionUser;
  readonly #response: ServerResponse | undefined;
  #unfiltered: HttpClient | undefined;
  #lastId = 0;
  /** When `heldBytes` last changed. */
  #heldAtMs = 0;

  /**
   * @param response `undefined`: the caller closes the client
   * @param kind `part` for the server's own requests, which may name receipts
   */
  constructor(
    admission: Admission,
    asker: SessionUser,
    response?: ServerResponse,
    kind: "http" | "part" = "http",
  ) {
    super(admission, asker, { kind });
    this.#admission = admission;
    this.#asker = asker;
    this.#response = response;
    if (response?.closed === true) this.#closeAfter(response);
    else response?.on("close", () => this.#closeAfter(response));
  }

  get user(): string {
    return this.session.account;
  }

  /** @throws HttpError with what the error reply says, or if the HTTP client has left */
  async ask<R extends Unnumbered>(request: R): Promise<ReplyOf<R["type"]>> {
    const reply = await this.send({ id: ++this.#lastId, ...request });
    if (reply === undefined) throw cancelled();
    if (reply.type !== "errorReply") return reply as ReplyOf<R["type"]>;
    if (reply.reason === "not-allowed")
      throw HttpError.notAllowed(this.session.user, reply.message);
    if (reply.detail === "banned") throw HttpError.banned(reply.message);
    if (this.session.isGone && reply.applied === "no")
      throw HttpError.unauthorized(this.session.hasExpired ? TOKEN_EXPIRED : TOKEN_UNKNOWN);
    throw HttpError.ofReply(reply);
  }

  /**
   * Runs `read`, whose requests skip the user's permissions: it must apply those that it is given.
   * In a space, the user's role is checked before and after.
   *
   * @throws HttpError if the role does not allow it, or the permissions have changed since the HTTP
   *   request began
   */
  async readUnfiltered<T>(
    prefix: string,
    session: VersionVector | undefined,
    read: (unfiltered: Unfiltered) => Promise<Seen<T>>,
  ): Promise<T> {
    const { user } = this.#asker;
    const ask: Ask = (request) => this.#askUnfiltered(request);
    const space = guardedSpace(user, ["list"], prefix);
    if (space === undefined) {
      const findLeft: Unfiltered["findLeft"] = (keys, contexts) =>
        this.#findLeft(keys, newestOf(session, contexts));
      return (await read({ user, ask, findLeft })).result;
    }
    await this.ask({ ...NO_CHANGES, prefix, session });
    const findLeft = async () => () => undefined;
    const { result, contexts } = await read({ user: asMember(user, [space]), ask, findLeft });
    await this.ask({ ...NO_CHANGES, prefix, session: newestOf(session, contexts) });
    return result;
  }

  /**
   * Waits until there is memory for something that has not arrived yet.
   * @throws HttpError if that takes too long, or the client leaves
   */
  async reserve(bytes: number): Promise<void> {
    const { memory, stallMs } = this.#admission;
    const startMs = performance.now();
    // Sockets that keep the budget full do not starve small requests.
    const isUrgent = (): boolean =>
      bytes <= SMALL_BYTES && performance.now() > startMs + PATIENCE_MS;
    const hasRoom = (): boolean => this.isClosed || memory.hasRoomFor(this.user, isUrgent());
    while (!hasRoom()) {
      const leftMs = startMs + stallMs - performance.now();
      if (!(await new Promise((done) => memory.waitUntil(hasRoom, leftMs, done))) && !hasRoom())
        throw new HttpError(503, "overloaded", "this server has no memory for the request");
    }
    if (this.isClosed) throw cancelled();
    this.hold(bytes);
  }

  /**
   * Counts a response that another member has made.
   * @throws HttpError if there is no memory for it
   */
  holdForwarded(bytes: number): void {
    if (bytes > SMALL_BYTES && !this.#admission.memory.hasRoomFor(this.user)) {
      throw new HttpError(503, "overloaded", "this server has no memory for the reply");
    }
    this.hold(bytes);
  }

  override hold(bytes: number): void {
    if (bytes === 0) return;
    super.hold(bytes);
    this.#heldAtMs = performance.now();
    const { holders } = this.#admission.memory;
    if (this.heldBytes > 0) holders.set(this, this);
    else holders.delete(this);
  }

  expelIfStalled(beforeMs: number): void {
    const response = this.#response;
    if (response === undefined || this.#heldAtMs >= beforeMs) return;
    if (!response.req.complete || response.writableEnded || response.writableNeedDrain)
      response.destroy();
  }

  override close(): void {
    super.close();
    this.#admission.memory.holders.delete(this);
  }

  async #findLeft(
    keys: readonly string[],
    session: VersionVector | undefined,
  ): Promise<(key: string) => SpaceKey | undefined> {
    const spaceOf = (key: string) => guardedSpace(this.#asker.user, ["list"], key);
    const left = new Set<string>();
    for (const prefix of new Set(keys.flatMap((key) => spaceOf(key)?.space ?? []))) {
      try {
        await this.ask({ ...NO_CHANGES, prefix, session });
      } catch (error) {
        if (!(error instanceof HttpError && error.status === 403)) throw error;
        left.add(prefix);
      }
    }
    return (key) => {
      const found = left.size === 0 ? undefined : spaceOf(key);
      return found && left.has(found.space) ? found : undefined;
    };
  }

  #askUnfiltered<R extends Unnumbered>(request: R): Promise<ReplyOf<R["type"]>> {
    if (this.#unfiltered === undefined) {
      const asker = { ...this.#asker, isUnfiltered: true };
      this.#unfiltered = new HttpClient(this.#admission, asker, this.#response);
      this.#unfiltered.session.renew();
    }
    return this.#unfiltered.ask(request);
  }

  #closeAfter({ req, writableEnded }: ServerResponse): void {
    const mayWrite = req.method !== "GET" && req.method !== "HEAD";
    if (mayWrite && req.complete && !writableEnded)
      setTimeout(() => this.close(), LINGER_MS).unref();
    else this.close();
  }
}

/**
 * Sends requests as the server itself, from which no key is hidden. Each reply leaves the memory
 * budget as soon as it arrives.
 */
export function askAsServer(admission: Admission): Ask {
  return (request) => {
    const client = new HttpClient(admission, { ...SERVER_ITSELF, isUnfiltered: true });
    return client.ask(request).finally(() => client.close());
  };
}

function newestOf(
  session: VersionVector | undefined,
  contexts: readonly CausalContext[],
): VersionVector | undefined {
  let newest = session;
  for (const context of contexts) newest = context.ceiling().merge(newest ?? context.cut);
  return newest;
}
