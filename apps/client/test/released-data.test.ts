/**
 * Data folders and a backup as the releases left them. Each file in `testdata` is base64 of Brotli.
 *
 * Each is of a single server, s1, after these commands. The first release has only the first line.
 *
 *     update color blue; update gone x; delete gone; update lunch pizza; update lunch sushi --context none; update user '{…}' --parse
 *     add visits 5; add visits 2; update session token --ttl 36000d; add quota 3 --ttl 36000d; update brief soon --ttl 3s
 *
 * The two compressed backups, of a server and of a site, lack `brief`, and also have
 * `update 'todos/{1}/title' milk`.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { connect, type Client } from "@vclock/sdk";
import { startTestServer } from "@vclock/server";
import { restoreData } from "@vclock/server/backup";
import { expect, it, onTestFinished, vi } from "vitest";

import { runCommand } from "./support/in-process.js";
import { unpacked } from "./support/released.js";

async function serve(dataDir: string): Promise<Client> {
  const server = await startTestServer({ dataDir });
  onTestFinished(() => server.stop());
  const client = await connect({ servers: server.address });
  onTestFinished(() => client.close());
  return client;
}

/** Both releases refuse a folder whose number is above 1. */
function formatIn(dataDir: string): number {
  const marker = readFileSync(join(dataDir, "vclock-store.json"), "utf8");
  return (JSON.parse(marker) as { version: number }).version;
}

async function expectPlainValues(client: Client): Promise<void> {
  expect(await client.getMany(["color", "gone", "user"])).toEqual([
    "blue",
    undefined,
    { id: 7, tags: ["a"] },
  ]);
  expect(await client.read("lunch")).toMatchObject({
    type: "conflict",
    siblings: [{ value: "pizza" }, { value: "sushi" }],
  });
}

async function expectCountersAndTtls(client: Client): Promise<void> {
  expect(await client.getMany(["visits", "quota", "session"])).toEqual([7, 3, "token"]);
  for (const key of ["quota", "session"])
    expect(await client.read(key)).toMatchObject({ ttlMs: expect.any(Number) });
  await vi.waitFor(async () => expect(await client.get("brief")).toBeUndefined(), 20_000);
}

it.each([
  ["stopped", (client: Client) => client.counter("visits").add()],
  ["stopped", (client: Client) => client.update("color", "stamped")],
  ["killed", (client: Client) => client.update("session", "token", { ttlMs: 60_000 })],
])(
  "c742ba8, %s: opens, and keeps its format until it gets a new kind of data",
  async (how, use) => {
    const dataDir = unpacked(`c742ba8-${how}`);
    const client = await serve(dataDir);
    await expectPlainValues(client);
    await client.delete("user");
    expect(formatIn(dataDir)).toBe(1);
    await use(client);
    expect(formatIn(dataDir)).toBeGreaterThan(1);
  },
);

it.each(["stopped", "killed"])("727507a, %s: opens, and its counters continue", async (how) => {
  const dataDir = unpacked(`727507a-${how}`);
  const client = await serve(dataDir);
  await expectPlainValues(client);
  await expectCountersAndTtls(client);
  expect(formatIn(dataDir), "an upgrade alone can be undone").toBe(1);
  expect(await client.counter("visits").add()).toMatchObject({ value: 8 });
  expect(formatIn(dataDir)).toBeGreaterThan(1);
});

it.each([
  ["727507a-backup", 2],
  ["727507a-killed", 2],
  ["c742ba8-stopped", 1],
])("%s is restored, in format %i", async (name, format) => {
  const source = unpacked(name);
  const dataDir = join(source, "../data/s1");
  await restoreData({ source, dataDir, others: [] }, () => undefined);
  expect([formatIn(source), formatIn(dataDir)]).toEqual([1, format]);
  const client = await serve(dataDir);
  await expectPlainValues(client);
  if (format > 1) await expectCountersAndTtls(client);
});

it("a compressed backup is restored, in the format of its server", async () => {
  const source = unpacked("compressed-backup");
  const dataDir = join(source, "../data/s1");
  await restoreData({ source, dataDir, others: [] }, () => undefined);
  expect(formatIn(dataDir)).toBe(7);
  const client = await serve(dataDir);
  await expectPlainValues(client);
  await expectCountersAndTtls(client);
  expect(await client.get("todos/{1}/title")).toBe("milk");
});

it.each(["compressed-backup", "compressed-site-backup"])("%s is exported", async (name) => {
  const { stdout } = await runCommand(["export", "--backup", unpacked(name)]);
  const [, ...lines] = stdout.trim().split("\n");
  const keys = lines.map((line) => JSON.parse(line).key);
  expect(keys.join()).toBe("color,lunch,quota,session,todos/{1}/title,user,visits");
});
