/** `/v1/keys/{key}`, as programs in any language use it. */
import { describe, expect, it } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { alone, type Answer, ask, three } from "./support/http.js";

type Headers = Readonly<Record<string, string>>;
const TEXT = { "content-type": "text/plain" };
const JSON_TYPE = { "content-type": "application/json" };
const BLIND = { "vclock-context": "none" };

const read = (server: RunningServer, key: string, headers?: Headers): Promise<Answer> =>
  ask(server, `/v1/keys/${encodeURIComponent(key)}`, headers);

const write = (
  server: RunningServer,
  key: string,
  body: string | Uint8Array,
  headers: Headers = TEXT,
): Promise<Answer> => ask(server, `/v1/keys/${encodeURIComponent(key)}`, headers, "PUT", body);

describe("a value", () => {
  it.each<[string, string | undefined, string, string, unknown]>([
    ["text", "text/plain", "pizza", "text/plain; charset=utf-8", "pizza"],
    [
      "what curl and Python send",
      "application/x-www-form-urlencoded",
      "a=b&c",
      "text/plain; charset=utf-8",
      "a=b&c",
    ],
    ["JSON", "application/json", ' {"a": [1, null]}', "application/json", { a: [1, null] }],
    ["a text in JSON", "application/json", '"pizza"', "text/plain; charset=utf-8", "pizza"],
    ["bytes", undefined, "\0\u0001", "application/octet-stream", "\0\u0001"],
    ["a file", "image/png", "x", "application/octet-stream", "x"],
    [
      "a value of another encoding",
      "application/octet-stream; tag=7",
      "x",
      "application/octet-stream; tag=7",
      "x",
    ],
  ])("is stored and returned as %s", async (_, type, body, typeAfter, bodyAfter) => {
    const server = await alone();
    const written = await write(
      server,
      "k",
      body,
      type === undefined ? {} : { "content-type": type },
    );
    expect(written).toMatchObject({ status: 200, body: { key: "k", siblings: 1, server: "s1" } });
    const { status, headers, body: found } = await read(server, "k");
    expect([status, headers["content-type"], found]).toEqual([200, typeAfter, bodyAfter]);
  });

  it("keeps all digits of integers", async () => {
    const server = await alone();
    const text =
      '{"id":1234567890123456789,"small":-9223372036854775808,"text":"1234567890123456789"}';
    await write(server, "k", text, JSON_TYPE);
    const response = await fetch(`http://127.0.0.1:${server.adminPort}/v1/keys/k`);
    expect(await response.text()).toBe(text);
  });

  it("comes in a type that the client accepts", async () => {
    const server = await alone();
    await write(server, "text", "pizza");
    await write(server, "bytes", Uint8Array.of(0, 255), {});
    // { at: 1970-01-01 }
    const dated = Buffer.from("81a26174d6ff00000000", "hex");
    await write(server, "dated", dated, { "content-type": "application/vnd.msgpack" });
    const json = { accept: "application/json" };
    expect((await read(server, "text", json)).body).toBe("pizza");
    expect((await read(server, "bytes", json)).body).toBe("AP8=");
    expect((await read(server, "dated", json)).body).toEqual({ at: "1970-01-01T00:00:00.000Z" });
    expect((await read(server, "dated")).headers["content-type"]).toBe("application/vnd.msgpack");
    // What axios sends.
    const any = { accept: "application/json, text/plain, */*" };
    expect((await read(server, "bytes", any)).headers["content-type"]).toBe(
      "application/octet-stream",
    );
    expect((await read(server, "text", { accept: "image/png" })).status).toBe(406);
  });
});

describe("a key", () => {
  it.each([
    "a/b",
    "a//b/",
    "ключ",
    "🍕 100%",
    "a?b#c",
    "+",
    "..%2F",
    "a\u0000\n",
    "k".repeat(1_024),
  ])("can be %j", async (key) => {
    const server = await alone();
    expect((await write(server, key, "v")).body.key).toBe(key);
    expect((await read(server, key)).status).toBe(200);
    expect((await ask(server, "/v1/keys")).body.keys).toEqual([{ key, siblings: 1 }]);
  });

  it("can have bare slashes, but no bare bytes of UTF-8", async () => {
    const server = await alone();
    await write(server, "flags/dark", "v");
    expect((await ask(server, "/v1/keys/flags/dark")).body).toBe("v");
    const path = Buffer.from("/v1/keys/ключ").toString("latin1");
    expect(await ask(server, path)).toMatchObject({
      status: 400,
      body: expect.stringContaining("percent-encoded"),
    });
  });

  it.each([
    ["", "empty"],
    ["%FF", "percent-encoded"],
    ["k".repeat(1_025), "longer"],
  ])("cannot be %j", async (key, why) => {
    const answer = await ask(await alone(), `/v1/keys/${key}`);
    expect(answer).toMatchObject({ status: 400, body: { code: "bad-request" } });
    expect(answer.body.detail).toContain(why);
  });
});

