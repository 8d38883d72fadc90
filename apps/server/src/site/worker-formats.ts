/**
 * Keeps a worker from writing formats that another worker of its site does not accept.
 *
 * @see SPEC.md R-19
 */
import { setTimeout as sleep } from "node:timers/promises";
import { FORMATS, lowestLimit } from "@vclock/replica/internal";
import type { SiteConfig, SiteInput } from "@vclock/replica/site";
import type { RollCall } from "./roll-call.js";
import type { WorkerDocument } from "../telemetry/site-status.js";

const PAUSE_MS = 750;
/**
 * The minimum number of roll calls: a busy worker may answer late, and it takes four seconds to
 * detect that NATS is down.
 */
const CALLS_MIN = 6;

/** Asks the other workers until none of them accepts less than this one. */
export async function watchFormats(
  config: SiteConfig,
  rollCall: RollCall,
  put: (input: SiteInput) => void,
  isOver: () => boolean,
): Promise<void> {
  const own = lowestLimit(config).format;
  let limit = own;
  const update = (): void => {
    const others = rollCall.answers.map((each) => ({ server: each.name, format: formatOf(each) }));
    const { format } = lowestLimit(config, others);
    if (format !== limit) put({ type: "formats", others });
    limit = format;
  };
  // Apply each answer at once, because this worker may serve before the first roll call is over.
  rollCall.onAnswer = () => {
    if (limit === own) update();
  };
  for (let calls = 1; !isOver(); calls++) {
    const { isNatsUp } = await rollCall.call();
    if (isNatsUp) update();
    if (isNatsUp && limit === own && calls >= CALLS_MIN) break;
    await sleep(PAUSE_MS, undefined, { ref: false });
  }
  rollCall.onAnswer = undefined;
}

/**
 * Two releases report no format. They are told apart by `gaps`, which 403efd15 reports and 727507a
 * does not.
 */
export function formatOf({ format, status }: WorkerDocument): number {
  return format ?? (status.site?.gaps === undefined ? 1 : FORMATS.receipts);
}
