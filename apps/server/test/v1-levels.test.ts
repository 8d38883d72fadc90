/** `GET /v1/keys?delimiters=`: the keys as a tree, one level at a time. */
import { describe, expect, it } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { TestAccess } from "./support/access.js";
import { numbered } from "./support/fake-keys.js";
import { alone, ask, three } from "./support/http.js";
import { metric } from "./support/metrics.js";

type Headers = Readonly<Record<string, string>>;

/** Writes some keys; those that are there twice are in conflict. */
async function write(server: RunningServer, keys: readonly string[], headers: Headers = {}) {
  for (const key of keys) {
    const written = { "vclock-context": "none", "content-type": "text/plain", ...headers };
    const path = `/v1/keys/${encodeURIComponent(key)}`;
    expect((await ask(server, path, written, "PUT", "v")).status).toBe(200);
  }
}

async function level(server: RunningServer, query: string, headers: Headers = {}) {
  const { status, body } = await ask(server, `/v1/keys?${query}`, headers);
  expect(status).toBe(200);
  return body;
}

const branch = (prefix: string, keys: number, conflicts: number, first: string, last: string) => ({
  prefix,
  keys,
  conflicts,
  first,
  last,
});

describe("a level", () => {
  it("has the keys directly under the prefix, and counts all others in branches", async () => {
    const server = await alone();
    await write(server, ["a", "a/1", "a/2:x", "a/2:y", "a/2:y", "b:1", "a/", "c"]);
    expect(await level(server, "delimiters=/:")).toEqual({
      keys: [
        { key: "a", siblings: 1 },
        { key: "c", siblings: 1 },
      ],
      branches: [branch("a/", 4, 1, "a/", "a/2:y"), branch("b:", 1, 0, "b:1", "b:1")],
      total: { keys: 7, conflicts: 1 },
      after: null,
    });
    expect(await level(server, "delimiters=/:&prefix=a/")).toEqual({
      keys: [
        { key: "a/", siblings: 1 },
        { key: "a/1", siblings: 1 },
      ],
      branches: [branch("a/2:", 2, 1, "a/2:x", "a/2:y")],
      total: { keys: 4, conflicts: 1 },
      after: null,
    });
    expect(await level(server, "delimiters=/&conflicts=true")).toEqual({
      keys: [],
      branches: [branch("a/", 1, 1, "a/2:y", "a/2:y")],
      total: { keys: 1, conflicts: 1 },
      after: null,
    });
    const nothing = { keys: [], branches: [], total: { keys: 0, conflicts: 0 }, after: null };
    expect(await level(server, "delimiters=/&prefix=none")).toEqual(nothing);
  });

  it("follows all changes, also those of other servers", async () => {
    const [s1, s2] = (await three()) as [RunningServer, RunningServer];
    const total = async () => (await level(s1, "delimiters=/")).total;
    await write(s1, ["a/1", "a/2"]);
    await expect.poll(total).toEqual({ keys: 2, conflicts: 0 });
    await write(s2, ["a/2", "a/3", "b"]);
    await expect.poll(total).toEqual({ keys: 4, conflicts: 1 });
    await ask(s2, "/v1/keys/a%2F2", {}, "DELETE");
    await ask(s1, "/v1/keys/b", {}, "DELETE");
    await expect.poll(total).toEqual({ keys: 2, conflicts: 0 });
    expect((await level(s1, "delimiters=/")).branches).toEqual([branch("a/", 2, 0, "a/1", "a/3")]);
  });

  it("also has values, and ends a page early that has long ones", async () => {
    const server = await alone();
    await write(server, ["a/1", "z/1"]);
    const value = "x".repeat(1_000_000);
    for (let i = 10; i < 30; i++) {
      await ask(server, `/v1/keys/k${i}`, { "content-type": "text/plain" }, "PUT", value);
    }
    const first = await level(server, "delimiters=/&values=true");
    expect(first.branches).toMatchObject([{ prefix: "a/" }, { prefix: "z/" }]);
    expect(first.keys[0].versions[0].value).toBe(value);
    expect(first.after).toBe(first.keys.at(-1).key);
    const rest = await level(server, `delimiters=/&after=${first.after}`);
    expect(rest.branches).toEqual([]);
    expect(first.keys.length + rest.keys.length).toBe(20);
  });

  it("shows and counts only keys that the user may list", async () => {
    const access = await TestAccess.of({
      all: { write: [""], list: [""] },
      some: { list: ["b/", "a/x/"] },
    });
    const server = await alone({ accessFile: access.path });
    const as = (user: string) => ({ authorization: `Bearer ${access.token(user)}` });
    await write(server, ["a/secret", "a/x/1", "a/x/2", "a/z", "b/1", "c/1"], as("all"));
    expect((await level(server, "delimiters=/", as("all"))).total.keys).toBe(6);
    expect(await level(server, "delimiters=/", as("some"))).toMatchObject({
      branches: [branch("a/", 2, 0, "a/x/1", "a/x/2"), branch("b/", 1, 0, "b/1", "b/1")],
      total: { keys: 3 },
    });
    expect((await level(server, "delimiters=/&skim=true", as("some"))).branches).toEqual([
      branch("a/", 2, 0, "a/x/1", "a/x/2"),
      branch("b/", 1, 0, "b/1", "b/1"),
    ]);
    const denied = await ask(server, "/v1/keys?delimiters=/&prefix=c/", as("some"));
    expect(denied).toMatchObject({ status: 403, body: { code: "not-allowed" } });
    expect(denied.body.detail).toMatchInlineSnapshot(
      `"some has no permission to list keys that start with "c/""`,
    );
  });

  it("has the same keys as the level above it counts, even among the members of a space", async () => {
    const server = await alone();
    const members = "spaces/{app:ann/1}/members/";
    await write(server, [`${members}app:bob`, `${members}app:bob/ceiling`]);
    const { total } = await level(server, `delimiters=/&prefix=${encodeURIComponent(members)}`);
    expect(total.keys).toBe(2);
  });

  it.each(["", "&delimiters=/&values=true", "&delimiters=/&conflicts=true"])(
    "rejects skim=true%s",
    async (more) => {
      const { status, body } = await ask(await alone(), `/v1/keys?skim=true${more}`);
      expect([status, body.detail]).toEqual([400, expect.stringMatching(/^skim /)]);
    },
  );

  it.each(["é", "/".repeat(17)])("has no delimiters %j", async (delimiters) => {
    const path = `/v1/keys?delimiters=${encodeURIComponent(delimiters)}`;
    const { status, body } = await ask(await alone(), path);
    expect([status, body.detail]).toEqual([400, expect.stringContaining("delimiters")]);
  });
});