describe("a context", () => {
  it("decides what an update replaces", async () => {
    const server = await alone();
    const first = await write(server, "k", "a");
    await write(server, "k", "b", { ...TEXT, ...BLIND });
    const context = String(first.headers["vclock-context"]);
    const third = await write(server, "k", "c", { ...TEXT, "vclock-context": context });
    expect(third.body.siblings).toBe(2);
    const conflict = await read(server, "k");
    expect(conflict.status).toBe(300);
    expect(conflict.headers["location"]).toBeUndefined();
    expect(conflict.headers["content-type"]).toBe("application/problem+json");
    expect(conflict.body).toMatchObject({
      code: "conflict",
      status: 300,
      versions: [
        { type: "text/plain", value: "b" },
        { type: "text/plain", value: "c" },
      ],
      context: conflict.headers["vclock-context"],
    });
    const seen = { ...TEXT, "vclock-context": String(conflict.headers["vclock-context"]) };
    expect((await write(server, "k", "merged", seen)).body.siblings).toBe(1);
    // Without a context, an update replaces everything.
    await write(server, "k", "x", { ...TEXT, ...BLIND });
    expect((await write(server, "k", "last")).body.siblings).toBe(1);
  });

  it("lets a delete keep what the client has not seen", async () => {
    const server = await alone();
    const { headers } = await write(server, "k", "a");
    await write(server, "k", "b", { ...TEXT, ...BLIND });
    const seen = { "vclock-context": String(headers["vclock-context"]) };
    const deleted = await ask(server, "/v1/keys/k", seen, "DELETE");
    expect(deleted).toMatchObject({ status: 200, body: { siblings: 1 } });
    expect((await read(server, "k")).body).toBe("b");
    expect((await ask(server, "/v1/keys/k", {}, "DELETE")).body.siblings).toBe(0);
    const absent = await read(server, "k");
    expect(absent).toMatchObject({ status: 404, body: { code: "absent", versions: [] } });
    expect(absent.headers["vclock-context"]).toMatch(/^vc1\./);
    expect((await ask(server, "/v1/keys/k", {}, "DELETE")).body.dot).toBeNull();
  });

  it("also comes without the value", async () => {
    const server = await alone();
    const { headers } = await write(server, "k", "value");
    const head = await ask(server, "/v1/keys/k", {}, "HEAD");
    expect(head).toMatchObject({ status: 200, body: "", headers: { "content-length": "5" } });
    expect(head.headers["vclock-context"]).toBe(headers["vclock-context"]);
  });
});

it("a client that looks only at bodies cannot write a conflict or an error back as a value", async () => {
  const server = await alone();
  await write(server, "k", "a");
  await write(server, "k", "b", { ...TEXT, ...BLIND });
  for (const key of ["k", "absent"]) {
    const { body } = await read(server, key);
    for (const text of [JSON.stringify(body), JSON.stringify({ ...body, more: 1 }, undefined, 2)]) {
      for (const type of [TEXT, JSON_TYPE, {}]) {
        const answer = await write(server, "k", text, type);
        expect(answer).toMatchObject({ status: 400, body: { applied: "no" } });
      }
    }
    for (const value of [body, JSON.stringify(body)]) {
      const batch = JSON.stringify({ operations: [{ method: "PUT", key: "k", value }] });
      const answer = await ask(server, "/v1/batch", JSON_TYPE, "POST", batch);
      expect(answer).toMatchObject({ status: 400, body: { applied: "no" } });
    }
  }
});

it("accepts the booleans that Python's clients send", async () => {
  const server = await alone();
  await ask(server, "/v1/keys/k", TEXT, "PUT", "v");
  expect((await ask(server, "/v1/keys?values=True")).body.keys[0].versions).toHaveLength(1);
  expect((await ask(server, "/v1/keys?values=False")).body.keys[0].versions).toBeUndefined();
});

