/** Transactions through a client of the SDK, for the records of a backend. */
import type { Access, KeyUpdate } from "@vclock/sdk";
import type { Transaction, Transactional, Write } from "./api.js";
import { TransactionQueue, type Turn } from "./queue.js";

type PagedClient = Access & Pick<Transactional, "page">;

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
  const { isExpendable: _, series: _series, ...known } = options ?? {};
  return [key, value, known] as KeyUpdate;
}

/** Like the client's own requests, transactions of different scopes do not wait for each other. */
function transactionsOf(client: PagedClient): Transactional {
  const queue = new TransactionQueue();
  const transactionOf = (turn: Turn): Transaction => ({
    ready: turn.ready,
    get isLast() {
      return turn.isLast();
    },
    page: (range, limit) => turn.ready.then(() => client.page(range, limit)),
    write: async (writes, options) => {
      await turn.ready;
      const written = await client.updateMany(writes.map(updateOf), { atomic: true });
      options?.onOutcome?.({ type: "confirmed" });
      return written;
    },
    stepAside: turn.stepAside,
  });
  return {
    transact: (body, scope) => queue.run((turn) => body(transactionOf(turn)), scope),
    settled: (prefix) => queue.settled(prefix),
    page: (range, limit) => client.page(range, limit),
  };
}
