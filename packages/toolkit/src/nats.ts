/**
 * NATS servers for tests: real processes with JetStream on free ports of 127.0.0.1, each with an
 * empty folder.
 *
 * @example
 * const nats = await NatsCluster.start({ count: 3 });
 * const connection = await connect({ servers: nats.addresses });
 * await nats.servers[0].kill();
 * await nats.stop();
 */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { freePorts, LOOPBACK } from "./ports.js";
import { PATH, programVersion, tiedCommand } from "./programs.js";
import { ServerProcess } from "./server-process.js";
import { TcpLink } from "./tcp-link.js";

/** The version of the installed `nats-server`; `undefined` if it is missing. */
export const natsVersion: string | undefined = programVersion("nats-server");

/** Whether the installed `nats-server` has at least version 2.`minor`. */
export function isNatsFrom(minor: number): boolean {
  return isFrom(natsVersion ?? "", minor);
}

function isFrom(version: string, minorMin: number): boolean {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  return major > 2 || (major === 2 && minor >= minorMin);
}

/** A suffix for the names of tests, which says why they are skipped. */
export const skipped: string =
  natsVersion === undefined ? ", SKIPPED: no nats-server is installed here" : "";

/** The oldest version on which sites run, by the name that `.ci/install` gives it. */
export const OLD_NATS = "nats-server-2.9";

/**
 * How many servers a site has if its test depends on the replication of NATS: three in a long run,
 * as in production, and otherwise one, which needs no election. NATS 2.9 must not run as a cluster.
 */
export const CLUSTER_SERVERS: number = process.env["LONG"] && isNatsFrom(10) ? 3 : 1;

/** How many servers the site of any other test has. */
export const SITE_SERVERS: number = process.env["FULL"] ? CLUSTER_SERVERS : 1;

const READY_MS = 30_000;

/**
 * From 2.10 on, NATS can sync each message to disk. Earlier versions reject the setting, and sync
 * every two minutes.
 */
export function canSyncEachWrite(version: string): boolean {
  return isFrom(version, 10);
}

/**
 * The settings of JetStream with which an acknowledged message survives a power failure, where the
 * version can do that.
 */
export function jetstreamSettings(folder: string, version: string): object {
  return { store_dir: folder, ...(canSyncEachWrite(version) ? { sync_interval: "always" } : {}) };
}

export interface NatsSetup {
  /** Servers of the cluster; default 1. */
  readonly count?: number;
  /** The JetStream domain. Clusters that are joined by a leaf node need different ones. */
  readonly domain?: string;
  /** Joins these servers, as leaf nodes, to another cluster. */
  readonly leafOf?: NatsCluster;
  /** Further settings of each server, such as `max_payload`. */
  readonly settings?: object;
  /** More settings, in the format of NATS. */
  readonly text?: string;
  /** The program, if it is not `nats-server`, such as `OLD_NATS`. */
  readonly program?: string;
}

export class NatsCluster {
  readonly servers: readonly NatsServer[];
  /** The connection of all leaf nodes, to the first server. */
  readonly leafLink: TcpLink;
  readonly #folder: string;

  private constructor(servers: readonly NatsServer[], leafLink: TcpLink, folder: string) {
    this.servers = servers;
    this.leafLink = leafLink;
    this.#folder = folder;
  }

