/** NATS is restored from an older copy of its folders. */
import { cp, rm } from "node:fs/promises";
import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import type { NatsCluster } from "@vclock/toolkit/nats";
import { describe, expect, it } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { startMember } from "./support/cluster.js";
import { clientOf, hasNats, keys, skipped, TestSite } from "./support/site.js";
import { waitFor } from "./support/wait-for.js";

const [low = "", high = ""] = [keys[0], keys.at(-1)];
const REWOUND = {
  type: "failed",
  error: {
    message: expect.stringContaining("VC_eu has lost entries"),
    hint: expect.stringContaining("#if-nats-loses-its-data"),
  },
};

/**
 * Copies the folder of each server while all are stopped.
 * @param from and `to` are added to its name
 */
async function copyFolders(nats: NatsCluster, from: string, to: string): Promise<void> {
  await nats.kill();
  for (const { config } of nats.servers) {
    const { store_dir: folder } = config.jetstream as { store_dir: string };
    await rm(folder + to, { recursive: true, force: true });
    await cp(folder + from, folder + to, { recursive: true });
  }
  await nats.start();
}

async function write(worker: RunningServer, key: string, value: string): Promise<void> {
  const client = await clientOf(worker);
  await waitFor("an update", async () => (await client.update(key, value)).type === "writeReply");
}

async function endOf({ addresses }: NatsCluster): Promise<number> {
  const connection = await connect({ servers: addresses });
  const { streams } = await jetstreamManager(connection, { checkAPI: false, timeout: 1_000 });
  const { state } = await waitFor("a leader", async () => {
    const info = await streams.info("VC_eu").catch(() => undefined);
    return (addresses.length === 1 || Boolean(info?.cluster?.leader)) && info;
  });
  await connection.close();
  return state.last_seq;
}

describe.skipIf(!hasNats)(`a rewound log${skipped}`, { timeout: 400_000 }, () => {
  it("stops running workers, and every later start, however far it has grown again", async () => {
    const site = await TestSite.clustered();
    const start = async (name: string, parts?: string) =>
      site.closed(await startMember(name, await site.options(name, parts)));
    const [all, half] = [await site.worker("all"), await site.worker("half", "1/2")];
    await write(all, low, "kept");
    await copyFolders(site.nats, "", ".copy");
    await write(half, low, "lost");
    for (let at = 0; at < 10; at++) await write(all, high, `lost-${at}`);
    await half.stop();
    const had = await endOf(site.nats);

    const late = await clientOf(all);
    await site.nats.kill();
    void late.update(low, "late", { timeoutMs: 60_000 }).catch(() => undefined);
    await copyFolders(site.nats, ".copy", "");
    const short = await endOf(site.nats);
    expect(short).toBeLessThan(had);
    expect(await site.closed(all)).toMatchObject(REWOUND);
    expect(await start("all")).toMatchObject(REWOUND);
    expect(await endOf(site.nats), "nothing was appended").toBe(short);

    const fresh = await site.worker("fresh");
    while ((await endOf(site.nats)) < had + 20) await write(fresh, high, "other");
    for (let round = 0; round < 4; round++) {
      expect(await start("all")).toMatchObject(REWOUND);
      expect(await start("half", "1/2")).toMatchObject(REWOUND);
    }
    // Other parts make the worker fill a new store from its own.
    for (let round = 0; round < 2; round++)
      expect(await start("all", "2/2")).toMatchObject(REWOUND);
    expect(await (await clientOf(fresh)).texts(low, { timeoutMs: 60_000 })).toEqual(["kept"]);
  });
});
