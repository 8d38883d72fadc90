/** Listings, batches and streams of changes under `/v1/`. */
import { request } from "node:http";
import { describe, expect, it, onTestFinished } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { TestAccess } from "./support/access.js";
import { localMembers, startMember } from "./support/cluster.js";
import { alone, ask } from "./support/http.js";
import { waitFor } from "./support/wait-for.js";

const TEXT = { "content-type": "text/plain" };

async function write(server: RunningServer, key: string, value: string): Promise<void> {
  const answer = await ask(server, `/v1/keys/${key}`, TEXT, "PUT", value);
  expect(answer.status).toBe(200);
}

const batch = (server: RunningServer, operations: unknown, headers = {}) =>
  ask(server, "/v1/batch", headers, "POST", JSON.stringify({ operations }));

/** Reads a stream until it ends or the test does. */
function follow(server: RunningServer, path: string, headers: Record<string, string> = {}) {
  const heard = { status: 0, text: "", isOver: false, isComplete: false };
  const options = { host: "127.0.0.1", port: server.adminPort, path, headers };
  const asking = request(options, (response) => {
    heard.status = response.statusCode ?? 0;
    response.setEncoding("utf8").on("data", (chunk: string) => (heard.text += chunk));
    response.on("error", () => undefined);
    response.on("close", () => {
      heard.isComplete = response.complete;
      heard.isOver = true;
    });
  });
  asking.on("error", () => undefined).end();
  onTestFinished(() => void asking.destroy());
  return heard;
}

const linesOf = ({ text }: { text: string }) =>
  text.split("\n").flatMap((line) => (line === "" ? [] : [JSON.parse(line)]));

describe("a listing", () => {
  it("has pages of keys with a prefix, with values if requested", async () => {
    const server = await alone();
    for (const key of ["a%2F1", "a%2F2", "a%2F3", "b"]) await write(server, key, `at ${key}`);
    const first = await ask(server, "/v1/keys?prefix=a/&limit=2");
    expect(first.body).toEqual({
      keys: [
        { key: "a/1", siblings: 1 },
        { key: "a/2", siblings: 1 },
      ],
      after: "a/2",
    });
    const second = await ask(server, "/v1/keys?prefix=a/&after=a/2&values=true");
    expect(second.body).toEqual({
      keys: [
        {
          key: "a/3",
          siblings: 1,
          versions: [
            {
              dot: expect.any(String),
              type: "text/plain",
              value: "at a%2F3",
              writtenAt: expect.any(String),
            },
          ],
          context: expect.stringMatching(/^vc1\./),
        },
      ],
      after: null,
    });
    expect((await ask(server, "/v1/keys?prefix=c")).body).toEqual({ keys: [], after: null });
    await ask(server, "/v1/keys/b", { ...TEXT, "vclock-context": "none" }, "PUT", "other");
    expect((await ask(server, "/v1/keys?conflicts=true")).body.keys).toEqual([
      { key: "b", siblings: 2 },
    ]);
  });

  it("ends a page early that has long values, and continues after it", async () => {
    const server = await alone();
    const long = "x".repeat(1_000_000);
    for (let i = 0; i < 40; i++) await write(server, `k${i + 10}`, long);
    const keys: string[] = [];
    let pages = 0;
    for (let after: string | null = ""; after !== null; pages++) {
      const { body } = await ask(server, `/v1/keys?values=true&after=${after}`);
      for (const { key, versions } of body.keys) {
        expect(versions[0].value).toHaveLength(1_000_000);
        keys.push(key);
      }
      after = body.after;
    }
    expect(keys).toEqual(Array.from({ length: 40 }, (_, i) => `k${i + 10}`));
    expect(pages).toBeGreaterThan(2);
  });

  it("has no values of keys that the user may not read", async () => {
    const access = await TestAccess.of({
      user: { write: ["a/"], list: [""] },
      all: { write: [""] },
    });
    const server = await alone({ accessFile: access.path });
    const as = (user: string) => ({ ...TEXT, authorization: `Bearer ${access.token(user)}` });
    for (const key of ["a/x", "b/x"]) await ask(server, `/v1/keys/${key}`, as("all"), "PUT", "v");
    const { body } = await ask(server, "/v1/keys?values=true", as("user"));
    expect(body.keys).toMatchObject([{ key: "a/x", versions: [{ value: "v" }] }, { key: "b/x" }]);
    expect(body.keys[1]).toEqual({ key: "b/x", siblings: 1 });
  });
});

