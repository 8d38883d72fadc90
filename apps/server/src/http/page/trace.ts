/** The events of a member, as the page shows them to a user. */
import type { TracedEvent, TraceReply, TraceRequest } from "@vclock/protocol";
import type { User } from "../../access/user.js";
import { visible, visibleEvent } from "../../access/visible.js";
import type { TraceAnswers } from "../../telemetry/trace/answers.js";
import { PageError } from "../http-error.js";

export type TraceQuery = Pick<TraceRequest, "host" | "after" | "limit" | "waitMs">;

export interface TraceDocument extends Omit<TraceReply, "type" | "id" | "newest" | "events"> {
  readonly events: readonly EventDocument[];
}

type EventDocument = Omit<TracedEvent, "fields"> & {
  readonly fields: Readonly<Record<string, string>>;
};

/** Events of this process, as a client's request `trace` gives them. @param gone aborted when the asker has left */
export async function readTrace(
  traces: TraceAnswers,
  user: User,
  query: TraceQuery,
  gone: AbortSignal,
): Promise<TraceDocument> {
  let leave: (() => void) | undefined;
  const answer = new Promise<TraceDocument>((answered, failed) => {
    const request: TraceRequest = { ...query, type: "trace", id: 0 };
    const giveUp = traces.ask(request, (reply) => {
      if (reply.type === "errorReply") failed(PageError.ofReply(reply));
      else answered(traceDocument(visible(user, request, reply) as TraceReply));
    });
    leave = () => {
      giveUp?.();
      failed(new PageError(503, "stopped", "the request was cancelled"));
    };
    gone.addEventListener("abort", leave);
  });
  try {
    return await answer;
  } finally {
    if (leave !== undefined) gone.removeEventListener("abort", leave);
  }
}

/** Events that another member has sent. That member may know no users yet. */
export function visibleTrace(user: User, document: TraceDocument): TraceDocument {
  const events = document.events.map((event) =>
    eventDocument(visibleEvent(user, { ...event, fields: Object.entries(event.fields) })),
  );
  return { ...document, events };
}

function traceDocument({ server, host, events, next, dropped }: TraceReply): TraceDocument {
  return { server, host, next, dropped, events: events.map(eventDocument) };
}

function eventDocument(event: TracedEvent): EventDocument {
  return { ...event, fields: Object.fromEntries(event.fields) };
}
