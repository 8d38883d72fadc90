/** The TTL of a value that the user writes. */
import { TTL_MS_MAX } from "@vclock/protocol";
import type { Ttl } from "../../api/client.js";
import type { Version } from "../../api/types.js";
import { DraftError } from "../../values/draft.js";

export const UNIT_MS = { seconds: 1_000, minutes: 60_000, hours: 3_600_000, days: 86_400_000 };

/** What the TTL field holds. */
export interface TtlChoice {
  /** Whether to keep the key's TTL, if it has one. */
  readonly isKept: boolean;
  /** Empty: no TTL. */
  readonly amount: string;
  readonly unit: keyof typeof UNIT_MS;
}

export const KEPT: TtlChoice = { isKept: true, amount: "", unit: "minutes" };

type Expiring = Pick<Version, "expiresAtMs">;

/** When the last of the values expires; `undefined` if there is none, or one has no TTL. */
export function lastExpiry(values: readonly Expiring[]): number | undefined {
  const times = values.flatMap(({ expiresAtMs }) => expiresAtMs ?? []);
  return times.length === 0 || times.length < values.length ? undefined : Math.max(...times);
}

export function hasExpired({ expiresAtMs }: Expiring): boolean {
  return expiresAtMs !== undefined && expiresAtMs <= Date.now();
}

/** The remaining TTL of a value that is written again. @throws DraftError if it has expired */
export function ttlLeft({ expiresAtMs }: Expiring): Ttl | undefined {
  if (expiresAtMs === undefined) return undefined;
  const ttlMs = expiresAtMs - Date.now();
  if (ttlMs >= 1) return { ttlMs };
  throw new DraftError(
    "The value has expired, so its TTL cannot be kept. Nothing was written. Write it with a new TTL, or with none.",
  );
}

/** @param expiresAtMs when the key expires now @throws DraftError */
export function ttlOf(
  { isKept, amount, unit }: TtlChoice,
  expiresAtMs: number | undefined,
): Ttl | undefined {
  const left = isKept ? ttlLeft({ expiresAtMs }) : undefined;
  if (left !== undefined) return { ...left, keepTtl: true };
  if (amount.trim() === "") return undefined;
  const ttlMs = Math.round(Number(amount) * UNIT_MS[unit]);
  if (ttlMs >= 1 && ttlMs <= TTL_MS_MAX) return { ttlMs };
  throw new DraftError("The TTL must be a number above 0, and at most 100 years.");
}
