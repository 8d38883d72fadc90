/** SPEC.md S-17: what becomes of the copies of a lost site's log in NATS. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type JetStreamManager, jetstreamManager } from "@nats-io/jetstream";
import { connect, nanos, type NatsConnection } from "@nats-io/transport-node";
import { VersionVector } from "@vclock/clock";
import { counterAfter } from "@vclock/replica/site";
import { isNatsFrom, NatsCluster, type NatsSetup } from "@vclock/toolkit/nats";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { connectSite, initSite, type Site } from "../src/index.js";
import { backUpSite, restoreSite, retireSites } from "../src/internal.js";
import { Worker } from "./support/worker.js";

const PATIENT = { timeout: 60_000 };

/** A site with a NATS of its own. */
class Region {
  private constructor(
    readonly name: string,
    readonly nats: NatsCluster,
  ) {}

  static async start(name: string, hub?: Region, setup: NatsSetup = {}): Promise<Region> {
    const nats = await NatsCluster.start({
      domain: name,
      ...(hub && { leafOf: hub.nats }),
      ...setup,
    });
    onTestFinished(() => nats.stop());
    const region = new Region(name, nats);
    await initSite({ ...region.to, parts: 4, replicas: nats.servers.length });
    return region;
  }

  get to(): { servers: string[]; site: string } {
    return { servers: this.nats.addresses, site: this.name };
  }

  async copy(...others: Region[]): Promise<void> {
    await initSite({
      ...this.to,
      copies: others.map(({ name }) => ({ site: name, domain: name })),
    });
  }

  async site(): Promise<Site> {
    const site = await connectSite(this.to);
    onTestFinished(() => site.close());
    return site;
  }

  async streams<T>(use: (streams: JetStreamManager["streams"]) => Promise<T>): Promise<T> {
    const connection = await connect({ servers: this.nats.addresses });
    try {
      return await use((await jetstreamManager(connection)).streams);
    } finally {
      await connection.close();
    }
  }

  async lastOf(other: string): Promise<number> {
    const stream = `VC_${this.name}_${other}`;
    return (await this.streams((streams) => streams.info(stream))).state.last_seq;
  }

  async warnings(): Promise<string> {
    const { warnings } = await (await this.site()).health();
    return warnings.map(({ message }) => message).join("\n");
  }
}

/** `us` is lost. `ap` has its first entry, and `eu` also the `later` ones. */
async function loseUs(later: readonly string[], setupOfAp: NatsSetup = {}) {
  const eu = await Region.start("eu");
  const [us, ap] = await Promise.all([Region.start("us", eu), Region.start("ap", eu, setupOfAp)]);
  await eu.copy(us, ap);
  await us.copy(eu, ap);
  await ap.copy(eu, us);
  // So that the log can have an id twice.
  await us.streams((streams) => streams.update("VC_us", { duplicate_window: nanos(100) }));
  const atUs = await Worker.start(await us.site());
  await atUs.write("first");
  await expect.poll(() => ap.lastOf("us"), PATIENT).toBe(1);
  await ap.nats.kill();
  for (const [at, key] of later.entries()) atUs.publish(key, { part: at % 4 });
  await expect.poll(() => eu.lastOf("us"), PATIENT).toBe(1 + later.length);
  const finish = async (): Promise<void> => {
    await us.nats.kill();
    await ap.nats.start();
  };
  return { eu, us, ap, atUs, finish };
}

/** Stops the command, as if it were killed, after so many requests that change something. */
async function retireKilled({ to }: Region, changes: number): Promise<string | undefined> {
  const connection = await connect({ servers: to.servers });
  const connections = Object.getPrototypeOf(connection) as NatsConnection;
  await connection.close();
  const { request } = connections;
  let left = changes;
  const spy = vi.spyOn(connections, "request").mockImplementation(function (
    this: NatsConnection,
    ...asked: Parameters<typeof request>
  ) {
    const isChange = /^vc\.repair|STREAM\.(?:UPDATE|CREATE|PURGE)/.test(asked[0]);
    if (isChange && left-- <= 0) return Promise.reject(new TypeError("killed"));
    return request.apply(this, asked);
  });
  const failure = await retireSites(to, ["us"]).then(() => undefined, String);
  spy.mockRestore();
  return failure;
}

