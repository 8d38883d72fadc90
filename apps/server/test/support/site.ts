/**
 * A site on a real NATS server, with workers in this process or in processes of their own. All end
 * with the test.
 */
import { join } from "node:path";
import { jetstreamManager } from "@nats-io/jetstream";
import { connect, nanos } from "@nats-io/transport-node";
import { connectSite, initSite, type NatsOptions } from "@vclock/nats";
import { partOf } from "@vclock/replica/site";
import { isStoreOpen } from "@vclock/store-lmdb";
import {
  CLUSTER_SERVERS,
  NatsCluster,
  natsVersion,
  SITE_SERVERS,
  skipped,
} from "@vclock/toolkit/nats";
import { freePorts } from "@vclock/toolkit/ports";
import { onTestFinished } from "vitest";
import type { ServerOptions } from "../../src/config/options.js";
import type { SiteSettings } from "../../src/config/site-options.js";
import type { RunningServer } from "../../src/start-server.js";
import { TestClient } from "./client.js";
import { freshDir, startMember } from "./cluster.js";
import { LoggingProcess } from "./process.js";
import { waitFor } from "./wait-for.js";

export { skipped };
export const hasNats: boolean = natsVersion !== undefined;

const PARTS = 8;

type Connection = Pick<NatsOptions, "credentialsFile" | "tls">;

export class TestSite {
  readonly nats: NatsCluster;
  readonly dir: string;

  private constructor(nats: NatsCluster, dir: string) {
    this.nats = nats;
    this.dir = dir;
  }

  /**
   * @param settings of the NATS server
   * @param connection what it asks of its clients
   */
  static async start(settings: object = {}, connection: Connection = {}): Promise<TestSite> {
    return TestSite.on(await NatsCluster.start({ count: SITE_SERVERS, settings }), connection);
  }

  /** For tests in which it matters that NATS replicates and elects leaders. */
  static async clustered(settings: object = {}): Promise<TestSite> {
    return TestSite.on(await NatsCluster.start({ count: CLUSTER_SERVERS, settings }));
  }

  /** Creates the site on these servers, with a replica on each. */
  static async on(nats: NatsCluster, connection: Connection = {}): Promise<TestSite> {
    const site = await TestSite.found(nats);
    const replicas = nats.servers.length;
    await initSite({
      servers: nats.addresses,
      ...connection,
      site: "eu",
      parts: PARTS,
      replicas,
    });
    return site;
  }

  /** Leaves it to the test to create the site. */
  static async found(nats: NatsCluster): Promise<TestSite> {
    onTestFinished(() => nats.stop());
    return new TestSite(nats, await freshDir());
  }

  /** @param parts such as `1/2` */
  async options(
    name: string,
    parts?: string,
    more: Partial<SiteSettings> = {},
  ): Promise<ServerOptions> {
    const [port = 0] = await freePorts(1);
    return {
      name,
      members: [{ name, host: "127.0.0.1", port }],
      admin: { port: 0 },
      dataDir: join(this.dir, name),
      logLevel: "silent",
      site: { nats: this.nats.addresses, name: "eu", parts, ...more },
    };
  }

  /** Starts a worker, and waits until it serves. */
  async worker(name: string, parts?: string, more?: Partial<SiteSettings>): Promise<RunningServer> {
    const worker = await startMember(name, await this.options(name, parts, more));
    await worker.untilServing();
    return worker;
  }

  /** Why a worker has ended. It also waits for the store, which a failed worker closes later. */
  async closed(worker: RunningServer): Promise<unknown> {
    const reason = await worker.closed;
    await waitFor("the store to close", () => !isStoreOpen(join(this.dir, worker.name)));
    return reason;
  }

  /**
   * Removes all entries of the log, as NATS does after some days. Workers that save snapshots
   * change the same settings.
   */
  async trim(): Promise<void> {
    const connection = await connect({ servers: this.nats.addresses });
    const { streams } = await jetstreamManager(connection);
    const keep = (ms: number) =>
      streams.update("VC_eu", {
        max_age: nanos(ms),
        duplicate_window: nanos(Math.min(ms, 60_000)),
      });
    await keep(200);
    await waitFor("an empty log", async () => (await streams.info("VC_eu")).state.messages === 0);
    await keep(3_600_000);
    await connection.close();
  }

  /** Waits until a worker has saved a snapshot. */
  async snapshotSince(timeMs: number): Promise<void> {
    const site = await connectSite({ servers: this.nats.addresses, site: "eu" });
    await waitFor("a snapshot", async () => {
      const [newest] = await site.snapshots.list();
      return newest !== undefined && newest.savedMs > timeMs;
    });
    await site.close();
  }

  /** The same in a process of its own. */
  async process(name: string, parts?: string): Promise<LoggingProcess> {
    const process = new LoggingProcess({ ...(await this.options(name, parts)), logLevel: "info" });
    onTestFinished(async () => void (await process.kill()));
    await waitFor(`${name} to serve`, () =>
      process.lines.some((line) => line.includes('"to":"serving"')),
    );
    return process;
  }
}

/** A key in each part: the first part's is the first. */
export const keys: readonly string[] = Array.from({ length: PARTS }, (_, part) => {
  for (let i = 0; ; i++) if (partOf(`key-${i}`, PARTS) === part) return `key-${i}`;
});

export function clientOf({ port }: RunningServer): Promise<TestClient> {
  return TestClient.to(port);
}
