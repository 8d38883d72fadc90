/**
 * Updates and deletes: which roles they need, and what they may replace.
 *
 * @see SPEC.md
 */
import { CausalContext } from "@vclock/clock";
import type { WriteRequest } from "../../messages/client-requests.js";
import type { Value } from "../../messages/value.js";
import type { ErrorReply, KeyChange, WriteReply } from "../../messages/client-messages.js";
import {
  ceilingKey,
  DELETED,
  isCeiling,
  memberOf,
  MEMBERS,
  type SpaceKey,
  STEPPED_DOWN,
} from "../keys.js";
import { type Role, roleIn, weakestRole } from "../roles.js";
import { ceilingOf, ceilingValue } from "../standing.js";
import { textIn, textValue } from "../text.js";
import { changesOf, faultOf, faultOfBackend, isLeaving, roleNeeded } from "./changes.js";
import { type Demand, type Guard, joined, type View } from "./guard.js";
import type { SpaceSteps } from "./steps.js";

/** A change of a key that needs a role. */
interface Guarded {
  readonly change: KeyChange;
  readonly key: SpaceKey;
}

/** An update that the server makes for a request, before the request itself. */
interface Preparation {
  readonly key: string;
  readonly value: Value;
  readonly context: CausalContext | undefined;
}

export function* write(guard: Guard, asked: WriteRequest): SpaceSteps {
  const { user, keys, ruled, granted = new Map<string, SpaceKey>() } = guard.applicant;
  const changes = changesOf(asked);
  const isRepeat = asked.writer?.isRepeat === true;
  const guarded: Guarded[] = [];
  const demands: Demand[] = [];
  for (const change of changes) {
    const key = keys.get(change.key);
    const free = granted.get(change.key);
    const fault = key ? faultOf(change, key, user) : free && faultOfBackend(change, free);
    if (fault !== undefined) return guard.error({ message: fault });
    if (key === undefined) continue;
    guarded.push({ change, key });
    const need = ruled?.get(change.key) ?? { role: roleNeeded(change, key, user, isRepeat) };
    demands.push({ key, ...need, isWrite: true });
  }
  const level = guard.levelBefore(asked, demands);
  // A backend needs no role, but waits for the round too. Any short key of the space will do.
  const anchors = level === "one" ? [] : [...granted.values()].map(({ space }) => space + DELETED);
  const stepDowns = stepDownsFor(changes, granted);
  const more = [...guarded.flatMap((each) => keysToRead(each, user)), ...anchors, ...stepDowns];
  const contexts = guarded.length === 0 ? [] : changes.map(({ context }) => context?.ceiling());
  const faultIn = (view: View): string | undefined => faultOfOwnership(guarded, view);
  const view = yield* guard.admit(demands, joined(asked.session, ...contexts), {
    level,
    more,
    faultIn,
  });
  if ("type" in view) return view;
  const preparations = [
    ...stepDowns
      .filter((key) => view.versionsOf(key).length === 0)
      .map((key) => ({ key, value: textValue(user), context: undefined })),
    ...guarded.flatMap((each) => ceilingBefore(each, user, view)),
  ];
  const contextOf = (change: KeyChange): CausalContext | undefined => {
    const key = keys.get(change.key);
    return key === undefined ? change.context : contextFor({ change, key }, user, view);
  };
  const others = asked.others?.map((other) => ({ ...other, context: contextOf(other) }));
  const request = { ...asked, context: contextOf(changes[0] as KeyChange), others };
  return yield* apply(guard, request, view, preparations);
}

/** A backend that removes an owner makes them step down. The removal alone would have no effect. */
function stepDownsFor(
  changes: readonly KeyChange[],
  granted: ReadonlyMap<string, SpaceKey>,
): string[] {
  return changes.flatMap((change) => {
    const key = granted.get(change.key);
    if (key === undefined || !isLeaving(change, key.owner)) return [];
    return granted.has(key.space + STEPPED_DOWN) ? [] : key.space + STEPPED_DOWN;
  });
}

/**
 * An admin who sets their own role sets their ceiling with it. A member who leaves keeps theirs.
 */
function ceilingBefore({ change, key }: Guarded, user: string, view: View): Preparation[] {
  if (memberOf(change.key) !== user) return [];
  const role = (change.value && roleIn(change.value)) ?? "none";
  const ceiling = role === "none" ? ceilingOf(key.space, user, view.versionsOf) : role;
  // A removal is never replaced by its member, so it needs no note.
  return ceiling === "none" ? [] : [noteOfCeiling(key, user, ceiling, view)];
}

