/** Three servers for the app, with an operator who can cut one off, back up and restore. */
import { createHash } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";

import { type RunningServer, startServer } from "@vclock/server";
import { loadAnyCopy, restoreData } from "@vclock/server/backup";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { expect, onTestFinished } from "vitest";
import { issuerAt } from "../../demo/access.js";
import { PATIENT } from "./steps.js";

export const TOKEN = "operator";
const NAMES = ["s1", "s2", "s3"];

export async function writeAccessFile(folder: string, sitePort: number): Promise<string> {
  const hash = createHash("sha256").update(TOKEN).digest("base64url");
  const operator = { tokens: [`sha256:${hash}`], administer: true };
  const path = join(folder, "access.json");
  const access = { users: { operator }, issuers: { demo: issuerAt(sitePort) } };
  await writeFile(path, JSON.stringify(access));
  return path;
}

/** What `vc backup` does. */
export async function backUp(httpPort: number, backup: string): Promise<void> {
  const headers = { authorization: `Bearer ${TOKEN}` };
  // Node cancels an unread body when it collects its response, so the response is kept.
  const response = await fetch(`http://${LOOPBACK}:${httpPort}/v1/backup`, { headers });
  expect(response.status).toBe(200);
  await mkdir(join(backup, ".."));
  await loadAnyCopy(backup, response.body as AsyncIterable<Uint8Array>);
}

export async function startCluster(folder: string, sitePort: number) {
  const accessFile = await writeAccessFile(folder, sitePort);
  const free = await freePorts(6);
  const [ports, httpPorts] = [free.slice(0, 3), free.slice(3)];
  const [dataDir = "", ...others] = NAMES.map((name) => join(folder, name));
  const source = join(folder, "backup/s1");
  // s3 and the other two reach each other through these links.
  const links = await Promise.all(ports.map((port) => TcpLink.open({ host: LOOPBACK, port })));
  const start = (name: string, own: number) =>
    startServer({
      name,
      members: NAMES.map((other, at) => {
        const isAcross = (own === 2) !== (at === 2);
        return { name: other, host: LOOPBACK, port: (isAcross ? links[at]?.port : ports[at]) ?? 0 };
      }),
      dataDir: join(folder, name),
      accessFile,
      admin: { host: LOOPBACK, port: httpPorts[own] ?? 0 },
      allowedOrigins: [`http://localhost:${sitePort}`],
      logLevel: "silent",
    });
  let servers: RunningServer[] = [];
  const stop = () => Promise.all(servers.map((server) => server.stop()));
  const untilPeersOfLast = (count: number) =>
    expect
      .poll(() => servers[2]?.status().peers.filter(({ up }) => up).length, PATIENT)
      .toBe(count);
  const startAll = async (): Promise<void> => {
    servers = await Promise.all(NAMES.map(start));
    await Promise.all(servers.map((server) => server.untilServing()));
    await untilPeersOfLast(2);
  };
  onTestFinished(async () => {
    await stop();
    await Promise.all(links.map((link) => link.close()));
  });
  await startAll();
  return {
    httpAddresses: httpPorts.map((port) => ({ host: LOOPBACK, port })),
    cutOffLast() {
      for (const link of links) {
        link.set("reset");
        link.disconnect();
      }
      return untilPeersOfLast(0);
    },
    heal() {
      for (const link of links) link.set("pass");
      return untilPeersOfLast(2);
    },
    backUp: () => backUp(httpPorts[0] ?? 0, source),
    /** What `vc restore` does, between a stop and a start. */
    async restore(membersFrom?: readonly string[]) {
      await stop();
      await restoreData({ source, dataDir, others, membersFrom }, () => {});
      await startAll();
    },
  };
}