/** Ten keys are a page here, so a hundred are many. */
const SHORT_PAGES = { tuning: { keysPageMax: 10 } };

/** A level, and how many pages of keys the server has read for it. */
async function counted(server: RunningServer, query: string, headers: Headers = {}) {
  const labels = { type: "keys", outcome: "ok" };
  const pages = async () => (await metric(server, "vclock_requests_total", labels)) ?? 0;
  const before = await pages();
  const found = await level(server, `delimiters=/&${query}`, headers);
  return { ...found, pages: (await pages()) - before };
}

describe("the cost of a level", () => {
  it("does not grow with the keys of other users, or of other prefixes", async () => {
    const access = await TestAccess.of({
      anonymous: { write: [""], monitor: true },
      all: { list: [""] },
      ann: { list: ["ann/"] },
    });
    const server = await alone({ ...SHORT_PAGES, accessFile: access.path });
    const as = (user: string) => ({ authorization: `Bearer ${access.token(user)}` });
    await write(server, ["ann/1", ...numbered("bob/", 100)]);
    const one = { total: { keys: 1 }, pages: 1 };
    expect(await counted(server, "prefix=", as("ann"))).toMatchObject(one);
    expect(await counted(server, "prefix=ann/", as("all"))).toMatchObject(one);
  });

  it("does not grow with the keys of its branches, if it is skimmed", async () => {
    const server = await alone(SHORT_PAGES);
    await write(server, [...numbered("a/", 50), "a0", "b/1", "b/1"]);
    const first = await counted(server, "skim=true&limit=1");
    expect(first).toMatchObject({
      branches: [{ ...branch("a/", 10, 0, "a/000", "a/009"), isPartial: true }],
      pages: 2,
    });
    expect(await counted(server, `skim=true&after=${encodeURIComponent(first.after)}`)).toEqual({
      keys: [{ key: "a0", siblings: 1 }],
      branches: [branch("b/", 1, 1, "b/1", "b/1")],
      after: null,
      pages: 1,
    });
  });

  it("is only that of the changes, once its keys were listed", async () => {
    const server = await alone(SHORT_PAGES);
    await write(server, numbered("a/", 30));
    await level(server, "delimiters=/");
    await write(server, ["a/005", "a/0055", "a/1"]);
    await ask(server, "/v1/keys/a%2F000", {}, "DELETE");
    expect(await counted(server, "prefix=")).toMatchObject({
      branches: [branch("a/", 31, 1, "a/001", "a/1")],
      pages: 0,
    });
  });
});
