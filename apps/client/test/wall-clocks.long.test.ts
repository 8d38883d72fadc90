/** TTLs on server processes whose wall clocks are wrong, jump, or stand still with the process. */
import { existsSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { type Client, connect } from "@vclock/sdk";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { serverCommand, ServerProcess } from "@vclock/toolkit/server-process";
import { expect, it, onTestFinished } from "vitest";

import { runJson } from "./support/in-process.js";

const MAIN = fileURLToPath(new URL("../../server/dist/main.js", import.meta.url));
const PRELOAD = fileURLToPath(new URL("support/shifted-clock.cjs", import.meta.url));
const HOUR_MS = 3_600_000;
const HALF_HOUR = { ttlMs: HOUR_MS / 2 };
const PATIENT = { timeout: 20_000 };

async function servers(count: number) {
  const dir = mkdtempSync(join(tmpdir(), "vc-clocks-"));
  const [ports, adminPorts] = [await freePorts(count), await freePorts(count)];
  const members = ports.map((port, at) => {
    return { name: `s${at + 1}`, host: LOOPBACK, port, adminPort: adminPorts[at] ?? 0 };
  });
  const running = new Map<number, ServerProcess>();
  const clients: Client[] = [];
  onTestFinished(async () => {
    await Promise.all(clients.map((client) => client.close()));
    await Promise.all([...running.values()].map((server) => server.kill()));
    rmSync(dir, { recursive: true, force: true });
  });
  const clockFile = (at: number): string => join(dir, `clock${at}`);
  const shift = (at: number, ms: number): void => {
    writeFileSync(join(dir, "next"), String(ms));
    renameSync(join(dir, "next"), clockFile(at));
  };
  /** Starts a server, after killing it if it runs. @returns a client of it alone */
  const start = async (at: number): Promise<Client> => {
    await running.get(at)?.kill();
    if (!existsSync(clockFile(at))) shift(at, 0);
    const name = `s${at + 1}`;
    const server = new ServerProcess({
      name,
      command: serverCommand(MAIN, { name, members, dataDir: join(dir, name) }),
      env: { NODE_OPTIONS: `--require ${JSON.stringify(PRELOAD)}`, CLOCK_FILE: clockFile(at) },
      log: () => {},
    });
    running.set(at, server);
    await server.untilListening();
    const address = `${LOOPBACK}:${ports[at]}`;
    const client = await connect({ servers: [address], serverNames: [name], timeoutMs: 20_000 });
    clients.push(client);
    return client;
  };
  const get = async (at: number, path: string): Promise<string> =>
    (await fetch(`http://${LOOPBACK}:${adminPorts[at]}${path}`)).text();
  /** The skew in minutes, by the server's metrics. */
  const skews = async (at: number): Promise<number[]> => {
    const found = (await get(at, "/metrics")).matchAll(/^vclock_clock_skew_seconds\S+ (\S+)$/gm);
    return [...found].map(([, seconds]) => Math.round(Number(seconds) / 60) + 0);
  };
  const flags = ["--data", dir, "--ports", ...ports, "--admin-ports", ...adminPorts].map(String);
  return { running, shift, start, get, skews, flags };
}

it("a value written after the clock was corrected survives a restart", async () => {
  const { shift, start } = await servers(1);
  shift(0, -HOUR_MS);
  const before = await start(0);
  await before.update("first", "v");
  shift(0, 0);
  await before.update("session", "v", HALF_HOUR);
  const after = await start(0);
  await after.update("other", "v");
  expect(await after.read("session")).toMatchObject({ type: "value" });
});

it("the first read after a pause hides a value that expired meanwhile", async () => {
  const { running, shift, start } = await servers(1);
  const client = await start(0);
  await client.update("session", "v", HALF_HOUR);
  await running.get(0)?.pause();
  shift(0, HOUR_MS);
  const read = client.read("session", { consistency: "one" });
  running.get(0)?.resume();
  expect((await read).versions).toEqual([]);
});

it("one wrong clock among three is reported, and expires nothing", async () => {
  const { shift, start, skews, flags } = await servers(3);
  shift(0, -HOUR_MS);
  const [, s2] = await Promise.all([start(1), start(2)]);
  const s1 = await start(0);
  expect(await skews(0)).toEqual([60, 60]);
  await s1.update("written while behind", "v", { ...HALF_HOUR, consistency: "all" });
  const { document } = await runJson(["doctor", ...flags]);
  expect(document.findings).toContainEqual(
    expect.objectContaining({ check: "clock-skew", verdict: "warning", server: "s1" }),
  );
  shift(0, HOUR_MS);
  expect(await s1.read("written while behind")).toMatchObject({ type: "value" });
  const restarted = await start(0);
  await restarted.update("other", "v", { consistency: "all" });
  for (const client of [restarted, s2])
    expect(await client.read("written while behind")).toMatchObject({ type: "value" });
  shift(0, 0);
  await expect.poll(() => skews(1), PATIENT).toEqual([0, 0]);
  expect(await skews(0)).toEqual([0, 0]);
});

it("one slow clock among three neither stops a TTL nor extends one that is kept", async () => {
  const { shift, start, skews } = await servers(3);
  shift(2, -HOUR_MS);
  const [s1, s2] = await Promise.all([start(0), start(1), start(2)]);
  await expect.poll(() => skews(1), PATIENT).toContain(-60);
  await s1.update("session", "v", { ...HALF_HOUR, consistency: "all" });
  const minutesLeft = async () => ((await s2.read("session")).versions[0]?.ttlMs ?? 0) / 60_000;
  await expect.poll(minutesLeft, PATIENT).toBeLessThan(30);
  await s2.update("session", "w", { keepTtl: true, consistency: "all" });
  await expect.poll(minutesLeft, PATIENT).toBeLessThan(29.99);
});

it("a value is hidden when it expires, although its server is down", async () => {
  const { running, shift, start, get, skews } = await servers(3);
  const [s1, s2] = await Promise.all([start(0), start(1), start(2)]);
  await expect.poll(() => skews(1), PATIENT).toEqual([0, 0]);
  await s1.update("session", "v", { ...HALF_HOUR, consistency: "all" });
  expect(await get(1, "/v1/keys?delimiters=/")).toContain("session");
  const changes = s2.changes("", { since: "beginning" });
  expect((await changes.next()).value).toMatchObject({ key: "session", versions: [{}] });
  await running.get(0)?.kill();
  for (const at of [1, 2]) shift(at, HOUR_MS);
  expect((await changes.next()).value).toMatchObject({ key: "session", versions: [] });
  await changes.return?.();
  expect((await s2.read("session", { consistency: "quorum" })).versions).toEqual([]);
  for (const path of ["/v1/keys", "/v1/keys?delimiters=/", "/v1/keys?values=true", "/api/keys"])
    expect(JSON.parse(await get(1, path))).toMatchObject({ keys: [] });
  // Only its own server may delete it yet.
  expect(JSON.parse(await get(1, "/status"))).toMatchObject({ keys: 1 });
});
