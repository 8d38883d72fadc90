/** Spaces: what each role may do with each request, on each transport. */
import { randomUUID } from "node:crypto";
import { CausalContext } from "@vclock/clock";
import { packValue, ValueTag, type WriteReply } from "@vclock/protocol";
import { describe, expect, it, vi } from "vitest";
import { parseAccess } from "../src/access/access-list.js";
import { TestClient } from "./support/client.js";
import { value } from "./support/http.js";
import { TestIssuer } from "./support/issuer.js";
import {
  ask,
  encodeText,
  invitation,
  OWN,
  PATIENT,
  PEOPLE,
  type Person,
  query,
  set,
  SPACE,
  spaceOf,
  start,
  texts,
} from "./support/spaces.js";
import {
  type Caller,
  Host,
  HOSTS,
  isFramed,
  STAMPING_HOSTS,
  TRANSPORTS,
} from "./support/transports.js";

const rules = {
  "comments/": { write: "author" },
  "likes/": { write: "author", role: "reader" },
  "polls/": { role: "reader" },
  "settings/": { role: "admin" },
  "numbers/": { role: "backend" },
} as const;

function put(caller: Caller, key: string, text: string): Promise<string> {
  if (isFramed(caller.transport))
    return caller.ask({ type: "update", key, value: encodeText(text) });
  if (caller.transport === "/v1")
    return caller.fetch(`/v1/keys/${query(key)}`, {
      method: "PUT",
      body: JSON.stringify(text),
      headers: { "content-type": "application/json" },
    });
  return caller.fetch("/api/update", {
    method: "POST",
    body: JSON.stringify({
      key,
      value: { tag: ValueTag.msgpack, base64: Buffer.from(packValue(text)).toString("base64") },
    }),
  });
}

function remove(caller: Caller, key: string): Promise<string> {
  if (isFramed(caller.transport)) return caller.ask({ type: "delete", key });
  if (caller.transport === "/v1")
    return caller.fetch(`/v1/keys/${query(key)}`, { method: "DELETE" });
  return caller.fetch("/api/delete", { method: "POST", body: JSON.stringify({ key }) });
}

/** `undefined`: the transport has no such request. */
type Try = (caller: Caller, person: Person) => Promise<string> | undefined;
const framed =
  (request: Parameters<Caller["ask"]>[0]): Try =>
  (caller) =>
    isFramed(caller.transport) ? caller.ask(request) : undefined;
const v1 =
  (path: string, init?: Parameters<Caller["fetch"]>[1]): Try =>
  (caller) =>
    caller.transport === "/v1" ? caller.fetch(path, init) : undefined;
const several =
  (ask: Try): Try =>
  (caller, person) =>
    caller.transport === "/api" ? undefined : ask(caller, person);
const WATCH = { type: "changes", limit: 10, waitMs: 0 } as const;
const LIST = `/v1/keys?prefix=${query(SPACE)}`;
const FILE = `${SPACE.slice(0, -1)}+files/1`;
const PRESENCE = `${SPACE.slice(0, -1)}+presence/`;

type Row = readonly [name: string, least: Person | "nobody", attempt: Try];
type Ways = Readonly<Record<string, (key: string) => Try>>;

/** Any member may write it, so only the other key of a request decides. */
const FREE = `${SPACE}polls/free`;
const V = { value: encodeText("v") };
const other = (key: string, given?: object) => ({ others: [{ key, value: given }] });
const batch = (method: string, key: string, more = {}): Try => {
  const operations = [
    { method: "DELETE", key: FREE },
    { method, key, ...more },
  ];
  return v1("/v1/batch", { method: "POST", body: JSON.stringify({ operations, atomic: true }) });
};
const pushed = () => ({ writer: { id: randomUUID(), number: 1, isRepeat: false } });
const resolve =
  (key: string): Try =>
  (caller) => {
    const body = JSON.stringify({ key, value: value("v"), context: CausalContext.empty.toToken() });
    return caller.transport === "/api"
      ? caller.fetch("/api/resolve", { method: "POST", body })
      : undefined;
  };

