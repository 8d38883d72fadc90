/** Clusters with disks, and sites. Everything ends with the test. */
import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import { type InitOptions, initSite } from "@vclock/nats";
import { connect } from "@vclock/sdk";
import { type RunningServer, type ServerOptions, startServer } from "@vclock/server";
import { restoreData } from "@vclock/server/backup";
import { NatsCluster, natsVersion } from "@vclock/toolkit/nats";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { onTestFinished } from "vitest";
import { temporaryFolder } from "./world.js";

const QUIET = { admin: null, logLevel: "silent", limits: { stopGraceMs: 200 } } as const;

export async function clientOf(ports: readonly number[], token?: string) {
  const servers = ports.map((port) => `${LOOPBACK}:${port}`);
  const client = await connect({ servers, token, timeoutMs: 60_000 });
  onTestFinished(() => client.close());
  return client;
}

export async function startCluster(size = 1, more: Partial<ServerOptions> = {}) {
  const [folder, ports] = [await temporaryFolder(), await freePorts(size)];
  const members = ports.map((port, at) => ({ name: `s${at + 1}`, host: LOOPBACK, port }));
  const everyName = members.map(({ name }) => name);
  const [data, backup] = [join(folder, "data"), join(folder, "backup")];
  const running = new Map<string, RunningServer>();
  const start = async (names = everyName): Promise<void> => {
    for (const name of names) {
      const dataDir = join(data, name);
      running.set(name, await startServer({ name, members, dataDir, ...QUIET, ...more }));
    }
    for (const name of names) await running.get(name)?.untilServing();
  };
  const stop = async (names = everyName): Promise<void> =>
    void (await Promise.all(names.map(async (name) => running.get(name)?.stop())));
  const whileStopped = async (change: () => Promise<void>): Promise<void> => {
    await stop();
    await change();
    await start();
  };
  onTestFinished(() => stop());
  await start();
  return {
    ports,
    httpPorts: () => everyName.map((name) => running.get(name)?.adminPort),
    start,
    stop,
    restart: () => whileStopped(async () => {}),
    backUp: () => whileStopped(() => cp(data, backup, { recursive: true })),
    /** As `vc restore` does it, by default without the old data. The servers get new node ids. */
    restore: ({ keepsMembers = false } = {}) =>
      whileStopped(() => {
        const [dataDir = "", ...others] = everyName.map((name) => join(data, name));
        const membersFrom = keepsMembers ? undefined : [];
        return restoreData({ source: join(backup, "s1"), dataDir, others, membersFrom }, () => {});
      }),
    /** As with the snapshot of a machine. The servers issue the same dots again. */
    rollBack: () =>
      whileStopped(async () => {
        await rm(data, { recursive: true });
        await cp(backup, data, { recursive: true });
      }),
  };
}

/** Two workers share the parts, by default four. */
export async function startSite(
  more: Partial<ServerOptions> = {},
  init: Partial<InitOptions> = {},
) {
  const nats = await NatsCluster.start();
  onTestFinished(() => nats.stop());
  await initSite({ servers: nats.addresses, site: "eu", parts: 4, replicas: 1, ...init });
  const ports = await freePorts(2);
  const start = (): Promise<RunningServer[]> =>
    Promise.all(
      ports.map(async (port, at) => {
        const name = `w${at + 1}`;
        const site = { name: "eu", nats: nats.addresses, parts: `${at + 1}/2` };
        const members = [{ name, host: LOOPBACK, port }];
        const worker = await startServer({ name, members, site, dataDir: null, ...QUIET, ...more });
        onTestFinished(() => worker.stop());
        await worker.untilServing();
        return worker;
      }),
    );
  let workers = await start();
  const restart = async (): Promise<void> => {
    await Promise.all(workers.map((worker) => worker.stop()));
    workers = await start();
  };
  const httpPorts = () => workers.map(({ adminPort }) => adminPort);
  return { ports, httpPorts, restart, stopWorker: async (at: number) => workers[at]?.stop() };
}

/** For `describe.each`: a cluster, and a site if NATS is installed. */
export const SETUPS = [
  { name: "a cluster", start: (more?: Partial<ServerOptions>) => startCluster(1, more) },
  ...(natsVersion === undefined ? [] : [{ name: "a site", start: startSite }]),
];
