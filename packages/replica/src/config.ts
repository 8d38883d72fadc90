import type { NodeId } from "@vclock/clock";
import { REPLY_FRAME_BYTES_MAX, VALUE_BYTES_MAX } from "@vclock/protocol";
import { InvalidConfigError } from "./errors.js";
import type { MergeRules } from "./values/merge-rules.js";

/**
 * Names a replica and its cluster, and sets its limits. Sizes are in bytes, times in milliseconds.
 */
export interface ReplicaConfig {
  readonly cluster: string;
  /** This server's stable name. */
  readonly name: string;
  /** Names of all members, this server's among them. Quorums are majorities of these. */
  readonly members: readonly string[];
  /**
   * The node id to use if the store is empty, or if the id in it cannot be confirmed:
   * `<name>~<at least 64 random bits>`. Make a new one for each start of the process. After an end
   * of type `new-id`, pass the same one again.
   */
  readonly freshNode: NodeId;
  /**
   * The boot id: names this start of the process. At least 64 random bits, never the same twice.
   */
  readonly run: string;
  readonly tuning: Tuning;
  /**
   * Whether the store has lost a batch that was durable. No more operations are then issued under
   * the id in it.
   */
  readonly storeWentBack?: boolean | undefined;
  /**
   * The wall clock when `nowMs` was 0, in milliseconds since 1970. Values expire by it. 0 if it is
   * left out.
   */
  readonly epochMs?: number | undefined;
  /**
   * How siblings are merged for readers, by the prefix of the key. Give all servers the same rules.
   */
  readonly mergeRules?: MergeRules | undefined;
  /**
   * Whether new versions get a time and a user, once all members accept stamps. Default false.
   */
  readonly stamps?: boolean | undefined;
  /**
   * Whether to keep the sum of what each user stores, which quotas need (SPEC.md R-22). If the
   * store has no sums, opening it reads all its values. Default false.
   */
  readonly countsUsage?: boolean | undefined;
  /** The newest format of stored data to write (SPEC.md R-19). Default: all that it knows. */
  readonly holdFormat?: number | undefined;
  /**
   * Whether each step reports what it did, in `Effects.events`. Costs an object for each operation.
   */
  readonly events?: boolean | undefined;
}

export interface Tuning {
  /**
   * How often peers are sent the clock. A shorter time finds lost messages sooner, and costs a
   * small frame for each peer.
   */
  readonly heartbeatMs: number;
  /**
   * A peer that sends nothing for this long counts as down. Allow several heartbeats, or a busy
   * peer goes up and down.
   */
  readonly silenceMs: number;
  /** How long to wait for a missing operation that may still be in transit, before it is pulled. */
  readonly graceMs: number;
  /**
   * How long a restarted server waits for the others to confirm its id before it takes a new one
   * (SPEC.md R-8).
   */
  readonly confirmMs: number;
  /**
   * How long a pull may go unanswered before it is repeated; after two repetitions another peer is
   * asked. A slow source gets up to four times as long.
   */
  readonly pullTimeoutMs: number;
  /**
   * Content of one pull reply. A larger difference is staged. A single larger container still goes
   * in one reply.
   */
  readonly pullBytesMax: number;
  /** Index entries or keys that one reply reads. Limits how long a reply holds up other work. */
  readonly pullEntriesMax: number;
  /** Staged keys that are installed in one batch. */
  readonly applyKeysMax: number;
  /**
   * Operations that wait for others that they depend on. Four times as many may wait for the end of
   * an install.
   */
  readonly waitingOperationsMax: number;
  readonly waitingOperationBytesMax: number;
  /**
   * While a peer works through a large transfer, this server's limit of writes falls from 16 times
   * this number to this number. A higher one disturbs clients less, but the peer may not catch up.
   */
  readonly pacedWritesPerSecondMin?: number;
  /**
   * The total time for which writes may wait for one peer, in each period of ten times this length.
   * 0 turns pacing off.
   */
  readonly pacingMsMax?: number;
  /** Requests that wait for peers, for the disk or for a transfer. Further ones are rejected. */
  readonly waitingRequestsMax: number;
  /**
   * Requests that wait for changes, in addition to `waitingRequestsMax`. 0 means a quarter of that
   * limit.
   */
  readonly watchesMax?: number;
  /**
   * Deletes remembered for absent members. If there are more, those members compare key by key when
   * they return.
   */
  readonly rememberedDeletesMax: number;
  /** How many of a counter's newest increments a server remembers, to recognise retries. */
  readonly newAdditionsMax?: number;
  /**
   * For each member that is away and may have the same increments: how many increments since it
   * left are also remembered.
   */
  readonly awayAdditionsMax?: number;
  /** Siblings that a client's update may leave. Does not limit replication. */
  readonly siblingsMax: number;
  /** Bytes of siblings that a client's update may leave. Does not limit replication. */
  readonly containerBytesMax: number;
  readonly valueBytesMax: number;
  /** Bytes of the values in the reply to a read of several keys. A larger read is rejected. */
  readonly replyBytesMax?: number;
  /** Operations in one message to a peer. */
  readonly operationsPerMessageMax: number;
  /** Bytes of operations in one message to a peer. A single larger operation is still sent. */
  readonly operationBytesPerMessageMax: number;
  /** Keys in one page of a listing, and keys read for it. A device gets four times as many. */
  readonly keysPageMax: number;
  /** Memory for recently used containers: reading them again does not read the store. */
  readonly recentBytesMax: number;
}

