/** The device's clock is wrong, and is then corrected. */
import { fileURLToPath } from "node:url";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { serverCommand, ServerProcess } from "@vclock/toolkit/server-process";
import { expect, it, onTestFinished, vi } from "vitest";
import { deviceOf } from "../support/device.js";
import { clientOf } from "../support/servers.js";
import { valuesOf } from "../support/world.js";

const HOUR_MS = 3_600_000;
const MAIN = new URL("../../node_modules/@vclock/server/dist/main.js", import.meta.url);

/** The server is a process of its own, so that its clock stays right. */
async function start() {
  const ports = await freePorts(1);
  const members = [{ name: "s1", host: LOOPBACK, port: ports[0] }];
  const options = { name: "s1", members, admin: null, dataDir: null };
  const command = serverCommand(fileURLToPath(MAIN), options);
  const server = new ServerProcess({ name: "s1", command });
  onTestFinished(async () => void (await server.kill()));
  await server.untilListening();
  const trueNow = Date.now;
  const now = vi.spyOn(Date, "now");
  onTestFinished(() => now.mockRestore());
  const setError = (errorMs: number): void =>
    void now.mockImplementation(() => trueNow() + errorMs);
  return { ports, client: await clientOf(ports), setError };
}

/** The device has copied a value with a TTL of one hour, while its clock was two hours behind. */
async function afterCorrection() {
  const { ports, client, setError } = await start();
  await client.update("a/1", "alive", { ttlMs: HOUR_MS });
  setError(-2 * HOUR_MS);
  const device = await deviceOf(ports);
  await device.sync();
  await device.goOffline();
  setError(0);
  return { client, ...device };
}

it("a value with a TTL is shown for as long as it lives", async () => {
  const { local, sync } = await afterCorrection();
  await sync();
  const { versions } = await local.read("a/1");
  expect(versions).toMatchObject([{ value: "alive" }]);
  expect(Number(versions[0]?.ttlMs) / HOUR_MS).toBeCloseTo(1, 1);
});

it("an offline edit does not replace a value that the jump hides", async () => {
  const { client, local, sync } = await afterCorrection();
  expect(await local.get("a/1")).toBeUndefined();
  await local.update("a/1", "mine");
  await sync();
  expect(await valuesOf(client, "a/1")).toEqual(["alive", "mine"]);
});

it.each([-2, 2])("changes keep their ages and TTLs over a jump of %d hours", async (hours) => {
  const { ports, client, setError } = await start();
  const { local, sync, goOffline } = await deviceOf(ports);
  await sync();
  await goOffline();
  await local.update("a/before", 1, { ttlMs: HOUR_MS });
  setError(hours * HOUR_MS);
  await local.update("a/after", 1, { ttlMs: HOUR_MS });
  await sync();
  setError(0);
  for (const key of ["a/before", "a/after"]) {
    const [version] = (await client.read(key)).versions;
    expect(Number(version?.ttlMs) / HOUR_MS, key).toBeCloseTo(1, 1);
    expect((Date.now() - Number(version?.writtenAt)) / HOUR_MS, key).toBeCloseTo(0, 1);
  }
});
