import { setTimeout as sleep } from "node:timers/promises";
import type { VersionVector } from "@vclock/clock";
import { formatAddress } from "@vclock/protocol/internal";
import { type Client, NotAllowedError } from "@vclock/sdk";
import type { ServerAddress } from "./address.js";

const POLL_MS = 100;
const STATUS_MS = 5_000;
/** Shorter waits are not reported. */
const REPORTED_AFTER_MS = 1_000;

export interface Waiting {
  /** In the client's order. */
  readonly servers: readonly ServerAddress[];
  /** How long servers may take to agree. */
  readonly agreeMs: number;
  readonly signal: AbortSignal;
  /** Gets the reason for the wait. A server that does not answer is reported at once. */
  readonly waits: (why: string) => void;
}

interface Disagreement {
  readonly why: string;
  /** A server does not answer. */
  readonly isDown: boolean;
}

/**
 * Waits until all servers serve and have the same clock.
 *
 * @returns the clock, or why there is none in time
 * @throws {NotAllowedError} if the user may not see the servers' status
 */
export async function agreement(client: Client, waiting: Waiting): Promise<VersionVector | string> {
  const { agreeMs, signal, waits } = waiting;
  const startMs = performance.now();
  let reported: string | undefined;
  for (;;) {
    const found = await look(client, waiting);
    if (!("why" in found)) return found;
    const { why, isDown } = found;
    if (signal.aborted) return "interrupted";
    const elapsedMs = performance.now() - startMs;
    if (elapsedMs >= agreeMs) return `after ${agreeMs / 1_000} s, ${why}`;
    if (why !== reported && (isDown || elapsedMs >= REPORTED_AFTER_MS)) {
      reported = why;
      waits(why);
    }
    await sleep(POLL_MS, undefined, { signal }).catch(() => {});
  }
}

async function look(
  client: Client,
  { servers, signal }: Waiting,
): Promise<VersionVector | Disagreement> {
  const reports = await client.statusAll({ timeoutMs: STATUS_MS, signal });
  for (const report of reports) {
    if (report.type === "down" && report.error instanceof NotAllowedError) throw report.error;
  }
  const down = reports.flatMap((report, index) => {
    const server = servers[index];
    return report.type === "down" && server !== undefined ? [formatAddress(server)] : [];
  });
  if (down.length > 0) {
    const verb = down.length === 1 ? "does" : "do";
    return { why: `${down.join(", ")} ${verb} not answer`, isDown: true };
  }
  const statuses = reports.flatMap((report) => (report.type === "up" ? [report.status] : []));
  const [first] = statuses;
  if (first === undefined) return { why: "there is no server", isDown: true };
  for (const { name, phase, clock } of statuses) {
    if (phase !== "serving") return { why: `${name} is ${phase}`, isDown: false };
    if (!clock.equals(first.clock))
      return { why: "the servers have different updates", isDown: false };
  }
  return first.clock;
}
