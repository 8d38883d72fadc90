/** Compares the ages and TTLs in pushes with the true times of the edits (SPEC.md D-13). */
import type { ClientRequest, KeyChange } from "@vclock/protocol";
import { isWrite } from "@vclock/protocol/internal";
import { fail, type Made, TTL_MS } from "../history.js";
import type { World } from "../world.js";

/** More than a push takes on a slow link, and less than any jump of a clock. */
const SLACK_MS = 600_000;

/** By how much a push dates an edit too late, and by how much it prolongs the remaining TTL. */
export interface TimeError {
  readonly made: Made;
  readonly stampMs: number;
  readonly ttlMs: number;
}

export function timeErrorsOf(request: ClientRequest, { history, nowMs }: World): TimeError[] {
  if (!isWrite(request)) return [];
  const changes: Partial<KeyChange>[] = [request, ...(request.others ?? [])];
  return changes.flatMap(({ value, ttlMs = 0 }, at) => {
    const made = value && history.madeOf(value);
    if (made?.atMs === undefined) return [];
    const ageMs = nowMs - made.atMs;
    const leftMs = made.ttl ? Math.max(0, TTL_MS[made.ttl] - ageMs) : 0;
    return { made, stampMs: ageMs - (request.writer?.agesMs?.[at] ?? 0), ttlMs: ttlMs - leftMs };
  });
}

export function checkTimes(request: ClientRequest, world: World): void {
  for (const { made, stampMs, ttlMs } of timeErrorsOf(request, world)) {
    if (stampMs > SLACK_MS) fail("late stamp", `${made.name} is dated ${stampMs} ms too late`);
    if (ttlMs < -SLACK_MS) fail("early TTL", `${made.name} expires ${-ttlMs} ms too early`);
    if (stampMs < -SLACK_MS) world.history.count("limit: an early stamp");
  }
}
