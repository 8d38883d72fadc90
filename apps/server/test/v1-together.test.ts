/** Values that expire, counters, merge rules, and several keys at once, over HTTP. */
import { describe, expect, it } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { TestAccess } from "./support/access.js";
import { alone, type Answer, ask, three } from "./support/http.js";
import { waitFor } from "./support/wait-for.js";

type Headers = Readonly<Record<string, string>>;
const TEXT = { "content-type": "text/plain" };
const JSON_TYPE = { "content-type": "application/json" };

const add = (server: RunningServer, query = "", headers: Headers = {}): Promise<Answer> =>
  ask(server, `/v1/counters/hits${query}`, headers, "POST");

const batch = (server: RunningServer, body: object, headers: Headers = {}): Promise<Answer> =>
  ask(server, "/v1/batch", { ...JSON_TYPE, ...headers }, "POST", JSON.stringify(body));

it("a value expires, and tells how long it stays", async () => {
  const [s1, s2] = (await three()) as [RunningServer, RunningServer];
  const short = "/v1/keys/short?ttlMs=400";
  const written = await ask(s1, short, TEXT, "PUT", "v");
  expect(written.status).toBe(200);
  await ask(s1, "/v1/keys/long?ttlMs=3600000", TEXT, "PUT", "v");
  const { headers } = await ask(s2, "/v1/keys/long");
  expect(Number(headers["vclock-ttl"])).toBeGreaterThan(3_500_000);
  const { keys } = (await ask(s2, "/v1/keys?prefix=long&values=true")).body;
  expect(keys[0].versions[0].ttlMs).toBeGreaterThan(3_500_000);
  await waitFor("it to expire", async () => (await ask(s2, "/v1/keys/short")).status === 404);
  expect((await ask(s1, "/v1/keys/long")).body).toBe("v");
  for (const ttlMs of ["0", "-1", "1.5", "soon", "1e3"]) {
    const refused = await ask(s1, `/v1/keys/k?ttlMs=${ttlMs}`, TEXT, "PUT", "v");
    expect([ttlMs, refused.status]).toEqual([ttlMs, 400]);
  }
});

it("an update keeps the TTL on request, also in a batch", async () => {
  const server = await alone();
  const put = { method: "PUT", key: "k", value: "in a batch", keepTtl: true };
  await ask(server, "/v1/keys/k?ttlMs=3600000", TEXT, "PUT", "first");
  await ask(server, "/v1/keys/k?keepTtl=true", TEXT, "PUT", "second");
  await batch(server, { operations: [put] });
  const operations = [
    { method: "DELETE", key: "other" },
    { ...put, value: "last" },
  ];
  await batch(server, { operations, atomic: true });
  const { body, headers } = await ask(server, "/v1/keys/k");
  expect([body, Number(headers["vclock-ttl"])]).toEqual(["last", expect.closeTo(3_600_000, -6)]);
  const invalid = [
    ask(server, "/v1/keys/k?keepTtl=yes", TEXT, "PUT", "v"),
    ask(server, "/v1/keys/k?ttlMs=3162000000000", TEXT, "PUT", "v"),
    batch(server, { operations: [{ ...put, keepTtl: "true" }] }),
    batch(server, { operations: [{ method: "DELETE", key: "k", keepTtl: true }] }),
  ];
  for (const { status } of await Promise.all(invalid)) expect(status).toBe(400);
});

describe("a counter", () => {
  it("counts a retry once, or reports an unknown outcome", async () => {
    const server = await alone({ tuning: { newAdditionsMax: 4 } });
    const once = { "idempotency-key": "a click of the user" };
    for (const _ of [1, 2]) expect((await add(server, "?retry=true", once)).body.value).toBe(1);
    for (let i = 0; i < 6; i++) await add(server, "", { "idempotency-key": `order no. ${i}` });
    const retried = await add(server, "?retry=true", { "idempotency-key": "order no. 0" });
    expect(retried).toMatchObject({ status: 400, body: { applied: "unknown" } });
    expect((await add(server, "?retry=true")).body).toMatchObject({ status: 400, applied: "no" });
    expect((await ask(server, "/v1/keys/hits")).body).toBe(7);
  });

  it("adds up what all servers got, and counts repetitions once", async () => {
    const servers = await three();
    const once = { "idempotency-key": "a click of the user" };
    const requests = servers.flatMap((server) => [
      add(server),
      add(server, "?amount=10"),
      add(server, "?amount=-1"),
      add(server, "?amount=100", once),
    ]);
    for (const { status } of await Promise.all(requests)) expect(status).toBe(200);
    await waitFor("the sum", async () => {
      const sums = await Promise.all(servers.map((server) => ask(server, "/v1/keys/hits")));
      return sums.every(({ body }) => body === 130);
    });
  });

  it("expires with the time of its first addition, and tells it", async () => {
    const server = await alone();
    await add(server, "?ttlMs=60000");
    const { body } = await add(server, "?ttlMs=3600000");
    expect(body.value).toBe(2);
    expect(body.ttlMs).toBeGreaterThan(0);
    expect(body.ttlMs).toBeLessThanOrEqual(60_000);
    await ask(server, "/v1/keys/hits", {}, "DELETE");
    await add(server);
    expect((await add(server, "?ttlMs=60000")).body).not.toHaveProperty("ttlMs");
  });

  it("rejects what is not an integer, and keys that hold something else", async () => {
    const server = await alone();
    for (const amount of ["1.5", "many", "99999999999999999", ""])
      expect([amount, (await add(server, `?amount=${amount}`)).status]).toEqual([amount, 400]);
    await ask(server, "/v1/keys/hits", TEXT, "PUT", "text");
    expect(await add(server)).toMatchObject({ status: 400, body: { applied: "no" } });
    expect((await add(server, "", { "idempotency-key": "short" })).status).toBe(400);
  });
});

