/** Which prefixes a device copies, and the state of each. @see SPEC.md D-9 */
import { DEVICE_PREFIXES_MAX, isWithin } from "@vclock/protocol/internal";
import { type Meta, type Refused, listWantedPrefixes, union } from "./meta.js";
import { rejectUnsent, settle } from "./outbox/outcome.js";
import { isPaused, prunePaused } from "./paused.js";
import type { StateChanges, Failure } from "./state.js";

/**
 * - `loading`: the copy does not have all of it yet.
 * - `current`: the copy has it, and follows its changes whenever it can reach them.
 * - `denied`: the user may not read it.
 * - `too-large`: it does not fit into a copy. The device tries again after a day.
 */
export type PrefixState = "loading" | "current" | "denied" | "too-large";

export const PREFIXES_MAX: number = DEVICE_PREFIXES_MAX + 1;

const DAY_MS = 86_400_000;
/** Tabs can end without notice. So a prefix is dropped when none has had it open for this long. */
const LEASE_MS = 7 * DAY_MS;

export function classifyPrefix(meta: Meta, prefix: string): PrefixState {
  const state = meta.refused.find((each) => each.prefix === prefix)?.state;
  if (state !== undefined) return state;
  return meta.copied.includes(prefix) || isPaused(meta, prefix) ? "current" : "loading";
}

/** Why one of these prefixes is set aside. */
export function explainSetAside(meta: Meta, prefixes: readonly string[]): Failure | undefined {
  for (const prefix of meta.refused.length === 0 ? [] : prefixes) {
    const [state, name] = [classifyPrefix(meta, prefix), JSON.stringify(prefix)];
    const denied = `The user has no permission to read and watch all of ${name}`;
    if (state === "denied")
      return { code: "VC_NOT_ALLOWED", detail: "no-permission", message: denied };
    if (state === "too-large")
      return {
        code: "VC_STORE_FULL",
        detail: "device-full",
        message: `${name} is too large for a local copy`,
      };
  }
  return undefined;
}

/** Whether a tab must {@link lease} its prefixes again. */
export function isLeaseDue({ opened }: Meta, own: readonly string[], wallMs: number): boolean {
  const valid = opened.filter(({ atMs }) => atMs > wallMs - DAY_MS);
  const leased = new Set(valid.map(({ prefix }) => prefix));
  return own.some((prefix) => !leased.has(prefix));
}

/**
 * Renews the leases of the prefixes that a tab has open.
 *
 * @param followed more prefixes, to keep until they are unfollowed. They become the last ones
 * @returns `false`, and changes nothing, if there would be too many
 */
export function lease(
  delta: StateChanges,
  own: readonly string[],
  wallMs: number,
  {
    followed: more = [],
    mayEvict,
  }: { readonly followed?: readonly string[]; readonly mayEvict: boolean },
): boolean {
  const earlier = delta.meta.followed.filter((prefix) => !more.includes(prefix));
  const followed = union(earlier, more);
  const others = delta.meta.opened.filter(({ prefix }) => !own.includes(prefix));
  const opened = [...own.map((prefix) => ({ prefix, atMs: wallMs })), ...others];
  while (listWantedPrefixes({ ...delta.meta, followed, opened }).length > PREFIXES_MAX) {
    if (!mayEvict || opened.length === own.length) return false;
    opened.pop();
  }
  const refused = delta.meta.refused.filter(
    ({ prefix, state }) => state === "denied" || !more.includes(prefix),
  );
  want(delta, { followed, opened, refused });
  return true;
}

/** Drops a prefix. If another tab has it open, that tab leases it again. */
export function unfollow(delta: StateChanges, prefix: string): void {
  const followed = delta.meta.followed.filter((each) => each !== prefix);
  want(delta, { followed, opened: delta.meta.opened.filter((each) => each.prefix !== prefix) });
}

/**
 * Drops expired leases. Their age is measured at the previous sync, after which each open tab has
 * renewed its leases.
 */