/** What a worker has got of one log. */
function entriesOf(worker: Worker, site: string): string[] {
  const entries = worker.all("entry").filter((entry) => entry.site.startsWith(site));
  return entries.map(({ sequence, id, entry }) => `${sequence} ${id} ${entry.changes[0]?.key}`);
}

describe.skipIf(!isNatsFrom(12))("a retired site", { timeout: 180_000 }, () => {
  it("leaves each survivor the same entries, on three servers too, and none when it returns", async () => {
    const keys = Array.from({ length: 300 }, (_, at) => `key-${at}`);
    const { eu, us, ap, atUs, finish } = await loseUs(keys, { count: 3 });
    await expect
      .poll(() => {
        atUs.publish("again", { id: "key-299" });
        return atUs.keys;
      })
      .toContain("again");
    await atUs.write("last");
    const end = atUs.all("entry").length;
    await expect.poll(() => eu.lastOf("us")).toBe(end);
    await expect(retireSites(eu.to, ["us", "ap"])).rejects.toThrow("site us is not lost");
    await finish();
    const atAp = await Worker.start(await ap.site());
    const inPart = await Worker.start(atAp.site, { range: { first: 1, last: 1 } });

    expect(await retireSites(ap.to, ["us"])).toEqual([
      {
        site: "us",
        end,
        survivors: [
          { site: "ap", had: 1, needsSnapshots: false },
          { site: "eu", had: end, needsSnapshots: false },
        ],
      },
    ]);
    await expect.poll(() => entriesOf(atAp, "us"), PATIENT).toEqual(entriesOf(atUs, "us"));
    await expect.poll(() => inPart.keys).toEqual(keys.filter((_, at) => at % 4 === 1));
    await atAp.look(atUs.site.id);
    expect(atAp.all("ended").at(-1)).toEqual({ type: "ended", site: atUs.site.id, last: end });
    expect(await ap.warnings()).not.toContain("site us");

    // A snapshot of eu has the time that its own copy gives to the last entry.
    const stamps = [
      { site: atUs.site.id, sequence: end, timeMs: atUs.all("entry").at(-1)?.timeMs },
    ];
    const clock = VersionVector.of([[atUs.site.id, counterAfter(end)]]);
    expect((await Worker.start(atAp.site, { clock, stamps })).errors).toEqual([]);

    await us.nats.start();
    await atUs.write("too late");
    const atEu = await Worker.start(await eu.site());
    await atEu.write("after");
    await expect.poll(() => atUs.keys, PATIENT).toContain("after");
    expect(await us.warnings()).toContain("site eu has retired site us");
    expect([await eu.lastOf("us"), await ap.lastOf("us")]).toEqual([end, end]);
    await expect(us.copy(eu)).rejects.toThrow("site eu has retired site us");
    await expect(eu.copy(us)).rejects.toThrow("site eu has retired site us");
  });

  it("needs every survivor, and is finished by a repeat, wherever the command was killed", async () => {
    const { eu, ap, atUs, finish } = await loseUs(["a", "b", "c"]);
    await expect(retireSites(eu.to, ["us"])).rejects.toMatchObject({
      message: expect.stringContaining("site ap does not answer"),
      hint: expect.stringContaining("retire us,ap"),
    });
    await finish();
    await expect(retireSites(eu.to, ["eu"])).rejects.toThrow("cannot retire itself");
    const site = await ap.site();
    const said = new Set<string>();
    // A repeat makes the last changes again, so each run gets one more than the one before.
    for (let changes = 1, isDone = false; !isDone; changes++) {
      const failure = await retireKilled(eu, changes);
      isDone = failure === undefined;
      expect(failure ?? "killed").toContain("killed");
      expect((await ap.site()).logs.map(({ name }) => name)).toContain("us");
      const worker = await Worker.start(site);
      await worker.look(atUs.site.id);
      said.add(`${worker.keys.join()} ${worker.all("ended").length > 0 ? "ended" : "open"}`);
      if (changes === 2) expect(await ap.warnings()).toContain("us is not completely retired");
    }
    expect(said).toContain("first,a open");
    expect([...said].filter((each) => each.endsWith("ended"))).toEqual(["first,a,b,c ended"]);
  });

  it("is in backups, is passed on to a new site, and outlasts the survivor that had it", async () => {
    const { eu, ap, atUs, finish } = await loseUs(["a", "b"]);
    await finish();
    const dir = await mkdtemp(join(tmpdir(), "vclock-retire-"));
    onTestFinished(() => rm(dir, { recursive: true }));
    await retireSites(eu.to, ["us"]);
    const hasAll = async (site: Site): Promise<void> => {
      const worker = await Worker.start(site);
      await worker.look(atUs.site.id);
      expect([worker.keys, worker.all("ended")[0]?.last]).toEqual([["first", "a", "b"], 3]);
    };

    const sa = await Region.start("sa", eu);
    await sa.copy(ap, eu);
    await hasAll(await sa.site());
    await backUpSite(sa.to, dir);
    const empty = await NatsCluster.start({ domain: "sa" });
    onTestFinished(() => empty.stop());
    await restoreSite({ servers: empty.addresses }, dir);
    const restored = await connectSite({ servers: empty.addresses, site: "sa" });
    onTestFinished(() => restored.close());
    await hasAll(restored);

    await ap.nats.kill();
    // No site copies sa, and sa has never written. It is found because it copies eu.
    const [second] = await retireSites(eu.to, ["ap"]);
    expect(second?.survivors.map(({ site }) => site)).toEqual(["eu", "sa"]);
    await hasAll(await sa.site());
  });

  it("leaves a gap where all copies are trimmed, and no entries kept for it", async () => {
    const { eu, ap, atUs, finish } = await loseUs(["a", "b", "c", "d"]);
    await finish();
    const site = await eu.site();
    const atEu = await Worker.start(site);
    for (const key of ["x", "y", "z"]) await atEu.write(key);
    await expect.poll(() => ap.lastOf("eu"), PATIENT).toBe(3);
    const clock = VersionVector.of([
      [atUs.site.id, counterAfter(4)],
      [site.id, counterAfter(3)],
    ]);
    for (const _ of [1, 2]) await site.snapshots.save({ first: 0, last: 3, clock }, nothing());
    await site.guardLogs();
    expect((await site.trimmed()).get(site.id)).toBe(0);
    const stalls: string[] = [];
    await Worker.start(await ap.site(), { stalled: ({ message }) => stalls.push(message) });

    const [retired] = await retireSites(eu.to, ["us"]);
    expect(retired?.survivors[1]).toEqual({ site: "ap", had: 1, needsSnapshots: true });
    await expect.poll(() => stalls).toEqual(["VC_ap_us no longer has the entries from 2 to 3"]);
    const filled = await Worker.start(await ap.site(), { clock });
    await expect.poll(() => filled.keys).toEqual(["d"]);
    await site.guardLogs();
    expect((await site.trimmed()).get(site.id)).toBe(counterAfter(2));
  });

  it("is taken from a copy with a hole that is too long for NATS to list", async () => {
    const eu = await Region.start("eu");
    const [us, ap] = await Promise.all([Region.start("us", eu), Region.start("ap", eu)]);
    await eu.copy(ap);
    await ap.copy(eu, us);
    const atUs = await Worker.start(await us.site());
    await atUs.write("first");
    await expect.poll(() => ap.lastOf("us"), PATIENT).toBe(1);
    await ap.nats.kill();
    // As if us had dropped ap, and had written and trimmed that many entries.
    const end = 300_000;
    await us.streams((streams) => streams.purge("VC_us", { seq: end }));
    const connection = await connect({ servers: us.nats.addresses });
    onTestFinished(() => connection.close());
    await connection.request("vc.op.us.0.0.m");
    await ap.nats.start();
    await expect.poll(() => ap.lastOf("us"), PATIENT).toBe(end);
    await us.nats.kill();

    expect(await retireSites(eu.to, ["us"])).toMatchObject([{ end }]);
    const { state } = await eu.streams((streams) => streams.info("VC_eu_us"));
    expect(state).toMatchObject({ first_seq: end, last_seq: end });
  });
});

async function* nothing(): AsyncGenerator<Uint8Array> {
  yield Uint8Array.of(0);
}
