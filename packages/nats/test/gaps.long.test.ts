/** SPEC.md S-12, S-13: no entry is lost or passed over without notice. */
import { DiscardPolicy, jetstreamManager, type StreamAPI } from "@nats-io/jetstream";
import { connect, type NatsConnection } from "@nats-io/transport-node";
import { NatsCluster, natsVersion, skipped } from "@vclock/toolkit/nats";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { connectSite, initSite, type Site } from "../src/index.js";
import { Worker } from "./support/worker.js";

const PATIENT = { timeout: 30_000 };
const FIRST_PART = { range: { first: 0, last: 0 } };

describe.skipIf(natsVersion === undefined)(`a log${skipped}`, { timeout: 120_000 }, () => {
  let nats: NatsCluster;
  let connection: NatsConnection;
  let streams: StreamAPI;

  beforeAll(async () => {
    nats = await NatsCluster.start();
    connection = await connect({ servers: nats.addresses });
    ({ streams } = await jetstreamManager(connection, { timeout: 30_000 }));
  });
  afterAll(async () => {
    await connection?.close();
    await nats?.stop();
  });

  async function open(name: string): Promise<Site> {
    const options = { servers: nats.addresses, site: name, parts: 2 };
    await initSite(options);
    const site = await connectSite(options);
    onTestFinished(() => site.close());
    return site;
  }

  /** Appends entries to both parts in turn. @returns the keys */
  async function fill(site: Site, count: number): Promise<string[]> {
    const writer = await Worker.start(site);
    const keys = Array.from({ length: count }, (_, at) => `key-${at}`);
    for (const [at, key] of keys.entries()) writer.publish(key, { part: at % 2 });
    await expect.poll(() => writer.keys.length, PATIENT).toBe(count);
    writer.log.close();
    return writer.keys;
  }

  /** From now on, all clients get this moment's state of a stream, as from a deposed leader. */
  async function freezeInfo(stream: string): Promise<void> {
    const stale = await streams.info(stream);
    const spy = vi.spyOn(Object.getPrototypeOf(streams) as StreamAPI, "info");
    spy.mockResolvedValue(stale);
    onTestFinished(() => spy.mockRestore());
  }

  it.each([
    ["all parts", "in the middle", "a", 1, 1_400],
    ["some parts", "in the middle", "b", 0, 1_400],
    ["all parts", "at the end", "c", 1, 1_501],
    ["some parts", "at the end", "d", 0, 1_501],
  ])(
    "stops a reader of %s at a gap %s, even if NATS reports none",
    async (_, __, name, last, seq) => {
      const site = await open(name);
      const worker = await Worker.start(site, { range: { first: 0, last } });
      worker.log.pause([site.id]);
      const keys = await fill(site, 1_500);
      await freezeInfo(`VC_${name}`);
      await streams.purge(`VC_${name}`, { seq });
      worker.log.pause([]);
      await expect
        .poll(() => worker.errors, PATIENT)
        .toMatchObject([{ code: "VC_LOG_TRIMMED", first: seq }]);
      const own = keys.filter((key) => Number(key.slice("key-".length)) % 2 <= last);
      expect(worker.keys).toEqual(own.slice(0, worker.keys.length));
    },
  );

  it("stops a reader of some parts at a single missing entry, after all earlier ones", async () => {
    const site = await open("e");
    const writer = await Worker.start(site);
    await writer.write("before");
    await writer.write("lost", 1);
    await writer.write("after");
    await freezeInfo("VC_e");
    await streams.purge("VC_e", { filter: "vc.op.e.1.k" });
    const worker = await Worker.start(site, FIRST_PART);
    await expect
      .poll(() => worker.errors, PATIENT)
      .toMatchObject([{ code: "VC_LOG_TRIMMED", wanted: 2, first: 3 }]);
    expect(worker.keys).toEqual(["before"]);
  });

  it("gives a reader of some parts all their entries while others are trimmed behind it", async () => {
    const site = await open("f");
    const worker = await Worker.start(site, FIRST_PART);
    await fill(site, 1_500);
    const { last } = await worker.look(site.id);
    await streams.purge("VC_f", { seq: last + 1 });
    await worker.write("after");
    expect(worker.keys).toHaveLength(751);
    expect(worker.errors).toEqual([]);
  });

  describe("with a limit that a killed worker of release 403efd15 has left", () => {
    const limit = { max_msgs: 10, discard: DiscardPolicy.Old };

    it("loses no entry of a worker that starts", async () => {
      const site = await open("g");
      await streams.update("VC_g", limit);
      await fill(site, 20);
      expect((await streams.info("VC_g")).state).toMatchObject({ first_seq: 1, messages: 20 });
    });

    it("is freed of it by a worker that runs", async () => {
      const site = await open("h");
      const worker = await Worker.start(site);
      await worker.look(site.id);
      await streams.update("VC_h", limit);
      worker.log.send([{ type: "look", site: site.id, isRough: true }]);
      await expect
        .poll(async () => (await streams.info("VC_h")).config, PATIENT)
        .toMatchObject({ max_msgs: -1, discard: "new" });
    });
  });
});
