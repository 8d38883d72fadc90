/** Real servers in this process, with their data in memory or in a temporary folder. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startServer, type RunningServer } from "@vclock/server";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { eventually } from "./eventually.js";

export class Cluster {
  readonly #members: readonly {
    readonly name: string;
    readonly host: string;
    readonly port: number;
  }[];
  readonly #running = new Map<string, RunningServer>();
  readonly #dir: string | undefined;
  /** Empty unless the servers were started `withHttp`. */
  httpPorts: readonly number[] = [];

  private constructor(ports: readonly number[], dir: string | undefined) {
    this.#members = ports.map((port, index) => ({ name: `s${index + 1}`, host: LOOPBACK, port }));
    this.#dir = dir;
  }

  /** Starts servers named s1, s2, … and waits until they are ready. */
  static async start(count: number, { onDisk = false, withHttp = false } = {}): Promise<Cluster> {
    const dir = onDisk ? await mkdtemp(join(tmpdir(), "vclock-sdk-")) : undefined;
    const ports = await freePorts(withHttp ? 2 * count : count);
    const cluster = new Cluster(ports.slice(0, count), dir);
    cluster.httpPorts = ports.slice(count);
    await Promise.all(cluster.names.map((name) => cluster.restart(name)));
    await cluster.ready();
    return cluster;
  }

  get names(): string[] {
    return this.#members.map(({ name }) => name);
  }

  /** `"host:port"` of each server, in order. */
  get addresses(): string[] {
    return this.#members.map(({ host, port }) => `${host}:${port}`);
  }

  /** Waits until each running server serves and is connected to the others. */
  async ready(): Promise<void> {
    const servers = [...this.#running.values()];
    await eventually(() =>
      servers.every((server) => {
        const { phase, peers } = server.status();
        return phase === "serving" && peers.filter(({ up }) => up).length === servers.length - 1;
      }),
    );
  }

  /** Stops one server. One without a folder loses its data. */
  async stop(name: string): Promise<void> {
    const server = this.#running.get(name);
    this.#running.delete(name);
    await server?.stop();
  }

  /** Starts a server that is not running. */
  async restart(name: string): Promise<void> {
    const dataDir = this.#dir === undefined ? null : join(this.#dir, name);
    const port = this.httpPorts[this.names.indexOf(name)];
    const admin = port === undefined ? null : { port };
    const options = { name, members: this.#members, admin, dataDir };
    this.#running.set(name, await startServer({ ...options, logLevel: "silent" }));
  }

  async stopAll(): Promise<void> {
    await Promise.all(this.names.map((name) => this.stop(name)));
    if (this.#dir !== undefined) await rm(this.#dir, { recursive: true, force: true });
  }
}
