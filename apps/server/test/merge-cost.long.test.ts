/** No request holds the event loop for long, even if a rule merges long siblings. */
import { CausalContext } from "@vclock/clock";
import * as protocol from "@vclock/protocol";
import * as internal from "@vclock/protocol/internal";
import { describe, expect, it, vi } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { defaults, TestClient } from "./support/client.js";
import { startMember } from "./support/cluster.js";
import { alone, ask, post } from "./support/http.js";
import { hasNats, skipped, TestSite } from "./support/site.js";

/** Four such siblings are almost the most that stay without being folded. */
const ITEMS = 60_000;
const mergeRules = { "": "union" } as const;
const key = "tags";

async function worker(): Promise<RunningServer> {
  const options = await (await TestSite.start()).options("w1");
  const server = await startMember("w1", { ...options, mergeRules });
  await server.untilServing();
  return server;
}

/**
 * How many values `act` packs, and how many bytes it checks and decodes. A naive merge packs each
 * item.
 */
async function workOf(act: () => Promise<void>) {
  const pack = vi.spyOn(protocol, "packValue");
  const check = vi.spyOn(internal, "checkPacked");
  const decode = vi.spyOn(protocol, "unpackValue");
  const bytesOf = (calls: [Uint8Array][]) => calls.reduce((sum, [{ length }]) => sum + length, 0);
  try {
    await act();
    return {
      packs: pack.mock.calls.length,
      siblingsChecked: Math.floor(bytesOf(check.mock.calls) / ITEMS),
      siblingsDecoded: Math.floor(bytesOf(decode.mock.calls) / ITEMS),
    };
  } finally {
    for (const spy of [pack, check, decode]) spy.mockRestore();
  }
}

/** Writes a sibling, which has the numbers below 100. */
function write(client: TestClient, name: string, items: number): Promise<unknown> {
  const bytes = protocol.packValue(Array.from({ length: items }, (_, i) => (i * 37) % 100));
  const terms = defaults({ context: CausalContext.empty, timeoutMs: 60_000 });
  const request = { key: name, value: { tag: 1, bytes }, returnVersions: false, ...terms };
  return client.reply(client.post({ type: "update", ...request }), 60_000);
}

async function checkRequests(server: RunningServer): Promise<void> {
  const client = await TestClient.to(server.port);
  for (let i = 0; i < 4; i++) await write(client, key, ITEMS);
  const merged = Array.from({ length: 100 }, (_, i) => i);
  const json = { "content-type": "application/json", "vclock-context": "none" };
  const others = Array.from({ length: 999 }, () => key);
  const value = { tag: 1, base64: Buffer.from(protocol.packValue([1])).toString("base64") };
  const context = CausalContext.empty.toToken();
  const requests: Record<string, readonly [() => Promise<unknown>, object]> = {
    "socket update": [() => write(client, key, 1), { siblings: 1 }],
    "socket listing": [() => client.keys(), { keys: [{ key, siblings: 1 }] }],
    "socket read of the key 1,000 times": [
      () => client.reply(client.post({ type: "read", key, others, ...defaults({}) }), 60_000),
      { others: { length: 999 } },
    ],
    "/v1 update": [() => ask(server, `/v1/keys/${key}`, json, "PUT", "[1]"), { status: 200 }],
    "/v1 read": [() => ask(server, `/v1/keys/${key}`), { body: merged }],
    "/v1 listing": [() => ask(server, "/v1/keys?values=true"), { body: { keys: [{ key }] } }],
    "/v1 changes": [() => ask(server, "/v1/changes?since=beginning&once=true"), { status: 200 }],
    "/api update": [() => post(server, "/api/update", { key, value, context }), { status: 200 }],
    "/api read": [() => ask(server, `/api/key?key=${key}`), { body: { merged: { length: 7 } } }],
    "/api listing": [() => ask(server, "/api/keys"), { body: { keys: [{ key, siblings: 1 }] } }],
  };
  for (const [name, [request, expected]] of Object.entries(requests)) {
    const work = await workOf(async () => expect(await request(), name).toMatchObject(expected));
    // Each read follows an update.
    expect(work.siblingsDecoded, name).toBe(name.includes("read") ? 4 : 0);
    expect(work.siblingsChecked, name).toBeLessThanOrEqual(name.includes("listing") ? 4 : 0);
    expect(work.packs, name).toBeLessThan(20);
  }
}

describe("only the first read after a change merges long siblings, and it does so once", () => {
  it("on a server", async () => checkRequests(await alone({ mergeRules })), 120_000);
  it.skipIf(!hasNats)(`on a worker${skipped}`, async () => checkRequests(await worker()), 120_000);
});

it("no request merges more than two of the longest values", async () => {
  const client = await TestClient.to((await alone({ mergeRules })).port);
  const longest = 16 * ITEMS;
  for (let i = 0; i < 5; i++) {
    const work = await workOf(async () => {
      expect(await write(client, key, longest)).toMatchObject({ siblings: 1 });
      await client.reply(client.post({ type: "read", key, ...defaults({}) }), 60_000);
    });
    expect(work.siblingsDecoded).toBeLessThanOrEqual(2 * 16);
  }
}, 120_000);

it("siblings of 15 MB are merged once for all reads", async () => {
  const client = await TestClient.to((await alone({ mergeRules })).port);
  const value = { tag: 1, bytes: protocol.packValue(["x".repeat(1_000_000)]) };
  const terms = defaults({ context: CausalContext.empty, timeoutMs: 60_000 });
  const update = { type: "update", key, value, returnVersions: false, ...terms } as const;
  for (let i = 0; i < 15; i++) await client.reply(client.post(update), 60_000);
  const read = async () => {
    const reply = await client.reply(client.post({ type: "read", key, ...defaults({}) }), 60_000);
    expect(reply).toMatchObject({ versions: { length: 1 } });
  };
  await read();
  expect(await workOf(read)).toEqual({ packs: 0, siblingsChecked: 0, siblingsDecoded: 0 });
}, 120_000);

it("a page ends when its siblings are long, even if their merged values are short", async () => {
  const server = await alone({ mergeRules, tuning: { pullBytesMax: 10_000 } });
  const client = await TestClient.to(server.port);
  for (const name of ["k1", "k1", "k2", "k2"]) await write(client, name, 10_000);
  const page = { after: undefined, limit: 10 };
  const read = client.post({ type: "read", key: "k", page, ...defaults({}) });
  expect(await client.reply(read)).toMatchObject({ others: [{ key: "k1" }], after: "k1" });
  const since = CausalContext.empty.cut;
  const terms = { prefix: "", since, limit: 10, waitMs: 0, ...defaults({}) };
  const changes = client.post({ type: "changes", ...terms });
  expect(await client.reply(changes)).toMatchObject({ changes: [{ key: "k1" }] });
});

it("a read of several keys is too large if their siblings are, but counts those of each key once", async () => {
  const server = await alone({ mergeRules, tuning: { replyBytesMax: 30_000 } });
  const client = await TestClient.to(server.port);
  for (const name of ["k1", "k1", "k2", "k2"]) await write(client, name, 10_000);
  const read = (...others: string[]) =>
    client.reply(client.post({ type: "read", key, others, ...defaults({}) }));
  expect(await read("k1", "k1", "k1")).toMatchObject({ others: { length: 3 } });
  expect(await read("k1", "k2")).toMatchObject({ code: "too-large" });
});
