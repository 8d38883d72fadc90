/** What workers do if a log has lost entries. */
import { readdir } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { initSite } from "@vclock/nats";
import { NatsCluster } from "@vclock/toolkit/nats";
import { describe, expect, it, onTestFinished } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { startMember } from "./support/cluster.js";
import { clientOf, hasNats, keys, skipped, TestSite } from "./support/site.js";
import { waitFor } from "./support/wait-for.js";

async function write(worker: RunningServer, value: string): Promise<void> {
  const client = await clientOf(worker);
  for (const key of keys)
    await waitFor("an update", async () => (await client.update(key, value)).type === "writeReply");
}

function shows(worker: RunningServer, value: string): Promise<unknown> {
  return waitFor(
    `${worker.name} to show ${value}`,
    async () => {
      const client = await clientOf(worker);
      // A worker that starts over hangs up.
      const texts = await Promise.race([
        Promise.all(keys.map((key) => client.texts(key))),
        sleep(5_000),
      ]);
      return texts?.every((each) => each.join() === value);
    },
    180_000,
  );
}

async function setAside(site: TestSite): Promise<string[]> {
  return (await readdir(site.dir)).filter((name) => name.includes("set-aside"));
}

async function streamsOf({ addresses }: NatsCluster) {
  const connection = await connect({ servers: addresses });
  onTestFinished(() => connection.close());
  return (await jetstreamManager(connection, { timeout: 30_000 })).streams;
}

