/** SPEC.md: links, a member's own keys, stepping down, and deleting a space. */
import { readFileSync } from "node:fs";
import { join as joinPath } from "node:path";
import { VersionVector } from "@vclock/clock";
import type { ClientReply, KeysReply } from "@vclock/protocol";
import { describe, expect, it, vi } from "vitest";
import { TestAccess } from "./support/access.js";
import { TestClient } from "./support/client.js";
import { TestCluster } from "./support/cluster.js";
import { TestIssuer } from "./support/issuer.js";
import {
  ask,
  encodeText,
  invitation,
  OWN,
  PATIENT,
  query,
  set,
  SPACE,
  spaceOf,
  start,
  texts,
} from "./support/spaces.js";
import { ALL, Host, STAMPING_HOSTS } from "./support/transports.js";

const STEPPED_DOWN = `${SPACE}members/.stepped-down`;
const DELETED = `${SPACE}members/.deleted`;
const EMPTY = { type: "delete", key: `${SPACE}members/.contents` } as const;
const FILES = `${SPACE.slice(0, -1)}+files/`;
const PRESENCE = `${SPACE.slice(0, -1)}+presence/`;

const member = (sub: string) => `${SPACE}members/app:${sub}`;
const outcome = (reply: ClientReply) => (reply.type === "errorReply" ? reply.message : "ok");
const says = async (replying: Promise<ClientReply>) => outcome(await replying);
const join = (client: TestClient, secret: string) => says(set(client, `${SPACE}join`, secret));

async function keysUnder(client: TestClient, prefix: string): Promise<string[]> {
  const reply = await ask(client, { type: "keys", prefix, limit: 1_000, conflictsOnly: false });
  return (reply as KeysReply).keys.map(({ key }) => key);
}

