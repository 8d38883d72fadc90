/** One request, queued or in flight. */
import type {
  ClientReply,
  ClientRequest,
  Consistency,
  KeyChange,
  ServerHello,
  Value,
} from "@vclock/protocol";
import { aborted, timedOut, type Budget } from "../time/deadline.js";
import type { ErrorDetails, VclockError } from "../api/errors.js";
import { onAbort } from "../time/on-abort.js";
import { deadlineAfter } from "../time/steady-time.js";

/** A request, independent of the connection that sends it. */
export interface Plan<R extends ClientReply = ClientReply> {
  /** The type of the reply, other than an error. */
  readonly reply: R["type"];
  /** The key that it is about; `undefined` if it may concern keys of several workers of a site. */
  readonly key?: string;
  /** For an update or a delete: what it writes to `key`, its other changes, and its level. */
  readonly value?: Value | undefined;
  readonly others?: readonly KeyChange[] | undefined;
  readonly consistency?: Consistency;
  /** Whether sending it twice could apply it twice. */
  readonly writes: boolean;
  /** Whether every server must take part, so that another one cannot help if one is down. */
  readonly needsAll: boolean;
  /** Whether the request is idempotent, even if it is resent to another server. */
  readonly isRepeatable?: boolean;
  /** Called for each message that is sent: a route may send several. */
  sent?(): void;
  /** Called when a message that was sent ends with an error. */
  failed?(error: VclockError): void;
  /** Creates the message just before it is sent. `timeoutMs` is the time left. */
  request(id: number, timeoutMs: number, to: Recipient): ClientRequest;
}

/** The server at the other end of a connection. */
export interface Recipient {
  readonly hello: ServerHello;
  /** Whether the server has the `full` capability, which the newer request fields need. */
  readonly isFull: boolean;
}

/** A server that lists no capabilities rejects optional fields, instead of skipping them. */
export function takesOptionalFields({ hello }: Recipient): boolean {
  return hello.capabilities !== undefined;
}

/** How much longer than the caller's timeout to wait for the server's own timeout reply. */
export const SLACK_MS = 500;

/** Continues a request that has failed, for example at another server. */
export type Recovery = (error: VclockError) => Promise<ClientReply>;

export class Pending {
  readonly plan: Plan;
  readonly budget: Budget;
  readonly promise: Promise<ClientReply>;
  /** When the connection ends this request with {@link expire}. */
  readonly deadlineMs: number;
  /** 0 while it is queued. Once sent, the server may have it. */
  id = 0;
  settled = false;

  readonly #server: string;
  readonly #onSettled: (pending: Pending) => void;
  readonly #recover: Recovery | undefined;
  readonly #forget: (() => void) | undefined;
  #onStall: (() => void) | undefined;
  #resolve!: (reply: ClientReply | Promise<ClientReply>) => void;
  #reject!: (error: VclockError) => void;

  /**
   * @param onSettled called once, on any outcome
   * @param recover called after an error; the promise then has its outcome
   */
  constructor(
    plan: Plan,
    budget: Budget,
    server: string,
    onSettled: (pending: Pending) => void,
    recover?: Recovery,
  ) {
    this.plan = plan;
    this.budget = budget;
    this.#server = server;
    this.#onSettled = onSettled;
    this.#recover = recover;
    this.promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    this.deadlineMs = deadlineAfter(budget.deadlineMs, SLACK_MS);
    this.#forget = budget.signal && onAbort(budget.signal, () => this.abort());
  }

  resolve(reply: ClientReply): void {
    if (this.#settle()) this.#resolve(reply);
  }

  reject(failure: VclockError): void {
    if (!this.#settle()) return;
    if (this.id > 0) this.plan.failed?.(failure);
    if (this.#recover === undefined) this.#reject(failure);
    // Recover in a microtask: the connection may be about to end its other requests.
    else this.#resolve(Promise.resolve(failure).then(this.#recover));
  }

  /**
   * Calls back once if the server stops answering.
   *
   * Not a property: V8 puts a function that is written as `object.name = () => …` into the old
   * generation, where it keeps the request alive.
   */
  onStall(call: () => void): void {
    this.#onStall = call;
  }

  stalled(): void {
    this.#onStall?.();
  }

  abort(): void {
    this.reject(aborted(this.budget.signal, this.details));
  }

  expire(): void {
    this.reject(timedOut(this.budget.timeoutMs, this.details));
  }

  /** The details for an error that ends this request. */
  get details(): ErrorDetails {
    const unknown = this.plan.writes && this.id > 0;
    return {
      applied: unknown ? "unknown" : "no",
      server: this.#server,
      unreachable: [this.#server],
      hint: unknown
        ? "The update may have been applied. Read the key before you write again."
        : "Nothing was changed. Try again.",
    };
  }

  #settle(): boolean {
    if (this.settled) return false;
    this.settled = true;
    this.#forget?.();
    this.#onSettled(this);
    return true;
  }
}
