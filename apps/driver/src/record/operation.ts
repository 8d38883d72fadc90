import type { ClientReply, DeleteRequest, ReadRequest, UpdateRequest } from "@vclock/protocol";
import type { HistoryOperation, Outcome } from "@vclock/checker";
import { historyValue } from "./value.js";

/** The requests that a history has. */
export type RecordedRequest = ReadRequest | UpdateRequest | DeleteRequest;

export interface Pending {
  readonly request: RecordedRequest;
  readonly start: number;
}

/**
 * A request and its answer as operations of a history, one for each key.
 *
 * @param reply `undefined` when there was none
 * @param end the time of the reply
 */
export function operationsOf(
  session: string,
  { request, start }: Pending,
  reply: ClientReply | undefined,
  end: number | undefined,
): HistoryOperation[] {
  const others = request.type === "read" ? readsOf(request, reply) : writesOf(request, reply);
  const all = [{ request, reply }, ...others];
  return all.map((exchange) => operationOf(exchange, { session, start, end }));
}

interface Exchange {
  readonly request: RecordedRequest;
  readonly reply: ClientReply | undefined;
}

function readsOf(request: ReadRequest, reply: ClientReply | undefined): Exchange[] {
  const found = reply?.type === "readReply" ? reply : undefined;
  return (request.others ?? []).map((key, i) => ({
    request: { ...request, key },
    reply: found === undefined ? reply : { ...found, versions: found.others?.[i]?.versions ?? [] },
  }));
}

function writesOf(
  { others = [], ...request }: UpdateRequest | DeleteRequest,
  reply: ClientReply | undefined,
): Exchange[] {
  const written = reply?.type === "writeReply" ? reply : undefined;
  return others.map(({ key, value, context }, i) => {
    const change = { ...request, key, context };
    const outcome = written?.others?.[i];
    return {
      request:
        value === undefined ? { ...change, type: "delete" } : { ...change, type: "update", value },
      reply: written === undefined || outcome === undefined ? reply : { ...written, ...outcome },
    };
  });
}

function operationOf(
  { request, reply }: Exchange,
  { session, start, end }: Pick<HistoryOperation, "session" | "start" | "end">,
): HistoryOperation {
  const read = reply?.type === "readReply" ? reply : undefined;
  const written = reply?.type === "writeReply" ? reply : undefined;
  const common = {
    session,
    key: request.key,
    start,
    end,
    outcome: outcomeOf(reply),
    server: reply !== undefined && "server" in reply ? reply.server : undefined,
    consistency: request.consistency,
    after: request.session,
    clock: (read ?? written)?.clock,
    line: 0,
  };
  if (request.type === "read") {
    const values = read?.versions.map(({ value }) => historyValue(value));
    const dots = read?.versions.map(({ dot }) => dot);
    return { ...common, operation: "read", values, dots, final: false };
  }
  return {
    ...common,
    operation: request.type,
    value: request.type === "update" ? historyValue(request.value) : undefined,
    // The error of an update that too few servers confirmed has its dot.
    dot: reply?.type === "errorReply" ? reply.dot : written?.dot,
    context: request.context,
    seen: written?.context,
  };
}

function outcomeOf(reply: ClientReply | undefined): Outcome {
  if (reply === undefined) return "unknown";
  if (reply.type !== "errorReply") return "ok";
  return reply.applied === "no" ? "failed" : "unknown";
}
