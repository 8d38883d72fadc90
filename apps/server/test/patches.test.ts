/** SPEC.md R-15: servers send each other only what an increment has changed, if both can. */
import { randomUUID } from "node:crypto";
import { unpackValue } from "@vclock/protocol";
import { interpret } from "@vclock/replica/inspect";
import { expect, it } from "vitest";
import { defaults, TestClient, valueOf } from "./support/client.js";
import { startMember, TestCluster } from "./support/cluster.js";
import { dialAs, GREET, hear, say, serverHello } from "./support/fake-peer.js";
import { metric } from "./support/metrics.js";
import { waitFor } from "./support/wait-for.js";

/** A busy machine must cause no reconnects and no pulls. */
const tuning = { silenceMs: 60_000, graceMs: 60_000 };

const newIds = (count: number): string[] => Array.from({ length: count }, () => randomUUID());

async function add(client: TestClient, ids: readonly string[], consistency: "one" | "all") {
  const posted = ids.map((id) =>
    client.post({
      type: "update",
      key: "k",
      value: valueOf(""),
      returnVersions: false,
      add: { amount: 1, id, settled: undefined },
      ...defaults({ consistency, timeoutMs: 30_000 }),
    }),
  );
  for (const id of posted) expect((await client.reply(id, 30_000)).type).toBe("writeReply");
}

it("sends a peer little for an increment, and the peer knows its id, also after a restart", async () => {
  const cluster = await TestCluster.start(2, { onDisk: true, tuning });
  const client = await cluster.client("s1");
  const labels = { peer: "s2", direction: "out" };
  const sent = async () =>
    (await metric(cluster.server("s1"), "vclock_bytes_total", labels)) ?? NaN;
  await add(client, newIds(300), "all");
  await cluster.stopOne("s2");
  await cluster.startOne("s2");
  await cluster.ready();
  await add(client, newIds(1), "all");
  const before = await sent();
  const ids = newIds(200);
  await add(client, ids, "all");
  // A whole part has 10,000 bytes.
  expect(((await sent()) - before) / ids.length).toBeLessThan(1_000);
  const other = await cluster.client("s2");
  await add(other, ids, "all");
  const reply = await other.read("k");
  const versions = reply.type === "errorReply" ? [] : reply.versions;
  expect(versions.map(({ value }) => unpackValue(value.bytes))).toEqual([501]);
});

it("sends whole parts to a peer that does not list patches", async () => {
  const server = await startMember("s2", { tuning });
  const { raw } = await dialAs(server.port, serverHello("s1"));
  say(raw, { ...GREET, phase: "catching-up", everServed: false });
  await waitFor("s2 to serve", () => server.status().phase === "serving");
  await add(await TestClient.to(server.port), newIds(30), "one");
  for (let sum = 0; sum < 30;) {
    const message = await hear(raw);
    for (const { value } of message.type === "operations" ? message.operations : [])
      expect(value && interpret(value)).toMatchObject({ part: { sum: ++sum } });
  }
});