describe.each(STAMPING_HOSTS)("at a %s", (kind) => {
  it("a link raises a role that came from a link, but never one that an admin set", async () => {
    const { host, socket } = await start(kind);
    const [ann, bob] = [await socket("owner"), await socket("bob")];
    for (const role of ["reader", "writer", "admin"]) await set(ann, invitation(role), role);
    const after = async (link: string) => {
      const said = await join(bob, link);
      return said === "ok" ? (await texts(host.root, member("bob"))).join() : said;
    };
    const leave = () => set(bob, member("bob"), "none");
    expect([await after("reader"), await after("writer"), await after("reader")]).toEqual([
      "reader",
      "writer",
      "writer",
    ]);
    await leave();
    expect([await after("reader"), await after("admin")]).toEqual(["reader", "admin"]);

    await set(ann, member("bob"), "reader");
    expect([await after("admin"), await after("admin")]).toEqual(["reader", "reader"]);
    await leave();
    expect(await after("admin")).toBe("reader");

    await set(ann, member("bob"), "none");
    const writer = { id: "w", number: 1, isRepeat: true };
    expect(await says(set(bob, member("bob"), "none", { writer }))).toBe("ok");
    expect(await after("reader")).toBe(`app:bob was removed from ${SPACE}`);
    expect(await says(set(ann, `${member("bob")}/ceiling`, "up to admin"))).toContain(
      "only the servers",
    );
  });

  it("a listing of the members has a joiner once, and one of the space has all keys", async () => {
    const { host, socket, get } = await start(kind);
    await set(await socket("owner"), invitation("link"), "writer");
    expect(await join(await socket("bob"), "link")).toBe("ok");
    const prefix = `${SPACE}members/`;
    const ofBob = (keys: string[]) => keys.filter((key) => key.includes("bob"));
    for (const client of [host.root, await socket("reader")])
      expect(ofBob(await keysUnder(client, prefix))).toEqual([member("bob")]);
    for (const path of ["keys?", "keys?values=true&", "changes?since=beginning&once=true&"]) {
      const text = await (await get("owner", `/v1/${path}prefix=${query(prefix)}`)).text();
      expect([text.includes("app:bob"), text.includes("ceiling")], path).toEqual([true, false]);
    }
    const all = [member("bob"), `${member("bob")}/ceiling`];
    expect(ofBob(await keysUnder(host.root, SPACE))).toEqual(all);
  });

  it("each member has a profile and presence of a limited size, and cannot write another's", async () => {
    const { socket } = await start(kind);
    const [reader, admin] = [await socket("reader"), await socket("admin")];
    const [profile, presence] = [`${member("reader")}/profile`, `${PRESENCE}app:reader/7`];
    const add = { add: { amount: 1 }, returnVersions: true };
    const replies = [
      await set(reader, profile, "Rita"),
      await set(reader, presence, "here"),
      await set(reader, profile, "x".repeat(16_384)),
      await set(reader, presence, "x".repeat(2_048)),
      await set(reader, presence, "here", { ttlMs: 1_000 }),
      await set(reader, `${PRESENCE}app:reader/8`, "here"),
      await set(admin, profile, "Rude"),
      await set(admin, presence, "gone"),
      await set(admin, `${member("writer")}/profile`, "", add),
      await set(await socket("none"), `${member("none")}/profile`, "Nina"),
    ];
    expect(replies.map(outcome)).toMatchSnapshot();
  });

  it("the owner steps down in favour of an admin, who can then remove them", async () => {
    const { host, socket, get } = await start(kind);
    const [ann, admin] = [await socket("owner"), await socket("admin")];
    const refusals = [
      await set(ann, STEPPED_DOWN, "app:writer"),
      await set(ann, STEPPED_DOWN, "app:owner"),
      await set(admin, STEPPED_DOWN, "app:admin"),
      await set(admin, member("owner"), "none"),
      await set(admin, DELETED, "app:admin"),
    ];
    expect(await says(set(ann, STEPPED_DOWN, "app:admin"))).toBe("ok");
    refusals.push(await ask(ann, { type: "delete", key: STEPPED_DOWN }));
    expect(await says(set(ann, member("reader"), "writer"))).toBe("ok");
    await set(ann, `${spaceOf("b")}k`, "her own");
    expect(await says(set(admin, member("owner"), "none"))).toBe("ok");
    for (const key of [`${SPACE}secret`, `${FILES}secret`]) await set(admin, key, "secret");
    refusals.push(await ann.read(`${SPACE}k`), await set(ann, member("owner"), "admin"));

    const mine = "spaces/{app:owner/";
    const watch = { type: "changes", since: VersionVector.empty, limit: 99, waitMs: 0 } as const;
    refusals.push(
      await ask(ann, { ...watch, prefix: mine, device: { writer: "w", prefixes: [] } }),
    );
    expect(refusals.map(outcome)).toMatchSnapshot();
    expect(await keysUnder(ann, mine)).toEqual([`${spaceOf("b")}k`]);
    const page = await ask(ann, { type: "read", key: mine, page: { limit: 1 } });
    expect(page).toMatchObject({ others: [], after: `${SPACE.slice(0, -1)}+files0` });
    for (const path of [
      "/v1/keys?prefix=spaces/",
      "/v1/keys?prefix=spaces/&values=true",
      "/v1/keys?prefix=spaces/&delimiters=/",
      "/v1/keys?prefix=spaces/&delimiters=/&skim=true",
      `/v1/keys?prefix=${query(mine)}&delimiters=/k&values=true`,
      "/v1/changes?prefix=spaces/&since=beginning&once=true",
      "/api/keys?prefix=spaces/",
    ]) {
      const text = await (await get("owner", path)).text();
      expect(text, path).toContain("app:owner/b}");
      expect(text, path).not.toContain("app:owner/a}");
    }
    const cut = await (await get("owner", "/v1/keys?prefix=spaces/&values=true&limit=1")).json();
    expect(cut).toMatchObject({ keys: [], after: `${SPACE.slice(0, -1)}+files0` });
    expect((await get("owner", `/v1/keys?prefix=${query(SPACE)}`)).status).toBe(403);

    expect(await says(set(admin, DELETED, "app:admin"))).toBe("ok");
    expect(await says(ask(admin, EMPTY))).toBe("ok");
    expect(await keysUnder(host.root, SPACE)).toEqual([DELETED, STEPPED_DOWN]);
  });

  it("a lock ends all roles, and only the request to empty a space removes its keys", async () => {
    const { host, socket } = await start(kind);
    const [ann, admin] = [await socket("owner"), await socket("admin")];
    const many = Array.from({ length: 250 }, (_, at) => `${at % 2 ? SPACE : FILES}${at}`);
    const others = many.map((key) => ({ key, value: encodeText("v") }));
    await set(admin, `${PRESENCE}app:admin/0`, "here", { others });
    await set(ann, invitation("s"), "writer");
    await set(ann, `${spaceOf("aa")}k`, "another space");
    expect(await says(ask(ann, EMPTY))).toContain("only a deleted space can be emptied");

    await set(ann, DELETED, "app:owner");
    const deleted = `${SPACE} was deleted`;
    expect(await admin.read(`${SPACE}k`)).toMatchObject({ message: deleted });
    for (const key of [`${SPACE}k`, `${PRESENCE}app:owner/0`, `${member("owner")}/profile`])
      expect(await says(set(ann, key, "again"))).toBe(deleted);
    expect(await join(await socket("bob"), "s")).toBe(deleted);
    expect(await says(ask(admin, EMPTY))).toBe(deleted);
    const retry = { writer: { id: "w", number: 1, isRepeat: true } };
    expect(await says(set(admin, member("admin"), "none", retry))).toBe(deleted);
    await ask(host.root, { type: "delete", key: DELETED });
    expect(await texts(admin, `${SPACE}k`)).toEqual(["v"]);

    await set(ann, DELETED, "app:owner");
    for (const isRepeat of [false, true]) {
      const writer = { id: "w", number: 1, isRepeat };
      expect(await ask(ann, { ...EMPTY, writer })).toMatchObject({ receipt: { number: 1 } });
    }
    expect(await keysUnder(host.root, "spaces/")).toEqual([`${spaceOf("aa")}k`, DELETED]);
  });

  it("a link ends when its author is demoted or removed, but not when they leave", async () => {
    const { socket } = await start(kind);
    const [ann, admin] = [await socket("owner"), await socket("admin")];
    await set(admin, invitation("his"), "reader");
    await set(admin, invitation("back"), "admin");
    await join(admin, "back");
    await set(admin, member("admin"), "none");
    expect(await join(await socket("bob"), "his")).toBe("ok");
    for (const role of ["writer", "none"]) {
      await set(ann, member("admin"), role);
      expect(await join(await socket("cy"), "his")).toContain("the invitation is unknown");
    }
  });

  it("a late repeat of a join does not turn a later leaving into a removal", async () => {
    const { socket } = await start(kind);
    const bob = await socket("bob");
    await set(await socket("owner"), invitation("s"), "writer");
    const writer = { id: "phone", number: 1, isRepeat: false };
    await set(bob, `${SPACE}join`, "s", { writer });
    await set(bob, member("bob"), "none");
    await set(bob, `${SPACE}join`, "s", { writer: { ...writer, isRepeat: true } });
    expect(await join(bob, "s")).toBe("ok");
  });

  it("a backend that removes the owner makes them step down", async () => {
    const { host, socket } = await start(kind);
    const ann = await socket("owner");
    await set(host.root, member("owner"), "writer");
    expect(await texts(host.root, STEPPED_DOWN)).toEqual([]);
    expect(await says(set(host.root, member("owner"), "none"))).toBe("ok");
    expect(outcome(await ann.read(`${SPACE}k`))).toBe(
      `app:owner was removed from ${SPACE}, or has left it`,
    );
  });

  it("refuses a backend's typo in a role, but lets it delete any key", async () => {
    const { root } = (await start(kind)).host;
    expect(await says(set(root, member("admin"), "Admin"))).toContain('holds "reader", "writer"');
    expect(await says(set(root, invitation("s"), "Admin"))).toContain("an invitation is named");
    expect(await texts(root, member("admin"))).toEqual(["admin"]);
    expect(await says(set(root, "other/{app:owner/a}/members/app:bob", "Admin"))).toBe("ok");
    expect(await says(ask(root, { type: "delete", key: member("admin") }))).toBe("ok");
  });
});

