/** SPEC.md, S-8: real servers and workers with wrong clocks, and after a suspend. */
import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
import { connectSite } from "@vclock/nats";
import { NatsCluster, OLD_NATS } from "@vclock/toolkit/nats";
import { NatsClock } from "@vclock/toolkit/nats-clock";
import { freePorts } from "@vclock/toolkit/ports";
import { programVersion } from "@vclock/toolkit/programs";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { SiteSettings } from "../src/config/site-options.js";
import type { RunningServer } from "../src/start-server.js";
import { ask, three } from "./support/http.js";
import { get, metric } from "./support/metrics.js";
import { LoggingProcess } from "./support/process.js";
import { hasNats, skipped, TestSite } from "./support/site.js";
import { waitFor } from "./support/wait-for.js";

const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;
const NIGHT_MS = 8 * HOUR_MS;
/** Outlasts the 15 seconds in which a new worker deletes nothing by the wall clock. */
const BRIEF = "ttlMs=17000";

/** Moves the wall clock of this process, but not its monotonic clock. */
function jump(ms: number): void {
  const { now } = Date;
  const spy = vi.spyOn(Date, "now").mockImplementation(() => now() + ms);
  onTestFinished(() => spy.mockRestore());
}

async function put(server: RunningServer, key: string, query = ""): Promise<void> {
  const { status } = await ask(server, `/v1/keys/${key}?${query}`, {}, "PUT", "a");
  expect(status).toBeLessThan(300);
}

async function has(server: RunningServer, key: string): Promise<boolean> {
  return (await ask(server, `/v1/keys/${key}`)).status === 200;
}

/** Waits until a new value with a short TTL is deleted, and with it all that count as expired. */
async function expireOne(server: RunningServer): Promise<void> {
  const { keys } = server.status();
  await put(server, "brief", BRIEF);
  await waitFor("the delete", () => server.status().keys <= keys);
}

describe("a server that wakes without its peers", () => {
  async function stampErrorMs(server: RunningServer): Promise<number> {
    const beforeMs = Date.now();
    await put(server, "k", "consistency=one");
    const { headers } = await ask(server, "/v1/keys/k?consistency=one");
    return Math.abs(Date.parse(String(headers["vclock-written-at"])) - beforeMs);
  }

  async function measured(): Promise<RunningServer[]> {
    const servers = await three();
    const [s1] = servers as [RunningServer];
    await put(s1, "lease", `ttlMs=${HOUR_MS}`);
    for (const peer of ["s2", "s3"]) {
      const skew = () => metric(s1, "vclock_clock_skew_seconds", { peer });
      await waitFor(`the clock of ${peer}`, async () => (await skew()) !== undefined);
    }
    await waitFor("stamps", async () => (await stampErrorMs(s1)) < HOUR_MS);
    return servers;
  }

  it("stamps by its own clock, and expires nothing by it", async () => {
    const [s1, ...others] = (await measured()) as [RunningServer, ...RunningServer[]];
    await Promise.all(others.map((server) => server.stop()));
    jump(NIGHT_MS);
    await waitFor("a right stamp", async () => (await stampErrorMs(s1)) < HOUR_MS, 20_000);
    expect((await ask(s1, "/v1/keys/lease?consistency=one")).status).toBe(200);
  });

  it("does so from the first update if the uptime shows the suspend", async () => {
    const [s1] = (await measured()) as [RunningServer];
    const spy = vi.spyOn(os, "uptime").mockReturnValue(os.uptime() + NIGHT_MS / 1_000);
    syncBuiltinESMExports();
    onTestFinished(() => {
      spy.mockRestore();
      syncBuiltinESMExports();
    });
    jump(NIGHT_MS);
    expect(await stampErrorMs(s1)).toBeLessThan(HOUR_MS);
  });
});

async function siteWithClock(program = "nats-server") {
  const site = await TestSite.on(await NatsCluster.start({ program }));
  const clock = await NatsClock.before(site.nats);
  onTestFinished(() => clock.close());
  const nats = [clock.address];
  return { site, clock, nats, start: (name = "w1") => site.worker(name, undefined, { nats }) };
}

