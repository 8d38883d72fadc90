import { connect, errors, type Msg, type NatsConnection } from "@nats-io/transport-node";
import { natsVersion, NatsCluster, type NatsServer, skipped } from "@vclock/toolkit/nats";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { connectSite, initSite, type NatsUnavailableError } from "../src/index.js";

type Request = NatsConnection["request"];

const description = "JetStream system temporarily unavailable";
const NO_LEADER = JSON.stringify({ error: { code: 503, err_code: 10_008, description } });

describe.skipIf(natsVersion === undefined)(`while NATS is interrupted${skipped}`, () => {
  let nats: NatsCluster;
  let server: NatsServer;
  let connections: NatsConnection;

  beforeAll(async () => {
    nats = await NatsCluster.start();
    [server] = nats.servers as [NatsServer];
    const connection = await connect({ servers: nats.addresses });
    connections = Object.getPrototypeOf(connection) as NatsConnection;
    await connection.close();
  });
  afterEach(() => vi.restoreAllMocks());
  afterAll(() => nats?.stop());

  /** The first request of each kind fails. @returns the kinds */
  function interrupt(fail: (request: () => Promise<Msg>) => Promise<Msg>): Set<string> {
    const { request } = connections;
    const failed = new Set<string>();
    vi.spyOn(connections, "request").mockImplementation(function (
      this: NatsConnection,
      ...asked: Parameters<Request>
    ) {
      const make = (): Promise<Msg> => request.apply(this, asked);
      // The names of consumers, which follow, are new each time.
      const kind = asked[0].split(".").slice(0, 5).join(".");
      if (failed.has(kind)) return make();
      failed.add(kind);
      return fail(make);
    });
    return failed;
  }

  it.each([
    ["has no leader", "a", async () => ({ data: Buffer.from(NO_LEADER) }) as unknown as Msg],
    [
      "does what was asked, but the answer is lost",
      "b",
      async (request: () => Promise<Msg>) => {
        await request();
        throw new errors.TimeoutError();
      },
    ],
  ])(
    "creates sites, connects, and looks at snapshots and logs, although NATS first %s",
    async (_what, name, fail) => {
      const failed = interrupt(fail);
      const to = { servers: nats.addresses, site: name };
      await initSite({ servers: nats.addresses, site: `${name}-other` });
      const { steps } = await initSite({ ...to, copies: [{ site: `${name}-other` }] });
      expect(steps.map(({ replicas }) => replicas)).toEqual([1, 1, 1]);
      failed.clear();
      const site = await connectSite(to);
      expect(site.logs.map((log) => log.name)).toEqual([name, `${name}-other`]);

      failed.clear();
      expect(await site.snapshots.list()).toEqual([]);
      expect(await site.guardLogs()).toMatchObject({ isTrimming: true });
      expect(failed.size).toBeGreaterThan(2);
      await site.close();
    },
    30_000,
  );

  it("waits for a server that starts later, and says so", async () => {
    const to = { servers: nats.addresses, site: "late" };
    await initSite(to);
    await server.kill();
    await expect(connectSite({ ...to, waitMs: 0 })).rejects.toThrow("cannot connect to NATS");
    const told: NatsUnavailableError[] = [];
    const connecting = connectSite({ ...to, onWait: (error) => told.push(error) });
    await expect.poll(() => told, { timeout: 10_000 }).toHaveLength(1);
    expect(told[0]?.message).toBe("cannot connect to NATS: connection refused");
    await server.start();
    await (await connecting).close();
  }, 30_000);

  it("does not wait for a server without JetStream", async () => {
    const without = await NatsCluster.start({ settings: { jetstream: false } });
    onTestFinished(() => without.stop());
    const creating = initSite({ servers: without.addresses, site: "eu" });
    await expect(creating).rejects.toThrow("has no JetStream");
  });
});