describe("an atomic batch", () => {
  it("changes all keys or none, and reads them at one moment", async () => {
    const server = await alone();
    const operations = [
      { method: "DELETE", key: "none" },
      { method: "PUT", key: "from", value: 10 },
      { method: "PUT", key: "to", value: 20, ttlMs: 60_000 },
    ];
    const { status, body } = await batch(server, { atomic: true, operations });
    expect([status, body.results.map(({ key, siblings }: any) => [key, siblings])]).toEqual([
      200,
      [
        ["none", 0],
        ["from", 1],
        ["to", 1],
      ],
    ]);
    const reads = ["from", "to", "none"].map((key) => ({ method: "GET", key }));
    const read = await batch(server, { atomic: true, operations: reads });
    expect(read.body.results.map((result: any) => result.status)).toEqual([200, 200, 404]);
    expect(read.body.results[1].versions).toMatchObject([{ value: 20, ttlMs: expect.any(Number) }]);
  });

  it("changes nothing if one of them is not possible", async () => {
    const server = await alone({ tuning: { siblingsMax: 1 } });
    const put = (key: string) => ({ method: "PUT", key, value: 1, context: "none" });
    await batch(server, { operations: [put("full")] });
    const refused = await batch(server, { atomic: true, operations: [put("a"), put("full")] });
    expect(refused).toMatchObject({ status: 409, body: { applied: "no" } });
    expect((await ask(server, "/v1/keys/a")).status).toBe(404);
    const mixed = [put("a"), { method: "GET", key: "b" }];
    expect((await batch(server, { atomic: true, operations: mixed })).status).toBe(400);
  });

  it("needs the permission for each of its keys", async () => {
    const access = await TestAccess.of({ ann: { read: ["a/"], write: ["a/"] } });
    const server = await alone({ accessFile: access.path });
    const asAnn = { authorization: `Bearer ${access.token("ann")}` };
    for (const method of ["PUT", "GET", "DELETE"]) {
      const value = method === "PUT" ? 1 : undefined;
      const operations = ["a/x", "b/x"].map((key) => ({ method, key, value }));
      const refused = await batch(server, { atomic: true, operations }, asAnn);
      expect([method, refused.status]).toEqual([method, 403]);
    }
  });
});

it("a merge rule makes one value of siblings, which can still be seen", async () => {
  const server = await alone({ mergeRules: { "cart:": "union", "cart:x": "largest" } });
  const write = (key: string, value: unknown) =>
    ask(
      server,
      `/v1/keys/${key}`,
      { ...JSON_TYPE, "vclock-context": "none" },
      "PUT",
      JSON.stringify(value),
    );
  for (const key of ["cart:1", "other"]) {
    await write(key, ["pizza", "salad"]);
    await write(key, ["beer", "pizza"]);
  }
  expect((await ask(server, "/v1/keys/cart:1")).body).toEqual(["beer", "pizza", "salad"]);
  expect((await ask(server, "/v1/keys/other")).status).toBe(300);
  const both = await ask(server, "/v1/keys/cart:1?unmerged=true");
  expect([both.status, both.body.versions.length]).toEqual([300, 2]);
  await write("cart:x", 3);
  await write("cart:x", 12);
  expect((await ask(server, "/v1/keys/cart:x")).body).toBe(12);
  await expect(alone({ mergeRules: { a: "newest" as "union" } })).rejects.toThrow(/mergeRules/);
});
