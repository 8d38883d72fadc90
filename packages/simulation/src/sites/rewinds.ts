/**
 * A worker must notice a rewound log with whatever it has on disk. It would then stop, so the run
 * goes on with the real log.
 */
import { isLost } from "@vclock/replica/internal";
import { sequenceOf, storedStamps } from "@vclock/replica/site";
import { Violation } from "../violation.js";
import type { SimulatedLog } from "./log.js";
import type { Worker } from "./worker.js";

/** @throws Violation */
export function checkRewinds({ label, disk, clock }: Worker, log: SimulatedLog): void {
  const stamps = storedStamps(disk).filter(({ site }) => site === log.site);
  const accepts = (found: Pick<SimulatedLog, "end" | "timeOf">): boolean =>
    !stamps.some((stamp) => isLost(stamp, found.end, found.timeOf(stamp.sequence)));
  if (!accepts(log)) throw new Violation("S-11", `${label} rejects ${log.site}, which is intact`);
  const last = sequenceOf(clock.get(log.site));
  if (last < log.first) return;
  for (const end of [last - 1, last, log.end + 1])
    if (accepts(log.rewound(last - 1, end)))
      throw new Violation("S-11", `${label} accepts ${log.site} without ${last}, grown to ${end}`);
}