  /**
   * Resolves when all servers accept clients. A cluster may need some seconds more to elect its
   * leaders.
   */
  static async start({ count = 1, ...setup }: NatsSetup = {}): Promise<NatsCluster> {
    const { program = "nats-server", text = "" } = setup;
    const version = (program === "nats-server" ? natsVersion : programVersion(program)) ?? "";
    const folder = await mkdtemp(join(tmpdir(), "vclock-nats-"));
    const [leafPort = 0, ...ports] = await freePorts(1 + 3 * count);
    const leafLink = await TcpLink.open({ host: LOOPBACK, port: leafPort });
    // Leaf nodes that are told another address connect there.
    const leafnodes = { listen: `${LOOPBACK}:${leafPort}`, advertise: leafLink.address };
    const addresses = ports.map((port) => `${LOOPBACK}:${port}`);
    const routes = addresses.slice(0, count);
    const monitors = addresses.slice(2 * count);
    const servers = addresses.slice(count, 2 * count).map((address, at) => {
      const name = `${setup.domain ?? "n"}${at + 1}`;
      const config = {
        server_name: name,
        listen: address,
        http: monitors[at] as string,
        jetstream: {
          ...jetstreamSettings(join(folder, name), version),
          ...(setup.domain === undefined ? {} : { domain: setup.domain }),
        },
        ...(at === 0 && setup.leafOf === undefined ? { leafnodes } : {}),
        ...(setup.leafOf === undefined ? {} : { leafnodes: leafSettings(setup.leafOf) }),
        ...(count === 1 ? {} : { cluster: clusterSettings(routes, at, basename(folder)) }),
        ...setup.settings,
      };
      return new NatsServer(name, address, {
        program,
        file: join(folder, `${name}.conf`),
        config,
        text,
      });
    });
    const cluster = new NatsCluster(servers, leafLink, folder);
    try {
      await cluster.start();
    } catch (error) {
      await cluster.stop();
      throw error;
    }
    return cluster;
  }

  /** `127.0.0.1:10123`, for each server. */
  get addresses(): string[] {
    return this.servers.map(({ address }) => address);
  }

  /** Kills all servers. Their data stays. */
  async kill(): Promise<void> {
    await Promise.all(this.servers.map((server) => server.kill()));
  }

  /** Starts all servers, at first or after `kill`. */
  async start(): Promise<void> {
    await Promise.all(this.servers.map((server) => server.start()));
  }

  /** Ends the servers and deletes their data. */
  async stop(): Promise<void> {
    await this.kill();
    await this.leafLink.close();
    await rm(this.#folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

function leafSettings({ leafLink }: NatsCluster): object {
  return { remotes: [{ url: `nats-leaf://${leafLink.address}` }], reconnect: 1 };
}

/**
 * Clients learn no addresses from these servers, so that a test can put a `TcpLink` in front of
 * one.
 *
 * @param name no other cluster has it: one that was given the port of a killed server would
 *   otherwise be joined
 */
function clusterSettings(routes: readonly string[], at: number, name: string): object {
  const others = routes.map((route) => `nats-route://${route}`);
  return { name, listen: routes[at], routes: others, no_advertise: true };
}

interface Launch {
  readonly program: string;
  /** Where `config` is written. */
  readonly file: string;
  readonly config: NatsConfig;
  readonly text?: string;
}

interface NatsConfig {
  /** The address of the monitoring port. */
  http: string;
  jetstream: object;
  cluster?: object;
}

/** One server. Its data stays until its cluster is stopped. */
export class NatsServer {
  readonly name: string;
  readonly address: string;
  /** Its settings. Changes apply at the next start. */
  readonly config: NatsConfig;
  readonly #launch: Launch;
  #process: ServerProcess | undefined;

  constructor(name: string, address: string, launch: Launch) {
    this.name = name;
    this.address = address;
    this.config = launch.config;
    this.#launch = launch;
  }

  /** Starts the server again after `kill`. */
  async start(): Promise<void> {
    const { program, file, config, text = "" } = this.#launch;
    // JSON is valid in the format of NATS.
    await writeFile(file, `${JSON.stringify(config)}\n${text}`);
    let ready = (): void => undefined;
    const isReady = new Promise<void>((resolve) => (ready = resolve));
    this.#process = new ServerProcess({
      name: this.name,
      command: tiedCommand(program, ["--config", file]),
      env: { PATH },
      log: (line) => {
        if (line.includes("Server is ready")) ready();
      },
    });
    await this.#process.until(isReady, "serve", READY_MS);
  }

  /**
   * Whether the server has caught up with its cluster. Until then, another server's failure can
   * leave a stream without a leader. A stream's `current` does not tell: it can be true while the
   * server still lacks messages.
   */
  async isHealthy(): Promise<boolean> {
    const response = await fetch(`http://${this.config.http}/healthz`);
    await response.body?.cancel();
    return response.ok;
  }

  async kill(): Promise<void> {
    await this.#process?.kill();
  }

  /** Pauses the process, like a machine that hangs. */
  async pause(): Promise<void> {
    await this.#process?.pause();
  }

  resume(): void {
    this.#process?.resume();
  }
}
