import { existsSync } from "node:fs";
import { request, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { loadCopy } from "@vclock/store-lmdb";
import { describe, expect, it } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { TestClient } from "./support/client.js";
import { freshDir, localMembers, startMember, TestCluster } from "./support/cluster.js";
import { alone, ask } from "./support/http.js";
import { get, metric } from "./support/metrics.js";
import { waitFor } from "./support/wait-for.js";

const PATH = "/v1/backup";

/** An answer of which nothing is read yet. */
function begin(server: RunningServer): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const options = { host: "127.0.0.1", port: server.adminPort, path: PATH, agent: false };
    request(options, resolve).on("error", reject).end();
  });
}

/** A server with more data than the sockets hold. */
async function withMuchData(): Promise<RunningServer> {
  const dataDir = join(await freshDir(), "s1");
  const server = await startMember("s1", { members: await localMembers(1), dataDir });
  await server.untilServing();
  const client = await TestClient.to(server.port);
  const large = "x".repeat(1_000_000);
  for (let n = 0; n < 20; n++) await client.update(`k${n}`, large);
  return server;
}

describe("GET /v1/backup", () => {
  it("is the data of a running server, from which another one starts", async () => {
    const cluster = await TestCluster.start(3, { onDisk: true });
    const client = await cluster.client("s2");
    for (let n = 0; n < 20; n++) await client.update(`k${n}`, `${n}`);
    const response = await get(cluster.server("s2"), PATH);
    expect(response.headers.get("vclock-server")).toBe("s2");
    const dataDir = join(await freshDir(), "s2");
    await loadCopy(dataDir, response.body as AsyncIterable<Uint8Array>);

    const members = cluster.members.filter(({ name }) => name === "s2");
    const listen = { port: 0 };
    const copy = await startMember("s2", { members, dataDir, listen });
    await copy.untilServing();
    expect(copy.status().keys).toBe(20);
  });

  it("is not complete if the server stops meanwhile", async () => {
    const server = await withMuchData();
    const response = await begin(server);
    await server.stop();
    const directory = join(await freshDir(), "s1");
    await expect(loadCopy(directory, response)).rejects.toThrow("aborted");
    expect(existsSync(directory)).toBe(false);
  });

  it("is made once at a time, and a reader that goes away makes room for the next", async () => {
    const server = await withMuchData();
    const first = await begin(server);
    const second = await get(server, PATH);
    expect([second.status, await second.text()]).toEqual([503, expect.stringContaining("already")]);
    first.destroy();
    await waitFor("room", async () => {
      const next = await begin(server);
      next.destroy();
      return next.statusCode === 200;
    });
  });

  it("is refused by a server in memory, and by one without all data", async () => {
    const alone = await startMember("s1", { members: await localMembers(1) });
    await alone.untilServing();
    const inMemory = await get(alone, PATH);
    expect([inMemory.status, await inMemory.text()]).toEqual([
      409,
      expect.stringContaining("in memory only"),
    ]);
    const behind = await startMember("s1", {
      members: await localMembers(3),
      dataDir: join(await freshDir(), "s1"),
    });
    const early = await get(behind, PATH);
    expect([early.status, await early.text()]).toEqual([503, expect.stringContaining("all data")]);
  });
});

it("reports the time of the last backup that was saved, even after a restart", async () => {
  const timeAt = (server: RunningServer) => metric(server, "vclock_last_backup_timestamp_seconds");
  const dataDir = join(await freshDir(), "s1");
  const server = await alone({ dataDir });
  const confirm = async () => (await ask(server, `${PATH}/saved`, {}, "POST")).status;
  expect(await confirm()).toBe(400);
  await ask(server, PATH);
  expect(await timeAt(server)).toBe(0);
  const before = Date.now() / 1_000;
  expect(await confirm()).toBe(200);
  const savedAt = await timeAt(server);
  expect(savedAt).toBeGreaterThanOrEqual(before);
  await server.stop();
  expect(await timeAt(await alone({ dataDir }))).toBe(savedAt);
  expect(await timeAt(await alone({ dataDir: null }))).toBeUndefined();
});
