/** The clients of a chaos run. */
import { type Client, connect } from "@vclock/sdk";
import type { HistoryOperation } from "@vclock/checker";
import type { Random } from "@vclock/simulation";
import type { TcpLink } from "@vclock/toolkit/tcp-link";
import { CLUSTER_NAME } from "../cluster/cluster.js";
import { serverName } from "../scenario/types.js";
import { LoadClient, type Route } from "./load.js";
import type { LoadPlan } from "./schedule.js";

const CONNECT_MS = 10_000;

/** How clients differ. */
const HABITS: readonly (readonly [route: Route, hasSession: boolean])[] = [
  ["own", false],
  ["roaming", true],
  ["failover", false],
  ["own", true],
  ["failover", true],
  ["roaming", false],
];

export function keyNames({ keys }: LoadPlan): readonly string[] {
  return Array.from({ length: keys }, (_, index) => `k${index + 1}`);
}

export interface ClientsSetup {
  readonly load: LoadPlan;
  readonly ttlMs?: number | undefined;
  /** A proxy in front of each server. */
  readonly proxies: readonly TcpLink[];
  readonly random: Random;
  readonly record: (operation: HistoryOperation) => void;
}

export interface Clients {
  /** Sends requests until the signal fires, and waits for the last answers. */
  work(stop: AbortSignal, sleep: (ms: number) => Promise<void>): Promise<void>;
  close(): Promise<void>;
}

/** Connects all clients. The servers must be running. */
export async function connectClients({
  load,
  ttlMs,
  proxies,
  random,
  record,
}: ClientsSetup): Promise<Clients> {
  const everyMs = (1_000 * load.clients) / load.rate;
  const shared = { servers: proxies.length, keys: keyNames(load), everyMs, ttlMs, record };
  const connections: Client[] = [];
  const clients: LoadClient[] = [];
  for (let index = 0; index < load.clients; index += 1) {
    const home = index % proxies.length;
    const [route, hasSession] = HABITS[index % HABITS.length] ?? ["own", false];
    const client = await connectTo(proxies, route === "failover" ? home : 0);
    connections.push(client);
    const own = { name: `c${index + 1}`, client, route, hasSession, home, random: random.fork() };
    clients.push(new LoadClient({ ...shared, ...own }));
  }
  return {
    async work(stop, sleep) {
      await Promise.all(clients.map((client) => client.run(stop, sleep)));
    },
    async close() {
      await Promise.all(connections.map((client) => client.close()));
    },
  };
}

/**
 * @param first the server to try first, so that clients with failover do not all use the same one
 */
function connectTo(proxies: readonly TcpLink[], first: number): Promise<Client> {
  const order = proxies.map((_, index) => (first + index) % proxies.length);
  return connect({
    servers: order.map((index) => proxies[index]?.address ?? ""),
    serverNames: order.map(serverName),
    cluster: CLUSTER_NAME,
    timeoutMs: CONNECT_MS,
    agent: "vc-driver chaos",
  });
}
