/** A site whose NATS servers have no room left. */
import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { isNatsFrom, type NatsCluster } from "@vclock/toolkit/nats";
import { describe, expect, it } from "vitest";
import { clientOf, hasNats, skipped, TestSite } from "./support/site.js";
import { waitFor } from "./support/wait-for.js";

const FULL = { code: "unavailable", message: expect.stringMatching(/^NATS has no room/) };
/** A request that does not fail at once outlasts the test. */
const PATIENT = { timeoutMs: 600_000 };

async function restart(nats: NatsCluster, change: (config: { jetstream: object }) => object) {
  await nats.kill();
  for (const { config } of nats.servers) Object.assign(config, change(config));
  await nats.start();
}

const account = (max_file: number) => ({
  accounts: { A: { jetstream: { max_file }, users: [{ user: "a", password: "a" }] } },
  no_auth_user: "a",
});

async function limitStream({ addresses }: NatsCluster, max_bytes: number): Promise<void> {
  const connection = await connect({ servers: addresses });
  await (await jetstreamManager(connection)).streams.update("VC_eu", { max_bytes });
  await connection.close();
}

/** Marks are smaller than any update. */
async function fillWithMarks({ addresses }: NatsCluster): Promise<void> {
  const connection = await connect({ servers: addresses });
  const client = (await jetstreamManager(connection)).jetstream();
  for (const bytes of [100_000, 5_000, 200, 0]) {
    const mark = () => client.publish("vc.op.eu.0.0.0.m", new Uint8Array(bytes));
    while (await mark().catch(() => false));
  }
  await connection.close();
}

const LIMITS = [
  {
    name: "the account's limit",
    settings: account(3e6),
    limit: (nats: NatsCluster, bytes: number) => restart(nats, () => account(bytes)),
  },
  {
    name: "max_file_store",
    settings: {},
    limit: (nats: NatsCluster, max_file_store: number) =>
      restart(nats, ({ jetstream }) => ({ jetstream: { ...jetstream, max_file_store } })),
  },
  { name: "the stream's max_bytes", settings: {}, limit: limitStream },
];

describe.skipIf(!hasNats)(`a full store of NATS${skipped}`, { timeout: 400_000 }, () => {
  // At the account's limit, NATS 2.9 leaves gaps in the log.
  const limits = LIMITS.filter(({ settings }) => isNatsFrom(10) || !("accounts" in settings));

  it.each(limits)("at $name stops only what needs the log", async ({ settings, limit }) => {
    const site = await TestSite.clustered(settings);
    if (!("accounts" in settings)) await limit(site.nats, 1e6);
    // A worker saves a snapshot when it stops.
    await (await site.worker("w")).stop();
    const first = await site.worker("w");
    const writer = await clientOf(first);
    await waitFor(
      "an update",
      async () => (await writer.update("color", "red")).type === "writeReply",
    );
    while ((await writer.update("large", new Uint8Array(50_000))).type === "writeReply");
    await waitFor("a full log", async () => {
      await fillWithMarks(site.nats);
      const reply = await writer.read("color", { consistency: "quorum", timeoutMs: 1_000 });
      return reply.type === "errorReply" && reply.message.startsWith("NATS has no room");
    });
    expect(await writer.update("color", "blue", PATIENT)).toMatchObject(FULL);
    await first.stop();

    const client = await clientOf(await site.worker("w"));
    expect(await client.texts("color", { consistency: "one" })).toEqual(["red"]);
    expect(await client.read("color", { ...PATIENT, consistency: "quorum" })).toMatchObject(FULL);

    await limit(site.nats, 1e9);
    await waitFor(
      "room",
      async () => (await client.update("color", "green")).type === "writeReply",
    );
    expect(await client.texts("color", { ...PATIENT, consistency: "quorum" })).toEqual(["green"]);
  });
});
