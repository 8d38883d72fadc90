/**
 * A site as release 727507a left it: the messages of its log and of its snapshot, and the folder of
 * its worker s1, each file as base64 of Brotli. The worker was killed after these commands. It
 * saved the snapshot between the two lines.
 *
 *     update color blue; update gone x; update lunch pizza; update lunch sushi --context none; add visits 5; update session token --ttl 36000d
 *     delete gone; add visits 2; update late yes
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { jetstreamManager, type StreamConfig } from "@nats-io/jetstream";
import { connect, headers } from "@nats-io/transport-node";
import { unpackValue } from "@vclock/protocol";
import { isNatsFrom, NatsCluster } from "@vclock/toolkit/nats";
import { expect, it } from "vitest";
import { clientOf, skipped, TestSite } from "./support/site.js";

interface Released {
  readonly streams: readonly {
    readonly config: StreamConfig;
    readonly messages: readonly { subject: string; headers: object; data: string }[];
  }[];
  readonly folder: Readonly<Record<string, string>>;
}

const path = join(import.meta.dirname, "../testdata/727507a-site.json");
const released = JSON.parse(readFileSync(path, "utf8")) as Released;

const VALUES = {
  color: ["blue"],
  gone: [],
  lunch: ["pizza", "sushi"],
  visits: [7],
  session: ["token"],
  late: ["yes"],
};

/** @param first the oldest entry that the log still has */
async function restore(nats: NatsCluster, first: number, hasSnapshot: boolean): Promise<void> {
  const connection = await connect({ servers: nats.addresses });
  const manager = await jetstreamManager(connection, { timeout: 60_000 });
  for (const { config, messages } of released.streams) {
    const isLog = config.name === "VC_eu";
    await manager.streams.add({ ...config, ...(isLog && first > 1 && { first_seq: first }) });
    for (const message of isLog ? messages.slice(first - 1) : hasSnapshot ? messages : []) {
      const all = headers();
      for (const [name, value] of Object.entries(message.headers)) all.set(name, String(value));
      const data = Buffer.from(message.data, "base64");
      await manager.jetstream().publish(message.subject, data, { headers: all, timeout: 60_000 });
    }
  }
  await connection.close();
}

// NATS 2.9 cannot create these streams.
it.skipIf(!isNatsFrom(10)).each([
  { from: "its log", first: 1, hasSnapshot: false, hasFolder: false },
  { from: "its snapshot", first: 8, hasSnapshot: true, hasFolder: false },
  { from: "the folder of a worker", first: 12, hasSnapshot: false, hasFolder: true },
])(
  `a site of 727507a continues from $from${skipped}`,
  async ({ first, hasSnapshot, hasFolder }) => {
    const nats = await NatsCluster.start();
    const site = await TestSite.found(nats);
    await restore(nats, first, hasSnapshot);
    const dir = join(site.dir, "s1");
    mkdirSync(dir);
    for (const [file, content] of hasFolder ? Object.entries(released.folder) : [])
      writeFileSync(join(dir, file), brotliDecompressSync(Buffer.from(content, "base64")));

    const client = await clientOf(await site.worker("s1"));
    const patient = { timeoutMs: 60_000 };
    for (const [key, values] of Object.entries(VALUES)) {
      const reply = await client.read(key, patient);
      const found =
        "versions" in reply && reply.versions.map(({ value }) => unpackValue(value.bytes));
      expect(found, key).toEqual(values);
    }

    const keys = Array.from({ length: 20 }, (_, at) => `key-${at}`);
    for (const value of ["a", "b"])
      await Promise.all(keys.map((key) => client.update(key, value, patient)));
    expect(await client.texts("key-0", patient)).toEqual(["b"]);
    const marker = JSON.parse(readFileSync(join(dir, "vclock-store.json"), "utf8")) as object;
    expect(marker, "no batches before they are switched on").not.toMatchObject({ version: 3 });
  },
);
