/**
 * A cluster with end users, and a site on real NATS that it can move into. All end with the test.
 */
import { generateKeyPairSync } from "node:crypto";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { type Client, connect } from "@vclock/sdk";
import { type RunningServer, type ServerOptions, startServer } from "@vclock/server";
import { hashOf } from "@vclock/server/access";
import { signJwt } from "@vclock/toolkit/jwt";
import { NatsCluster, SITE_SERVERS } from "@vclock/toolkit/nats";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { expect, onTestFinished } from "vitest";

import { runCommand, runJson } from "./in-process.js";

export const OPERATOR = `vc_${"a".repeat(43)}`;
export const BACKEND = `vc_${"b".repeat(43)}`;
export const PATIENT = { timeout: 30_000, interval: 25 };

export type Move = Awaited<ReturnType<typeof prepareMove>>;

/** @param size of the cluster */
export async function prepareMove(size: number, issuerMore: object = {}) {
  const dir = await mkdtemp(join(tmpdir(), "vc-move-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true, maxRetries: 10 }));
  const { accessFile, token } = await writeAccess(dir, issuerMore);
  const nats = await NatsCluster.start({ count: SITE_SERVERS });
  onTestFinished(() => nats.stop());
  const start = async (options: ServerOptions): Promise<RunningServer> => {
    const server = await startServer({ accessFile, logLevel: "silent", ...options });
    onTestFinished(() => server.stop());
    return server;
  };

  const free = await freePorts(2 * size);
  const [ports, httpPorts] = [free.slice(0, size), free.slice(size)];
  const members = ports.map((port, at) => ({ name: `s${at + 1}`, host: LOOPBACK, port }));
  const startMember = (at: number, more: Partial<ServerOptions> = {}) => {
    const { name = "" } = members[at] ?? {};
    const admin = { host: LOOPBACK, port: httpPorts[at] ?? 0 };
    return start({ name, members, admin, dataDir: join(dir, name), ...more });
  };
  const servers = await Promise.all(members.map((_, at) => startMember(at)));
  await Promise.all(servers.map((server) => server.untilServing()));

  const siteFlags = (site: string) => ["--nats", nats.addresses.join(), "--site", site];
  const moveWords = (site: string, count = size): string[] => {
    const some = (all: readonly number[]) => all.slice(0, count).map(String);
    const hosts = some(ports).map(() => LOOPBACK);
    const cluster = ["--hosts", ...hosts, "--ports", ...some(ports)];
    return [...cluster, "--http-ports", ...some(httpPorts), ...siteFlags(site)];
  };
  return {
    dir,
    nats,
    token,
    accessFile,
    members,
    httpPorts,
    servers,
    startMember,
    siteFlags,
    moveWords,
    async init(site: string, ...flags: string[]): Promise<void> {
      const replicas = ["--replicas", `${SITE_SERVERS}`];
      const { code, stderr } = await runCommand([
        "site init",
        ...siteFlags(site),
        ...replicas,
        ...flags,
      ]);
      expect(code, stderr).toBe(0);
    },
    /** Runs `vc site move` with the first `count` members. */
    move(site: string, flags: readonly string[], { count = size, as = OPERATOR } = {}) {
      const env = { VC_TOKEN: as, VC_TIMEOUT_MS: "30000" };
      return runJson(["site move", ...moveWords(site, count), ...flags], env);
    },
    /** @param parts such as `1/2` */
    async worker(site: string, name: string, parts?: string): Promise<RunningServer> {
      const [port = 0] = await freePorts(1);
      const worker = await start({
        name,
        members: [{ name, host: LOOPBACK, port }],
        admin: { host: LOOPBACK, port: 0 },
        dataDir: join(dir, site, name),
        site: { nats: nats.addresses, name: site, parts },
      });
      await worker.untilServing();
      return worker;
    },
  };
}

export async function clientOf(
  servers: readonly RunningServer[],
  token = BACKEND,
): Promise<Client> {
  const addresses = servers.map(({ address }) => address);
  const client = await connect({ servers: addresses, token, timeoutMs: 30_000 });
  onTestFinished(() => client.close());
  return client;
}

async function writeAccess(dir: string, issuerMore: object) {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  await writeFile(join(dir, "key.pem"), publicKey.export({ type: "spki", format: "pem" }));
  const users = {
    operator: { tokens: [hashOf(OPERATOR)], administer: true, monitor: true },
    backend: { tokens: [hashOf(BACKEND)], write: [""], list: [""], watch: [""] },
  };
  const own = { write: ["users/{sub}/"], watch: ["users/{sub}/"], spaces: "spaces/" };
  const app = { issuer: "i", audience: "a", keyFile: "key.pem", ...own, ...issuerMore };
  const accessFile = join(dir, "access.json");
  await writeFile(accessFile, JSON.stringify({ users, issuers: { app } }));
  return { accessFile, token: (sub: string) => signJwt(privateKey, { iss: "i", aud: "a", sub }) };
}
