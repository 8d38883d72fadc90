/** What operators should know about the servers of NATS. */
import { requestFrameBytesMax } from "@vclock/protocol";
import type { ServerInfo } from "@nats-io/transport-node";
import { hasVersion } from "./connection.js";
import { type ServerFacts, VARZ } from "./servers.js";

export interface Warning {
  /**
   * Stable across releases. From `disconnected` on, they need a running site, so only `health` has
   * them:
   *
   * - `old-server`: a server does not sync each update to its disk, or is too old for stamps.
   * - `disconnected`: NATS does not answer.
   * - `log-unavailable`: a log has no leader. If it is the site's own, updates fail; otherwise,
   *   those of another site are missing.
   * - `replica-behind`: a server of NATS is down, or lacks entries.
   * - `copy-behind`: nothing comes from another site, or it has stopped copying the log of this
   *   one.
   * - `copy-incomplete`: the other site removed entries before they were copied.
   * - `old-snapshots`: a log is not trimmed, because it cannot be purged. Workers of the first
   *   release also report it in place of `Retention`.
   * - `storage-full`: 80 % of the storage of the account, a server or a stream are used.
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
  /**
   * With `old-server`: the version supports syncing, but the `setting` is missing. With
   * `storage-full`: NATS is `refusing` updates.
   */
  readonly reason?: "setting" | "refusing";
  /** With `copy-behind`: another site has retired this one, and takes no more of its updates. */
  readonly isRetired?: true;
  /** What is wrong, for people. */
  readonly message: string;
  /** What to do. */
  readonly hint: string;
}

/** A check that could not be made, and how to make it possible. */
export interface Unchecked {
  readonly message: string;
  readonly hint: string;
}

/** Room in a message for the headers of NATS. */
const HEADERS_BYTES = 1_024;

const UNCHECKED: Unchecked = {
  message: "cannot check whether the NATS servers have sync_interval: always, or how full they are",
  hint: `import ${VARZ} from the system account: https://github.com/vclock/vclock/blob/main/docs/operate/sites.md#protect-nats`,
};

/** @param replicas of the log that has the fewest */
export function checkServers(
  server: ServerInfo | undefined,
  servers: readonly ServerFacts[],
  replicas: number,
): { warnings: Warning[]; unchecked?: Unchecked } {
  const warnings: Warning[] = [];
  const { version = "", max_payload = 0 } = server ?? {};
  const isOld = !hasVersion(server, 10);
  const unsynced = servers.flatMap(({ name, isSynced }) => (isSynced ? [] : name));
  if (isOld) {
    warnings.push({
      code: "old-server",
      message: `NATS ${version} syncs its files only every two minutes, so a power failure can lose confirmed updates`,
      hint: "use NATS 2.15, with sync_interval: always",
    });
    warnings.push({
      code: "old-server",
      message: `a site on NATS ${version} has no stamps, so its values show no time and no user`,
      hint: "use NATS 2.15, and run vc site init with --stamps",
    });
  } else if (unsynced.length > 0) {
    warnings.push({
      code: "old-server",
      reason: "setting",
      message: `NATS does not sync each update on ${unsynced.join(", ")}, so a power failure can lose confirmed updates`,
      hint: "set sync_interval: always in the jetstream block of all NATS servers",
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
  return isOld || servers.length > 0 ? { warnings } : { warnings, unchecked: UNCHECKED };
}