const WAYS_TO_SET: Ways = {
  update: (key) => (caller) => caller.update(key),
  "update with a TTL": (key) => (caller) => caller.update(key, { ttlMs: 60_000 }),
  "update and keep the TTL": (key) =>
    v1(`/v1/keys/${query(key)}?keepTtl=true`, { method: "PUT", body: "v" }),
  "update first of several": (key) => several((caller) => caller.updateMany([key, FREE])),
  "update last of several": (key) => several((caller) => caller.updateMany([FREE, key])),
  "update beside a delete": (key) => framed({ type: "delete", key: FREE, ...other(key, V.value) }),
  "update in a batch": (key) => batch("PUT", key, { value: "v" }),
  resolve,
  "push an update": (key) => framed({ type: "update", key, ...V, ...pushed() }),
  add: (key) =>
    framed({ type: "update", key: `${key}n`, ...V, add: { amount: 1 }, returnVersions: true }),
  "add over HTTP": (key) => v1(`/v1/counters/${query(key)}n?amount=1`, { method: "POST" }),
};
const WAYS_TO_DELETE: Ways = {
  delete: (key) => (caller) => remove(caller, key),
  "delete beside an update": (key) => framed({ type: "update", key: FREE, ...V, ...other(key) }),
  "delete in a batch": (key) => batch("DELETE", key),
  "push a delete": (key) => framed({ type: "delete", key, ...pushed() }),
};

/** A path, in which ME is the caller, and who may set and delete it. */
const RULED: readonly (readonly [string, Row[1], Row[1]])[] = [
  ["comments/{1~app:ME}/text", "writer", "writer"],
  ["comments/{1~app:cy}/text", "nobody", "admin"],
  ["comments/{1}/text", "nobody", "admin"],
  ["likes/{1~app:ME}/emoji", "reader", "reader"],
  ["likes/{1~app:cy}/emoji", "nobody", "admin"],
  ["polls/k", "reader", "reader"],
  ["settings/k", "admin", "admin"],
  ["numbers/k", "nobody", "nobody"],
];

function rowsOf(path: string, least: Row[1], ways: Ways): Row[] {
  return Object.entries(ways).map(([name, way]) => [
    `${name}: ${path}`,
    least,
    (caller, person) => way(SPACE + path.replace("ME", person))(caller, person),
  ]);
}

