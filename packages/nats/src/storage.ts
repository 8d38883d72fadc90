/**
 * Warns before NATS has no room left. An account, a server and a stream each have a limit of their
 * own.
 */
import type { JetStreamAccountStats, StreamInfo } from "@nats-io/jetstream";
import type { ServerFacts } from "./servers.js";
import type { Warning } from "./warnings.js";

export interface Storage {
  readonly usedBytes: number;
  readonly limitBytes: number | undefined;
}

const NEARLY_FULL = 0.8;

/**
 * An account has one limit for all copies together, or one for each number of replicas, which
 * counts a single copy.
 */
export function accountStorage(
  account: JetStreamAccountStats | undefined,
  replicas: number,
): Storage {
  const tier = account?.tiers?.[`R${replicas}` as "R1"];
  const { storage: usedBytes = 0, limits } = tier ?? account ?? {};
  const limitBytes = (limits?.max_storage ?? 0) * (tier === undefined ? 1 : replicas);
  return { usedBytes, limitBytes: limitBytes > 0 ? limitBytes : undefined };
}

export function storageWarnings(
  account: Storage,
  servers: readonly ServerFacts[],
  streams: readonly StreamInfo[],
): Warning[] {
  return [
    ...nearlyFull(account, "the NATS account", "its limit"),
    ...servers.flatMap((each) =>
      nearlyFull(each, `the NATS server ${each.name}`, "max_file_store"),
    ),
    ...streams.flatMap(({ config, state }) => {
      const storage = { usedBytes: state.bytes, limitBytes: config.max_bytes };
      return nearlyFull(storage, `the stream ${config.name}`, "its max_bytes");
    }),
  ];
}

export function refusing(why: string): Warning {
  return {
    code: "storage-full",
    reason: "refusing",
    message: `the store of NATS is full, so updates fail: ${why}`,
    hint: "raise the storage limit in NATS: that of the account, max_file_store, or the stream's max_bytes",
  };
}

function nearlyFull(
  { usedBytes, limitBytes = 0 }: Storage,
  what: string,
  limit: string,
): Warning[] {
  if (limitBytes <= 0 || usedBytes <= NEARLY_FULL * limitBytes) return [];
  const percent = Math.min(100, Math.floor((100 * usedBytes) / limitBytes));
  const message = `${percent} % of the storage of ${what} are used`;
  return [{ code: "storage-full", message, hint: `raise ${limit}: a full log refuses updates` }];
}