/**
 * The note comes before each write of a user's own key, so no failure can separate that write from
 * it. Even an unchanged ceiling is written again, because it must survive a concurrent, higher one.
 */
export function noteOfCeiling(
  { space }: SpaceKey,
  user: string,
  ceiling: Role,
  checked: View,
): Preparation {
  const context = CausalContext.of(checked.clock);
  return { key: ceilingKey(space, user), value: ceilingValue(ceiling), context };
}

/**
 * Makes the preparations, and then the write, which depends on them. An applied write is never
 * denied afterwards. If the user may no longer read, the reply omits the siblings.
 */
export function* apply(
  guard: Guard,
  request: WriteRequest,
  checked: View,
  preparations: readonly Preparation[],
): SpaceSteps {
  let { session } = request;
  for (const preparation of preparations) {
    const reply = yield* prepare(preparation, { ...request, session });
    if (reply.type === "errorReply") return { ...reply, applied: "no", dot: undefined };
    session = joined(session, reply.clock);
  }
  const reply = (yield { ...request, session }) as WriteReply | ErrorReply;
  if (reply.type === "errorReply" || reply.versions === undefined) return reply;
  const after = yield* guard.admit(guard.toRead(), checked.clock.merge(reply.clock));
  if (!("type" in after)) return reply;
  const blank = <T>(outcome: T): T => ({ ...outcome, versions: [] });
  return blank({ ...reply, others: reply.others?.map(blank) });
}

function* prepare(
  { key, value, context }: Preparation,
  { id, consistency, session, timeoutMs }: WriteRequest,
): SpaceSteps<WriteReply | ErrorReply> {
  const terms = { id, key, context, consistency, session, timeoutMs, returnVersions: false };
  const reply = (yield { type: "update", value, ...terms }) as WriteReply | ErrorReply;
  const isRefused = reply.type === "errorReply" && reply.code === "bad-request";
  if (!(isRefused && isCeiling(key))) return reply;
  // Below format 6, the write goes on without a note. An earlier one must not vouch for it.
  return (yield { type: "delete", ...terms }) as WriteReply | ErrorReply;
}

function keysToRead({ change, key }: Guarded, user: string): string[] {
  const { space, owner, path } = key;
  const member = memberOf(change.key);
  if (path === STEPPED_DOWN) return [space + MEMBERS + textIn(change.value)];
  if (member === undefined) return [];
  const keys = [change.key];
  if (member === user) keys.push(ceilingKey(space, user));
  if (member === owner) keys.push(space + STEPPED_DOWN);
  return keys;
}

/** The owner steps down only in favour of an admin, and has no other role until then. */
function faultOfOwnership(guarded: readonly Guarded[], view: View): string | undefined {
  const written = new Map(guarded.map(({ change }) => [change.key, change.value]));
  const versionsAfter = (key: string): Parameters<typeof weakestRole>[0] =>
    written.has(key) ? [{ value: written.get(key) ?? textValue("none") }] : view.versionsOf(key);
  for (const { change, key } of guarded) {
    const { space, owner, path } = key;
    if (memberOf(change.key) === owner && versionsAfter(space + STEPPED_DOWN).length === 0)
      return "the owner of a space has no other role, and cannot be removed";
    if (path !== STEPPED_DOWN || view.versionsOf(change.key).length > 0) continue;
    const heir = textIn(change.value);
    if (heir === owner || weakestRole(versionsAfter(space + MEMBERS + heir)) !== "admin")
      return `the owner can step down only in favour of another admin, and ${heir} is none`;
  }
  return undefined;
}

/**
 * A removal replaces all siblings, so that the limit on siblings never blocks it. Any other change
 * of a role replaces only what the check has seen: a removal that arrives after the check must
 * stay. So must one that a member would replace by leaving.
 */
function contextFor({ change, key }: Guarded, user: string, view: View): CausalContext | undefined {
  const { value, context } = change;
  if (key.part === "presence") return undefined;
  if (memberOf(change.key) === undefined) return context;
  const checked = CausalContext.of(view.clock);
  if (isLeaving(change, user))
    return ceilingOf(key.space, user, view.versionsOf) === "none" ? CausalContext.empty : checked;
  return value && roleIn(value) === "none" ? undefined : (context ?? checked);
}