describe("a session", () => {
  it("reads its own updates at every server", async () => {
    const [s1, s2, s3] = (await three()) as [RunningServer, RunningServer, RunningServer];
    for (let i = 0; i < 20; i++) {
      const value = String(i);
      const { headers } = await ask(s1, "/v1/keys/k?consistency=one", TEXT, "PUT", value);
      const session = { "vclock-session": String(headers["vclock-session"]) };
      for (const server of [s2, s3]) {
        expect((await ask(server, "/v1/keys/k?consistency=one", session)).body).toBe(value);
        const listed = await ask(server, "/v1/keys?prefix=k&values=true", session);
        expect(listed.body.keys[0].versions[0].value).toBe(value);
      }
      const operations = ["a", "b"].map((key) => ({ method: "PUT", key, value }));
      const body = JSON.stringify({ operations });
      const batch = await ask(s1, "/v1/batch?consistency=one", {}, "POST", body);
      const after = { "vclock-session": batch.body.session };
      for (const key of ["a", "b"]) {
        expect((await ask(s2, `/v1/keys/${key}?consistency=one`, after)).body).toBe(value);
      }
    }
  });
});

describe("an error", () => {
  it("is a problem document that says whether the update was applied", async () => {
    const [s1, s2, s3] = (await three()) as [RunningServer, RunningServer, RunningServer];
    await Promise.all([s2.stop(), s3.stop()]);
    const answer = await ask(s1, "/v1/keys/k?timeoutMs=300", TEXT, "PUT", "v");
    expect(answer.headers["content-type"]).toBe("application/problem+json");
    expect(answer).toMatchObject({
      status: 503,
      body: {
        type: expect.stringContaining("http.md#unavailable"),
        title: "Unavailable",
        status: 503,
        code: "unavailable",
        applied: "no",
        server: "s1",
      },
    });
    expect((await ask(s1, "/v1/keys/k?timeoutMs=300")).body.applied).toBeUndefined();
    expect((await ask(s1, "/v1/keys/k?consistency=one")).status).toBe(404);
  });

  it.each<[string, string, Headers, string, number, string]>([
    ["GET", "/v1/keys/k?consistancy=all", {}, "", 400, "consistancy"],
    ["GET", "/v1/keys/k?consistency=most", {}, "", 400, "one, quorum or all"],
    ["GET", "/v1/keys/k?timeoutMs=1e9", {}, "", 400, "timeoutMs"],
    ["GET", "/v1/keys/k?timeoutMs=1&timeoutMs=2", {}, "", 400, "twice"],
    ["GET", "/v1/keys?limit=0", {}, "", 400, "from 1 to 1000"],
    ["GET", "/v1/keys?values=1", {}, "", 400, "true nor false"],
    ["GET", "/v1/keys?prefix=%FF", {}, "", 400, "percent-encoded"],
    ["POST", "/v1/batch", BLIND, "{}", 400, "each operation"],
    ["GET", "/v1/keys/k", { "vclock-session": "x" }, "", 400, "Vclock-Session"],
    ["PUT", "/v1/keys/k", { ...TEXT, "vclock-context": "x" }, "v", 400, "Vclock-Context"],
    ["PUT", "/v1/keys/k", { ...TEXT, "if-match": "*" }, "v", 400, "if-match is not supported"],
    ["PUT", "/v1/keys/k", JSON_TYPE, "{", 400, "not valid JSON"],
    ["PUT", "/v1/keys/k", JSON_TYPE, "[1e400]", 400, "too large"],
    ["PUT", "/v1/keys/k", JSON_TYPE, "18446744073709551616", 400, "too large"],
    ["PUT", "/v1/keys/k", JSON_TYPE, '"\\ud800"', 400, "surrogate"],
    ["PUT", "/v1/keys/k", JSON_TYPE, "[".repeat(129) + "]".repeat(129), 400, "nested"],
    ["PUT", "/v1/keys/k", { "content-type": "text/plain; charset=latin1" }, "v", 415, "UTF-8"],
    ["PUT", "/v1/keys/k", { "content-type": "application/vnd.msgpack" }, "vv", 400, "msgpack"],
    ["PUT", "/v1/keys/k", TEXT, "x".repeat(1_100_000), 413, "too large"],
    ["POST", "/v1/keys/k", TEXT, "v", 405, "HEAD, GET, PUT, DELETE"],
    ["GET", "/v1/nothing", {}, "", 404, "/v1/nothing"],
    ["GET", "/v1/__proto__", {}, "", 404, "__proto__"],
  ])("%s %s %j %#", async (method, path, headers, body, status, why) => {
    const answer = await ask(await alone(), path, headers, method, body);
    expect(answer.status).toBe(status);
    expect(answer.body.detail).toContain(why);
  });
});
