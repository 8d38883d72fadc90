/** What operators should know about the servers of NATS. */
import { requestFrameBytesMax } from "@vclock/protocol";
import type { ServerInfo } from "@nats-io/transport-node";
import { hasVersion } from "./connection.js";

export interface Warning {
  /**
   * Stable across releases. The last ones need a running site, so only `health` has them:
   *
   * - `disconnected`: NATS does not answer.
   * - `log-unavailable`: a log has no leader. If it is the site's own, updates fail; otherwise, those of another site are missing.
   * - `replica-behind`: a server of NATS is down, or lacks entries.
   * - `copy-behind`: nothing comes from another site.
   * - `copy-incomplete`: the other site removed entries before they were copied.
   * - `old-snapshots`: a log keeps all entries, because a part has no young snapshot.
   * - `storage-full`: 80 % of the account's storage are used.
   */
  readonly code:
    | "old-server"
    | "small-payload"
    | "few-replicas"
    | "disconnected"
    | "log-unavailable"
    | "replica-behind"
    | "copy-behind"
    | "copy-incomplete"
    | "old-snapshots"
    | "storage-full";
  /** With `log-unavailable`: the log does not exist any more. */
  readonly detail?: "log-lost";
  /** What is wrong, for people. */
  readonly message: string;
  /** What to do. */
  readonly hint: string;
}

/** What NATS itself needs of a message. */
const HEADERS_BYTES = 1_024;

/** @param replicas of the log that has the fewest */
export function warningsOf(server: ServerInfo | undefined, replicas: number): Warning[] {
  const warnings: Warning[] = [];
  const { version = "", max_payload = 0 } = server ?? {};
  if (!hasVersion(server, 10)) {
    warnings.push({
      code: "old-server",
      message: `NATS ${version} syncs its files only every two minutes, so a power failure can lose confirmed updates`,
      hint: "use NATS 2.10 or later, with sync_interval: always",
    });
  }
  if (max_payload < requestFrameBytesMax() + HEADERS_BYTES) {
    warnings.push({
      code: "small-payload",
      message: `NATS accepts messages of ${max_payload} bytes, too few for the largest values`,
      hint: "set max_payload: 2MB in the configuration of all NATS servers",
    });
  }
  if (replicas < 3) {
    warnings.push({
      code: "few-replicas",
      message: `updates are stored on ${replicas} NATS server${replicas === 1 ? "" : "s"}, so they stop, or are lost, with one of them`,
      hint: "use three NATS servers, and 3 replicas",
    });
  }
  return warnings;
}