export function endLeases(delta: StateChanges, syncedAtMs: number): void {
  const opened = delta.meta.opened.filter(({ atMs }) => atMs > syncedAtMs - LEASE_MS);
  if (opened.length < delta.meta.opened.length) want(delta, { opened });
}

/** Whether to ask the servers for a prefix that was too large again. */
export function isWorthRetrying({ state, atMs }: Refused, wallMs: number): boolean {
  return state === "too-large" && Math.abs(wallMs - atMs) > DAY_MS;
}

/** Sets a prefix aside. Its data stays, but falls behind. */
export function refuse(delta: StateChanges, refusal: Refused): void {
  const { refused, copied } = delta.meta;
  const { prefix, state } = refusal;
  const earlier = refused.find((each) => each.prefix === prefix);
  const isKnown = earlier?.state === state && !refusal.isRevoked;
  if (isKnown || !listWantedPrefixes(delta.meta).includes(prefix)) return;
  delta.setMeta({
    refused: [...refused.filter((each) => each !== earlier), refusal],
    copied: copied.filter((each) => each !== prefix),
  });
  prunePaused(delta);
  settle(delta);
}

/** Removes the data of a prefix that was denied to a signed-in user. */
export function revoke(delta: StateChanges, prefix: string, error: Failure, wallMs: number): void {
  const wasCopied = classifyPrefix(delta.meta, prefix) === "current";
  const denied = { prefix, state: "denied", atMs: wallMs } as const;
  refuse(delta, denied);
  const allowed = listReadablePrefixes(delta.meta);
  const isRevoked = (key: string): boolean => key.startsWith(prefix) && !isWithin(allowed, key);
  if (!(removeData(delta, [prefix], isRevoked) || wasCopied)) return;
  refuse(delta, { ...denied, isRevoked: true });
  rejectUnsent(delta, isRevoked, error);
}

/** The servers allow these prefixes, or the device tries them again. */
export function allow(delta: StateChanges, prefixes: readonly string[]): void {
  const refused = delta.meta.refused.filter(({ prefix }) => !prefixes.includes(prefix));
  if (refused.length < delta.meta.refused.length) delta.setMeta({ refused });
}

function listReadablePrefixes(meta: Meta): string[] {
  return listWantedPrefixes(meta).filter((prefix) => classifyPrefix(meta, prefix) !== "denied");
}

function want(
  delta: StateChanges,
  fields: Partial<Pick<Meta, "followed" | "opened" | "refused">>,
): void {
  const before = listWantedPrefixes(delta.meta);
  delta.setMeta(fields);
  const wanted = listWantedPrefixes(delta.meta);
  const dropped = before.filter((prefix) => !wanted.includes(prefix));
  if (dropped.length === 0) return;
  delta.setMeta({
    copied: delta.meta.copied.filter((prefix) => wanted.includes(prefix)),
    refused: delta.meta.refused.filter(({ prefix }) => wanted.includes(prefix)),
  });
  prunePaused(delta);
  const isDropped = (key: string): boolean => isWithin(dropped, key) && !isWithin(wanted, key);
  delta.rules.beforeUnfollow(delta, isDropped);
  removeData(delta, dropped, isDropped);
  settle(delta);
}

/**
 * Removes the data of some keys of these prefixes, except the user's own changes and lost versions.
 * @returns whether there was any data
 */
function removeData(
  delta: StateChanges,
  prefixes: readonly string[],
  isMeant: (key: string) => boolean,
): boolean {
  const { owner, cuts } = delta.meta;
  let isAny = false;
  for (const key of prefixes.flatMap((prefix) => [...delta.keys(prefix)])) {
    if (!isMeant(key)) continue;
    const { versions, lost: all } = delta.row(key);
    const own = all.filter(({ version, isSpare }) => !isSpare && version.user === owner.user);
    const lost = delta.rules.classifyKey(key).isAccessKey ? [] : own;
    if (versions.length === 0 && lost.length === all.length) continue;
    delta.setRow(key, { versions: [], lost });
    isAny = true;
  }
  if (isAny) delta.setMeta({ cuts: cuts + 1 });
  delta.purges ||= isAny;
  return isAny;
}
