/**
 * Reads, listings and watches. The user's roles are read before the request, and again at the clock
 * of its reply.
 *
 * @see SPEC.md A-4
 */
import type { VersionVector } from "@vclock/clock";
import type {
  ChangesRequest,
  ErrorReply,
  KeysRequest,
  ReadReply,
  ReadRequest,
} from "../../messages/client-messages.js";
import { pastPrefix, type SpaceKey } from "../keys.js";
import { findStanding, standingKeys } from "../standing.js";
import { type Guard, joined } from "./guard.js";
import type { GatheredReply, SpaceSteps } from "./steps.js";

export function* read(guard: Guard, request: ReadRequest | ChangesRequest): SpaceSteps {
  const since = request.type === "changes" ? request.since : undefined;
  const before = yield* guard.admit(guard.toRead(), joined(request.session, since));
  if ("type" in before) return before;
  const reply = (yield request) as ReadReply | GatheredReply | ErrorReply;
  if (reply.type === "errorReply") return reply;
  const clock = ("newest" in reply && reply.newest) || reply.clock;
  if (!before.clock.dominates(clock)) {
    const after = yield* guard.admit(guard.toRead(), before.clock.merge(clock));
    if ("type" in after) return after;
  }
  return yield* withoutLeftSpaces(guard, request, reply, clock);
}

/**
 * A `keys` reply has no clock at which to check the role, so this reads a page of values instead.
 */
export function* list(guard: Guard, request: KeysRequest): SpaceSteps {
  const { id, prefix, after, limit, conflictsOnly, timeoutMs } = request;
  const terms = { id, consistency: "one", session: undefined, timeoutMs } as const;
  const reply = yield* read(guard, { type: "read", key: prefix, page: { after, limit }, ...terms });
  if (reply.type !== "readReply") return reply;
  const keys = (reply.others ?? [])
    .map(({ key, versions }) => ({ key, siblings: versions.length }))
    .filter(({ siblings }) => siblings > (conflictsOnly ? 1 : 0));
  return { type: "keysReply", id, keys, after: reply.after, server: reply.server };
}

/** A user sees all spaces that they created, except those in which they no longer have a role. */
function* withoutLeftSpaces(
  guard: Guard,
  request: ReadRequest | ChangesRequest,
  reply: ReadReply | GatheredReply,
  clock: VersionVector,
): SpaceSteps {
  const { user, spanned } = guard.applicant;
  if (spanned === undefined) return reply;
  const shown = reply.type === "readReply" ? (reply.others ?? []) : reply.changes;
  const cursor = reply.type === "readReply" ? spanned(reply.after ?? "") : undefined;
  const spaces = [...shown.map(({ key }) => spanned(key)), cursor].filter((each) => !!each);
  const view = yield* guard.look(
    spaces.flatMap((space) => standingKeys(space, user)),
    clock,
    "one",
  );
  if ("type" in view) return view;
  const isLeft = (space: SpaceKey | undefined): space is SpaceKey =>
    space !== undefined && findStanding(space, user, view.versionsOf).role === "none";
  const left = spaces.find(isLeft);
  if (left === undefined) return reply;
  // A device uses the reply's clock as its context, so it must see every key that it follows.
  if ("device" in request && request.device !== undefined) {
    const message = `${user} has no role in ${left.space} any more: follow each space by itself`;
    return guard.deny({ message, detail: "removed" });
  }
  const kept = shown.filter(({ key }) => !isLeft(spanned(key)));
  if (reply.type === "changesReply") return { ...reply, changes: kept };
  return { ...reply, others: kept, after: isLeft(cursor) ? pastPrefix(cursor.area) : reply.after };
}
