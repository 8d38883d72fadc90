/**
 * Starts three servers for the examples of all guides, and hands their addresses to
 * `vitest.config.ts`.
 */
import { startServer } from "@vclock/server";
import { freePorts } from "@vclock/toolkit/ports";
import type { TestProject } from "vitest/node";

declare module "vitest" {
  interface ProvidedContext {
    readonly servers: readonly string[];
  }
}

export default async function start({ provide }: TestProject): Promise<() => Promise<unknown>> {
  const ports = await freePorts(3);
  const members = ports.map((port, index) => ({ name: `s${index + 1}`, host: "127.0.0.1", port }));
  const servers = await Promise.all(
    members.map(({ name }) =>
      startServer({ name, members, admin: null, dataDir: null, logLevel: "silent" }),
    ),
  );
  await Promise.all(servers.map((server) => server.untilServing()));
  provide(
    "servers",
    ports.map((port) => `127.0.0.1:${port}`),
  );
  return () => Promise.all(servers.map((server) => server.stop()));
}