const TABLE: readonly Row[] = [
  ...RULED.flatMap(([path, toSet, toDelete]) =>
    rowsOf(path, toSet, WAYS_TO_SET).concat(rowsOf(path, toDelete, WAYS_TO_DELETE)),
  ),
  ["read", "reader", (caller) => caller.read(`${SPACE}k`)],
  ["read a member", "reader", (caller) => caller.read(`${SPACE}members/app:admin`)],
  ["read a file", "reader", (caller) => caller.read(FILE)],
  ["read several", "reader", several((caller) => caller.readMany([`${SPACE}k`, FILE]))],
  ["read a page", "reader", framed({ type: "read", key: SPACE, page: { limit: 5 } })],
  ["list", "reader", framed({ type: "keys", prefix: SPACE, limit: 5, conflictsOnly: false })],
  ["list", "reader", v1(LIST)],
  ["list values", "reader", v1(`${LIST}&values=true`)],
  ["list a level", "reader", v1(`${LIST}&delimiters=/`)],
  ["skim a level", "reader", v1(`${LIST}&delimiters=/&skim=true`)],
  ["list the values of a level", "reader", v1(`${LIST}&delimiters=/&values=true`)],
  ["watch", "reader", framed({ ...WATCH, prefix: `${SPACE}todos/` })],
  ["watch", "reader", v1(`/v1/changes?prefix=${query(SPACE)}&since=beginning&once=true`)],
  [
    "pull",
    "reader",
    framed({ ...WATCH, prefix: SPACE, device: { writer: "w", prefixes: [FILE] } }),
  ],
  ["update", "writer", (caller) => caller.update(`${SPACE}u`)],
  ["update with a TTL", "writer", (caller) => caller.update(`${SPACE}t`, { ttlMs: 60_000 })],
  ["update a file", "writer", (caller) => caller.update(FILE)],
  ["update several", "writer", several((caller) => caller.updateMany([`${SPACE}u`, FILE]))],
  ["delete", "writer", (caller) => remove(caller, `${SPACE}u`)],
  [
    "add",
    "writer",
    framed({
      type: "update",
      key: `${SPACE}n`,
      value: encodeText(""),
      add: { amount: 1 },
      returnVersions: true,
    }),
  ],
  ["set a role", "admin", (caller) => put(caller, `${SPACE}members/app:new`, "writer")],
  ["remove a member", "admin", (caller) => put(caller, `${SPACE}members/app:new`, "none")],
  ["invite", "admin", (caller) => put(caller, invitation("s"), "reader")],
  ["withdraw", "admin", (caller) => remove(caller, invitation("s"))],
  ["see who is there", "reader", (caller) => caller.read(`${PRESENCE}app:admin/0`)],
  ["delete a profile", "admin", (caller) => remove(caller, `${SPACE}members/app:new/profile`)],
  ["delete a presence", "admin", (caller) => remove(caller, `${PRESENCE}app:new/0`)],
  ["read another space", "owner", (caller) => caller.read(`${spaceOf("b")}k`)],
  [
    "read two spaces",
    "owner",
    several((caller) => caller.readMany([`${SPACE}k`, `${spaceOf("b")}k`])),
  ],
  [
    "pull two spaces",
    "owner",
    framed({ ...WATCH, prefix: SPACE, device: { writer: "w", prefixes: [spaceOf("b")] } }),
  ],
  ["read beside the space", "owner", (caller) => caller.read(`${SPACE.slice(0, -1)}x/k`)],
  ["write beside the space", "nobody", (caller) => caller.update(`${SPACE.slice(0, -1)}x/k`)],
  ["write under another stem", "nobody", (caller) => caller.update(`other/${SPACE}k`)],
  [
    "join without an invitation",
    "nobody",
    (caller) => put(caller, "spaces/{app:x/a}/join", "guess"),
  ],
];