describe.skipIf(!hasNats)(`after a log has lost entries${skipped}`, { timeout: 300_000 }, () => {
  it("a site that was off starts with the data of its workers", async () => {
    const site = await TestSite.clustered();
    await (await site.worker("w1", "1/2")).stop();
    const [one, two] = [await site.worker("w1", "1/2"), await site.worker("w2", "2/2")];
    await write(one, "kept");
    await Promise.all([one.stop(), two.stop()]);
    await site.trim();
    const again = await site.worker("w1", "1/2");
    await site.worker("w2", "2/2");
    await shows(again, "kept");
    await shows(await site.worker("w3"), "kept");
    expect(await setAside(site)).toEqual([]);
    const streams = await streamsOf(site.nats);
    await waitFor("no max_age", async () => (await streams.info("VC_eu")).config.max_age === 0);
  });

  it("a worker that lacks updates stops and keeps its data, unless it is told to skip them", async () => {
    const site = await TestSite.start();
    const [one, away] = [await site.worker("w1"), await site.worker("w2")];
    await write(away, "old");
    await away.stop();
    await write(one, "new");
    await site.trim();
    const refused = await startMember("w2", await site.options("w2"));
    expect(await site.closed(refused)).toMatchObject({ error: { code: "VC_SERVER_SITE" } });
    await one.stop();
    // As if it had been killed before it could save one.
    await (await streamsOf(site.nats)).purge("OBJ_vc-parts");
    const skipping = await site.worker("w2", undefined, { skipsLostEntries: true });
    await shows(skipping, "old");
    await expect(site.worker("w1")).rejects.toThrow("went on without them");
    await skipping.stop();
    // This also holds after later snapshots have replaced the one that recorded the gap.
    const saving = await site.worker("w2", undefined, { snapshotMs: 200 });
    for (let i = 0; i < 3; i++) await site.snapshotSince(Date.now());
    await expect(site.worker("w1")).rejects.toThrow("went on without them");
    // Updates after the gap are no reason to refuse a worker.
    await write(saving, "later");
    await site.snapshotSince(Date.now());
    await saving.stop();
    await shows(await site.worker("w2"), "later");
    expect(await setAside(site)).toEqual([]);
  });

  describe("a worker that is told to skip them", () => {
    const skip = { skipsLostEntries: true };

    /** Snapshots of these shares have "saved", each with another clock. "lost" is gone. */
    async function afterLoss(...shares: string[]): Promise<TestSite> {
      const site = await TestSite.on(await NatsCluster.start());
      const writer = await site.worker("writer");
      await write(writer, "saved");
      await writer.stop();
      for (const [at, share] of shares.entries()) {
        const saver = await site.worker(`saver${at}`, share, { snapshotMs: 100 });
        for (const _ of [1, 2]) await site.snapshotSince(Date.now());
        await saver.stop();
      }
      const last = await site.worker("writer");
      await write(last, "lost");
      await last.stop();
      await site.trim();
      return site;
    }

    it.each([
      ["an empty folder", false],
      ["the folder of a start that failed", true],
    ])("continues from the snapshot, with %s", async (_, hasFailed) => {
      const site = await afterLoss("1/1");
      if (hasFailed) await site.closed(await startMember("w1", await site.options("w1")));
      const skipping = await site.worker("w1", undefined, skip);
      await shows(skipping, "saved");
      await shows(await site.worker("w2"), "saved");
      await expect(site.worker("writer")).rejects.toThrow("went on without them");
    });

    it("takes another share from its own data and snapshots, and starts again", async () => {
      const site = await afterLoss("1/2", "2/2");
      const skipping = await site.worker("saver0", undefined, skip);
      await shows(skipping, "saved");
      await write(skipping, "later");
      await skipping.stop();
      await shows(await site.worker("saver0"), "later");
      await shows(await site.worker("w2"), "later");
    });

    it("starts with what is left of the log if there is no snapshot", async () => {
      const site = await afterLoss();
      await (await streamsOf(site.nats)).purge("OBJ_vc-parts");
      const skipping = await site.worker("w1", undefined, skip);
      await shows(skipping, "");
      await write(skipping, "later");
      await shows(await site.worker("w2"), "later");
    });
  });

  it("a site that was dropped says so, and recovers from the snapshots of the other", async () => {
    const here = await NatsCluster.start({ domain: "eu" });
    const eu = await TestSite.on(here);
    // As in the guide.
    const deny = { deny_imports: "$O.vc-parts.>", deny_exports: "$O.vc-parts.>" };
    const remotes = [{ url: `nats-leaf://${here.leafLink.address}`, ...deny }];
    const settings = { leafnodes: { remotes, reconnect: 1 } };
    const there = await NatsCluster.start({ domain: "us", leafOf: here, settings });
    onTestFinished(() => there.stop());
    const copies = [{ site: "eu", domain: "eu" }];
    await initSite({ servers: there.addresses, site: "us", parts: keys.length, copies });
    const writer = await eu.worker("w1", undefined, { snapshotMs: 500 });
    const reader = await eu.worker("u1", undefined, { nats: there.addresses, name: "us" });
    await write(writer, "before");
    await shows(reader, "before");
    await initSite({ servers: here.addresses, site: "eu", drop: ["us"] });
    const streams = await streamsOf(here);
    const stateOf = async () => (await streams.info("VC_eu")).state;
    // After a long cut, NATS may take a minute to copy again.
    here.leafLink.set("drop");
    const { last_seq: copied } = await stateOf();
    await write(writer, "meanwhile");
    await waitFor("a trimmed log", async () => (await stateOf()).first_seq > copied + 1, 180_000);
    here.leafLink.set("pass");
    const gapsOf = async (): Promise<string[] | false> => {
      const response = await fetch(`http://127.0.0.1:${reader.adminPort}/status`);
      const { gaps } = ((await response.json()) as { site: { gaps: string[] } }).site;
      return gaps.length > 0 && gaps;
    };
    const [gaps, calm] = await Promise.all([
      waitFor("the gap in the status", gapsOf, 180_000),
      writer.stop().then(() => eu.worker("w1")),
    ]);
    expect(gaps).toEqual([expect.stringContaining("VC_us_eu")]);
    await shows(reader, "meanwhile");
    await write(calm, "after");
    await shows(reader, "after");
    const { state } = await (await streamsOf(there)).info("OBJ_vc-parts", { subjects_filter: ">" });
    const names = Object.keys(state.subjects ?? {}).map((subject) =>
      Buffer.from(subject.split(".")[3]!, "base64url").toString(),
    );
    expect(names.filter((name) => name.startsWith("eu~"))).toEqual([]);
  });
});
