/** Three servers, of which the test can cut off the last. Everything ends with the test. */
import { type ServerOptions, startServer } from "@vclock/server";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { expect, onTestFinished } from "vitest";
import { eventually } from "./world.js";

export async function startDivisible(more: Partial<ServerOptions> = {}) {
  const ports = await freePorts(3);
  const links = await Promise.all(ports.map((port) => TcpLink.open({ host: LOOPBACK, port })));
  onTestFinished(async () => void (await Promise.all(links.map((link) => link.close()))));
  const membersOf = (own: number) =>
    ports.map((port, at) => {
      const isAcross = (own === 2) !== (at === 2);
      const linked = links[at]?.port ?? 0;
      return { name: `s${at + 1}`, host: LOOPBACK, port: isAcross ? linked : port };
    });
  const quiet = { admin: null, dataDir: null, logLevel: "silent" } as const;
  const servers = await Promise.all(
    ports.map((_, at) =>
      startServer({ name: `s${at + 1}`, members: membersOf(at), ...quiet, ...more }),
    ),
  );
  onTestFinished(async () => void (await Promise.all(servers.map((server) => server.stop()))));
  const untilPeers = (count: number) =>
    eventually(() => expect(servers[2]?.status().peers.filter(({ up }) => up)).toHaveLength(count));
  await Promise.all(servers.map((server) => server.untilServing()));
  await untilPeers(2);
  return {
    ports,
    cutOff() {
      for (const link of links) {
        link.set("reset");
        link.disconnect();
      }
      return untilPeers(0);
    },
    heal() {
      for (const link of links) link.set("pass");
      return untilPeers(2);
    },
  };
}
