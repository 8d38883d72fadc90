/** Prefix indexes on real disks, at servers and workers (SPEC.md R-25). */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { VersionVector } from "@vclock/clock";
import type { ChangesReply } from "@vclock/protocol";
import { DERIVED_FROM } from "@vclock/replica/internal";
import { type LmdbStore, openLmdbStore } from "@vclock/store-lmdb";
import { expect, it, onTestFinished, vi } from "vitest";
import { TestClient } from "./support/client.js";
import { TestCluster } from "./support/cluster.js";
import { TestIssuer } from "./support/issuer.js";
import { metric } from "./support/metrics.js";
import { Host, STAMPING_HOSTS } from "./support/transports.js";
import { waitFor } from "./support/wait-for.js";

/** @returns a function that gives the stores which this process has written to since */
async function watchStores(): Promise<() => LmdbStore[]> {
  const folder = await mkdtemp(join(tmpdir(), "vc-indexes-"));
  const sample = await openLmdbStore({ directory: folder });
  await sample.close();
  await rm(folder, { recursive: true });
  const writes = vi.spyOn(Object.getPrototypeOf(sample) as LmdbStore, "write");
  onTestFinished(() => writes.mockRestore());
  return () => [...new Set(writes.mock.contexts as LmdbStore[])];
}

async function pull(client: TestClient, prefix: string, since = VersionVector.empty) {
  const terms = { session: undefined, limit: 1_000, waitMs: 0, timeoutMs: 10_000, unmerged: false };
  const device = { writer: "phone", prefixes: [] };
  const reply = await client.reply(
    client.post({ type: "changes", prefix, since, device, ...terms }),
  );
  expect(reply.type).toBe("changesReply");
  return reply as ChangesReply;
}

it("a kept delete outlasts a restart, and is not in a backup", async () => {
  const cluster = await TestCluster.start(1, { onDisk: true });
  const connect = () => TestClient.to(cluster.server("s1").port);
  const client = await connect();
  for (const key of ["p/deleted", "p/alive"]) await client.update(key, "v");
  const { next } = await pull(client, "p/");
  await client.delete("p/deleted");
  await waitFor(
    "the delete to be forgotten",
    () => cluster.server("s1").status().rememberedDeletes === 0,
  );
  await cluster.stopOne("s1");
  await cluster.startOne("s1");
  await cluster.ready();
  const { changes, floor } = await pull(await connect(), "p/", next);
  expect([changes, next.dominates(floor)]).toEqual([[{ key: "p/deleted", versions: [] }], true]);
  expect(await metric(cluster.server("s1"), "vclock_prefix_index_deletes")).toBe(1);

  const response = await fetch(`http://127.0.0.1:${cluster.server("s1").adminPort}/v1/backup`);
  const backup = Buffer.from(await response.arrayBuffer());
  expect([backup.includes("alive"), backup.includes("deleted")]).toEqual([true, false]);
});

it.each(STAMPING_HOSTS)(
  "the metrics of a %s count indexes, and refusals at a limit",
  async (kind) => {
    const { server, root } = await Host.start(kind, {});
    const read = (name: string) => metric(server, `vclock_prefix_${name}`);
    for (let depth = 0; depth < 8; depth++) await pull(root, "a".repeat(depth));
    await waitFor("the builds", async () => (await read("indexes_building")) === 0);
    expect([await read("indexes"), await read("index_refusals_total")]).toEqual([8, 0]);
    await pull(root, "a".repeat(8));
    expect([await read("indexes"), await read("index_refusals_total")]).toEqual([8, 1]);
  },
);

it.runIf(STAMPING_HOSTS.length > 1)(
  "erasing removes a name from the indexes of every worker",
  async () => {
    const stores = await watchStores();
    const storesWith = (text: string): number =>
      stores().filter((store) =>
        Buffer.concat(
          [...store.range({ from: DERIVED_FROM, to: Uint8Array.of(0xff) })].flat(),
        ).includes(text),
      ).length;
    const issuer = await TestIssuer.start();
    const issuers = { app: issuer.entry({ write: ["users/{sub}/"], watch: ["users/{sub}/"] }) };
    const { server, root } = await Host.start(
      "worker",
      { anonymous: { administer: true } },
      {},
      issuers,
    );
    await pull(root, "");
    for (const name of ["ERASED", "OTHER"]) {
      const client = await TestClient.withToken(server.port, issuer.token(name));
      await pull(client, `users/${name}/`);
      for (let at = 0; at < 20; at++) await client.update(`users/${name}/${at}`, "v");
    }
    expect(storesWith("ERASED")).toBe(2);
    const url = `http://127.0.0.1:${server.adminPort}/v1/erase?user=app:ERASED`;
    expect((await fetch(url, { method: "POST" })).status).toBe(200);
    await waitFor("the name to be gone", () => storesWith("ERASED") === 0);
    expect(storesWith("OTHER")).toBe(2);
  },
);