describe("a batch", () => {
  it("answers each operation as if it was alone", async () => {
    const server = await alone();
    await write(server, "old", "v");
    const written = await batch(server, [
      { method: "PUT", key: "text", value: "pizza", context: "none" },
      { method: "PUT", key: "json", value: { id: 1 } },
      { method: "PUT", key: "bytes", type: "application/octet-stream", value: "AAE=" },
      { method: "DELETE", key: "old" },
      { method: "GET", key: "absent" },
    ]);
    expect(written.status).toBe(200);
    expect(written.body.results).toMatchObject([
      { status: 200, key: "text", siblings: 1 },
      { status: 200, key: "json" },
      { status: 200, key: "bytes" },
      { status: 200, key: "old", siblings: 0 },
      { status: 404, key: "absent", code: "absent", versions: [] },
    ]);
    await ask(server, "/v1/keys/text", { ...TEXT, "vclock-context": "none" }, "PUT", "sushi");
    const read = await batch(
      server,
      ["text", "json", "bytes"].map((key) => ({ method: "GET", key })),
    );
    expect(read.body.results).toMatchObject([
      { status: 300, code: "conflict", versions: [{ value: "pizza" }, { value: "sushi" }] },
      { status: 200, versions: [{ type: "application/json", value: { id: 1 } }] },
      { status: 200, versions: [{ type: "application/octet-stream", value: "AAE=" }] },
    ]);
  });

  it.each([
    [[], "operations is empty"],
    [[{ method: "POST", key: "k" }], "operations[0]: method"],
    [[{ method: "GET", key: "" }], "operations[0]"],
    [[{ method: "PUT", key: "k" }], "value is missing"],
    [
      [
        { method: "GET", key: "k" },
        { method: "GET", key: "k" },
      ],
      "operations[1]: the key is there twice",
    ],
    [[{ method: "GET", key: "k", level: "all" }], 'unknown member "level"'],
    [[null], "operations[0]"],
    [Array.from({ length: 1_001 }, (_, i) => ({ method: "GET", key: `k${i}` })), "at most 1000"],
  ])("changes nothing if one operation is invalid: %#", async (operations, why) => {
    const server = await alone();
    const all = [{ method: "PUT", key: "first", value: 1 }, ...operations];
    const answer = await batch(server, operations.length === 0 ? [] : all);
    expect(answer).toMatchObject({ status: 400, body: { applied: "no" } });
    expect(answer.body.detail).toContain(why.replace(/\d(?=\])/, (at) => String(Number(at) + 1)));
    expect(server.status().keys).toBe(0);
  });

  it("stays within the permissions and the limit of its user", async () => {
    const users = { user: { write: ["a/"], requestsPerSecond: 10 } };
    const access = await TestAccess.of(users);
    const server = await alone({ accessFile: access.path });
    const headers = { authorization: `Bearer ${access.token("user")}` };
    const operations = ["a/x", "b/x"].map((key) => ({ method: "PUT", key, value: "v" }));
    const { body } = await batch(server, operations, headers);
    expect(body.results).toMatchObject([
      { status: 200 },
      { status: 403, code: "not-allowed", key: "b/x", applied: "no" },
    ]);
    const many = Array.from({ length: 20 }, (_, i) => ({ method: "GET", key: `a/${i}` }));
    expect((await batch(server, many, headers)).status).toBe(200);
    expect((await batch(server, many, headers)).status).toBe(429);
  });
});

