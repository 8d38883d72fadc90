/**
 * The leader of a log loses its route to one follower, which the third server then elects. For a
 * moment, there are two leaders.
 */
import { Readable } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { isNatsFrom, NatsCluster, type NatsServer, skipped } from "@vclock/toolkit/nats";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { expect, it, onTestFinished, vi } from "vitest";
import { connectSite, initSite } from "../src/index.js";
import { Worker } from "./support/worker.js";

const PATIENT = { timeout: 120_000 };
/** Longer than NATS takes to elect another leader. */
const CUT_MS = 12_000;

async function linkTo(target?: string): Promise<TcpLink> {
  const [host = "", port] = target?.split(":") ?? [];
  const link = await TcpLink.open(target === undefined ? undefined : { host, port: Number(port) });
  onTestFinished(() => link.close());
  return link;
}

/** Restarts the servers with a proxy in each route. @returns the proxies between two servers */
async function withLinks(nats: NatsCluster): Promise<(a: NatsServer, b: NatsServer) => TcpLink[]> {
  await nats.kill();
  const links = new Map<string, TcpLink>();
  // Servers also dial the addresses that they learn from each other.
  const { address: advertise } = await linkTo();
  for (const from of nats.servers) {
    const routes: string[] = [];
    for (const to of nats.servers.filter((other) => other !== from)) {
      const link = await linkTo((to.config.cluster as { listen: string }).listen);
      links.set(from.name + to.name, link);
      routes.push(`nats-route://${link.address}`);
    }
    from.config.cluster = { ...from.config.cluster, routes, advertise };
  }
  await nats.start();
  return (a, b) => [links.get(a.name + b.name)!, links.get(b.name + a.name)!];
}

/** A worker whose connection and consumer are on this server. */
async function workerAt({ name, address }: NatsServer): Promise<Worker> {
  const site = await connectSite({ servers: [address], site: "eu" });
  const connection = await connect({ servers: address });
  onTestFinished(async () => void (await Promise.all([site.close(), connection.close()])));
  const { consumers } = await jetstreamManager(connection);
  for (;;) {
    const sinceMs = Date.now();
    const worker = await Worker.start(site);
    const all = await consumers.list("VC_eu").next();
    const [newest] = all.toSorted((a, b) => Date.parse(b.created) - Date.parse(a.created));
    if (newest?.cluster?.leader === name && Date.parse(newest.created) >= sinceMs) return worker;
    worker.log.close();
  }
}

/** A site on three servers whose routes can be cut. `leader` finds the leader of `stream`. */
async function startSite(stream: string) {
  const nats = await NatsCluster.start({ count: 3 });
  onTestFinished(() => nats.stop());
  const between = await withLinks(nats);
  await initSite({ servers: nats.addresses, site: "eu", replicas: 3 });
  const connection = await connect({ servers: nats.addresses });
  onTestFinished(() => connection.close());
  const { streams } = await jetstreamManager(connection);
  const leader = async () => {
    const { cluster } = await streams.info(stream);
    return nats.servers.find(({ name }) => name === cluster?.leader);
  };
  return { nats, between, streams, leader };
}

it.skipIf(!isNatsFrom(10))(
  `no look misses a confirmed entry while a route of the leader is cut${skipped}`,
  async () => {
    const { nats, between, leader } = await startSite("VC_eu");
    const old = await vi.waitUntil(() => leader().catch(() => undefined), PATIENT);
    const follower = nats.servers.find((server) => server !== old)!;
    const [reader, writer] = [await workerAt(old), await workerAt(follower)];
    await writer.write("before");
    await reader.look(reader.site.id);

    const end = new AbortController();
    const missed: string[] = [];
    let looks = 0;
    const reading = (async () => {
      for (; !end.signal.aborted; looks++) {
        const confirmed = writer.keys.at(-1)!;
        await reader.look(reader.site.id);
        if (!reader.keys.includes(confirmed)) missed.push(confirmed);
      }
    })();
    for (const link of between(old, follower)) link.set("hold");
    for (let at = 0, untilMs = performance.now() + CUT_MS; performance.now() < untilMs; at++) {
      writer.publish(`cut-${at}`, { withinMs: 100 });
      await delay(20);
    }
    for (const link of between(old, follower)) link.set("pass");
    await writer.write("after");
    const before = looks;
    await expect.poll(() => looks, PATIENT).toBeGreaterThan(before + 1);
    end.abort();
    await reading;
    expect(missed, `of ${looks} looks`).toEqual([]);
    expect([...reader.errors, ...writer.errors]).toEqual([]);
  },
  400_000,
);

it.skipIf(!isNatsFrom(10))(
  `no list of snapshots comes from a server that lags behind${skipped}`,
  async () => {
    const { nats, between, streams, leader } = await startSite("OBJ_vc-parts");
    const first = await vi.waitUntil(() => leader().catch(() => undefined), PATIENT);
    const [follower, third] = nats.servers.filter((server) => server !== first);
    const site = await connectSite({ servers: [third!.address], site: "eu" });
    onTestFinished(() => site.close());
    const reign = async () => {
      const { cluster } = await streams.info("OBJ_vc-parts");
      return `${cluster?.leader} ${cluster?.leader_since}`;
    };
    const before = await vi.waitFor(reign, PATIENT);
    for (const link of between(first, follower!)) link.set("hold");
    const save = () =>
      site.snapshots.save({ first: 0, last: 0 }, Readable.from([Buffer.from("x")]));
    await vi.waitFor(save, PATIENT);
    const listing = Promise.all(Array.from({ length: 20 }, () => site.snapshots.list()));
    await delay(1_000);
    for (const link of between(first, follower!)) link.set("pass");
    const empty = (await listing).filter((list) => list.length === 0);
    await vi.waitFor(save, PATIENT);
    // A slow machine leaves time for an election, during which any server says where the stream
    // ends.
    const isLed = before === (await vi.waitFor(reign, PATIENT)) && before.startsWith(first.name);
    expect(isLed ? empty : []).toEqual([]);
  },
  400_000,
);
