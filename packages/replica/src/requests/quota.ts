/**
 * Decides whether a write fits into its user's quota.
 *
 * @see SPEC.md R-22
 */
import type { Value } from "@vclock/protocol";
import { endsAccess, lowersRole, notesCeiling } from "@vclock/protocol/internal";
import type { Container } from "../state/container.js";
import type { Core } from "../state/core.js";
import { chargeOf } from "../state/usage.js";
import { stampBytes, userOf } from "../values/stamp.js";
import { view } from "../values/view.js";
import type { Change } from "./changes-of.js";
import type { Excess } from "./outcome.js";
import type { NewReceipt } from "./receipts.js";
import { mayStamp } from "./stamping.js";
import type { Origin } from "./waiting-request.js";

/**
 * Room beyond the quota for the receipts of writes that shrink, about a thousand. Without a limit,
 * deletes with ever new ids could fill the disk.
 */
const RESERVE_BYTES = 256 << 10;

export interface Quota {
  readonly user: string;
  readonly bytesMax: number;
}

/** What a write does to its user's sum. */
export interface Cost {
  /** The charges of its values, and of the user's versions that it supersedes. */
  readonly data: Difference;
  readonly receipt: Difference;
  /** Whether each of its changes shrinks. */
  readonly shrinks: boolean;
  /** Whether each of them shrinks, or lets the user leave, hand over or delete a space. */
  readonly usesReserve: boolean;
}

interface Difference {
  readonly added: number;
  readonly freed: number;
}

/** `undefined` if a request has no limit. */
export function quotaOf({ user, storageBytes }: Origin): Quota | undefined {
  if (user === undefined || storageBytes === undefined) return undefined;
  return { user, bytesMax: storageBytes };
}

/** @param changes without stamps @throws StoreReadError */
export function costOf(
  { state }: Core,
  { user }: Quota,
  changes: readonly Change[],
  receipt: NewReceipt | undefined,
): Cost {
  const chargesOf = (key: string, versions: Container): number[] =>
    versions.filter(({ value }) => userOf(value) === user).map(({ value }) => chargeOf(key, value));
  const chargeOfNew = (key: string, value: Value | undefined): number =>
    value === undefined ? 0 : chargeOf(key, value) + stampBytes(user);
  const data = { added: 0, freed: 0 };
  let shrinks = true;
  let usesReserve = true;
  for (const { key, value, context } of changes) {
    const before = state.container(key);
    const superseded = before.filter(({ dot }) => context?.covers(dot) ?? true);
    const added = chargeOfNew(key, value);
    const freed = chargesOf(key, superseded);
    data.added += added;
    data.freed += sum(freed);
    // Several servers may credit the same version at once. If the credit could move to another key,
    // or add up over siblings, a user could multiply it again and again.
    const replacesAll = freed.length === chargesOf(key, before).length;
    const isSmaller = replacesAll && freed.some((bytes) => added <= bytes);
    const isLess =
      value === undefined ||
      isSmaller ||
      lowersRole(key, value, () => view(before, 0)) ||
      (replacesAll && notesCeiling(key, value, (member) => state.container(member).length > 0));
    shrinks &&= isLess;
    usesReserve &&= isLess || endsAccess(key, value);
  }
  const cost = { data, shrinks, usesReserve };
  if (receipt === undefined) return { ...cost, receipt: { added: 0, freed: 0 } };
  const { key, before, context, value } = receipt;
  // The dots are not known yet, so assume the largest distances: those with a fold after each
  // change.
  const longest = value(changes.map((_, at) => 2 * (changes.length - at)));
  const handled = before.filter(({ dot }) => context.covers(dot));
  const freed = sum(chargesOf(key, handled));
  return { ...cost, receipt: { added: chargeOf(key, longest), freed } };
}

/**
 * @param pending bytes of earlier writes that the sums lack
 * @returns why the write is refused, if it is
 */
export function excessOfQuota(
  core: Core,
  quota: Quota,
  cost: Cost,
  pending = 0,
): Excess | undefined {
  const { user, bytesMax } = quota;
  const { data, receipt, shrinks, usesReserve } = cost;
  const { usage } = core.state;
  if (usage === undefined || !mayStamp(core, true)) {
    if (data.added === 0) return undefined;
    return refusal(
      `${user} has a quota, but ${core.config.name} cannot count what users store: ` +
        "that needs an access file and stamps (format 4, and in a site vc site init --stamps)",
    );
  }
  const stored = usage.all.of(user) + pending;
  const after = stored + growthOf(data) + growthOf(receipt);
  if (after <= bytesMax + (usesReserve ? RESERVE_BYTES : 0)) return undefined;
  const hasRoomForReceipt =
    receipt.added <= -growthOf(data) ||
    // The user may be far above a quota that was set or lowered later.
    usage.receipts.of(user) + pending + growthOf(receipt) <= RESERVE_BYTES;
  if (shrinks && hasRoomForReceipt) return undefined;
  return refusal(`${user} may store ${bytesMax} bytes, has ${stored}, and would have ${after}`);
}

function refusal(message: string): Excess {
  return { code: "store-full", detail: "quota", message };
}

function growthOf({ added, freed }: Difference): number {
  return added - freed;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
