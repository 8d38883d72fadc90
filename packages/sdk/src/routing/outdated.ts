import type { ClientRequest, ErrorReply } from "@vclock/protocol";
import { valueKeepingTtl } from "@vclock/protocol/internal";
import { OutdatedServerError } from "../errors.js";

/** The error of a request that the server's release does not know. */
export function outdated(request: ClientRequest, server: string): OutdatedServerError {
  return without(featureOf(request), server);
}

/** What the release with TTLs but without `keepTtl` answers to it. No later release says so. */
const NO_KEEP_TTL = "servers keep values of this form for themselves";

/** The error of a reply that shows an earlier release; `undefined` for any other. */
export function outdatedReply({ message, server }: ErrorReply): OutdatedServerError | undefined {
  return message === NO_KEEP_TTL ? without("keepTtl", server) : undefined;
}

function without(feature: string, server: string): OutdatedServerError {
  return new OutdatedServerError(`${server} runs an earlier release, without ${feature}`, {
    server,
    hint: "Nothing was changed. Update all servers of the cluster, and try again.",
  });
}

function featureOf(request: ClientRequest): string {
  if (request.type === "read") return "reads of several keys at once";
  if (request.type !== "update") return "changes of several keys at once";
  if (request.add !== undefined) return "counters";
  if (valueKeepingTtl(request.value) !== undefined) return "keepTtl";
  return request.others === undefined ? "values that expire" : "changes of several keys at once";
}
