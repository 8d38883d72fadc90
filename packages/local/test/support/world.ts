/** Real servers, and devices whose network the test controls. Everything ends with the test. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createHash } from "node:crypto";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@vclock/sdk";
import { type ServerOptions, startServer } from "@vclock/server";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { onTestFinished, vi } from "vitest";
import {
  type Local,
  type LocalEvent,
  type LocalOptions,
  memoryStorage,
  openLocal,
} from "../../src/index.js";

/** The limit is long because machines are busy. */
export const eventually = <T>(check: () => T | Promise<T>): Promise<T> =>
  vi.waitFor(check, { timeout: 30_000, interval: 25 });

export async function temporaryFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "vclock-local-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true, maxRetries: 10 }));
  return folder;
}

/** An access file in which the token of each user is its name. */
export async function accessFileOf(users: Record<string, object>): Promise<string> {
  const file = join(await temporaryFolder(), "access.json");
  await writeAccessFile(file, users);
  return file;
}

export async function writeAccessFile(file: string, users: Record<string, object>): Promise<void> {
  const entries = Object.entries(users).map(([name, rules]) => {
    const hash = createHash("sha256").update(name).digest("base64url");
    return [name, name === "anonymous" ? rules : { tokens: [`sha256:${hash}`], ...rules }];
  });
  await writeFile(file, JSON.stringify({ users: Object.fromEntries(entries) }));
}

/** One server, with its data in memory. */
export async function startWorld(more: Partial<ServerOptions> = {}) {
  const [port = 0] = await freePorts(1);
  const members = [{ name: "s1", host: LOOPBACK, port }];
  const start = () =>
    startServer({ name: "s1", members, admin: null, dataDir: null, logLevel: "silent", ...more });
  let server = await start();
  onTestFinished(() => server.stop());
  return {
    port,
    /** The server starts again without its data. */
    async loseData() {
      await server.stop();
      server = await start();
    },
    async client(token?: string) {
      const client = await connect({ servers: [`${LOOPBACK}:${port}`], token });
      onTestFinished(() => client.close());
      return client;
    },
    device: (options: Partial<LocalOptions> = {}, { online = true } = {}) =>
      openLinked(port, options, online),
  };
}

/** A device whose link to the server at this port can be cut. */
export async function openLinked(port: number, options: Partial<LocalOptions>, online = true) {
  const link = await TcpLink.open({ host: LOOPBACK, port });
  onTestFinished(() => link.close());
  if (!online) link.set("reset");
  const local = await open({ servers: [link.address], ...options });
  const events: LocalEvent[] = [];
  local.onEvent((event) => event.type === "status" || events.push(event));
  const goOffline = async (): Promise<void> => {
    link.set("reset");
    link.disconnect();
    await eventually(() => {
      if (local.status.online) throw new Error("still online");
    });
  };
  const sync = (): Promise<void> => {
    link.set("pass");
    return local.synced();
  };
  return { local, link, events, goOffline, sync };
}

/** By default, a device whose server never answers. */
export async function open(options: Partial<LocalOptions> = {}): Promise<Local> {
  const servers = options.servers ?? [await deadAddress()];
  const defaults = { prefixes: ["a/"], storage: memoryStorage() };
  const local = await openLocal({ ...defaults, ...options, servers });
  onTestFinished(() => local.close());
  return local;
}

export async function deadAddress(): Promise<string> {
  const link = await TcpLink.open();
  onTestFinished(() => link.close());
  return link.address;
}

/** The values of all siblings, sorted. */
export async function valuesOf(store: Pick<Local, "read">, key: string): Promise<unknown[]> {
  const { versions } = await store.read(key);
  const values = versions.map((version) => version.type === "value" && version.value);
  return values.sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)));
}

export async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const list: T[] = [];
  for await (const item of items) list.push(item);
  return list;
}
