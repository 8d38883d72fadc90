/**
 * vclock itself: servers as `vc serve` starts them, with their data on disk, used through the SDK.
 */
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { connect, type Consistency } from "@vclock/sdk";
import type { ServerOptions } from "@vclock/server";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { serverCommand, type Listening, type ServerProcess } from "@vclock/toolkit/server-process";
import type { Connect, StoreRecord } from "../load/client.js";
import type { Workspace } from "../workspace.js";
import { httpWays } from "./vclock-http.js";
import { packageVersion, preload, SERVERS, type System, TIMEOUT_MS, type Way } from "./system.js";

export const vclock: System = {
  name: "vclock",
  start: async (workspace) => {
    const cluster = await Cluster.start(workspace, SERVERS);
    const way = (kind: "read" | "update", level: Consistency): Way => ({
      title: `vclock ${kind}, ${level}`,
      kind,
      connect: cluster.connect(level),
    });
    return {
      versions: `vclock ${packageVersion("@vclock/server")}`,
      processes: cluster.processes,
      ways: [
        way("update", "one"),
        way("update", "quorum"),
        {
          title: "vclock update, quorum, same order",
          kind: "update",
          connect: () => cluster.connect("quorum")(0),
        },
        way("read", "one"),
        way("read", "quorum"),
        ...httpWays(cluster.httpAddresses),
      ],
    };
  },
};

/** The built server: a process of its own cannot run TypeScript. */
const SERVER_MAIN = join(
  dirname(createRequire(import.meta.url).resolve("@vclock/server/package.json")),
  "dist/main.js",
);

/** What differs from `vc serve`. */
interface ClusterSetup {
  readonly optionsOf?: OptionsOf;
  /** Added to the environment of each server. */
  readonly env?: Readonly<Record<string, string>>;
}

type OptionsOf = (member: ServerOptions["members"][number], at: number) => Partial<ServerOptions>;

/** Servers s1, s2 and so on, each with a folder and a process of its own. */
export class Cluster {
  /** `host:port` of each server. */
  readonly addresses: readonly string[];
  /** `host:port` of each server's HTTP API, once all have started. */
  readonly httpAddresses: string[] = [];
  readonly processes: ServerProcess[] = [];
  readonly #workspace: Workspace;
  readonly #options: readonly ServerOptions[];
  readonly #env: ClusterSetup["env"];

  private constructor(
    workspace: Workspace,
    options: readonly ServerOptions[],
    env: ClusterSetup["env"],
  ) {
    this.#workspace = workspace;
    this.#options = options;
    this.#env = env;
    this.addresses = options.flatMap(({ name, members }) =>
      members.filter((member) => member.name === name).map(({ host, port }) => `${host}:${port}`),
    );
  }

  /** Resolves when all servers serve and are connected. */
  static async start(
    workspace: Workspace,
    servers: number,
    { optionsOf, env }: ClusterSetup = {},
  ): Promise<Cluster> {
    const ports = await freePorts(servers);
    const members = ports.map((port, at) => ({ name: `s${at + 1}`, host: LOOPBACK, port }));
    const cluster = new Cluster(
      workspace,
      Array.from(members, (member, at) => ({
        name: member.name,
        members,
        admin: { port: 0 },
        dataDir: join(workspace.directory, `vclock-${member.port}`),
        logLevel: "warn",
        ...optionsOf?.(member, at),
      })),
      env,
    );
    await cluster.startAll();
    return cluster;
  }

  get pids(): number[] {
    return this.processes.map(({ pid = 0 }) => pid);
  }

  /** Starts all servers, and resolves when they serve. None may be running. */
  async startAll(): Promise<void> {
    await Promise.all(this.#options.map((_, at) => this.startServer(at)));
    await this.untilServing();
  }

  /** Starts a server that was not started, or was stopped. Resolves when it listens. */
  async startServer(at: number): Promise<Listening> {
    const options = this.#options[at] as ServerOptions;
    const [program, ...args] = serverCommand(SERVER_MAIN, options, this.#workspace.nodeOptions);
    const server = this.#workspace.start(options.name, program, args, this.#env);
    this.processes[at] = server;
    const listening = await server.started;
    this.httpAddresses[at] = `${LOOPBACK}:${listening.adminPort}`;
    return listening;
  }

  /** Where a server keeps its data. */
  dataDir(at: number): string {
    return this.#options[at]?.dataDir as string;
  }

  /** Waits until all servers serve, are connected and have the same data. */
  async untilServing(): Promise<void> {
    const client = await connect({ servers: this.addresses });
    await this.#workspace.until("the start of the servers", async () => {
      const reports = await client.statusAll();
      return reports.every(
        (report) =>
          report.type === "up" &&
          report.status.phase === "serving" &&
          report.status.peers.every(({ up, lag, lead }) => up && lag === 0 && lead === 0),
      );
    });
    await client.close();
  }

  /** Connections spread over the servers, for a load with this level of reads and updates. */
  connect(level: Consistency): Connect {
    return connectTo(this.addresses, level, level);
  }

  /** Writes records, and waits until all servers have them. */
  async fill(records: readonly StoreRecord[]): Promise<void> {
    // Level `all` keeps the servers in step. One that fell behind would slow down the whole load.
    await preload(this.connect("all"), records);
    await this.untilServing();
  }

  async stop(): Promise<void> {
    await Promise.all(this.processes.map((server) => server.stop()));
  }
}

/** @param connectsToAll whether clients are connected to all servers from the start */
export function connectTo(
  addresses: readonly string[],
  reads: Consistency,
  updates: Consistency,
  { connectsToAll = false } = {},
): Connect {
  return async (index) => {
    const first = index % addresses.length;
    const servers = [...addresses.slice(first), ...addresses.slice(0, first)];
    const agent = "vclock-bench";
    const client = await connect({ servers, timeoutMs: TIMEOUT_MS, agent });
    if (connectsToAll) await client.statusAll();
    const read = { consistency: reads };
    const update = { consistency: updates };
    return {
      read: async (key) => {
        const result = await client.read(key, read);
        return result.type === "absent" ? undefined : result;
      },
      write: (key, value) => client.update(key, value, update),
      close: () => client.close(),
    };
  };
}
