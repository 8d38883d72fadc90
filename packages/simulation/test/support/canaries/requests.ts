/**
 * Requests with their context, session or level changed, or processed twice (R-1, P-2, P-4, P-5,
 * P-6, P-7).
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import type { ClientRequest } from "@vclock/protocol";
import type { Input } from "@vclock/replica";
import type { System } from "../../../src/system.js";
import { timeOf } from "@vclock/replica/internal";
import { broken, cutOf } from "./broken.js";

type Read = Extract<ClientRequest, { type: "read" }>;
type Write = Extract<ClientRequest, { type: "update" | "delete" }>;

function changingReads(change: (request: Read) => Read): System {
  return broken(() => ({
    request: (request) => (request.type === "read" ? change(request) : request),
  }));
}

function changingWrites(change: (request: Write) => Write): System {
  return broken(() => ({
    request: (request) =>
      request.type === "update" || request.type === "delete" ? change(request) : request,
  }));
}

export const CONTEXT_IGNORED: System = changingWrites((request) => ({
  ...request,
  context: undefined,
}));

export const CONTEXT_EMPTIED: System = changingWrites((request) => ({
  ...request,
  context: CausalContext.empty,
}));

/** Removes what the server lacks from the context, instead of waiting for it. */
export const CONTEXT_CUT: System = broken(({ disk }) => ({
  request: (request) => {
    if (!("context" in request) || request.context === undefined) return request;
    const clock = cutOf(disk)?.clock ?? VersionVector.empty;
    return { ...request, context: CausalContext.of(request.context.ceiling().meet(clock)) };
  },
}));

export const SESSION_IGNORED: System = broken(() => ({
  request: (request) => ("session" in request ? { ...request, session: undefined } : request),
}));

export const WRITES_ALONE: System = changingWrites((request) => ({
  ...request,
  consistency: "one",
}));

export const READS_ALONE: System = changingReads((request) => ({ ...request, consistency: "one" }));

function notAlone({ consistency }: Read | Write): Pick<Write, "consistency"> {
  return { consistency: consistency === "one" ? "quorum" : consistency };
}

export const NEVER_WRITES_ALONE: System = changingWrites((request) => ({
  ...request,
  ...notAlone(request),
}));

export const NEVER_READS_ALONE: System = changingReads((request) => ({
  ...request,
  ...notAlone(request),
}));

/** Does not wait until the server has what the clocks of a quorum read cover. */
export const ROUND_NOT_AWAITED: System = broken(({ disk }) => ({
  arriving: (message) =>
    message.type === "clock" && message.round !== undefined
      ? { ...message, clock: message.clock.meet(cutOf(disk)?.clock ?? VersionVector.empty) }
      : message,
}));

/** Marks the second copy of a request. The numbers of clients are smaller. */
const TWICE = 1 << 24;

/** Processes an update twice, like a proxy that retries after a slow reply. */
export const APPLIED_TWICE: System = broken(() => ({
  input: (input): Input[] =>
    input.type === "request" && input.request.type === "update" && input.client > 0
      ? [input, { ...input, client: input.client + TWICE }]
      : [input],
  effects: (effects) => ({
    ...effects,
    replies: effects.replies.filter(({ client }) => client < TWICE),
  }),
}));

/** Processes a forwarded request twice. */
export const FORWARDED_TWICE: System = broken(() => ({
  input: (input): Input[] =>
    input.type === "message" && input.message.type === "forward"
      ? [input, { ...input, message: { ...input.message, forward: input.message.forward + TWICE } }]
      : [input],
  leaving: (message) =>
    message.type === "forwarded" && message.forward > TWICE ? undefined : message,
}));

/** Its clock stands still, and nothing moves a stamp past those that it supersedes. */
export const TIMES_NOT_RAISED = broken(() => ({
  effects: (effects) => ({
    ...effects,
    events: effects.events.map((event) => {
      if (event.type !== "coordinated" || !event.value || timeOf(event.value) === undefined)
        return event;
      const bytes = event.value.bytes.slice().fill(0, -6);
      return { ...event, value: { ...event.value, bytes } };
    }),
  }),
}));
