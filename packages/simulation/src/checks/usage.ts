/** Checks the stored sums of what each user stores against a recount (R-22). */
import type { Inspection } from "@vclock/replica/inspect";
import { userOf } from "@vclock/replica/internal";
import { Violation } from "../violation.js";

export function checkUsage(label: string, { containers, usage }: Inspection): void {
  if (usage === undefined) return;
  const counted = new Map<string, number>();
  for (const [key, container] of containers) {
    for (const { value } of container) {
      const user = userOf(value);
      // The keys of the simulator are ASCII.
      const bytes = key.length + value.bytes.length + 64;
      if (user !== undefined) counted.set(user, (counted.get(user) ?? 0) + bytes);
    }
  }
  const stored = listOf(usage);
  const recounted = listOf(counted);
  if (stored !== recounted)
    throw new Violation("R-22", `${label} has the sums ${stored}, but stores ${recounted}`);
}

function listOf(sums: ReadonlyMap<string, number>): string {
  return `{${[...sums]
    .map(([user, bytes]) => `${user} ${bytes}`)
    .sort()
    .join(", ")}}`;
}
