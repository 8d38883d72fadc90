import { isNatsFrom, NatsCluster, type NatsServer, skipped } from "@vclock/toolkit/nats";
import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { connectSite, initSite, type Site } from "../src/index.js";
import { Worker } from "./support/worker.js";

describe.skipIf(!isNatsFrom(10))(`a site on three servers${skipped}`, () => {
  let nats: NatsCluster;
  /** One connected to each server, as long as that runs. */
  let sites: Site[];

  beforeAll(async () => {
    nats = await NatsCluster.start({ count: 3 });
    const { steps } = await initSite({ servers: nats.addresses, site: "eu", replicas: 3 });
    expect(steps.map(({ state, replicas }) => [state, replicas])).toEqual([
      ["created", 3],
      ["created", 3],
    ]);
    sites = await Promise.all(
      nats.addresses.map((address, at) =>
        connectSite({ servers: [address, ...nats.addresses.toSpliced(at, 1)], site: "eu" }),
      ),
    );
  }, 60_000);
  afterAll(async () => {
    await Promise.all((sites ?? []).map((site) => site.close()));
    await nats?.stop();
  });

  /** The server that leads the log, as soon as there is one. */
  async function leader(): Promise<NatsServer> {
    const connection = await connect({ servers: nats.addresses });
    const { streams } = await jetstreamManager(connection, { checkAPI: false, timeout: 2_000 });
    const find = async () => {
      const { cluster } = await streams.info("VC_eu");
      return nats.servers.find(({ name }) => name === cluster?.leader) ?? expect.fail("no leader");
    };
    try {
      return await vi.waitFor(find, { timeout: 120_000 });
    } finally {
      await connection.close();
    }
  }

  it("loses nothing, and no look misses what was written before, while servers are killed", async () => {
    const [writer, reader] = [await Worker.start(sites[0]!), await Worker.start(sites[1]!)];
    const missed: string[] = [];
    const end = new AbortController();
    let count = 0;
    const load = (async () => {
      while (!end.signal.aborted) {
        const key = `key-${count}`;
        await writer.write(key);
        await reader.look(reader.site.id);
        if (!reader.keys.includes(key)) missed.push(key);
        count += 1;
      }
    })();
    const more = () =>
      Promise.race([
        load,
        expect.poll(() => count, { timeout: 240_000 }).toBeGreaterThan(count + 5),
      ]);
    for (const pick of [leader, () => nats.servers[1]!, leader]) {
      await more();
      const server = await pick();
      await server.kill();
      try {
        await more();
        // On a busy machine, the first answers may come too late.
        const warnings = async () =>
          (await reader.site.health()).warnings.map(({ message }) => message).join();
        await expect.poll(warnings, { timeout: 60_000 }).toContain(`${server.name} is down`);
      } finally {
        // The next round and the next test need all three servers.
        await server.start();
        await expect.poll(() => server.isHealthy(), { timeout: 120_000 }).toBe(true);
      }
    }
    end.abort();
    await load;
    expect(missed).toEqual([]);
    expect(reader.keys).toEqual(writer.keys);
    expect(writer.errors).toEqual([]);
  }, 900_000);

  it("is not deceived by a leader that others have replaced", async () => {
    const old = await leader();
    const site = await connectSite({ servers: [old.address], site: "eu" });
    const reader = await Worker.start(site);
    await reader.look(site.id);
    await old.pause();
    const others = nats.servers.filter((server) => server !== old);
    const other = await connectSite({ servers: others.map(({ address }) => address), site: "eu" });
    const writer = await Worker.start(other);
    await writer.write("newer");
    const looked = reader.look(site.id);
    old.resume();
    await looked;
    expect(reader.keys).toContain("newer");
    await Promise.all([site.close(), other.close()]);
  }, 360_000);
});