it("the links of a banned user do not work", async () => {
  const { host, socket } = await start("server");
  await set(await socket("owner"), invitation("hers"), "admin");
  await set(await socket("admin"), invitation("his"), "reader");
  await host.ban("app:owner");
  const bob = await socket("bob");
  await vi.waitFor(() => expect(socket("owner")).rejects.toThrow(), PATIENT);
  expect(await join(bob, "hers")).toContain("the invitation is unknown");
  expect(await join(bob, "his")).toBe("ok");
});

it("a user at the quota can hand over, leave and delete", async () => {
  const issuer = await TestIssuer.start();
  const issuers = { app: issuer.entry({ ...OWN, storageBytes: 1 }) };
  const host = await Host.start("server", {}, {}, issuers);
  const socket = (sub: string) => TestClient.withToken(host.server.port, issuer.token(sub));
  const [ann, bob] = [await socket("owner"), await socket("bob")];
  await set(host.root, member("bob"), "admin");
  expect(await set(ann, `${SPACE}k`, "v")).toMatchObject({ code: "store-full" });
  expect(await says(set(ann, STEPPED_DOWN, "app:bob"))).toBe("ok");
  expect(await says(set(ann, member("owner"), "none"))).toBe("ok");
  expect(await texts(host.root, `${member("owner")}/ceiling`)).toEqual(["up to admin"]);
  expect(await says(set(bob, DELETED, "app:bob"))).toBe("ok");
});

it("a step-down waits for format 6, and raises the store to it", async () => {
  const issuer = await TestIssuer.start();
  const access = await TestAccess.of({ root: ALL }, { app: issuer.entry(OWN) });
  const options = { accessFile: access.path };
  const cluster = await TestCluster.start(1, { ...options, onDisk: true, holdFormat: 5 });
  const stepDown = async () => {
    const root = await TestClient.withToken(cluster.server("s1").port, access.token("root"));
    return says(set(root, STEPPED_DOWN, "app:bob"));
  };
  expect(await stepDown()).toContain("need format 6, but s1 is on format 5");
  await cluster.stopOne("s1");
  cluster.options = { ...options, holdFormat: 6 };
  await cluster.startOne("s1");
  await cluster.ready();
  expect(await stepDown()).toBe("ok");
  const stored = readFileSync(joinPath(cluster.dataDir("s1") ?? "", "vclock-store.json"), "utf8");
  expect(JSON.parse(stored).version).toBe(6);
});

