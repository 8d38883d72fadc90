/**
 * Shows a device of an earlier release its receipts in all parts.
 *
 * Such a device knows no patterns, and believes that `users/bob/` reaches every worker. If Bob has
 * last written to a space that he has left since, it would miss the receipt of that change, take
 * the site for rolled back, and reset.
 *
 * @see SPEC.md S-15
 */
import type { ChangesReply, ChangesRequest } from "@vclock/protocol";
import { type Asked, FailedRequest, type Workers } from "../workers.js";
import { receiptsIn } from "./changes-together.js";

/** The device does not need the other workers, so it waits for them only briefly. */
const WAIT_MS = 500;

/** @param reply has the receipts in the parts of the request's prefixes */
export async function withAllReceipts(
  workers: Workers,
  asked: Asked<ChangesRequest>,
  reply: ChangesReply,
): Promise<ChangesReply> {
  // Without `since`, a reply has no changes.
  const request = { ...asked.request, since: undefined, session: reply.clock };
  const untilMs = Math.min(asked.untilMs, performance.now() + WAIT_MS);
  try {
    const responses = await workers.askAll({ ...asked, request, untilMs });
    return { ...reply, receipts: receiptsIn([reply, ...responses.map((each) => each.reply)]) };
  } catch (error) {
    if (!(error instanceof FailedRequest)) throw error;
    // Without the time, the device cannot tell whether a receipt has expired, and misses none.
    return { ...reply, timeMs: undefined };
  }
}
