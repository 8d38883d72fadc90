import type { ErrorReply } from "@vclock/protocol";
import { withDetail } from "@vclock/protocol/internal";
import { type ErrorDetailCode, VclockError } from "@vclock/sdk";
import type { Failure } from "./state.js";

const FINAL_CODES = new Set(["VC_BAD_REQUEST", "VC_TOO_LARGE", "VC_TOO_MANY_SIBLINGS"]);

/** For work that the device holds back, because it knows that a worker does not answer. */
export const WORKER_DOWN: Failure = {
  code: "VC_UNAVAILABLE",
  detail: "part-unavailable",
  message: "A worker of the site does not answer",
};

/** A failure, as an exception. */
export class FailureError extends VclockError {
  readonly code: string;

  constructor({ code, detail, message }: Failure) {
    super(message, { detail: detail as ErrorDetailCode | undefined });
    this.code = code;
  }
}

/** Whether the request itself is at fault, so that every server would refuse it again. */
export function isFinal({ code }: Failure): boolean {
  return FINAL_CODES.has(code);
}

/** Whether the request needs a worker of a site that does not answer. */
export function needsOtherWorker({ detail }: Failure): boolean {
  return detail === "part-unavailable";
}

/** @throws what is not a fault of the servers, the network or the storage, but a bug */
export function failureOf(error: unknown): Failure {
  if (!(error instanceof VclockError)) throw error;
  return { code: error.code, detail: error.detail, message: error.message };
}

/** The failure has the code and the detail of the error that the SDK would throw. */
export function failureOfReply(
  reply: Pick<ErrorReply, "type" | "id" | "code" | "reason" | "detail" | "message">,
): Failure {
  const { code, reason, detail, message } = withDetail(reply);
  if (reason === "not-allowed") return { code: "VC_NOT_ALLOWED", detail: "no-permission", message };
  const isOutdated = code === "bad-request" && detail === "no-receipts";
  const name = isOutdated ? "outdated-server" : code;
  return { code: `VC_${name.toUpperCase().replaceAll("-", "_")}`, detail, message };
}
