/**
 * A device of release 403efd15 does not know quotas. It would repeat a refused push forever, and
 * never get to the deletes behind it. So it gets an error that it treats as final.
 *
 * @see SPEC.md R-22
 */
import type { ClientReply, ClientRequest } from "@vclock/protocol";
import { isWrite } from "@vclock/protocol/internal";

/** That release counts its pushes from 1. In later ones, the number of a push is a time. */
const TIMED_NUMBER_MIN = 2 ** 40;

/**
 * Whether a request shows that its connection is of a later device, whose hello is the same. Such a
 * device asks for its receipts before it pushes. Its numbers can be low too: it may repeat a push
 * from before its upgrade.
 */
export function isOfLaterDevice(request: ClientRequest): boolean {
  return request.type === "changes" && request.wantsReceipts === true;
}

/** The reply for a connection that has not shown itself to be of a later device. */
export function withFinalQuota(request: ClientRequest, reply: ClientReply): ClientReply {
  if (reply.type !== "errorReply" || reply.detail !== "quota" || !isWrite(request)) return reply;
  const { writer } = request;
  // Only devices send ages.
  const isOld = writer?.agesMs !== undefined && writer.number < TIMED_NUMBER_MIN;
  return isOld ? { ...reply, code: "too-large" } : reply;
}