it("while format 5 is held, a user joins without a note, and an earlier note ends", async () => {
  const issuer = await TestIssuer.start();
  const access = await TestAccess.of({ root: ALL }, { app: issuer.entry(OWN) });
  const options = { accessFile: access.path };
  const cluster = await TestCluster.start(1, { ...options, onDisk: true });
  const socket = (sub: string) =>
    TestClient.withToken(cluster.server("s1").port, issuer.token(sub));
  const formatAfterJoin = async (hold: { holdFormat?: number }) => {
    await cluster.stopOne("s1");
    cluster.options = { ...options, ...hold };
    await cluster.startOne("s1");
    await cluster.ready();
    const ann = await socket("owner");
    await set(ann, invitation("s"), "writer");
    expect(await join(await socket("bob"), "s")).toBe("ok");
    const stored = readFileSync(joinPath(cluster.dataDir("s1") ?? "", "vclock-store.json"), "utf8");
    return [JSON.parse(stored).version, await texts(ann, `${member("bob")}/ceiling`)];
  };
  expect(await formatAfterJoin({ holdFormat: 5 })).toEqual([4, []]);
  expect(await formatAfterJoin({ holdFormat: 6 })).toEqual([6, ["up to writer"]]);
  expect(await formatAfterJoin({ holdFormat: 5 })).toEqual([6, []]);
});

it("an admin's links end with their self-demotion, but not if it is refused", async () => {
  const { socket } = await start("server", {}, { storageBytes: 10_000 });
  const bob = await socket("bob");
  await set(await socket("owner"), invitation("hers"), "admin");
  await join(bob, "hers");
  await set(bob, invitation("his"), "writer");
  const others = [{ key: `${SPACE}large`, value: encodeText("x".repeat(20_000)) }];
  expect(await set(bob, member("bob"), "reader", { others })).toMatchObject({ applied: "no" });
  expect(await join(await socket("cy"), "his")).toBe("ok");
  expect(await says(set(bob, member("bob"), "reader"))).toBe("ok");
  expect(await join(await socket("dee"), "his")).toContain("the invitation is unknown");
});

it("a backend empties only a space that it may write whole", async () => {
  const issuer = await TestIssuer.start();
  const users = { roster: { write: [SPACE] } };
  const host = await Host.start("server", users, {}, { app: issuer.entry(OWN) });
  const roster = await host.as("roster", "socket");
  await set(host.root, `${FILES}photo`, "bytes");
  await set(host.root, DELETED, "root");
  expect(await roster.ask(EMPTY)).toBe("not-allowed");
  expect(await says(ask(host.root, EMPTY))).toBe("ok");
  expect(await keysUnder(host.root, "spaces/")).toEqual([DELETED]);
});

describe("in a cluster", () => {
  async function startThree({ onDisk = false } = {}) {
    const issuer = await TestIssuer.start();
    const access = await TestAccess.of({ root: ALL }, { app: issuer.entry(OWN) });
    const cluster = await TestCluster.start(3, { accessFile: access.path, onDisk });
    const socket = (sub: string) =>
      TestClient.withToken(cluster.server("s1").port, issuer.token(sub));
    return { cluster, socket, ann: await socket("owner") };
  }

  it("a user who leaves while the server takes a new id gets a reply, and can return", async () => {
    const { cluster, socket, ann } = await startThree({ onDisk: true });
    await set(ann, invitation("s"), "writer");
    await join(await socket("bob"), "s");
    for (const name of ["s3", "s1"]) await cluster.stopOne(name);
    const s1 = await cluster.startOne("s1");
    const former = s1.node;
    const bob = await socket("bob");
    expect(await says(set(bob, member("bob"), "none"))).toBe("ok");
    expect(s1.node).not.toBe(former);
    expect(await join(bob, "s")).toBe("ok");
  });

  it("no level lets an end user hand over, lock or empty a space without a majority", async () => {
    const { cluster, ann } = await startThree();
    await set(ann, member("bob"), "admin");
    for (const name of ["s2", "s3"]) await cluster.stopOne(name);
    const alone = { consistency: "one", timeoutMs: 300 } as const;
    expect(await says(set(ann, `${SPACE}k`, "v", alone))).toBe("ok");
    const replies = [
      await set(ann, STEPPED_DOWN, "app:bob", alone),
      await set(ann, DELETED, "app:owner", alone),
      await ask(ann, { ...EMPTY, ...alone }),
    ];
    for (const reply of replies)
      expect(reply).toMatchObject({ code: "unavailable", applied: "no" });
  });
});
