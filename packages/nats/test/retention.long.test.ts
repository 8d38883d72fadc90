/** When entries leave a log, and that readers notice it. */
import { jetstreamManager, type StreamAPI } from "@nats-io/jetstream";
import { connect, nanos, type NatsConnection } from "@nats-io/transport-node";
import { VersionVector } from "@vclock/clock";
import { counterAfter } from "@vclock/replica/site";
import { NatsCluster, natsVersion, skipped } from "@vclock/toolkit/nats";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { connectSite, initSite, type Site } from "../src/index.js";
import { Worker } from "./support/worker.js";

const DAY_MS = 24 * 60 * 60 * 1000;

describe.skipIf(natsVersion === undefined)(`trimming${skipped}`, () => {
  let nats: NatsCluster;
  let far: NatsCluster | undefined;
  let connection: NatsConnection;
  let streams: StreamAPI;

  beforeAll(async () => {
    nats = await NatsCluster.start({ count: 3, domain: "here" });
    connection = await connect({ servers: nats.addresses });
    ({ streams } = await jetstreamManager(connection, { checkAPI: false, timeout: 30_000 }));
  }, 60_000);
  afterAll(async () => {
    await connection?.close();
    await Promise.all([far?.stop(), nats?.stop()]);
  });

  const optionsOf = (site: string) => ({ servers: nats.addresses, site, parts: 2, replicas: 3 });
  const firstOf = async (stream: string) => (await streams.info(stream)).state.first_seq;

  async function open(name: string): Promise<Site> {
    await initSite(optionsOf(name));
    const site = await connectSite(optionsOf(name));
    onTestFinished(() => site.close());
    return site;
  }

  /** Appends marks, as quorum reads do. */
  async function mark({ name }: Site, count: number, part = 0): Promise<void> {
    const subject = `vc.op.${name}.${part}.m`;
    const { state } = await streams.info(`VC_${name}`);
    for (let done = 0; done < count; done++) connection.publish(subject);
    await expect
      .poll(async () => (await streams.info(`VC_${name}`)).state.last_seq)
      .toBe(state.last_seq + count);
  }

  /** Saves both snapshots of some parts. */
  async function save(site: Site, first: number, last: number, sequence?: number): Promise<void> {
    const clock = sequence ? VersionVector.of([[site.id, counterAfter(sequence)]]) : undefined;
    for (const _ of [1, 2]) await site.snapshots.save({ first, last, clock }, pieces());
  }

  async function* pieces(): AsyncGenerator<Uint8Array> {
    yield Uint8Array.of(1);
  }

  async function trimsTo(site: Site, first: number): Promise<void> {
    const trimmed = () => site.guardLogs().then(() => firstOf(`VC_${site.name}`));
    await expect.poll(trimmed).toBe(first);
  }

  it("removes only what the snapshots of all parts have", async () => {
    const site = await open("a");
    expect((await streams.info("VC_a")).config.max_age).toBe(0);
    await mark(site, 10);
    await save(site, 0, 0, 8);
    await trimsTo(site, 1);
    vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 4 * DAY_MS });
    const overdue = await site.guardLogs().finally(() => vi.useRealTimers());
    expect(overdue).toEqual({ isTrimming: false, oldestMs: 0 });
    await save(site, 1, 1);
    await trimsTo(site, 1);
    await save(site, 1, 1, 5);
    await trimsTo(site, 5);
    expect((await site.trimmed()).get(site.id)).toBe(counterAfter(4));
  }, 120_000);

  it("sets no limit on a log of the first release, which cannot be purged, and says so", async () => {
    await initSite(optionsOf("b"));
    const { site: id } = JSON.parse((await streams.info("VC_b")).config.description!);
    const description = JSON.stringify({ vclock: 1, site: id, parts: 2 });
    const limits = { max_age: nanos(7 * DAY_MS), max_msgs: 50_000 };
    await streams.update("VC_b", { description, ...limits, deny_purge: true });
    const { steps } = await initSite({ ...optionsOf("b"), isDryRun: true });
    expect(steps[0]?.state).toBe("outdated");
    const site = await connectSite(optionsOf("b"));
    onTestFinished(() => site.close());
    await mark(site, 10_100);
    await save(site, 0, 1, 10_050);
    await site.guardLogs();
    expect(await firstOf("VC_b")).toBe(1);
    const { warnings } = await site.health();
    expect(warnings.find(({ code }) => code === "old-snapshots")?.message).toContain("VC_b");
    const { config } = await streams.info("VC_b");
    expect(config).toMatchObject({ max_age: 0, max_msgs: 50_000, discard: "new" });
    // Its workers set max_age again if a snapshot is younger than half of this, even one from the
    // future.
    expect(JSON.parse(config.description!).keptMs / 2).toBeLessThan(-365 * DAY_MS);
  }, 120_000);

  it("keeps entries for a site that is cut off, names it, and lets go when it is dropped", async () => {
    const site = await open("c");
    far = await NatsCluster.start({ domain: "far", leafOf: nats });
    const copies = [{ site: "c", domain: "here" }];
    await initSite({ servers: far.addresses, site: "d", parts: 2, copies });
    await mark(site, 4);
    await save(site, 0, 1, 4);
    await trimsTo(site, 4);
    await far.stop();
    await mark(site, 6);
    await save(site, 0, 1, 9);
    await trimsTo(site, 4);
    const messages = async () =>
      (await site.health()).warnings.map(({ message }) => message).join();
    await expect.poll(messages).toContain("site d has stopped copying the log of site c");
    await expect(initSite({ ...optionsOf("c"), drop: ["x"] })).rejects.toThrow("x does not copy");
    await initSite({ ...optionsOf("c"), drop: ["d"] });
    await trimsTo(site, 9);
    expect(await messages()).not.toContain("site d");
  }, 120_000);

  it.each([
    ["all parts", "e", 1],
    ["some parts", "f", 0],
  ])(
    "stops a reader of %s at a gap that appears while it is paused",
    async (_, name, last) => {
      const site = await open(name);
      const worker = await Worker.start(site, { range: { first: 0, last } });
      await worker.write("before");
      worker.log.pause([site.id]);
      // More than it has requested.
      await mark(site, 600);
      const writer = await Worker.start(site);
      await writer.write("lost");
      await writer.write("after");
      await save(site, 0, 1, 603);
      await trimsTo(site, 603);
      worker.log.pause([]);
      await expect
        .poll(() => worker.errors)
        .toMatchObject([{ code: "VC_LOG_TRIMMED", first: 603 }]);
      expect(worker.keys).toEqual(["before"]);
    },
    120_000,
  );
});
