import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { natsVersion, NatsCluster, skipped } from "@vclock/toolkit/nats";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { connectSite, type InitStep, initSite } from "../src/index.js";

describe.skipIf(natsVersion === undefined)(`initSite${skipped}`, () => {
  const folder = mkdtempSync(join(tmpdir(), "vclock-credentials-"));
  const credentialsFile = join(folder, "credentials");
  let nats: NatsCluster;
  let to: { servers: string[]; credentialsFile: string };

  beforeAll(async () => {
    writeFileSync(credentialsFile, "vclock:s3:cret\n");
    const authorization = { user: "vclock", password: "s3:cret" };
    nats = await NatsCluster.start({ settings: { authorization } });
    to = { servers: nats.addresses, credentialsFile };
  });
  afterAll(async () => {
    await nats?.stop();
    rmSync(folder, { recursive: true });
  });

  it("creates what is missing, once, and shows each step", async () => {
    const seen: InitStep[] = [];
    const states = async (options: object) => {
      const { steps } = await initSite({ ...to, site: "eu", parts: 8, ...options });
      return steps.map(({ name, state }) => `${name} ${state}`);
    };
    const onStep = (step: InitStep) => void seen.push(step);
    expect(await states({ isDryRun: true })).toEqual(["VC_eu missing", "vc-parts missing"]);
    expect(await states({ onStep })).toEqual(["VC_eu created", "vc-parts created"]);
    expect(seen[0]?.what).toBe("log of site eu, 8 parts");
    expect(await states({})).toEqual(["VC_eu exists", "vc-parts exists"]);
    const site = await connectSite({ ...to, site: "eu" });
    expect([site.name, site.parts]).toEqual(["eu", 8]);
    expect(site.id).toMatch(/^eu~[0-9a-f]{16}$/);
    await site.close();
  });

  it("changes nothing that does not fit", async () => {
    await initSite({ ...to, site: "eu", parts: 8 });
    await expect(initSite({ ...to, site: "eu", parts: 16 })).rejects.toThrow("has 8 parts, not 16");
    await expect(initSite({ ...to, site: "eu", replicas: 3 })).rejects.toThrow("need a cluster");
    await expect(initSite({ ...to, site: "us", copies: [{ site: "x" }] })).rejects.toThrow(
      "site x has no log",
    );
    const connection = await connect({ servers: nats.addresses, user: "vclock", pass: "s3:cret" });
    const { streams } = await jetstreamManager(connection);
    await streams.add({ name: "VC_orders", subjects: ["orders"] });
    await connection.close();
    await expect(initSite({ ...to, site: "orders" })).rejects.toThrow("is not a log of vclock");
  });

  it("fixes the patterns of a site, and passes them on to a site that copies it", async () => {
    const patterns = ["team:*:", "users/*/"];
    const { steps } = await initSite({ ...to, site: "north", patterns: patterns.toReversed() });
    expect(steps[0]?.what).toBe("log of site north, 64 parts, the patterns team:*: users/*/");
    const copies = [{ site: "north" }];
    await expect(initSite({ ...to, site: "south", copies, patterns: [] })).rejects.toThrow(
      "site north has the patterns team:*: users/*/, but south has no patterns",
    );
    expect(await initSite({ ...to, site: "south", copies })).toMatchObject({ patterns });
    await expect(initSite({ ...to, site: "north", patterns: ["a/*/"] })).rejects.toMatchObject({
      hint: expect.stringContaining("cannot be changed"),
    });
    await initSite({ ...to, site: "plain" });
    await expect(initSite({ ...to, site: "plain", copies })).rejects.toThrow("no patterns");
    for (const name of ["north", "south"]) {
      const site = await connectSite({ ...to, site: name });
      await site.close();
      expect(site.patterns).toEqual(patterns);
    }
  });

  it("says why it cannot connect", async () => {
    const { servers } = to;
    await expect(initSite({ servers, site: "eu" })).rejects.toThrow("Authorization Violation");
    await expect(connectSite({ ...to, site: "asia" })).rejects.toMatchObject({
      message: "site asia has no log yet",
      sites: expect.arrayContaining(["eu"]),
    });
    await expect(initSite({ ...to, servers: [`tls://${servers[0]}`], site: "eu" })).rejects.toThrow(
      "does not support 'tls'",
    );
    await expect(initSite({ ...to, site: "a.b" })).rejects.toThrow('"a.b" is no name of a site');
  });

  it("copies another site in the same account", async () => {
    for (const site of ["a", "b"]) await initSite({ ...to, site });
    await initSite({ ...to, site: "a", copies: [{ site: "b" }] });
    const site = await connectSite({ ...to, site: "a" });
    expect(site.logs.map(({ name, stream }) => `${name} ${stream}`)).toEqual([
      "a VC_a",
      "b VC_a_b",
    ]);
    await site.close();
  });
});
