/**
 * Keeps one connection open: gets the token, tries the servers in turn, and notices silence.
 *
 * @see SPEC.md D-12, D-15
 */
import type { ServerHello } from "@vclock/protocol";
import { type Partitioning, supports } from "@vclock/protocol/internal";
import { needsOtherWorker } from "../failure.js";
import { subjectOf } from "../owner.js";
import type { Failure } from "../state.js";
import { type Asked, Connection, type Reply } from "./connection.js";
import { Backoff, type Core } from "./core.js";
import { encodeRequest, type TimedRequest } from "./frames.js";
import type { TokenInput } from "./io.js";
import type { OwnerGuard } from "./owner-guard.js";

/** How much longer than its timeout a server may take to report one. */
const SLACK_MS = 1_000;
/**
 * On a very slow link, even one message can outlast the timeout. So the timeout grows, up to this
 * factor.
 */
const PATIENCE_MAX = 8;
/** A ban is seldom lifted soon. */
const BANNED_MS = 60_000;
/**
 * How long a device stays at a server that misses a worker. The next server is usually of the same
 * site, and misses it too. @see SPEC.md D-21
 */
const STAY_MS = 60_000;

/**
 * Errors after which the device tries another server. Behind a load balancer, that takes a new
 * connection.
 */
const UNFIT = new Set(["VC_UNAVAILABLE", "VC_CATCHING_UP", "VC_STORE_FULL", "VC_STORE_FAILED"]);

export const SIGNED_OUT: Failure = {
  code: "VC_NOT_ALLOWED",
  detail: "not-signed-in",
  message: "The user must sign in",
};

export const OTHER_USER: Failure = {
  code: "VC_NOT_ALLOWED",
  detail: "other-user",
  message: "This copy has pending changes of another user",
};

export type Request<R = TimedRequest> = R extends unknown ? Omit<R, "id" | "timeoutMs"> : never;

export interface ConnectorOptions {
  /** Only for the connection that carries the outbox. */
  readonly guard?: OwnerGuard;
  /** Called when a connection, or an attempt to open one, has failed. */
  readonly onFault?: (failure: Failure) => void;
}

/**
 * Its states, and the fields that show them:
 *
 * - **Closed:** it has no connection. When `#backoff` is over, it asks for a token.
 * - **Asking:** the app's token function runs (`#asking`). Then it dials.
 * - **Dialling:** it awaits the hello of `#server` (`#dialling`).
 * - **Open:** it has a `#connection`, which is `ready` unless the owner is being stored, or the
 *   storage has just failed.
 * - **Open and asking:** it renews the token, and makes no new requests meanwhile. The same token
 *   keeps the connection, and another one dials again.
 *
 * A failure or silence closes it, in any state. The next attempt goes to the next server, unless
 * the network has dropped a connection that had worked.
 */
export class Connector {
  /** How often a connection has failed. */
  faults = 0;
  /** The latest answer of the token function. */
  token: TokenInput | undefined;
  readonly #core: Core;
  readonly #backoff: Backoff;
  readonly #guard: OwnerGuard | undefined;
  readonly #onFault: ConnectorOptions["onFault"];
  /** Why each server could not be used, since a connection was last open. */
  readonly #unusable = new Map<number, Failure>();
  #connection: Connection | undefined;
  #error: Failure | undefined;
  #subject: string | undefined;
  #server = 0;
  #dialling: TokenInput | undefined;
  #dialledAtMs = 0;
  /**
   * Set while the token function runs. `user`: it was called only to see if the user is still the
   * same. `again`: the token was asked for again meanwhile.
   */
  #asking: "token" | "user" | "again" | undefined;
  #renewAtMs = Infinity;
  #patience = 1;
  /** From when to when requests have failed for a missing worker. */
  #misses: { readonly sinceMs: number; readonly untilMs: number } | undefined;

  constructor(core: Core, { guard, onFault }: ConnectorOptions) {
    this.#core = core;
    this.#guard = guard;
    this.#onFault = onFault;
    this.#backoff = new Backoff(core);
  }

  /** The connection, if requests may be made now. */
  get ready(): Connection | undefined {
    const isBusy =
      this.#asking !== undefined || this.#guard?.isStoring === true || !this.#core.mayStore;
    return isBusy ? undefined : this.#connection;
  }

  /** Whether the server is from before profiles and step-downs. Streams came with these. */
  get hasOlderServer(): boolean {
    return this.#connection?.hasStreams === false;
  }

  get parts(): Partitioning | undefined {
    return this.#connection?.parts;
  }

