import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";

import { connect, type Client } from "@vclock/sdk";
import { startServer, type RunningServer } from "@vclock/server";
import { afterAll, beforeAll, expect, it, vi } from "vitest";

import { Lease } from "../src/lease.js";

const dir = join(import.meta.dirname, "..");

it("prints what the README shows", async () => {
  const { stdout } = await promisify(execFile)(process.execPath, ["dist/main.js"], { cwd: dir });
  expect(await readFile(join(dir, "README.md"), "utf8")).toContain(stdout);
});

const servers: RunningServer[] = [];
let clients: readonly Client[];
beforeAll(async () => {
  // The earlier members connect to the later ones, so these start first.
  const members = ["s1", "s2", "s3"].map((name) => ({ name, host: "127.0.0.1", port: 0 }));
  for (const member of members.toReversed()) {
    const options = { members, dataDir: null, admin: null, logLevel: "silent" } as const;
    const server = await startServer({ ...options, name: member.name });
    member.port = server.port;
    servers.push(server);
  }
  await Promise.all(servers.map((server) => server.untilServing()));
  clients = await Promise.all(servers.map(({ address }) => connect({ servers: [address] })));
});
afterAll(async () => {
  await Promise.all(clients.map((client) => client.close()));
  await Promise.all(servers.map((server) => server.stop()));
});

it("a lease has one holder at most, although clients of several servers try at the same time", async () => {
  for (let round = 0; round < 50; round += 1) {
    const leases = clients.map((client, i) => new Lease(client, `l${round}`, `${i}`, 60_000));
    const attempts = leases.map(async (lease) => {
      await pause(10 * Math.random());
      return lease.take();
    });
    const taken = (await Promise.all(attempts)).filter(Boolean).length;
    expect(taken).toBeLessThanOrEqual(1);
    expect(leases.filter((lease) => lease.isHeld)).toHaveLength(taken);
  }
});

it("a lease can be renewed, and is free when its holder does not", async () => {
  const [ann, bob] = clients.map((client, i) => new Lease(client, "lease", `${i}`, 1_000)) as [
    Lease,
    Lease,
  ];
  expect([await ann.take(), await ann.take(), await bob.take()]).toEqual([true, true, false]);
  await vi.waitFor(async () => expect(await bob.take()).toBe(true), 30_000);
  expect(ann.isHeld).toBe(false);
});
