import { jetstreamManager, type StreamAPI } from "@nats-io/jetstream";
import { connect, type NatsConnection } from "@nats-io/transport-node";
import { natsVersion, NatsCluster, skipped } from "@vclock/toolkit/nats";
import { NatsClock } from "@vclock/toolkit/nats-clock";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { connectSite, initSite, type Site, SnapshotGoneError } from "../src/index.js";

const MIB = 2 ** 20;
const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;

describe.skipIf(natsVersion === undefined)(`snapshots${skipped}`, () => {
  let nats: NatsCluster;
  let clock: NatsClock;
  let site: Site;
  let connection: NatsConnection;
  let streams: StreamAPI;

  beforeAll(async () => {
    nats = await NatsCluster.start();
    const to = { servers: nats.addresses };
    await initSite({ ...to, site: "us", parts: 8 });
    await initSite({ ...to, site: "eu", parts: 8, copies: [{ site: "us" }] });
    clock = await NatsClock.before(nats);
    site = await connectSite({ servers: [clock.address], site: "eu" });
    connection = await connect(to);
    ({ streams } = await jetstreamManager(connection));
  });
  afterAll(async () => {
    await connection?.close();
    await site?.close();
    await clock?.close();
    await nats?.stop();
  });

  async function* bytes(text: string, pieces = 1): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < pieces; at++) yield Buffer.alloc(MIB, `${text}${at}`);
  }

  async function joined(stream: AsyncIterable<Uint8Array>): Promise<Buffer> {
    const pieces: Uint8Array[] = [];
    for await (const piece of stream) pieces.push(piece);
    return Buffer.concat(pieces);
  }

  const ranges = async () =>
    (await site.snapshots.list()).map(({ first, last }) => `${first}-${last}`);

  /** Runs a call on a machine whose clock is ahead. */
  function ahead<T>(ms: number, call: () => Promise<T>): Promise<T> {
    vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + ms });
    return call().finally(() => vi.useRealTimers());
  }

  it("gives back what was saved", async () => {
    await site.snapshots.save({ first: 0, last: 3 }, bytes("a", 20));
    const [saved] = await site.snapshots.list();
    expect(saved).toMatchObject({ first: 0, last: 3, bytes: 20 * MIB });
    expect(Math.abs(Date.now() - saved!.savedMs)).toBeLessThan(60_000);
    const loaded = await joined(site.snapshots.load(saved!.id));
    expect(loaded.equals(await joined(bytes("a", 20)))).toBe(true);
  });

  it("keeps two of each range, and those whose parts have no newer ones", async () => {
    const save = (first: number, last: number) => site.snapshots.save({ first, last }, bytes("b"));
    for (let at = 0; at < 3; at++) await save(0, 3);
    await save(4, 7);
    expect(await ranges()).toEqual(["4-7", "0-3", "0-3"]);
    for (let at = 0; at < 2; at++) await save(0, 5);
    expect(await ranges()).toEqual(["0-5", "0-5", "4-7"]);
  });

  it("notices that a snapshot was replaced", async () => {
    const range = { first: 0, last: 7 };
    await site.snapshots.save(range, bytes("c", 40));
    const [saved] = await site.snapshots.list();
    const loading = site.snapshots.load(saved!.id);
    await loading.next();
    for (let at = 0; at < 2; at++) await site.snapshots.save(range, bytes("d"));
    await expect(joined(loading)).rejects.toThrow(SnapshotGoneError);
    await expect(joined(site.snapshots.load("other"))).rejects.toThrow(SnapshotGoneError);
  });

  it("leaves an earlier one if a save fails", async () => {
    const before = await site.snapshots.list();
    async function* broken(): AsyncGenerator<Uint8Array> {
      yield* bytes("e", 2);
      throw new Error("the disk failed");
    }
    await expect(site.snapshots.save({ first: 0, last: 7 }, broken())).rejects.toThrow(
      "the disk failed",
    );
    expect((await site.snapshots.list())[0]).toEqual(before[0]);
  });

  it("leaves out one whose pieces are gone, as they are if its last acknowledgement was lost", async () => {
    const range = { first: 0, last: 7 };
    await site.snapshots.save(range, bytes("g"));
    const [broken, ...others] = await site.snapshots.list();
    const last = await streams.getMessage("OBJ_vc-parts", { last_by_subj: "$O.vc-parts.C.>" });
    await streams.purge("OBJ_vc-parts", { filter: last!.subject });
    expect(await site.snapshots.list()).toEqual(others);
    await site.snapshots.save(range, bytes("h"));
    expect((await site.snapshots.list())[0]?.id).toBe(broken!.id);
  });

  it("deletes the pieces that a killed worker has left, after a day", async () => {
    const subject = "$O.vc-parts.C.abandoned";
    const hasPieces = async () => {
      const { state } = await streams.info("OBJ_vc-parts", { subjects_filter: subject });
      return state.subjects !== undefined;
    };
    await connection.request(subject, "piece");
    const save = () => site.snapshots.save({ first: 0, last: 0 }, bytes("f"));
    await save();
    // Both clocks must say that the day is over.
    await ahead(25 * HOUR_MS, save);
    expect(await hasPieces()).toBe(true);
    clock.set(25 * HOUR_MS);
    await save();
    expect(await hasPieces()).toBe(true);
    await ahead(25 * HOUR_MS, save).finally(() => clock.set(0));
    expect(await hasPieces()).toBe(false);
  });

  it.each(["the worker", "NATS"])("replaces one that %s has dated a year ahead", async (who) => {
    const save = (pieces: number) => site.snapshots.save({ first: 0, last: 7 }, bytes("j", pieces));
    if (who === "NATS") clock.set(YEAR_MS);
    await ahead(who === "NATS" ? 0 : YEAR_MS, () => save(1)).finally(() => clock.set(0));
    const { oldestMs } = await site.guardLogs();
    expect(Math.abs(Date.now() - oldestMs)).toBeLessThan(HOUR_MS);
    for (const pieces of [2, 3]) await save(pieces);
    expect((await site.snapshots.list()).map((each) => each.bytes / MIB)).toEqual([3, 2]);
  });

  it("counts one as old that both have dated a year ahead", async () => {
    clock.set(YEAR_MS);
    const save = () => site.snapshots.save({ first: 0, last: 7 }, bytes("k"));
    await ahead(YEAR_MS, save).finally(() => clock.set(0));
    expect((await site.snapshots.list())[0]).toMatchObject({ bytes: MIB, savedMs: 0 });
  });

  it("lists none after their stream was purged", async () => {
    await site.snapshots.save({ first: 0, last: 0 }, bytes("i"));
    await streams.purge("OBJ_vc-parts");
    expect(await ranges()).toEqual([]);
  });
});
