/**
 * Workers of a site under load, in processes of their own, on three NATS servers. Each worker
 * reaches NATS through links that can be cut.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { checkHistory, type HistoryOperation, type Verdict } from "@vclock/checker";
import { initSite } from "@vclock/nats";
import { type Client, connect } from "@vclock/sdk";
import { Random } from "@vclock/simulation";
import { NatsCluster } from "@vclock/toolkit/nats";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { serverCommand, ServerProcess } from "@vclock/toolkit/server-process";
import { type Address, TcpLink } from "@vclock/toolkit/tcp-link";
import { vi } from "vitest";
import { type Clients, connectClients, keyNames } from "../../src/chaos/clients.js";
import { readOperation } from "../../src/chaos/load.js";
import { HistoryFile } from "../../src/record/history-file.js";
import { eventually } from "./eventually.js";

const MAIN = join(
  dirname(createRequire(import.meta.url).resolve("@vclock/server/package.json")),
  "dist/main.js",
);
const LOAD = { clients: 6, keys: 6, rate: 60 };
/** A worker itself waits a minute for NATS, and then says why it ends. */
const START_MS = 120_000;
/**
 * While a worker is paused, it still gets its share of the requests, and those time out: only about
 * one update a second succeeds.
 */
const MORE_MS = 240_000;
const HEADER = { servers: undefined, sites: true };

/** One worker, whichever process runs it at the moment. */
export class SiteWorker {
  readonly name: string;
  /** Where its clients connect. */
  readonly proxy: TcpLink;
  /** Its connections to the servers of NATS. */
  readonly links: readonly TcpLink[];
  readonly #options: object;
  readonly #log: string;
  #process: ServerProcess | undefined;

  constructor(name: string, proxy: TcpLink, links: readonly TcpLink[], dir: string, site: object) {
    this.name = name;
    this.proxy = proxy;
    this.links = links;
    this.#log = join(dir, `${name}.log`);
    this.#options = {
      cluster: "vc-driver",
      name,
      members: [{ name, host: LOOPBACK, port: 0 }],
      admin: null,
      dataDir: join(dir, name),
      logLevel: "info",
      logFormat: "pretty",
      site: { nats: links.map(({ address }) => address), ...site },
    };
  }

  async start(): Promise<void> {
    this.#process = new ServerProcess({
      name: this.name,
      command: serverCommand(MAIN, this.#options),
      log: this.#log,
    });
    const { port } = await this.#process.untilListening(START_MS);
    this.proxy.aim({ host: LOOPBACK, port });
  }

  async kill(): Promise<void> {
    this.proxy.aim(undefined);
    await this.#process?.kill();
    this.proxy.disconnect();
  }

  async pause(): Promise<void> {
    await this.#process?.pause();
  }

  resume(): void {
    this.#process?.resume();
  }

  /** Cuts the worker off from NATS, or lets it connect again. */
  disconnect(isDisconnected: boolean): void {
    for (const link of this.links) link.set(isDisconnected ? "drop" : "pass");
  }
}

export interface SiteSetup {
  /** For each site its workers, with their shares of the parts: `{ eu: ["1/2", "2/2"] }` */
  readonly sites: Readonly<Record<string, readonly string[]>>;
  /** How many NATS servers each site has. */
  readonly natsServers: number;
  /** Decides what the clients do. */
  readonly seed: bigint;
}

export class SitesUnderLoad {
  /** The NATS servers of each site. */
  readonly nats: readonly NatsCluster[];
  readonly workers: readonly SiteWorker[];
  /** What all clients did and saw. It stays if a test fails. */
  readonly file: string;
  /** Where that file is, and the logs of the workers. */
  readonly dir: string;
  readonly #history: HistoryFile;
  readonly #operations: HistoryOperation[] = [];
  readonly #stop = new AbortController();
  #clients: Clients | undefined;
  #working: Promise<void> = Promise.resolve();

  private constructor(nats: readonly NatsCluster[], workers: readonly SiteWorker[], dir: string) {
    this.nats = nats;
    this.workers = workers;
    this.dir = dir;
    this.file = join(dir, "history.jsonl");
    this.#history = new HistoryFile(this.file, HEADER);
  }

  static async start({ sites, natsServers, seed }: SiteSetup): Promise<SitesUnderLoad> {
    const dir = mkdtempSync(join(tmpdir(), "vc-driver-site-"));
    const nats = await startNats(Object.keys(sites), natsServers);
    const workers: SiteWorker[] = [];
    for (const [at, [site, shares]] of Object.entries(sites).entries()) {
      for (const parts of shares) {
        const links = (nats[at]?.addresses ?? []).map((each) => TcpLink.open(parse(each)));
        const name = `s${workers.length + 1}`;
        const proxy = await TcpLink.open();
        const settings = { name: site, parts };
        workers.push(new SiteWorker(name, proxy, await Promise.all(links), dir, settings));
      }
    }
    const run = new SitesUnderLoad(nats, workers, dir);
    await Promise.all(workers.map((worker) => worker.start()));
    await run.#load(seed);
    return run;
  }

