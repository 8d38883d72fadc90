/** Several updates in one entry of a site's log, on real NATS servers. */
import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { CausalContext } from "@vclock/clock";
import { initSite } from "@vclock/nats";
import { partOf } from "@vclock/replica/site";
import { isNatsFrom, NatsCluster, OLD_NATS } from "@vclock/toolkit/nats";
import { programVersion } from "@vclock/toolkit/programs";
import { describe, expect, it } from "vitest";
import type { TestClient } from "./support/client.js";
import { clientOf, skipped, TestSite } from "./support/site.js";
import { waitFor } from "./support/wait-for.js";

const PATIENT = { timeoutMs: 60_000 };
const KEYS = Array.from({ length: 200 }, (_, at) => `key-${at}`);

async function updateAll(client: TestClient, value: string, keys = KEYS): Promise<void> {
  const replies = await Promise.all(keys.map((key) => client.update(key, value, PATIENT)));
  expect(replies.filter(({ type }) => type !== "writeReply")).toEqual([]);
}

async function valuesAt(client: TestClient, keys = KEYS): Promise<string[]> {
  const texts = await Promise.all(keys.map((key) => client.texts(key, PATIENT)));
  return [...new Set(texts.map((each) => each.join()))];
}

async function batchesIn({ nats }: TestSite): Promise<number> {
  const connection = await connect({ servers: nats.addresses });
  const { streams } = await jetstreamManager(connection, { timeout: 60_000 });
  const { state } = await streams.info("VC_eu", { subjects_filter: ">" });
  await connection.close();
  const batches = Object.entries(state.subjects ?? {}).filter(([name]) => name.includes(".b."));
  return batches.reduce((sum, [, count]) => sum + count, 0);
}

describe.skipIf(!isNatsFrom(10))(`batches${skipped}`, () => {
  it("reach workers with other shares, fit into NATS' messages, and keep the sibling limit", async () => {
    const site = await TestSite.clustered({ max_payload: 20_000 });
    const all = await clientOf(await site.worker("all"));
    const value = "x".repeat(500);
    await updateAll(all, "first");
    await updateAll(all, value);
    expect(await batchesIn(site)).toBeGreaterThan(0);

    const context = CausalContext.empty;
    const replies = await Promise.all(
      Array.from({ length: 1_000 }, () => all.update("hot", "x", { ...PATIENT, context })),
    );
    const accepted = replies.filter(({ type }) => type === "writeReply");
    expect(accepted).toHaveLength(64);
    expect(await all.texts("hot", PATIENT)).toHaveLength(64);

    for (const parts of ["5-5", "2-4"]) {
      const client = await clientOf(await site.worker(`w${parts}`, parts));
      const own = keysIn(parts);
      expect(await valuesAt(client, own)).toEqual([value]);
      await updateAll(client, "first", own);
      await updateAll(client, parts, own);
      expect(await valuesAt(all, own)).toEqual([parts]);
      await updateAll(all, value);
      expect(await valuesAt(client, own)).toEqual([value]);
    }
  });

  it("are switched on while workers run", async () => {
    const site = await TestSite.start();
    const options = { servers: site.nats.addresses, site: "eu" };
    await initSite({ ...options, batches: false });
    const client = await clientOf(await site.worker("w1"));
    for (const value of ["a", "b"]) await updateAll(client, value);
    expect(await batchesIn(site)).toBe(0);
    const { steps } = await initSite({ ...options, batches: true });
    expect(steps[1]).toMatchObject({ what: "batches on", state: "changed" });
    const hasBatches = async () => {
      await updateAll(client, "c");
      return (await batchesIn(site)) > 0;
    };
    await waitFor("a batch", hasBatches, 60_000);
  });
});

it.skipIf(programVersion(OLD_NATS) === undefined)("entries stay single on NATS 2.9", async () => {
  const site = await TestSite.on(await NatsCluster.start({ program: OLD_NATS }));
  const client = await clientOf(await site.worker("w1"));
  for (const value of ["a", "b"]) await updateAll(client, value);
  expect(await batchesIn(site)).toBe(0);
  const switched = initSite({ servers: site.nats.addresses, site: "eu", batches: true });
  await expect(switched).rejects.toThrow("batches need NATS 2.10");
});

/** @param parts such as `2-4`, of eight */
function keysIn(parts: string): string[] {
  const [first = 0, last = 0] = parts.split("-").map(Number);
  return KEYS.filter((key) => partOf(key, 8) >= first && partOf(key, 8) <= last);
}
