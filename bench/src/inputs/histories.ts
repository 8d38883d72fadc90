/**
 * Histories without a mistake, as long as wanted: a checker takes longest when it finds nothing.
 *
 * Three replicas apply one log of updates in its order, each a little behind, so that what they show is causally consistent.
 */
import type {
  History,
  HistoryOperation,
  TransactionHistory,
  TransactionOperation,
} from "@vclock/checker";
import { CausalContext, type Dot, nodeId, VersionVector } from "@vclock/clock";
import { Random } from "@vclock/simulation";

const SERVERS = 3;
const SESSIONS = 20;
/** A replica is at most so many updates behind. */
const LAG_MAX = 20;

/** Applies all updates of the log but the last `lag`. */
type CatchUp = (lag: number) => void;

function follow<Update>(log: readonly Update[], apply: (update: Update) => void): CatchUp {
  let applied = 0;
  return (lag) => {
    while (applied < log.length - lag) apply(log[applied++] as Update);
  };
}

interface Version {
  readonly key: string;
  readonly value: string;
  readonly dot: Dot;
  readonly supersedes: readonly Version[];
}

class MultiValueReplica {
  clock: VersionVector = VersionVector.empty;
  readonly catchUp: CatchUp;
  readonly #live = new Map<string, readonly Version[]>();

  constructor(log: readonly Version[]) {
    this.catchUp = follow(log, (version) => this.#apply(version));
  }

  live(key: string): readonly Version[] {
    return this.#live.get(key) ?? [];
  }

  #apply(version: Version): void {
    const { key, dot, supersedes } = version;
    const kept = this.live(key).filter((other) => !supersedes.includes(other));
    this.#live.set(key, [...kept, version]);
    this.clock = this.clock.with(dot.node, dot.counter);
  }
}

/** Registers that keep concurrent values. Half of the operations are updates, most of them with the context of a read. */
export function multiValueHistory(count: number, keys: number): History {
  const random = new Random(1n);
  const log: Version[] = [];
  const replicas = Array.from({ length: SERVERS }, () => new MultiValueReplica(log));
  const clocks: (VersionVector | undefined)[] = [];
  const operations: HistoryOperation[] = [];
  for (let at = 0; at < count; at++) {
    const session = random.below(SESSIONS);
    const server = session % SERVERS;
    const replica = replicas[server] as MultiValueReplica;
    const key = `key-${random.below(keys)}`;
    replica.catchUp(random.below(LAG_MAX));
    const common = {
      session: `session-${session}`,
      key,
      start: at,
      end: at + 0.5,
      outcome: "ok",
      server: `s${server + 1}`,
      consistency: "one",
      after: clocks[session],
      line: at + 1,
    } as const;
    if (random.chance(0.5)) {
      const context = random.chance(0.7) ? CausalContext.of(replica.clock) : undefined;
      replica.catchUp(0);
      const seen = context ?? CausalContext.of(replica.clock);
      const node = nodeId(`s${server + 1}~1`);
      const dot = { node, counter: replica.clock.get(node) + 1 };
      const supersedes = replica.live(key).filter((version) => seen.covers(version.dot));
      const value = `value-${at}`;
      log.push({ key, value, dot, supersedes });
      replica.catchUp(0);
      const written = { clock: replica.clock, value, dot, context, seen: seen.add(dot) };
      operations.push({ operation: "update", ...common, ...written });
    } else {
      const live = replica.live(key);
      const values = live.map(({ value }) => value);
      const dots = live.map(({ dot }) => dot);
      const found = { clock: replica.clock, values, dots, final: false };
      operations.push({ operation: "read", ...common, ...found });
    }
    clocks[session] = clocks[session]?.merge(replica.clock) ?? replica.clock;
  }
  return { servers: SERVERS, operations };
}

/** Registers with one value, and one transaction for each operation. */
export function transactionHistory(count: number, keys: number): TransactionHistory {
  const random = new Random(1n);
  const log: [key: string, value: number][] = [];
  const replicas = Array.from({ length: SERVERS }, () => {
    const values = new Map<string, number>();
    return { values, catchUp: follow(log, ([key, value]) => values.set(key, value)) };
  });
  const sessions = Array.from({ length: SESSIONS }, (_, session) => ({
    name: `session-${session}`,
    transactions: [] as { outcome: "ok"; operations: TransactionOperation[]; line: number }[],
  }));
  for (let line = 1; line <= count; line++) {
    const session = random.below(SESSIONS);
    const replica = replicas[session % SERVERS] as (typeof replicas)[0];
    const key = `key-${random.below(keys)}`;
    replica.catchUp(random.below(LAG_MAX));
    const isWrite = random.chance(0.5);
    if (isWrite) {
      log.push([key, line]);
      replica.catchUp(0);
    }
    const value = isWrite ? line : (replica.values.get(key) ?? null);
    const operation = isWrite ? "write" : "read";
    sessions[session]?.transactions.push({
      outcome: "ok",
      operations: [{ operation, key, value, version: undefined, line }],
      line,
    });
  }
  return { sessions, initial: undefined };
}
