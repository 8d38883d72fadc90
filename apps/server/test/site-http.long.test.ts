/** The HTTP API, the page and access rules at a worker that has only half of the parts. */
import { describe, expect, it } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { TestAccess } from "./support/access.js";
import { TestClient } from "./support/client.js";
import { startMember } from "./support/cluster.js";
import { ask, post, value } from "./support/http.js";
import { hasNats, keys, skipped, TestSite } from "./support/site.js";

const TEXT = { "content-type": "text/plain" };
const [near = "", , , , far = ""] = keys;

async function halves(site: TestSite): Promise<RunningServer> {
  const [one] = await Promise.all([site.worker("w1", "1/2"), site.worker("w2", "2/2")]);
  return one;
}

describe.skipIf(!hasNats)(`HTTP at a worker${skipped}`, () => {
  it("reaches the keys of all workers", async () => {
    const server = await halves(await TestSite.start());
    for (const key of keys) {
      const written = await ask(server, `/v1/keys/${key}`, TEXT, "PUT", `at ${key}`);
      expect(written.status).toBe(200);
    }
    expect((await ask(server, `/v1/keys/${far}`)).body).toBe(`at ${far}`);
    const sorted = keys.toSorted();
    const { body } = await ask(server, "/v1/keys?values=true&limit=1000");
    const versions = (key: string) => [expect.objectContaining({ value: `at ${key}` })];
    const expected = sorted.map((key) => expect.objectContaining({ key, versions: versions(key) }));
    expect(body).toEqual({ keys: expected, after: null });
    const pages = [];
    for (let after = ""; ;) {
      const page = (await ask(server, `/v1/keys?limit=3${after && `&after=${after}`}`)).body;
      pages.push(...page.keys.map(({ key }: { key: string }) => key));
      after = page.after;
      if (after === null) break;
    }
    expect(pages).toEqual(sorted);
    const once = await ask(server, "/v1/changes?since=beginning&once=true");
    const told = once.body.split("\n").flatMap((line: string) => (line ? [JSON.parse(line)] : []));
    const changed = told.filter(({ type }: { type: string }) => type === "changed");
    expect(changed.map(({ key }: { key: string }) => key).toSorted()).toEqual(sorted);
    for (let count = 1; count <= 3; count++) {
      const added = await ask(server, "/v1/counters/visits", {}, "POST");
      expect(added.status).toBe(200);
      expect((await ask(server, "/v1/keys/visits")).body).toBe(count);
    }
  });

  it("shows all keys on the page, and writes them", async () => {
    const server = await halves(await TestSite.start());
    for (const key of [near, far]) {
      const written = await post(server, "/api/update", { key, value: value("red") });
      expect(written.status).toBe(200);
      expect((await ask(server, `/api/key?key=${key}`)).body).toMatchObject({ key });
    }
    const { body } = await ask(server, "/api/keys?prefix=key-");
    expect(body.keys.map(({ key }: { key: string }) => key)).toEqual([near, far].toSorted());
  });

  it("knows the other workers, and sends no backup of one", async () => {
    const server = await halves(await TestSite.start());
    const worker = (name: string, first: number, last: number) => {
      const status = { name, phase: "serving", site: { parts: 8, first, last } };
      return { name, isSelf: name === "w1", status };
    };
    await expect
      .poll(async () => (await ask(server, "/api/cluster")).body)
      .toMatchObject({
        site: { isNatsUp: true },
        members: [worker("w1", 0, 3), worker("w2", 4, 7)],
      });
    const backup = await ask(server, "/v1/backup");
    expect(backup).toMatchObject({ status: 409, body: { code: "worker" } });
  });

  it("keeps users within their permissions, whichever worker answers", async () => {
    const site = await TestSite.start();
    await site.worker("w2", "2/2");
    const access = await TestAccess.of({ ann: { write: [far], list: [far] } });
    const options = await site.options("w1", "1/2");
    const server = await startMember("w1", { ...options, accessFile: access.path });
    await server.untilServing();
    const client = await TestClient.withToken(server.port, access.token("ann"));
    expect(await client.update(far, "hers")).toMatchObject({ type: "writeReply", server: "w2" });
    expect(await client.update(near, "not hers")).toMatchObject({ reason: "not-allowed" });
    expect((await client.keys("key-")).keys).toEqual([{ key: far, siblings: 1 }]);
  });
});