const defaults: Required<Tuning> = {
  heartbeatMs: 250,
  silenceMs: 2_000,
  graceMs: 50,
  confirmMs: 1_000,
  pullTimeoutMs: 2_000,
  pullBytesMax: 1 << 20,
  pullEntriesMax: 4_096,
  applyKeysMax: 4_096,
  waitingOperationsMax: 8_192,
  waitingOperationBytesMax: 64 << 20,
  pacedWritesPerSecondMin: 250,
  pacingMsMax: 30_000,
  waitingRequestsMax: 32_768,
  watchesMax: 0,
  rememberedDeletesMax: 100_000,
  newAdditionsMax: 256,
  awayAdditionsMax: 512,
  siblingsMax: 64,
  containerBytesMax: 16 << 20,
  valueBytesMax: VALUE_BYTES_MAX,
  replyBytesMax: REPLY_FRAME_BYTES_MAX,
  operationsPerMessageMax: 1_024,
  operationBytesPerMessageMax: 1 << 20,
  keysPageMax: 1_000,
  recentBytesMax: 16 << 20,
};

/** For servers in one network, a few milliseconds apart. */
export const DEFAULT_TUNING: Tuning = defaults;

/**
 * Fills in the defaults, because programs written for an earlier release do not know all fields.
 */
export function completeTuning(tuning: Tuning): Required<Tuning> {
  return { ...defaults, ...tuning };
}

/** @throws InvalidConfigError naming the first invalid field. */
export function checkConfig(config: ReplicaConfig): void {
  const { name, members, freshNode, run, tuning } = config;
  if (!members.includes(name)) {
    throw new InvalidConfigError(
      `members: ${members.join(", ")} must include this server, ${name}`,
    );
  }
  if (new Set(members).size !== members.length)
    throw new InvalidConfigError("members: names must differ");
  for (const member of members) {
    if (!/^[A-Za-z0-9._-]{1,64}$/.test(member)) {
      throw new InvalidConfigError(
        `members: ${JSON.stringify(member)} is not a valid name: use 1 to 64 of A-Z a-z 0-9 . _ -`,
      );
    }
  }
  if (nameOfNode(freshNode) !== name) {
    throw new InvalidConfigError(`freshNode: ${freshNode} must start with ${name}~`);
  }
  if (run.length < 8) throw new InvalidConfigError("run: use at least 64 random bits");
  checkTuning(tuning);
}

/** @throws InvalidConfigError naming the first invalid field. */
export function checkTuning(tuning: Tuning): void {
  for (const [field, value] of Object.entries(tuning)) {
    if (!Number.isSafeInteger(value) || value < 0) {
      throw new InvalidConfigError(
        `tuning.${field}: ${String(value)} must be an integer of 0 or more`,
      );
    }
  }
}

/** The server's name in a node id: the part before the last `~`. */
export function nameOfNode(node: NodeId): string {
  return node.slice(0, Math.max(0, node.lastIndexOf("~")));
}
