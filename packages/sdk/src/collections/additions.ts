/**
 * Increments of counters. One whose outcome is unknown is sent again, marked as a retry. A server rejects a retry if it may have forgotten the
 * id, and the outcome then stays unknown.
 */
import type { NodeId } from "@vclock/clock";
import type { WriteReply } from "@vclock/protocol";
import { addRequest } from "@vclock/protocol/internal";
import { aborted, type Budget } from "../time/deadline.js";
import { TimeoutError, UnavailableError, VclockError } from "../errors.js";
import { pause } from "../time/on-abort.js";
import type { Plan } from "../connection/pending.js";
import type { WriteFields } from "../keys/plans.js";
import type { Route } from "../routing/route.js";
import { isTroubleOfServer } from "../routing/server-error.js";
import { throwToCaller } from "../connection/throw-to-caller.js";
import { RESTART, retry } from "../time/retry.js";

/** For how many counters a client remembers its last addition. */
const SETTLED_MAX = 1000;

export const UNKNOWN = {
  applied: "unknown",
  hint: "The addition may have been applied. Read the counter before you add again.",
} as const;

export interface Outgoing {
  readonly amount: number;
  /** `undefined`: one that only this client sends. */
  readonly id: string | undefined;
  readonly ttlMs: number | undefined;
}

/** An addition that was answered, and was sent only once: its server can forget the id. */
interface Settled {
  readonly id: string;
  readonly node: NodeId;
}

export class Additions {
  readonly #settled = new Map<string, Settled>();

  async send(
    route: Route,
    fields: WriteFields,
    { amount, id: given, ttlMs }: Outgoing,
    budget: Budget,
  ): Promise<WriteReply> {
    const { key } = fields;
    const id = given ?? btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(12))));
    const nodes: NodeId[] = [];
    /** Requests that were sent, and not rejected: each may be applied. */
    let open = 0;
    const plan: Plan<WriteReply> = {
      reply: "writeReply",
      key,
      writes: true,
      isRepeatable: true,
      needsAll: fields.consistency === "all",
      sent: () => {
        open += 1;
      },
      failed: ({ applied }) => {
        if (applied === "no") open -= 1;
      },
      request: (number, timeoutMs, { hello: { node } }) => {
        nodes.push(node);
        const last = this.#settled.get(key);
        const settled = last?.node === node ? last.id : undefined;
        const addition = addRequest({ amount, id, settled }, open > 0);
        return { type: "update", id: number, timeoutMs, ttlMs, ...addition, ...fields };
      },
    };
    const reply = await persist(route, plan, budget).catch((error: unknown) => {
      if (open === 0 || !(error instanceof VclockError) || error.applied === "unknown") throw error;
      // The error is true of the last request, but another one may be applied.
      if (budget.signal?.aborted === true) throw aborted(budget.signal, UNKNOWN);
      throw new UnavailableError(error.message, {
        ...UNKNOWN,
        detail: error.detail,
        server: error.server,
        cause: error,
      });
    });
    const [node] = nodes;
    if (given === undefined && nodes.length === 1 && node !== undefined)
      this.#settle(key, { id, node });
    return reply;
  }

  #settle(key: string, last: Settled): void {
    // Those that were used last come last.
    this.#settled.delete(key);
    this.#settled.set(key, last);
    for (const oldest of this.#settled.keys()) {
      if (this.#settled.size <= SETTLED_MAX) break;
      this.#settled.delete(oldest);
    }
  }
}

/** Sends a repeatable request until its outcome is known, or the time is up. */
function persist(route: Route, plan: Plan<WriteReply>, budget: Budget): Promise<WriteReply> {
  let unknown: VclockError | undefined;
  const attempt = () => route.call(plan, budget);
  return retry(RESTART, attempt, async (error, pauseMs) => {
    if (error instanceof VclockError && error.applied === "unknown") unknown ??= error;
    // The route has already repeated what was certainly not applied.
    const mayPass = unknown !== undefined && isTroubleOfServer(error);
    const isOver = error instanceof TimeoutError || budget.remainingMs() <= pauseMs;
    if (!mayPass || isOver) throwToCaller(unknown ?? error);
    await pause(pauseMs, budget.signal);
  });
}
