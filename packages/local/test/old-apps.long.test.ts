/** The real bundles of earlier releases, at limits that release 403efd15 did not know. */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { describe, expect, it, onTestFinished } from "vitest";
import { type Local, memoryStorage } from "../src/index.js";
import { openSpaces } from "../src/spaces.js";
import { startIssuer } from "./support/issuer.js";
import { loadRelease } from "./support/release.js";
import { clientOf, SETUPS } from "./support/servers.js";
import { eventually, open } from "./support/world.js";

const LARGE = "x".repeat(20_000);

describe.each(SETUPS)("in $name", ({ start }) => {
  async function startWithQuota() {
    const issuer = await startIssuer({ storageBytes: 30_000, write: ["a/"], watch: ["a/"] });
    const admin = { host: LOOPBACK, port: 0 };
    const { ports, httpPorts } = await start({ accessFile: issuer.accessFile, admin });
    const servers = [`ws://${LOOPBACK}:${httpPorts()[0]}`];
    const token = issuer.token("ann");
    const openApp = async (release: "403efd15" | "c9607f31", more = {}): Promise<Local> => {
      const { openLocal } = await loadRelease(release);
      const storage = memoryStorage();
      const local = await openLocal({ servers, token, prefixes: ["a/"], storage, ...more });
      onTestFinished(() => local.close());
      return local;
    };
    return { servers, token, issuer, openApp, client: await clientOf(ports, token) };
  }

  const waitsAtQuota = (local: Local) =>
    eventually(() => {
      const error = { code: "VC_STORE_FULL", detail: "quota" };
      expect(local.status).toMatchObject({ pending: 1, rejected: 0, error });
    });

  it("an app of 403efd15 keeps a change above the quota as rejected, and can delete", async () => {
    const { client, openApp } = await startWithQuota();
    const local = await openApp("403efd15");
    // In a site, some of these tags belong to the other worker.
    const tags = ["a/{1}", "a/{2}", "a/{3}", "a/{4}", "a/{5}", "a/{6}"];
    for (const tag of tags) {
      await client.update(`${tag}/old`, LARGE);
      await local.synced();
      await local.update(`${tag}/new`, LARGE);
      await local.delete(`${tag}/old`);
      await eventually(() => expect(local.status.pending).toBe(0));
      expect(await client.get(`${tag}/old`)).toBeUndefined();
    }
    const error = { code: "VC_TOO_LARGE", detail: "quota" };
    expect(await local.rejected()).toMatchObject(
      tags.map((tag) => ({ key: `${tag}/new`, value: LARGE, error })),
    );
  });

  it("later apps wait, and other clients get the usual error", async () => {
    const { client, openApp, servers, token } = await startWithQuota();
    for (const local of [await openApp("c9607f31"), await open({ servers, token })]) {
      await local.update("a/1", LARGE + LARGE);
      await waitsAtQuota(local);
    }
    await expect(client.update("a/1", LARGE + LARGE, { id: "once" })).rejects.toMatchObject({
      code: "VC_STORE_FULL",
      detail: "quota",
    });
    const url = `${servers[0]?.replace("ws:", "http:")}/v1/keys/a%2F1`;
    const headers = { authorization: `Bearer ${token}`, "idempotency-key": "twice" };
    expect((await fetch(url, { method: "PUT", headers, body: LARGE + LARGE })).status).toBe(507);
  });

  it("a later app waits with a push that 403efd15 has left in flight", async () => {
    const { openApp } = await startWithQuota();
    const storage = memoryStorage();
    // The edit and its push are stored, but the refusal is not.
    let hasRefusal = false;
    const append: typeof storage.append = async (entry) => {
      hasRefusal ||= Buffer.from(entry.bytes).includes("VC_TOO_LARGE");
      if (hasRefusal) throw new Error("the disk has failed");
      return storage.append(entry);
    };
    const old = await openApp("403efd15", { storage: { ...storage, append } });
    await old.update("a/1", LARGE + LARGE);
    await eventually(() => expect(hasRefusal).toBe(true));
    await old.close();
    await waitsAtQuota(await openApp("c9607f31", { storage }));
  });

  it("an app of 403efd15 continues after a write that its role in a space forbids", async () => {
    const { issuer, openApp, servers } = await startWithQuota();
    const bob = await open({ servers, token: issuer.token("bob"), prefixes: ["a/"] });
    const space = await (await openSpaces(bob, { list: "a/spaces/" })).create();
    await space.setRole("app:ann", "reader");
    await bob.synced();
    const local = await openApp("403efd15", { prefixes: ["a/", space.prefix] });
    await local.update(`${space.prefix}1`, "forbidden");
    await local.update("a/1", "allowed");
    await eventually(() => expect(local.status).toMatchObject({ pending: 0, rejected: 1 }));
  });
});
