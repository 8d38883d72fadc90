/**
 * Empties a deleted space, a page of keys at a time. A request that is cut off can be repeated.
 *
 * @see SPEC.md A-10
 */
import type { VersionVector } from "@vclock/clock";
import type { DeleteRequest, ErrorReply, ReadReply } from "../../messages/client-messages.js";
import { DELETED, filesPrefix, isSpaceState, presencePrefix, type SpaceKey } from "../keys.js";
import type { Guard, View } from "./guard.js";
import type { SpaceSteps } from "./steps.js";

const KEYS_AT_ONCE = 100;

/** The request itself comes last, so that its reply and its receipt stand for all the deletes. */
export function* empty(guard: Guard, asked: DeleteRequest, key: SpaceKey): SpaceSteps {
  const { space } = key;
  const demands = guard.applicant.keys.has(asked.key) ? [{ key, role: "owner" } as const] : [];
  const prefixes = [filesPrefix(space), presencePrefix(space), space];
  const { user, mayWrite } = guard.applicant;
  const forbidden = demands.length === 0 && prefixes.find((prefix) => !mayWrite(prefix));
  if (forbidden) return guard.deny({ message: `${user} has no permission to write ${forbidden}` });
  const faultIn = ({ versionsOf }: View): string | undefined =>
    versionsOf(space + DELETED).length === 0
      ? `only a deleted space can be emptied: write ${DELETED} first`
      : undefined;
  const admitting = { level: guard.levelBefore(asked, demands), more: [space + DELETED], faultIn };
  const view = yield* guard.admit(demands, asked.session, admitting);
  if ("type" in view) return view;
  let session = view.clock;
  for (const prefix of prefixes) {
    const outcome = yield* deleteAll(asked, prefix, session);
    if ("type" in outcome) return outcome;
    session = outcome;
  }
  return yield { ...asked, session };
}

/** @returns a clock that covers the deletes */
function* deleteAll(
  { id, timeoutMs }: DeleteRequest,
  prefix: string,
  seen: VersionVector,
): SpaceSteps<VersionVector | ErrorReply> {
  let session = seen;
  let after: string | undefined;
  do {
    const terms = { id, consistency: "one", session, timeoutMs } as const;
    const page = { after, limit: KEYS_AT_ONCE };
    const found = (yield { type: "read", key: prefix, page, ...terms }) as ReadReply | ErrorReply;
    if (found.type === "errorReply") return found;
    after = found.after;
    const [first, ...others] = (found.others ?? [])
      .filter(({ key }) => !isSpaceState(key))
      .map(({ key }) => ({ key, value: undefined, context: undefined, ttlMs: undefined }));
    if (first === undefined) continue;
    const changes = { key: first.key, context: undefined, others, returnVersions: false };
    const reply = yield { type: "delete", ...changes, ...terms };
    // The request's own delete has not been made, so it has no dot.
    if (reply.type === "errorReply") return { ...reply, applied: "no", dot: undefined };
    if (reply.type === "writeReply") session = session.merge(reply.clock);
  } while (after !== undefined);
  return session;
}
