/**
 * Updates and deletes: which roles they need, and what they may replace.
 *
 * @see SPEC.md
 */
import { CausalContext, type Dot, type VersionVector } from "@vclock/clock";
import type { WriteRequest } from "../../messages/client-requests.js";
import type {
  ClientReply,
  ErrorReply,
  KeyChange,
  WriteReply,
} from "../../messages/client-messages.js";
import { choiceKey, DELETED, memberOf, MEMBERS, type SpaceKey, STEPPED_DOWN } from "../keys.js";
import { type Role, roleIn, weakestRole } from "../roles.js";
import { ceilingOf, choiceValue } from "../standing.js";
import { textIn, textValue } from "../text.js";
import { changesOf, faultOf, faultOfBackend, isLeaving, roleNeeded } from "./changes.js";
import { type Demand, type Guard, joined, type View } from "./guard.js";
import type { SpaceSteps } from "./steps.js";

/** A change of a key that needs a role. */
interface Guarded {
  readonly change: KeyChange;
  readonly key: SpaceKey;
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
  const session = yield* stepDown(guard, asked, stepDowns, view);
  if (session !== undefined && "type" in session) return session;
  const contextOf = (change: KeyChange): CausalContext | undefined => {
    const key = keys.get(change.key);
    return key === undefined ? change.context : contextFor({ change, key }, user, view);
  };
  const others = asked.others?.map((other) => ({ ...other, context: contextOf(other) }));
  const request = { ...asked, session, context: contextOf(changes[0] as KeyChange), others };
  const reply = yield* apply(guard, request, view);
  for (const { change, key } of guarded.filter((each) => isLeaving(each.change, user)))
    yield* noteChoice(guard, asked, key, view, dotAt(reply, changes.indexOf(change)));
  return reply;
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

/** Writes those of these keys that are absent. @returns the session for the request itself */
function* stepDown(
  guard: Guard,
  { id, consistency, session, timeoutMs }: WriteRequest,
  keys: readonly string[],
  view: View,
): SpaceSteps<VersionVector | ErrorReply | undefined> {
  const value = textValue(guard.applicant.user);
  const terms = { id, consistency, session, timeoutMs, returnVersions: false };
  let seen = session;
  for (const key of keys.filter((each) => view.versionsOf(each).length === 0)) {
    const step = { type: "update", key, value, context: undefined, ...terms } as const;
    const reply = (yield step) as WriteReply | ErrorReply;
    if (reply.type === "errorReply") return { ...reply, applied: "no", dot: undefined };
    seen = joined(seen, reply.clock);
  }
  return seen;
}

/**
 * An applied write is never denied afterwards. If the user may no longer read, the reply omits the
 * siblings.
 */
export function* apply(guard: Guard, request: WriteRequest, checked: View): SpaceSteps {
  const reply = (yield request) as WriteReply | ErrorReply;
  if (reply.type === "errorReply" || reply.versions === undefined) return reply;
  const after = yield* guard.admit(guard.toRead(), checked.clock.merge(reply.clock));
  if (!("type" in after)) return reply;
  const blank = <T>(outcome: T): T => ({ ...outcome, versions: [] });
  return blank({ ...reply, others: reply.others?.map(blank) });
}

/**
 * Notes that the user wrote this version of their key themselves. If that fails, the version counts
 * as set by an admin, which gives no one more rights.
 */
export function* noteChoice(
  guard: Guard,
  { id, consistency, timeoutMs }: WriteRequest,
  { space }: SpaceKey,
  checked: View,
  dot: Dot | undefined,
): SpaceSteps<void> {
  const { user } = guard.applicant;
  const ceiling = ceilingIn(checked, space, user);
  // A repeat gets the dot of its first attempt, and must not replace the note of a later choice.
  if (dot === undefined || checked.clock.covers(dot) || ceiling === "none") return;
  const note = { key: choiceKey(space, user), value: choiceValue(ceiling, dot) };
  const terms = { id, consistency, session: checked.clock, timeoutMs, returnVersions: false };
  yield { type: "update", ...note, context: CausalContext.of(checked.clock), ...terms };
}

export function ceilingIn({ versionsOf }: View, space: string, user: string): Role {
  return ceilingOf(versionsOf(space + MEMBERS + user), versionsOf(choiceKey(space, user)));
}

/** The dot of one change of a write. An error names only the first. */
export function dotAt(reply: ClientReply, index: number): Dot | undefined {
  if (index === 0) return "dot" in reply ? reply.dot : undefined;
  return reply.type === "writeReply" ? reply.others?.[index - 1]?.dot : undefined;
}

function keysToRead({ change, key }: Guarded, user: string): string[] {
  const { space, owner, path } = key;
  const member = memberOf(change.key);
  if (path === STEPPED_DOWN) return [space + MEMBERS + textIn(change.value)];
  if (member === undefined) return [];
  const keys = [change.key];
  if (member === user) keys.push(choiceKey(space, user));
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
    return ceilingIn(view, key.space, user) === "none" ? CausalContext.empty : checked;
  return value && roleIn(value) === "none" ? undefined : (context ?? checked);
}
