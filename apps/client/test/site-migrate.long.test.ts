/** `vc site migrate`, from a real cluster into a real site. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { type Client, remove } from "@vclock/sdk";
import { isNatsFrom, natsVersion, NatsCluster, skipped } from "@vclock/toolkit/nats";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";

import { storableOf } from "../src/values/json-value.js";
import { Commands, OwnCluster } from "./support/cluster.js";
import { runCommand, runJson } from "./support/in-process.js";
import { finished, freePorts, Serving, startVc, until } from "./support/processes.js";

const HOUR_MS = 3_600_000;
const AGAIN = "To continue, run the same command again.";

describe.skipIf(natsVersion === undefined)(`moving to a site${skipped}`, () => {
  const dir = mkdtempSync(join(tmpdir(), "vc-migrate-"));
  const record = join(dir, "migration.jsonl");
  let nats: NatsCluster;
  let cluster: OwnCluster;
  let workers: Serving[];
  let site: Commands;
  let [old, now]: Client[] = [];

  beforeAll(async () => {
    nats = await NatsCluster.start();
    const words = ["--nats", `nats://${nats.addresses[0]}`, "--site", "eu"];
    expect(await runCommand(["site init", ...words])).toMatchObject({ code: 0 });
    const ports = await freePorts(2);
    workers = ports.map(
      (port, i) => new Serving("--worker", `${i + 1}/2`, ...words, "--ports", port),
    );
    cluster = await OwnCluster.start();
    for (const worker of workers) await worker.event("ready");
    site = new Commands(ports);
    [old, now] = [await cluster.connect(), await site.connect()];
  });
  afterAll(async () => {
    await Promise.all([old?.close(), now?.close()]);
    await Promise.all([cluster?.stop(), ...(workers ?? []).map((worker) => worker.stop())]);
    await nats?.stop();
    rmSync(dir, { recursive: true });
  });

  const words = (file = record) => {
    const [from, to] = [cluster, site].map(({ ports }) => ports.map((port) => `localhost:${port}`));
    const sides = ["--from", ...(from ?? []), "--to", ...(to ?? [])];
    return [...sides, "--record", file, "--timeout", "30000"];
  };
  const migrate = async (...flags: readonly string[]) => {
    const { code, document } = await runJson(["site migrate", ...words(), ...flags]);
    expect({ code, document }).toMatchObject({ code: 0 });
    const { copied, deleted, conflicts, same, changed, keys } = document;
    const shown = { changed: keys.changed, conflicts: keys.conflicts };
    return { copied, deleted, conflicts, same, changed, keys: shown };
  };
  const none = {
    copied: 0,
    deleted: 0,
    conflicts: 0,
    changed: 0,
    keys: { changed: [], conflicts: [] },
  };
  const valuesIn = async (client: Client | undefined, key: string) =>
    (await client?.read(key, { unmerged: true }))?.versions.map((version) =>
      version.type === "value" ? version.value : version.raw,
    );

  it("copies all that a key can have", async () => {
    await old?.update("plain", "blue");
    await old?.update("bytes", Uint8Array.of(1, 2));
    await old?.update("lease", "ann", { ttlMs: HOUR_MS });
    for (const value of ["red", "green"]) await old?.update("both", value, { context: "none" });
    for (const server of [0, 1, 2]) await old?.at(server).counter("visits").add(5);
    expect(await migrate()).toEqual({ ...none, copied: 5, same: 5 });
    for (const key of ["plain", "bytes", "both", "visits"])
      expect(await valuesIn(now, key)).toEqual(await valuesIn(old, key));
    const [lease] = (await now?.read("lease"))?.versions ?? [];
    expect(lease?.ttlMs).toBeGreaterThan(HOUR_MS / 2);
    expect(await migrate()).toEqual({ ...none, same: 5 });
  });

  it.runIf(isNatsFrom(10))("keeps the times of values, and so the order of siblings", async () => {
    const timesIn = async (client: Client | undefined) => {
      const { versions = [] } = (await client?.read("both")) ?? {};
      return new Map(versions.map((each) => [storableOf(each), each.writtenAt?.getTime()]));
    };
    const [before, after] = [await timesIn(old), await timesIn(now)];
    expect(after.get("green")).toBe(before.get("green"));
    expect(after.get("red")).toBeLessThan(Number(after.get("green")));
  });

  it("carries over later updates, additions and deletes", async () => {
    await old?.update("plain", "navy");
    await old?.update("both", "white");
    await old?.delete("bytes");
    await old?.at(0).counter("visits").add(1);
    expect(await migrate()).toEqual({ ...none, copied: 3, deleted: 1, same: 4 });
    expect(await valuesIn(now, "both")).toEqual(["white"]);
    expect(await valuesIn(now, "visits")).toEqual([16]);
  });

  /** The keys that the next test changes in the site. */
  const changed = ["gone", "own", "site", "twice", "visits"];

  it("keeps what clients have changed in the site, and what both have changed", async () => {
    for (const key of ["site", "gone", "twice"]) await old?.update(key, "old");
    await migrate();
    await now?.update("site", "new");
    await now?.delete("gone");
    await now?.update("twice", "new");
    await now?.update("own", "new");
    await now?.counter("visits").add(2);
    await old?.update("twice", "newer");
    const expected = { ...none, same: 3, changed: 5, keys: { changed, conflicts: ["twice"] } };
    expect(await migrate()).toEqual({ ...expected, conflicts: 1 });
    expect((await valuesIn(now, "twice"))?.toSorted()).toEqual(["new", "newer"]);
    await now?.update("twice", "resolved");
    expect(await migrate()).toEqual({ ...expected, keys: { changed, conflicts: [] } });
    expect(await valuesIn(now, "twice")).toEqual(["resolved"]);
    expect(await valuesIn(now, "visits")).toEqual([18]);
    const { code, stdout, stderr } = await runCommand(["site migrate", ...words()]);
    expect(code).toBe(0);
    expect(stdout).toMatchInlineSnapshot(`
      "copied 0 keys, deleted 0
      3 keys are the same on both sides
      "
    `);
    expect(stderr).toMatchInlineSnapshot(`
      "Applications have changed 5 keys in the site, and the site keeps their values: gone, own, site, twice, visits
      "
    `);
  });

  it("adds up what both sides have counted", async () => {
    const [before, after] = [old, now].map((client) => client?.counter("hits/a"));
    for (const server of [0, 2]) await old?.at(server).counter("hits/a").add(5);
    await migrate("--counters", "hits/");
    await after?.add(2);
    await before?.add(3);
    expect(await migrate()).toMatchObject({ copied: 1, conflicts: 0 });
    expect(await after?.value()).toBe(15);
    expect(await migrate()).toMatchObject({ copied: 0 });
    // What only the site has counted stays.
    await old?.delete("hits/a");
    await migrate();
    expect(await after?.value()).toBe(2);
    await now?.delete("hits/a");
  });

  it("shows both numbers if both sides have counted before the counter was named", async () => {
    const [before, after] = [old, now].map((client) => client?.counter("late"));
    await before?.add(7);
    const first = await runCommand(["site migrate", ...words()]);
    expect(first.stderr).toContain("1 integer copied as an ordinary value: late\n");
    await before?.add(1);
    await after?.add(1);
    expect(await migrate("--counters", "late")).toMatchObject({ conflicts: 1 });
    expect(await valuesIn(now, "late")).toEqual([8, 8]);
    expect(await migrate()).toMatchObject({ copied: 0, conflicts: 0 });
    expect(await valuesIn(now, "late")).toEqual([8, 8]);
    await now?.update("late", 9);
    await before?.add(1);
    await migrate();
    expect(await after?.value()).toBe(10);
    for (const client of [old, now]) await client?.delete("late");
    await migrate();
    expect(await valuesIn(now, "late")).toEqual([]);
  });

  it("copies while applications write, without conflicts", async () => {
    const counts = new Map<string, number>();
    const moved = new AbortController();
    const write = async (): Promise<void> => {
      for (let i = 0; !moved.signal.aborted; i += 1) {
        const key = `busy/${i % 50}`;
        if (i % 7 === 0) await old?.delete(key);
        else await old?.update(key, i);
        counts.set(key, i);
        await sleep(5);
      }
    };
    const writer = write();
    await until(() => counts.size === 50);
    for (let i = 0; i < 3; i += 1) expect(await migrate()).toMatchObject({ conflicts: 0 });
    moved.abort();
    await writer;
    expect(await migrate()).toMatchObject({ conflicts: 0, keys: { changed } });
    for (const key of counts.keys())
      expect(await valuesIn(now, key)).toEqual(await valuesIn(old, key));
  });

  it("finds deletes that the servers have forgotten", async () => {
    await old?.update("forgotten", "x");
    await migrate();
    await old?.delete("forgotten");
    // What is left of old deletes is only in memory.
    await cluster.serving.at(-1)?.stop();
    await cluster.serve();
    expect(await migrate()).toMatchObject({ copied: 0, deleted: 1 });
    expect(await valuesIn(now, "forgotten")).toEqual([]);
  });

  it("names keys that it cannot copy, and tries them again", async () => {
    // NATS takes 1 MiB, with what surrounds the value.
    await old?.update("large", new Uint8Array(2 ** 20));
    await old?.update("small", "x");
    const rejected = { code: 6, document: { rejected: 1, errors: [{ key: "large" }] } };
    for (const copied of [1, 0]) {
      const result = await runJson(["site migrate", ...words()]);
      expect(result).toMatchObject({ ...rejected, document: { ...rejected.document, copied } });
    }
    await old?.update("large", "x");
    expect(await migrate()).toMatchObject({ copied: 1 });
  });

  it("keeps values with a TTL if the site is far away", async () => {
    // These keys come in one reply, and the last ones wait for their turn for many round trips.
    const keys = Array.from({ length: 1_000 }, (_, i) => `far/${i}`);
    await old?.updateMany(keys.map((key) => [key, "a", { ttlMs: HOUR_MS }]));
    const links = await Promise.all(
      site.ports.map((port) => TcpLink.open({ host: "127.0.0.1", port: Number(port) })),
    );
    onTestFinished(async () => void (await Promise.all(links.map((link) => link.close()))));
    for (const link of links) link.delay(500);
    const near = site.ports.map((port) => `localhost:${port}`);
    const far = words().map((word) => links[near.indexOf(word)]?.address ?? word);
    expect(await runJson(["site migrate", ...far])).toMatchObject({ code: 0 });
    expect((await now?.getMany(keys))?.filter((value) => value === undefined).length).toBe(0);
    expect(await migrate()).toMatchObject({ copied: 0, deleted: 0 });
    await old?.updateMany(keys.map((key) => [key, remove] as const));
    expect(await migrate()).toMatchObject({ deleted: keys.length });
  }, 120_000);

  it("does not bring back a value that is gone from the site, but an import does", async () => {
    await old?.update("lost/a", "a", { ttlMs: HOUR_MS });
    await migrate();
    await now?.delete("lost/a");
    expect((await migrate()).keys.changed).toContain("lost/a");
    const hosts = ({ ports }: Commands) => ["--hosts", ...ports.map((port) => `localhost:${port}`)];
    const { stdout } = await runCommand(["export", "lost/", ...hosts(cluster)]);
    const file = join(dir, "expiring.jsonl");
    // The lines that the manual selects.
    const expiring = stdout.split("\n").filter((line) => line !== "" && JSON.parse(line).expires);
    writeFileSync(file, expiring.join("\n"));
    expect(await runCommand(["import", file, ...hosts(site)])).toMatchObject({ code: 0 });
    expect(await now?.read("lost/a")).toMatchObject({ value: "a", ttlMs: expect.any(Number) });
    for (const client of [old, now]) await client?.delete("lost/a");
  });

  // Late in the file, because each later migration compares these keys.
  it.each(["SIGKILL", "SIGINT"] as const)(
    "continues after %s, without conflicts",
    async (signal) => {
      const keys = Array.from({ length: 1_500 }, (_, i) => `${signal}/${i}`);
      for (let i = 0; i < keys.length; i += 1_000)
        await old?.updateMany(keys.slice(i, i + 1_000).map((key) => [key, "a"]));
      const child = startVc(["site", "migrate", ...words()]);
      const ended = finished(child);
      const lines = () =>
        existsSync(record) ? readFileSync(record, "utf8").split("\n").length : 0;
      await until(() => lines() > 500);
      child.kill(signal);
      const { code, stderr } = await ended;
      if (signal === "SIGINT") {
        expect(code).toBe(130);
        expect(stderr).toMatch(
          /Interrupted\. Until then, .* keys were copied\.\n.*run the same command/,
        );
      }
      // Every other key changes meanwhile, but none that a killed process may have left without a
      // record.
      const copied = keys.slice(0, 100);
      await old?.updateMany(copied.map((key) => [key, "b"]));
      expect(await migrate()).toMatchObject({ conflicts: 0, changed: 5 });
      const values = await now?.getMany(copied);
      expect(new Set(values)).toEqual(new Set(["b"]));
      expect(await now?.get(`${signal}/1499`)).toBe("a");
    },
  );

  it("refuses what would do harm", async () => {
    const other = join(dir, "other.jsonl");
    const lost = await runCommand(["site migrate", ...words(other), "--counters", "hits/"]);
    expect(lost).toMatchObject({ code: 2, stderr: expect.stringContaining("--merge") });
    expect(lost.stderr).toContain("would count twice");
    expect(existsSync(other)).toBe(false);
    const port = `localhost:${cluster.ports[0]}`;
    const wrong = await runCommand(["site migrate", "--from", port, "--to", port]);
    expect(wrong).toMatchObject({ code: 2, stderr: expect.stringContaining("not a worker") });
  });

  it("says how to check both sides if the site does not answer", async () => {
    await nats.servers[0]?.pause();
    const flags = [...words().slice(0, -1), "1000"];
    const { code, stderr } = await runCommand(["site migrate", ...flags]);
    nats.servers[0]?.resume();
    expect({ code, stderr }).toMatchObject({ code: 5, stderr: expect.stringContaining(AGAIN) });
    for (const { ports } of [site, cluster])
      expect(stderr).toContain(`vc doctor --hosts localhost:${ports[0]}`);
    expect(stderr).not.toMatch(/--consistency|vc status/);
  });
});