describe.for(["nats-server", OLD_NATS])("a worker on %s", (program) => {
  const test = it.skipIf(programVersion(program) === undefined);

  test("deletes nothing early while NATS is a year ahead", async () => {
    const { clock, start } = await siteWithClock(program);
    const first = await start();
    await put(first, "month", `ttlMs=${30 * 24 * HOUR_MS}`);
    await first.stop();
    clock.set(YEAR_MS);
    const worker = await start();
    const skew = await metric(worker, "vclock_clock_skew_seconds", { peer: "nats" });
    expect(skew).toBeGreaterThan((YEAR_MS - HOUR_MS) / 1_000);
    await expireOne(worker);
    expect(await has(worker, "month")).toBe(true);
  });

  test("keeps a value that it wrote while NATS was a year behind", async () => {
    const { clock, start } = await siteWithClock(program);
    clock.set(-YEAR_MS);
    const first = await start();
    await put(first, "hour", `ttlMs=${HOUR_MS}`);
    await first.stop();
    clock.set(0);
    const worker = await start();
    await expireOne(worker);
    expect(await has(worker, "hour")).toBe(true);
  });

  test("keeps a value that it wrote right after a suspend", async () => {
    const { clock, start } = await siteWithClock(program);
    const first = await start();
    clock.set(NIGHT_MS);
    jump(NIGHT_MS);
    await put(first, "hour", `ttlMs=${HOUR_MS}`);
    await first.stop();
    const worker = await start();
    await expireOne(worker);
    expect(await has(worker, "hour")).toBe(true);
  });
});

describe.skipIf(!hasNats)(`a site${skipped}`, () => {
  /** Starts a worker in a process whose clock is wrong. */
  async function wrongWorker(site: TestSite, settings: Partial<SiteSettings>, aheadMs: number) {
    const [adminPort = 0] = await freePorts(1);
    const options = await site.options("wrong", undefined, settings);
    const script = `const now = Date.now;
      globalThis.Date = class extends Date {
        static now = () => now() + ${aheadMs};
        constructor(...given) { super(...(given.length > 0 ? given : [Date.now()])); }
      };`;
    const process = new LoggingProcess(
      { ...options, admin: { port: adminPort } },
      { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(script)}` },
    );
    const stop = async () => void (await process.kill());
    onTestFinished(stop);
    const worker = { adminPort, stop } as RunningServer;
    await waitFor("it to serve", async () => (await get(worker, "/readyz")).ok);
    return worker;
  }

  it("outvotes a worker that shares a fast clock with NATS", async () => {
    const { site, clock, nats, start } = await siteWithClock();
    const [w1] = await Promise.all([start("w1"), start("w2")]);
    await put(w1, "month", `ttlMs=${30 * 24 * HOUR_MS}`);
    clock.set(YEAR_MS);
    const wrong = await wrongWorker(site, { nats }, YEAR_MS);
    await put(wrong, "brief", BRIEF);
    await waitFor("the delete", async () => !(await has(wrong, "brief")));
    expect([await has(wrong, "month"), await has(w1, "month")]).toEqual([true, true]);
  });

  it.each([YEAR_MS, -YEAR_MS])("ignores one worker of two that is %i ms ahead", async (ms) => {
    const { site, nats, start } = await siteWithClock();
    const right = await start();
    const wrong = await wrongWorker(site, { nats }, ms);
    await put(wrong, "day", `ttlMs=${24 * HOUR_MS}`);
    await put(right, "hour", `ttlMs=${2 * HOUR_MS}`);
    for (const worker of [right, wrong]) {
      const hours = async (key: string) => {
        const { headers } = await ask(worker, `/v1/keys/${key}`);
        return Math.round(Number(headers["vclock-ttl"]) / HOUR_MS);
      };
      expect([await hours("day"), await hours("hour")]).toEqual([24, 2]);
    }
  });

  it("saves snapshots and trims its log after a snapshot from the future", async () => {
    const { site, nats } = await siteWithClock();
    const admin = await connectSite({ servers: nats, site: "eu" });
    onTestFinished(() => admin.close());
    const wrong = await wrongWorker(site, { nats, snapshotMs: 600 }, YEAR_MS);
    await waitFor("two snapshots", async () => (await admin.snapshots.list()).length === 2);
    await wrong.stop();
    const worker = await site.worker("w1", undefined, { nats, snapshotMs: 600 });
    for (const key of ["a", "b", "c"]) await put(worker, key);
    const position = worker.status().clock.get(admin.id);
    await put(worker, "d");
    const isTrimmed = async () => (await admin.trimmed()).get(admin.id) >= position;
    await waitFor("trimming", isTrimmed, 30_000);
    const age = async () => (await metric(worker, "vclock_snapshot_age_seconds")) ?? Infinity;
    await waitFor("the age of the snapshots", async () => Math.abs(await age()) < 3_600);
  });
});