  /** Whether a denial means that the user lacks the permission, and not just a token. */
  get isSignedIn(): boolean {
    return this.#connection?.isSignedIn === true && this.token?.failure === undefined;
  }

  /** Whether the servers have users, and the app may have signed one in since. */
  get maySignIn(): boolean {
    return this.#mayChangeUser && !this.isSignedIn;
  }

  get #mayChangeUser(): boolean {
    const { hasDevices = false, hello } = this.#connection ?? {};
    const hasUsers = hello?.user !== undefined || !hasDevices;
    return this.#core.config.canSignIn && hasUsers;
  }

  /** Why nothing can be sent. With a JWT, a change of user is detected even offline. */
  get error(): Failure | undefined {
    return this.#guard?.isOtherUser(this.#subject) ? OTHER_USER : this.#error;
  }

  advance(): void {
    const core = this.#core;
    const connection = this.#connection;
    if (connection === undefined) {
      if (!this.#asking && !this.#dialling && this.#backoff.isOver) this.askToken();
      return;
    }
    const patienceMs = this.#patience * core.config.timeoutMs + SLACK_MS;
    if (core.isDue(connection.silentSinceMs + patienceMs)) {
      this.#patience = Math.min(2 * this.#patience, PATIENCE_MAX);
      const message = `${connection.hello.name} was silent for ${patienceMs} ms`;
      this.#fail({ code: "VC_TIMEOUT", message });
    } else if (core.isDue(this.#renewAtMs)) this.askToken();
    else if (this.ready !== undefined) this.#checkOwner(connection);
    // The connection has just failed. Run again to schedule the end of the backoff.
    if (this.#connection === undefined) this.advance();
  }

  /** Calls the token function. A new token gets a new connection. */
  askToken(): void {
    this.#renewAtMs = Infinity;
    this.#callToken("token");
  }

  endBackoff(): void {
    this.#backoff.reset();
  }

  /** Ends the backoff, and looks for a new user. */
  retry(): void {
    this.endBackoff();
    if (this.#connection === undefined) {
      if (this.#dialling || this.#asking) this.askToken();
    } else if (this.maySignIn) this.askToken();
    else if (this.#mayChangeUser && !this.#asking) this.#callToken("user");
  }

  #callToken(reason: "token" | "user"): void {
    if (!this.#asking) this.#core.effects.push({ type: "askToken" });
    this.#asking = this.#asking ? "again" : reason;
  }

  tookToken(input: TokenInput): void {
    const { config, nowMs } = this.#core;
    const { token, failure, renewMs = Infinity } = input;
    const subject = subjectOf(token);
    const asked = this.#asking;
    this.#asking = undefined;
    // A function may sign a new token at each call, which must not end the connection each time.
    const isSame = failure !== undefined || subject === this.#subject;
    if (asked === "user" && this.#connection !== undefined && isSame) return;
    this.#subject = subject;
    if (subject !== undefined) this.#guard?.tookToken(subject, this.token === undefined);
    this.token = input;
    const used = this.#connection ?? this.#dialling;
    // While the function fails, the token in use may still be valid.
    this.#renewAtMs = nowMs + (failure === undefined ? renewMs : config.timeoutMs);
    if (used === undefined || (failure === undefined && token !== used.token)) this.#dial(input);
    if (asked === "again") this.askToken();
  }

  opened(hello: ServerHello): void {
    const { token, failure } = this.#dialling ?? {};
    this.#dialling = undefined;
    const message = `${hello.name} runs an earlier release, without devices`;
    // A token function also fails offline. So its error counts only if a server answers.
    if (failure !== undefined) this.#fail(failure);
    else if (!supports(hello.capabilities, "receipts"))
      this.#fail({ code: "VC_OUTDATED_SERVER", message });
    else {
      this.#connection = new Connection(this.#core, hello, token);
      this.#unusable.clear();
    }
  }

  received(bodies: readonly Uint8Array[]): void {
    const connection = this.#connection;
    connection?.heard();
    for (const body of bodies) {
      const failure = this.#connection === connection ? connection?.receive(body) : undefined;
      if (failure !== undefined) this.#fail(failure);
    }
  }

  closed(failure: Failure): void {
    const dialled = this.#dialling;
    const subject = subjectOf(dialled?.token);
    const isRefused = failure.code === "VC_NOT_ALLOWED";
    if (isRefused && subject !== undefined) this.#guard?.turnedAway(subject);
    // Retry a server that has worked: the network may be at fault, and an upload can resume only at
    // the same server.
    const stays = this.#connection?.isUseful === true;
    this.#fail(isRefused ? (dialled?.failure ?? failure) : failure, stays);
  }

  /** Sends a request. The connector must be ready. @returns its id */
  ask<R extends Reply>(
    request: Request,
    asked: Asked<R>,
    timeoutMs: number = this.#core.config.timeoutMs,
  ): number {
    const id = this.#core.nextId();
    const whole = { ...request, id, timeoutMs: timeoutMs + (asked.waitMs ?? 0) } as TimedRequest;
    this.send(id, encodeRequest(whole), asked);
    return id;
  }

  send<R extends Reply>(id: number, frame: Uint8Array, asked: Asked<R>): void {
    this.#connection?.send<R>(id, frame, {
      ...asked,
      done: (answer) => {
        if (answer.type === "reply") this.#backoff.reset();
        if (answer.type === "reply" && answer.tookMs < this.#core.config.timeoutMs / 2)
          this.#patience = 1;
        asked.done(answer);
        if (answer.type !== "error") return;
        if (needsOtherWorker(answer.failure)) this.#missWorker();
        else if (UNFIT.has(answer.failure.code) && answer.failure.detail !== "quota") this.leave();
      },
    });
  }

  #missWorker(): void {
    const { nowMs } = this.#core;
    const earlier = this.#misses;
    const sinceMs = earlier && nowMs - earlier.untilMs < STAY_MS ? earlier.sinceMs : nowMs;
    this.#misses = { sinceMs, untilMs: nowMs };
    if (nowMs - sinceMs >= STAY_MS) this.leave();
  }

  /** Goes on to the next server. */
  leave(): void {
    this.#misses = undefined;
    this.#server = (this.#server + 1) % this.#core.config.servers;
    this.#close(false);
  }

  /** Closes the connection until the next call of `advance`. */
  disconnect(): void {
    if (this.#connection ?? this.#dialling) this.#close(false);
  }

  #checkOwner(connection: Connection): void {
    if (this.#guard?.admit(connection) ?? true) this.#error = undefined;
    else this.#fail(connection.isSignedIn ? OTHER_USER : SIGNED_OUT);
  }

  #dial(input: TokenInput): void {
    this.#close(false);
    const { token, failure } = input;
    if (failure !== undefined && failure.code !== "VC_NOT_ALLOWED") return this.#fail(failure);
    this.#dialling = input;
    this.#dialledAtMs = this.#core.nowMs;
    this.#core.effects.push({ type: "dial", server: this.#server, token });
  }

  #fail(failure: Failure, stays = false): void {
    const { config, nowMs } = this.#core;
    const { servers } = config;
    if (!stays) this.#unusable.set(this.#server, failure);
    this.#error = this.#errorAfter(failure);
    this.faults++;
    if (!stays) this.#server = (this.#server + 1) % servers;
    // The time that a busy server has kept this attempt waiting counts towards the backoff.
    const waitedMs = this.#dialling ? nowMs - this.#dialledAtMs : 0;
    const isUnreachable = failure.code === "VC_CONNECT_FAILED";
    this.#backoff.fail(servers, waitedMs, isUnreachable ? config.reconnectMsMax?.() : undefined);
    if (failure.detail === "banned" && failure.code === "VC_NOT_ALLOWED")
      this.#backoff.pause(BANNED_MS);
    this.#close(true);
    this.#onFault?.(this.#error ?? failure);
  }

  /** A server that cannot be reached is no error while another one may answer. */
  #errorAfter(failure: Failure): Failure | undefined {
    if (failure.code !== "VC_CONNECT_FAILED") return failure;
    const failures = [...this.#unusable.values()];
    if (failures.length < this.#core.config.servers) return this.#error;
    // A server that is down must not hide that the user has to sign in.
    return this.#error?.code === "VC_NOT_ALLOWED" ? this.#error : noServer(failures);
  }

  #close(isFault: boolean): void {
    const connection = this.#connection;
    this.#connection = undefined;
    this.#dialling = undefined;
    this.#core.effects.push({ type: "close" });
    connection?.end(isFault);
  }
}

/** Like the SDK's `NoServerError`, it has a detail if all attempts share one. */
function noServer(failures: readonly Failure[]): Failure {
  const detail = failures[0]?.detail;
  return {
    code: "VC_NO_SERVER",
    detail: failures.every((each) => each.detail === detail) ? detail : undefined,
    message: `No server can be used: ${failures.map(({ message }) => message).join("; ")}`,
  };
}