  /**
   * Waits until so many further updates have succeeded.
   *
   * @param worker which has answered them; by default any
   */
  async more(count = 30, worker?: string): Promise<void> {
    const succeeded = (): number =>
      this.#operations.filter(
        ({ operation, outcome, server }) =>
          operation === "update" && outcome === "ok" && server === (worker ?? server),
      ).length;
    const goal = succeeded() + count;
    const check = (): void => {
      if (succeeded() < goal) throw new Error(`${goal - succeeded()} operations are missing`);
    };
    await vi.waitFor(check, { timeout: MORE_MS, interval: 100 });
  }

  /** Waits until so many further operations have ended, whatever their outcome. */
  async tried(count = 30): Promise<void> {
    const goal = this.#operations.length + count;
    await eventually(() => {
      if (this.#operations.length < goal) throw new Error("the clients do nothing");
    });
  }

  /**
   * Ends the load, reads every key at every worker, and checks what the clients saw. All faults
   * must be over.
   */
  async verdict(): Promise<Verdict> {
    this.#stop.abort();
    await this.#working;
    const client = await this.connect();
    try {
      await untilIdle(client);
      for (const at of this.workers.keys()) {
        for (const key of keyNames(LOAD)) await this.#readFinally(client, at, key);
      }
    } finally {
      await client.close();
      this.#history.close();
    }
    return checkHistory({ ...HEADER, operations: this.#operations });
  }

  /**
   * Ends everything, and deletes the data.
   * @param keeps the folder with the history and the logs
   */
  async close(keeps = false): Promise<void> {
    this.#stop.abort();
    await this.#working;
    await this.#clients?.close();
    await Promise.all(this.workers.map((worker) => worker.kill()));
    await Promise.all(this.nats.map((servers) => servers.stop()));
    const links = this.workers.flatMap(({ proxy, links: others }) => [proxy, ...others]);
    await Promise.all(links.map((link) => link.close()));
    this.#history.close();
    if (!keeps) rmSync(this.dir, { recursive: true });
  }

  async #load(seed: bigint): Promise<void> {
    this.#clients = await connectClients({
      load: LOAD,
      proxies: this.workers.map(({ proxy }) => proxy),
      random: new Random(seed),
      record: (operation) => this.#record(operation),
    });
    this.#working = this.#clients.work(this.#stop.signal, async (ms) => {
      await new Promise((resolve) => {
        setTimeout(resolve, Math.max(0, ms));
      });
    });
  }

  #record(operation: HistoryOperation): void {
    // The first line is the header.
    this.#operations.push({ ...operation, line: this.#operations.length + 2 });
    this.#history.append(operation);
  }

  async #readFinally(client: Client, at: number, key: string): Promise<void> {
    // Even a read advances its site's clock, and no level waits for other sites. A session does,
    // and fails if something never comes.
    const clocks = this.#operations.flatMap(({ clock }) => clock ?? []);
    const after = this.nats.length > 1 ? clocks.reduce((all, each) => all.merge(each)) : undefined;
    const access = after === undefined ? client : client.session(after);
    const request = {
      session: `final ${at}`,
      key,
      consistency: "quorum",
      after,
      start: performance.now(),
    } as const;
    // NATS may still elect a leader after the last fault.
    const answer = await eventually(
      () => access.at(at).read(key, { consistency: "quorum" }),
      MORE_MS,
    );
    this.#record(readOperation(request, answer, undefined, true));
  }

  /** A client besides those of the load. Its operations are not in the history. */
  connect(): Promise<Client> {
    return connect({
      servers: this.workers.map(({ proxy }) => proxy.address),
      serverNames: this.workers.map(({ name }) => name),
      cluster: "vc-driver",
    });
  }
}

/** Each site has its own JetStream domain, and copies the logs of the others. */
async function startNats(sites: readonly string[], count: number): Promise<NatsCluster[]> {
  const started: NatsCluster[] = [];
  for (const domain of sites) {
    const [first] = started;
    const more = sites.length > 1 && { domain, ...(first && { leafOf: first }) };
    started.push(await NatsCluster.start({ count, ...more }));
  }
  const init = async (copied: readonly string[]): Promise<void> => {
    for (const [at, site] of sites.entries()) {
      const copies = copied.filter((each) => each !== site);
      await initSite({
        servers: started[at]?.addresses ?? [],
        site,
        parts: 8,
        replicas: count,
        copies: copies.map((each) => ({ site: each, domain: each })),
      });
    }
  };
  await init([]);
  if (sites.length > 1) await init(sites);
  return started;
}

/** Workers may still publish updates whose clients wait no more. */
async function untilIdle(client: Client): Promise<void> {
  await eventually(async () => {
    for (const report of await client.statusAll()) {
      if (report.type === "down") throw report.error;
      const { name, phase, waitingRequests } = report.status;
      if (phase !== "serving" || waitingRequests > 0)
        throw new Error(`${name} is ${phase}, and ${waitingRequests} requests wait`);
    }
  });
}

function parse(address: string): Address {
  const [host = "", port] = address.split(":");
  return { host, port: Number(port) };
}
