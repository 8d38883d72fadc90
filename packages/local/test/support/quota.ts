/** A user with a small quota, on real servers. */
import { freePorts } from "@vclock/toolkit/ports";
import { expect } from "vitest";
import type { LocalOptions } from "../../src/index.js";
import { type Device, deviceOf, rulesFor } from "./device.js";
import { startIssuer } from "./issuer.js";
import { clientOf, type startSite } from "./servers.js";
import { eventually, startWorld } from "./world.js";

export const TOO_MUCH: string = "x".repeat(40_000);
/** One of these fits, but two do not. */
export const MOST: string = "y".repeat(20_000);
export const SPACE = "spaces/{app:ann/s}/";

/** @param start by default, one server without a disk */
export async function startQuota(start?: typeof startSite) {
  const issuer = await startIssuer({ storageBytes: 30_000, ...rulesFor("a/") });
  const options = { accessFile: issuer.accessFile };
  const [httpPort = 0] = await freePorts(1);
  const ports = start
    ? (await start(options)).ports
    : [(await startWorld({ ...options, admin: { port: httpPort } })).port];
  const token = issuer.token("ann");
  const open = (more: Partial<LocalOptions> = {}): Promise<Device> =>
    deviceOf(ports, { token, prefixes: ["a/", SPACE], ...more });
  const device = await open();
  return {
    device,
    local: device.local,
    open,
    httpPort,
    token,
    client: await clientOf(ports, token),
  };
}

export async function reachQuota(device: Device): Promise<void> {
  device.goOnline();
  await eventually(() => expect(device.local.status.error?.detail).toBe("quota"));
}

export async function drain(device: Device): Promise<void> {
  await device.sync();
  expect(device.local.status).toMatchObject({ pending: 0, rejected: 0 });
}