describe.each(HOSTS)("at a %s", (kind) => {
  it.each(TRANSPORTS)("each role has its rights, and no more, over %s", async (transport) => {
    const { host, issuer } = await start(kind, {}, { rules });
    const [found, expected]: [string[], string[]] = [[], []];
    for (const [rank, person] of PEOPLE.entries()) {
      const caller = await host.withToken(issuer.token(person), transport);
      for (const [name, least, attempt] of TABLE) {
        const outcome = await attempt(caller, person);
        if (outcome === undefined) continue;
        const isAllowed = least !== "nobody" && rank >= PEOPLE.indexOf(least);
        found.push(`${person}: ${name}: ${outcome}`);
        expected.push(`${person}: ${name}: ${isAllowed ? "ok" : "not-allowed"}`);
      }
    }
    expect(found).toEqual(expected);
  });

  it.each(TRANSPORTS)("a space changes hands, and is deleted, over %s", async (transport) => {
    const { host, issuer } = await start(kind);
    const ann = await host.withToken(issuer.token("owner"), transport);
    const bob = await host.withToken(issuer.token("bob"), transport);
    const steps = [
      await put(ann, invitation("s"), "admin"),
      await put(bob, `${SPACE}join`, "s"),
      await put(bob, `${SPACE}members/app:bob/profile`, "Bob"),
      await put(ann, `${SPACE}members/.stepped-down`, "app:bob"),
      await put(ann, `${SPACE}members/app:owner`, "none"),
    ];
    expect(await ann.read(`${SPACE}k`)).toBe("not-allowed");
    steps.push(
      await put(ann, `${SPACE}join`, "s"),
      await ann.read(`${SPACE}k`),
      await put(bob, `${SPACE}members/.deleted`, "app:bob"),
      await remove(bob, `${SPACE}members/.contents`),
    );
    expect(steps).toEqual(steps.map(() => "ok"));
    expect(await texts(host.root, `${SPACE}k`)).toEqual([]);
  });

  it("shows a member the keys of a space, and of wider prefixes only the own", async () => {
    const { host, get } = await start(kind);
    await set(host.root, "users/reader/k", "v");
    const page = await (await get("reader", `${LIST}k&values=true`)).json();
    expect(page).toMatchObject({ keys: [{ key: `${SPACE}k`, versions: [{ value: "v" }] }] });
    const listed = await (await get("reader", `${LIST}members/&limit=2`)).json();
    expect(listed).toMatchObject({ keys: [{ siblings: 1 }, { key: `${SPACE}members/app:none` }] });
    for (const path of [
      "/v1/keys?values=true",
      "/v1/changes?since=beginning&once=true",
      "/api/keys",
    ])
      expect(await (await get("stranger", path)).text()).not.toContain("app:owner");
  });

  it("ends the watches of a removed member, without what was written with the removal", async () => {
    const { host, socket, get } = await start(kind);
    const [bob, ann] = [await socket("writer"), await socket("owner")];
    const { clock: since } = (await set(ann, `${SPACE}k`, "before")) as WriteReply;
    const terms = { ...WATCH, since, waitMs: 60_000, timeoutMs: 90_000 };
    const watches = [
      ask(bob, { ...terms, prefix: `${SPACE}secret` }),
      ask(bob, { ...terms, prefix: "users/writer/", device: { writer: "w", prefixes: [SPACE] } }),
    ];
    const stream = await get("writer", `/v1/changes?prefix=${query(SPACE)}`);
    let streamed = "";
    const ended = (async () => {
      for await (const bytes of stream.body ?? []) streamed += Buffer.from(bytes).toString();
    })().catch(() => "broken");
    await vi.waitFor(() => expect(host.waiting).toBeGreaterThanOrEqual(3), PATIENT);
    await set(ann, `${SPACE}members/app:writer`, "none");
    await set(ann, `${SPACE}secret`, "hidden");
    for (const reply of await Promise.all(watches))
      expect(reply).toMatchObject({
        reason: "not-allowed",
        message: `app:writer was removed from ${SPACE}, or has left it`,
      });
    expect(await ended).toBe("broken");
    expect(streamed).not.toContain("secret");
    await vi.waitFor(() => expect(host.waiting).toBe(0), PATIENT);
  });

  it("decides only when it has the session, and cancels the check of a client that leaves", async () => {
    const { host, issuer } = await start(kind);
    const future = await host.future();
    const [bob, gone] = [
      await host.withToken(issuer.token("bob"), "socket"),
      await host.withToken(issuer.token("gone"), "socket"),
    ];
    const reading = bob.read(`${SPACE}k`, future);
    void gone.read(`${SPACE}k`, future);
    await vi.waitFor(() => expect(host.waiting).toBe(2), PATIENT);
    gone.leave();
    await vi.waitFor(() => expect(host.waiting).toBe(1), PATIENT);
    await set(host.root, `${SPACE}members/app:bob`, "reader");
    await host.reach(future);
    expect(await reading).toBe("ok");
  });
});

describe.each(STAMPING_HOSTS)("at a %s with stamps", (kind) => {
  it("lets a user join with an invitation, and return after leaving", async () => {
    const { host, socket } = await start(kind);
    const [ann, bob, admin] = [await socket("owner"), await socket("bob"), await socket("admin")];
    const join = async (client: TestClient) => set(client, `${SPACE}join`, "secret");
    expect(await bob.read(`${SPACE}k`)).toMatchObject({
      message: `app:bob is not a member of ${SPACE}`,
    });
    await set(ann, invitation("secret"), "writer");
    for (const client of [bob, bob, admin])
      expect(await join(client)).toMatchObject({ siblings: 1 });
    expect(await texts(bob, `${SPACE}members/app:bob`)).toEqual(["writer"]);
    expect(await texts(bob, `${SPACE}members/app:admin`)).toEqual(["admin"]);
    expect(await texts(host.root, `${SPACE}join`)).toEqual([]);
    expect(await set(bob, `${SPACE}members/app:bob`, "admin")).toMatchObject({
      reason: "not-allowed",
    });
    const left = await set(bob, `${SPACE}members/app:bob`, "none", { returnVersions: true });
    expect(left).toMatchObject({ type: "writeReply", versions: [] });
    expect(await set(bob, `${SPACE}members/app:bob`, "none")).toMatchObject({
      reason: "not-allowed",
    });
    expect(await bob.read(`${SPACE}k`)).toMatchObject({ reason: "not-allowed" });
    expect(await join(bob)).toMatchObject({ type: "writeReply" });
    await set(ann, `${SPACE}members/app:bob`, "none");
    expect(await join(bob)).toMatchObject({ message: `app:bob was removed from ${SPACE}` });
  });
});

