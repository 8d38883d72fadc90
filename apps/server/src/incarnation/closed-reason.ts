import { messageOf, ServerStoppedError } from "../errors.js";

/** Why a server has stopped. */
export type ClosedReason =
  /** `stop` was called. */
  | { readonly type: "stopped" }
  /** Another process uses its id, because a data directory was copied. A person decides which one continues. */
  | { readonly type: "twin"; readonly reason: string }
  /** The disk or an invariant failed. End the process: it recovers from the disk when it starts again. */
  | { readonly type: "failed"; readonly error: unknown };

/** For callers that wait for a server that has stopped. */
export function stoppedError(name: string, reason: ClosedReason): ServerStoppedError {
  if (reason.type === "stopped") return new ServerStoppedError(`${name} has stopped`);
  const why = reason.type === "failed" ? messageOf(reason.error) : reason.reason;
  const cause = reason.type === "failed" ? { cause: reason.error } : {};
  return new ServerStoppedError(`${name} has stopped: ${why}`, cause);
}
