/** What a client did and saw, as the history checker reads it. */
import type { HistoryOperation } from "@vclock/checker";
import type { ReadReply, WriteReply } from "@vclock/protocol";
import { formatValue } from "./describe.js";
import { type Asked, changesOf, COUNTER, LEASE } from "./requests.js";

export interface Answer extends Pick<HistoryOperation, "outcome"> {
  readonly end?: number;
  readonly reply?: ReadReply | WriteReply;
}

/** @param isWeak whatever the requested level, the server could only promise `one` */
export function historyOf(
  { request, session, start, isFinal }: Asked,
  { outcome, end, reply }: Answer,
  isWeak: boolean,
): HistoryOperation[] {
  const common = {
    session,
    start,
    end,
    outcome,
    server: reply?.server,
    consistency: isWeak ? "one" : request.consistency,
    after: request.session,
    clock: reply?.clock,
    line: 0,
  } as const;
  if (request.type === "read") {
    const shown = reply?.type === "readReply" ? [reply, ...(reply.others ?? [])] : [];
    return [request.key, ...(request.others ?? [])].flatMap((key, at): HistoryOperation[] => {
      if (!isPlain(key)) return [];
      const versions = shown[at]?.versions;
      const values = versions?.map(({ value }) => formatValue(value));
      const dots = versions?.map(({ dot }) => dot);
      return [{ operation: "read", key, ...common, values, dots, final: isFinal }];
    });
  }
  const write = reply?.type === "writeReply" ? reply : undefined;
  const outcomes = write && [write, ...(write.others ?? [])];
  return changesOf(request).flatMap(({ key, value, context }, at): HistoryOperation[] => {
    if (!isPlain(key)) return [];
    return [
      {
        operation: value === undefined ? "delete" : "update",
        key,
        ...common,
        value: value && formatValue(value),
        dot: outcomes?.[at]?.dot,
        context,
        seen: outcomes?.[at]?.context,
      },
    ];
  });
}

function isPlain(key: string): boolean {
  return key !== COUNTER && key !== LEASE;
}