describe("a stream of changes", () => {
  it("tells what is there and what follows, as JSON lines, and continues from a token", async () => {
    const server = await alone();
    await write(server, "a%2F1", "one");
    await write(server, "b", "two");
    const heard = follow(server, "/v1/changes?since=beginning&prefix=a/");
    await waitFor("the first change", () => heard.text.includes("one"));
    await write(server, "a%2F2", "three");
    await waitFor("the second change", () => heard.text.includes("three"));
    const changes = linesOf(heard).filter(({ type }) => type === "changed");
    expect(changes).toMatchObject([
      { key: "a/1", versions: [{ type: "text/plain", value: "one" }] },
      { key: "a/2", versions: [{ value: "three" }] },
    ]);
    const [first] = changes;
    await ask(server, "/v1/keys/b", {}, "DELETE");
    const later = follow(server, `/v1/changes?once=true&since=${first.token}`);
    await waitFor("the end", () => later.isOver);
    expect(later.isComplete).toBe(true);
    expect(linesOf(later)).toMatchObject([
      { type: "changed", key: "a/2" },
      { type: "changed", key: "b", versions: [] },
      { type: "progress", token: expect.any(String) },
    ]);
  });

  it("says that it has caught up, without waiting for a pause", async () => {
    const keys = Array.from({ length: 256 }, (_, i) => `a/${i}`);
    // The last answer is empty for the first prefix, but not for the second.
    for (const prefix of ["a/", "a/255"]) {
      const server = await alone();
      await batch(
        server,
        [...keys, "b"].map((key) => ({ method: "PUT", key, value: "v" })),
      );
      const heard = follow(server, `/v1/changes?since=beginning&prefix=${prefix}`);
      await waitFor("the last key", () => heard.text.includes("a/255"));
      for (const value of ["first", "second"]) {
        await write(server, "a%2F255", value);
        await waitFor("the change", () => heard.text.includes(value));
      }
      expect(heard.text).toMatch(/"progress".*second/s);
    }
  });

  it("shows the values that a merge rule merges if asked for them", async () => {
    const server = await alone({ mergeRules: { "": "largest" } });
    const none = { ...TEXT, "vclock-context": "none" };
    for (const value of ["1", "2"]) await ask(server, "/v1/keys/k", none, "PUT", value);
    for (const [query, count] of [
      ["", 1],
      ["&unmerged=true", 2],
    ] as const) {
      const heard = follow(server, `/v1/changes?since=beginning&once=true${query}`);
      await waitFor("the end", () => heard.isOver);
      expect(linesOf(heard)[0].versions).toHaveLength(count);
    }
  });

  it("continues without a loss from the token of any change", async () => {
    const server = await alone();
    const keys = Array.from({ length: 600 }, (_, i) => `k${i}`);
    await batch(
      server,
      keys.map((key) => ({ method: "PUT", key, value: "v" })),
    );
    const all = follow(server, "/v1/changes?since=beginning&once=true");
    await waitFor("the end", () => all.isOver);
    const told = linesOf(all);
    expect(told.filter(({ type }) => type === "changed")).toHaveLength(600);
    for (const at of [0, 300, 598, 599]) {
      const rest = follow(server, `/v1/changes?once=true&since=${told[at].token}`);
      await waitFor("the end", () => rest.isOver);
      const seen = [...told.slice(0, at + 1), ...linesOf(rest)].map(({ key }) => key);
      expect(new Set(seen.filter(Boolean)).size).toBe(600);
      if (at === 599) expect(linesOf(rest)).toHaveLength(1);
    }
  });

  it("is a stream of server-sent events for a browser, which continues by itself", async () => {
    const server = await alone();
    const headers = { accept: "text/event-stream" };
    const heard = follow(server, "/v1/changes", headers);
    await waitFor("the beginning", () => heard.text.includes("progress"));
    await write(server, "k", "v");
    await waitFor("the change", () => heard.text.includes("changed"));
    const [, id = "", data = ""] = /id: (.*)\ndata: (.*"changed".*)\n\n/.exec(heard.text) ?? [];
    expect(JSON.parse(data)).toMatchObject({ key: "k", token: id });
    const again = follow(server, "/v1/changes", { ...headers, "last-event-id": id });
    await waitFor("the beginning", () => again.text.includes("progress"));
    expect(again.text).not.toContain("changed");
  });

  it("breaks while the server cannot answer, since a browser reconnects only then", async () => {
    // It knows nothing yet, and waits for others that do not exist.
    const server = await startMember("s1", { members: await localMembers(3) });
    const heard = follow(server, "/v1/changes", { accept: "text/event-stream" });
    const lines = follow(server, "/v1/changes");
    await waitFor("the end", () => heard.isOver && lines.isOver);
    expect([heard.status, heard.isComplete]).toEqual([200, false]);
    expect([lines.status, linesOf(lines)]).toMatchObject([503, [{ code: "catching-up" }]]);
  });

  it("breaks when its user loses a permission", async () => {
    const access = await TestAccess.of({ user: { watch: ["a/"] }, other: { write: [""] } });
    const server = await alone({ accessFile: access.path });
    const headers = { authorization: `Bearer ${access.token("user")}` };
    const heard = follow(server, "/v1/changes?since=beginning", headers);
    const other = { ...TEXT, authorization: `Bearer ${access.token("other")}` };
    await ask(server, "/v1/keys/b", other, "PUT", "secret");
    await ask(server, "/v1/keys/a%2Fx", other, "PUT", "open");
    await waitFor("the change", () => heard.text.includes("open"));
    await access.write({ user: { watch: ["c/"] }, other: { write: [""] } });
    await waitFor("the end", () => heard.isOver);
    expect(heard.isComplete).toBe(false);
    expect(heard.text).not.toContain("secret");
  });

  it("does not go beyond its user's limit of connections", async () => {
    const access = await TestAccess.of({ user: { watch: [""], connections: 1 } });
    const server = await alone({ accessFile: access.path });
    const headers = { authorization: `Bearer ${access.token("user")}` };
    const heard = follow(server, "/v1/changes", headers);
    await waitFor("the beginning", () => heard.text.includes("progress"));
    expect((await ask(server, "/v1/changes", headers)).status).toBe(429);
  });
});
