/**
 * Workers that go down, in a site where `a/` and `b/` are in different parts. Each user has an
 * outage of their own, as at different sites, so others keep changing a prefix that one cannot
 * reach.
 *
 * @see SPEC.md D-21
 */
import type { ClientReply, ClientRequest } from "@vclock/protocol";
import { isWrite, prefixesOf } from "@vclock/protocol/internal";

/** Makes the first name of a key its tag. */
export const PATTERNS: readonly string[] = ["*/"];

export class Outages {
  /** By user, the prefix whose worker is down. */
  readonly down: Map<string, string> = new Map();
  /** By user and number, the first key of each push. */
  readonly #pushed = new Map<string, string>();

  needsDownWorker(user: string, request: ClientRequest): boolean {
    const down = this.down.get(user);
    const keys =
      request.type === "changes" ? prefixesOf(request) : "key" in request ? [request.key] : [];
    return down !== undefined && keys.some((key) => key.startsWith(down));
  }

  arrived(user: string, request: ClientRequest): void {
    if (isWrite(request)) this.#pushed.set(`${user} ${request.writer?.number}`, request.key);
  }

  /**
   * A request goes only to the workers of its prefixes, so it misses the receipts of the others.
   */
  routed(user: string, request: ClientRequest, reply: ClientReply): ClientReply {
    if (request.type !== "changes" || reply.type !== "changesReply") return reply;
    const receipts = reply.receipts?.filter(({ number }) => {
      const key = this.#pushed.get(`${user} ${number}`);
      return prefixesOf(request).some((prefix) => key?.startsWith(prefix));
    });
    return { ...reply, receipts };
  }
}

export function partUnavailable(
  server: string,
  id: number,
  applied: "no" | "unknown",
): ClientReply {
  const error = { code: "unavailable", detail: "part-unavailable", message: "down" } as const;
  const who = { server, answered: [], unreachable: [] };
  return { type: "errorReply", id, ...error, applied, dot: undefined, ...who };
}