it("counts the weakest sibling, whatever the merge rules, and a removal always finds room", async () => {
  const { host, socket } = await start("server", { mergeRules: { "": "largest" } });
  const [ann, admin] = [await socket("owner"), await socket("admin")];
  const [key, blind] = [`${SPACE}members/app:admin`, { context: CausalContext.empty }];
  let reply = await set(admin, key, "admin", blind);
  while (reply.type === "writeReply") reply = await set(admin, key, "admin", blind);
  expect(reply).toMatchObject({ code: "too-many-siblings" });
  expect(await set(ann, key, "none", blind)).toMatchObject({ siblings: 1 });
  await set(host.root, key, "writer", blind);
  expect(await texts(ann, key)).toEqual(["none", "writer"]);
  expect(await admin.read(`${SPACE}k`)).toMatchObject({ reason: "not-allowed" });
});

it("refuses changes that would not remove a member for sure, and says why", async () => {
  const ann = await (await start("server")).socket("owner");
  const key = `${SPACE}members/app:writer`;
  const replies = [
    await ask(ann, { type: "delete", key }),
    await set(ann, key, "none", { ttlMs: 1_000 }),
    await set(ann, key, "boss"),
    await set(ann, `${SPACE}members/writer`, "none"),
    await set(ann, `${SPACE}members/app:owner`, "none"),
    await set(ann, invitation("s"), "none"),
    await set(ann, `${SPACE}invitations/plain`, "reader"),
    await ask(ann, { type: "delete", key: `${SPACE}join` }),
  ];
  expect(
    replies.map((each) => each.type === "errorReply" && `${each.code}: ${each.message}`),
  ).toMatchSnapshot();
});

it("lowering roles is no way around the quota", async () => {
  const issuer = await TestIssuer.start();
  const host = await Host.start(
    "server",
    {},
    {},
    { app: issuer.entry({ ...OWN, storageBytes: 60_000 }) },
  );
  const ann = await TestClient.withToken(host.server.port, issuer.token("owner"));
  const keys = Array.from({ length: 200 }, (_, at) => `${SPACE}members/app:u${at}`);
  const setAll = (role: string, id?: string) =>
    Promise.all(
      keys.map((key) =>
        set(ann, key, role, id && { writer: { id: id + key, number: 1, isRepeat: false } }),
      ),
    );
  const details = new Set<unknown>();
  // Each round would leave 200 receipts, and ten rounds exceed the quota and its reserve.
  for (let round = 0; round < 15 && !details.has("store-full"); round++) {
    await setAll("admin");
    for (const reply of await setAll("writer", `${round}`))
      details.add("code" in reply && reply.code);
  }
  expect(details).toContain("store-full");
  expect(await set(ann, keys[0] ?? "", "none")).toMatchObject({ type: "writeReply" });
});

it.each(["users/", "users/all/", "shared/a/", "", "spaces", "a{b}/"])(
  "refuses the setting spaces: %j",
  (spaces) => {
    const app = { issuer: "i", audience: "a", keyFile: "k", ...OWN, read: ["shared/"], spaces };
    expect(() => parseAccess(JSON.stringify({ users: {}, issuers: { app } }))).toThrow(
      "issuers.app.spaces must be",
    );
  },
);
