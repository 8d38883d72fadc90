import type { ErrorReply } from "@vclock/protocol";

/** The reply to a request that fails at this server before the replica has answered it. */
export function failure(
  server: string,
  {
    id,
    code,
    message,
    applied = "no",
  }: Pick<ErrorReply, "id" | "code" | "message"> & Partial<Pick<ErrorReply, "applied">>,
): ErrorReply {
  return {
    type: "errorReply",
    id,
    code,
    message,
    applied,
    dot: undefined,
    server,
    answered: [],
    unreachable: [],
  };
}
