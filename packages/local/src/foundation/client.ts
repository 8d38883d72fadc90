/** Transactions through a client of the SDK, for the records of a backend. */
import { type Access, type KeyUpdate, OutdatedServerError } from "@vclock/sdk";
import type { LocalWritten } from "../api.js";
import { randomId } from "../storage/database.js";
import type { Sequence, Transaction, Transactional, Write, WriteOptions } from "./api.js";
import { TransactionQueue, type Turn } from "./queue.js";

type PagedClient = Access &
  Pick<Transactional, "page"> & {
    /** Clients of earlier releases lack these. */
    readonly userName?: string | undefined;
    updateAged?(updates: KeyUpdate[], id: string, agesMs: number[]): Promise<LocalWritten[]>;
  };

/** How many sequences of a transaction are in flight. */
const PARALLEL_MAX = 16;

/**
 * All collections of a client share one queue, so that the changes of a record keep their order.
 */
const ofClients = new WeakMap<object, Transactional>();

/** `undefined` unless it is a client or a session that can read pages. */
export function clientTransactions(client: unknown): Transactional | undefined {
  if (!isPagedClient(client)) return undefined;
  const transactions = ofClients.get(client) ?? transactionsOf(client);
  ofClients.set(client, transactions);
  return transactions;
}

function isPagedClient(client: unknown): client is PagedClient {
  return typeof client === "object" && client !== null && "page" in client;
}

/** A client has no outbox: if there is no room, the write fails, and its caller decides. */
function updateOf([key, value, options]: Write): KeyUpdate {
  return [key, value, { context: options?.context, ttlMs: options?.ttlMs }] as KeyUpdate;
}

async function writeGroup(
  client: PagedClient,
  writes: readonly Write[],
): Promise<readonly LocalWritten[]> {
  const updates = writes.map(updateOf);
  const nowMs = Date.now();
  const agesMs = writes.map(([, , options]) =>
    Math.max(0, nowMs - (options?.writtenAtMs ?? nowMs)),
  );
  try {
    if (client.updateAged && agesMs.some((ageMs) => ageMs > 0))
      return await client.updateAged(updates, randomId(), agesMs);
  } catch (error) {
    // Servers without receipts cannot date a write. The values then come back with new times.
    if (!(error instanceof OutdatedServerError)) throw error;
  }
  return client.updateMany(updates, { atomic: true });
}

/** After a failure, it starts no more groups, and waits for those in flight. */
async function writeSequences(
  client: PagedClient,
  sequences: readonly Sequence[],
  { onFailure }: WriteOptions = {},
): Promise<LocalWritten[]> {
  const written: LocalWritten[] = [];
  for (let at = 0; at < sequences.length; at += PARALLEL_MAX) {
    const writing = sequences.slice(at, at + PARALLEL_MAX).map(async (groups) => {
      for (const group of groups) written.push(...(await writeGroup(client, group)));
    });
    for (const [offset, result] of (await Promise.allSettled(writing)).entries()) {
      if (result.status === "fulfilled") continue;
      onFailure?.(result.reason, at + offset);
      throw result.reason;
    }
  }
  return written;
}

/** Like the client's own requests, transactions of different scopes do not wait for each other. */
function transactionsOf(client: PagedClient): Transactional {
  const queue = new TransactionQueue();
  const transactionOf = (turn: Turn): Transaction => {
    const writeAll: Transaction["writeAll"] = async (sequences, options) => {
      await turn.ready;
      const written = await writeSequences(client, sequences, options);
      options?.onOutcome?.({ type: "confirmed" });
      return written;
    };
    return {
      ready: turn.ready,
      get isLast() {
        return turn.isLast();
      },
      page: (range, limit) => turn.ready.then(() => client.page(range, limit)),
      write: (writes, options) => writeAll([[writes]], options),
      writeAll,
      cancelEdit: () => Promise.resolve(false),
      cancelDelete: () => Promise.resolve(false),
      stepAside: turn.stepAside,
    };
  };
  return {
    get user() {
      return client.userName;
    },
    transact: (body, scope) => queue.run((turn) => body(transactionOf(turn)), scope),
    settled: (prefix) => queue.settled(prefix),
    page: (range, limit) => client.page(range, limit),
  };
}
