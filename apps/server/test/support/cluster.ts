import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ConnectionOptions } from "node:tls";
import { freePorts } from "@vclock/toolkit/ports";
import { onTestFinished } from "vitest";
import type { Member, ServerOptions } from "../../src/config/options.js";
import { startServer, type RunningServer } from "../../src/start-server.js";
import { TestClient } from "./client.js";
import { waitFor } from "./wait-for.js";

/** An empty folder, until the test ends. */
export async function freshDir(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "vclock-server-"));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  return path;
}

/** Members s1, s2, s3… on free ports of this machine. */
export async function localMembers(count: number): Promise<Member[]> {
  const ports = await freePorts(count);
  return ports.map((port, index) => ({ name: `s${index + 1}`, host: "127.0.0.1", port }));
}

/**
 * Starts one server, by default in memory and as one of two members. It stops when the test ends.
 */
export async function startMember(
  name: string,
  options: Partial<ServerOptions> = {},
): Promise<RunningServer> {
  const server = await startServer({
    name,
    members: options.members ?? (await localMembers(2)),
    admin: { port: 0 },
    dataDir: null,
    logLevel: "silent",
    ...options,
  });
  onTestFinished(() => server.stop());
  return server;
}

/** The options of all servers, and those that differ. */
export type ClusterOptions = Partial<ServerOptions> & {
  readonly optionsFor?: (name: string) => Partial<ServerOptions>;
};

/**
 * Servers of one cluster in this process, with data in a temporary folder or in memory. They stop
 * when the test ends.
 */
export class TestCluster {
  readonly members: readonly Member[];
  /** Used by servers that start later. */
  options: ClusterOptions;
  readonly #dir: string | undefined;
  readonly #running = new Map<string, RunningServer>();

  private constructor(members: readonly Member[], options: ClusterOptions, dir?: string) {
    this.members = members;
    this.options = options;
    this.#dir = dir;
  }

  static async start(
    count: number,
    { onDisk = false, ...options }: ClusterOptions & { onDisk?: boolean } = {},
  ): Promise<TestCluster> {
    const dir = onDisk ? await freshDir() : undefined;
    const cluster = new TestCluster(await localMembers(count), options, dir);
    onTestFinished(() => cluster.#stop());
    await Promise.all(cluster.members.map(({ name }) => cluster.startOne(name)));
    await cluster.ready();
    return cluster;
  }

  dataDir(name: string): string | null {
    return this.#dir === undefined ? null : join(this.#dir, name);
  }

  optionsOf(name: string): ServerOptions {
    const { optionsFor, ...options } = this.options;
    return {
      name,
      members: this.members,
      admin: { port: 0 },
      dataDir: this.dataDir(name),
      logLevel: "silent",
      ...options,
      ...optionsFor?.(name),
    };
  }

  async startOne(name: string): Promise<RunningServer> {
    const server = await startServer(this.optionsOf(name));
    this.#running.set(name, server);
    return server;
  }

  /** Waits until each server serves and is connected to all others that run. */
  async ready(): Promise<void> {
    await waitFor("the cluster to be ready", () =>
      [...this.#running.values()].every((server) => {
        const { phase, peers } = server.status();
        return (
          phase === "serving" && peers.filter((peer) => peer.up).length === this.#running.size - 1
        );
      }),
    );
  }

  server(name: string): RunningServer {
    const server = this.#running.get(name);
    if (server === undefined) throw new Error(`${name} does not run`);
    return server;
  }

  client(name: string, tls?: ConnectionOptions): Promise<TestClient> {
    return TestClient.to(this.server(name).port, "vclock", tls);
  }

  async stopOne(name: string): Promise<void> {
    await this.#running.get(name)?.stop();
    this.#running.delete(name);
  }

  async #stop(): Promise<void> {
    await Promise.all([...this.#running.values()].map((server) => server.stop()));
  }
}
