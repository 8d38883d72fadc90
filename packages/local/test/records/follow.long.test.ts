/** A backend that follows records. */
import { KEY_BYTES_MAX } from "@vclock/protocol";
import { filesPrefix } from "@vclock/protocol/internal";
import { type Client, connect, remove } from "@vclock/sdk";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { describe, expect, expectTypeOf, it, onTestFinished, vi } from "vitest";
import { z } from "zod";
import {
  collection,
  type FollowOptions,
  followRecords,
  type RecordChange,
} from "../../src/records.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { all, eventually, open, startWorld } from "../support/world.js";

const Card = z.object({ title: z.string(), labels: z.array(z.string()).default([]) });
type Card = z.infer<typeof Card>;
type More = Partial<FollowOptions<Card, z.input<typeof Card>>>;
const OPTIONS = { schema: Card, merge: { labels: "set" } } as const;
const PATTERN = "spaces/*/cards/";
const A = "spaces/{app:ann/a}/";
const B = "spaces/{app:b*b/b}/";

const cardsOf = (client: Client, space: string) => collection(client, `${space}cards/`, OPTIONS);
const many = (count: number, name = "c") =>
  Array.from({ length: count }, (_, at) => ({ id: `${name}${at}`, title: "new" }));

function summaryOf(change: RecordChange<Card>): string {
  if (change.type === "gap") return "gap";
  return `${change.id} ${change.type === "changed" ? change.record.title : change.type}`;
}

async function catchUp(client: Client, more: More = {}, pattern = PATTERN) {
  const stream = followRecords(client, pattern, { ...OPTIONS, once: true, ...more });
  const changes = await all(stream);
  return { changes, lines: changes.map(summaryOf), since: stream.token };
}

function follow(client: Client) {
  const stop = new AbortController();
  const stream = followRecords(client, PATTERN, { ...OPTIONS, signal: stop.signal });
  const lines: string[] = [];
  const ended = (async () => {
    for await (const change of stream) lines.push(summaryOf(change));
  })();
  onTestFinished(() => {
    stop.abort();
    return ended;
  });
  const until = (line: string) => eventually(() => expect(lines).toContain(line));
  return { lines, until };
}

/** Runs `before` ahead of each page that a follower reads, and counts them. */
function spyOnPages(client: Client, before?: (prefix: string) => Promise<unknown> | undefined) {
  type Paged = { page(range: { prefix: string }, limit: number): Promise<unknown> };
  const seen = { pages: 0 };
  const sessionOf = client.session.bind(client);
  vi.spyOn(client, "session").mockImplementation(() => {
    const session = sessionOf() as ReturnType<typeof sessionOf> & Paged;
    const page = session.page.bind(session);
    session.page = async (range, limit) => {
      seen.pages++;
      await before?.(range.prefix);
      return page(range, limit);
    };
    return session;
  });
  return seen;
}

describe.each(SETUPS)("in $name", ({ start }) => {
  it("reports whole records, each change once, and goes on after a restart", async () => {
    const servers = await start();
    const client = await clientOf(servers.ports);
    await cardsOf(client, A).insert({ id: "1", title: "old" });
    await client.updateMany([
      ["spaces/{app:ann/a}+files/f/0", new Uint8Array(9)],
      ["spaces/{app:ann/a}+presence/cards/{x}", true],
      ["spaces/{app:ann/!", "no space"],
      [`${A}cards/plain`, 1],
      [`${A}other/cards/{x}`, true],
    ]);
    const { lines, until } = follow(client);
    await until("1 old");
    const cards = cardsOf(client, B);
    await cards.insert({ id: "2", title: "new", labels: ["a", "b"] });
    await until("2 new");
    await servers.restart();
    await client.update(`${B}cards/{2}/title`, 5);
    await until("2 invalid");
    await cards.delete("2");
    await until("2 deleted");
    await cards.purge();
    await cardsOf(client, A).update("1", { title: "edited" });
    await until("1 edited");
    const changes = lines.filter((line) => line !== "gap");
    expect(changes).toEqual(["1 old", "2 new", "2 invalid", "2 deleted", "1 edited"]);
  });

  it("downloads neither photos nor other collections", async () => {
    const { ports } = await start();
    const client = await clientOf(ports);
    const link = await TcpLink.open({ host: LOOPBACK, port: ports[0] ?? 0 });
    onTestFinished(() => link.close());
    const backend = await connect({ servers: link.address });
    onTestFinished(() => backend.close());
    const fill = async (id: string): Promise<void> => {
      const large = new Uint8Array(200_000);
      for (const space of [A, B]) {
        await client.update(`${filesPrefix(space)}{${id}}/0`, large);
        await client.update(`${space}notes/{${id}}/body`, large);
        await cardsOf(client, space).insert({ id, title: space });
      }
    };
    await fill("1");
    const { lines, until } = follow(backend);
    await until(`1 ${B}`);
    expect.soft(link.bytes.toClient).toBeLessThan(10_000);
    await fill("2");
    await eventually(() => expect(lines).toHaveLength(4));
    expect(link.bytes.toClient).toBeLessThan(10_000);
  });

  it("reads neighbours in pages, and other spaces not at all", async () => {
    const client = await clientOf((await start()).ports);
    const { since } = await catchUp(client);
    await cardsOf(client, A).insertMany(many(700));
    await collection(client, `${B}notes/`, OPTIONS).insertMany(many(50));
    const seen = spyOnPages(client);
    const expected = many(700).map(({ id }) => `${id} new`);
    expect((await catchUp(client)).lines.sort()).toEqual(expected.sort());
    expect((await catchUp(client, { since })).lines.sort()).toEqual(expected);
    expect(seen.pages).toBeLessThan(50);
  });
});

it("gives the record as get does, typed, and ready for an update", async () => {
  const client = await (await startWorld()).client();
  const options = { ...OPTIONS, authors: true };
  const cards = cardsOf(client, A);
  const { id } = await cards.insert({ id: "1~app:ann", title: "a", labels: ["x"] });
  await cards.update(id, { labels: ["x", "y"] });
  await client.update(`${A}cards/{${id}}/title`, "b", { context: "none" });
  const [change] = await all(followRecords(client, PATTERN, { ...options, once: true }));
  if (change?.type !== "changed") throw new Error("no record");
  expectTypeOf(change.record.labels).toEqualTypeOf<string[]>();
  expect(change).toMatchObject({ parent: A, prefix: `${A}cards/`, id });
  expect(change.record).toMatchObject({ labels: ["x", "y"], $author: "app:ann" });
  expect(change.record).toEqual(await collection(client, change.prefix, options).get(id));
  await cards.resolve(change.record, { title: "c" });
  expect(await cards.get(id)).toEqual({ id, title: "c", labels: ["x", "y"] });
});

it("skips no record, whichever token was stored last", async () => {
  const client = await (await startWorld()).client();
  await cardsOf(client, A).insertMany(many(12, "a"));
  await cardsOf(client, B).insertMany(many(3, "b"));
  const listing = await catchUp(client);
  for (const [at, { token }] of listing.changes.entries())
    expect((await catchUp(client, { since: token })).lines).toEqual(listing.lines.slice(at + 1));

  await cardsOf(client, B).update("b1", { title: "edited" });
  await cardsOf(client, A).delete("a0", { forever: true });
  await cardsOf(client, A).update("a5", { title: "edited" });
  const expected = ["a0 deleted", "a5 edited", "b1 edited"];
  // These records were listed before the crash, and have changed since.
  expect((await catchUp(client, { since: listing.changes[13]?.token })).lines).toEqual([
    "b2 new",
    ...expected,
  ]);
  const { changes, lines } = await catchUp(client, { since: listing.since });
  expect(lines).toEqual(expected);
  const resumed = await Promise.all(changes.map(({ token }) => catchUp(client, { since: token })));
  expect(resumed.map((each) => each.lines)).toEqual([expected, expected, []]);
});

it("finds scattered changes and removals among many records", async () => {
  const client = await (await startWorld()).client();
  const cards = cardsOf(client, A);
  const ids = (await cards.insertMany(many(1_200))).map(({ id }) => id);
  const { since } = await catchUp(client, { since: "now" });
  const expected: string[] = [];
  for (const [at, id] of ids.entries()) {
    if (at % 50 === 0) await cards.delete(id, { forever: true });
    else if (at % 25 === 0 || at > 1_150) await cards.update(id, { title: "edited" });
    else continue;
    expected.push(`${id} ${at % 50 === 0 ? "deleted" : "edited"}`);
  }
  expect((await catchUp(client, { since })).lines.sort()).toEqual(expected.sort());
});

it("follows the prefixes of users, and single collections", async () => {
  const client = await (await startWorld()).client();
  const parents = ["users/ann-x/", "users/ann/", "users/{bob}/", B, ""];
  for (const parent of parents) await cardsOf(client, parent).insert({ title: "new" });
  await client.update("users/count", 3);
  const parentsOf = async (pattern: string) =>
    (await catchUp(client, {}, pattern)).changes.map((each) => each.type !== "gap" && each.parent);
  expect(await parentsOf("users/*/cards/")).toEqual(parents.slice(0, 3));
  expect(await parentsOf(`${B}cards/`)).toEqual([B]);
  expect(await parentsOf("cards/")).toEqual([""]);
});

it("passes a record whose key has the greatest length", async () => {
  const client = await (await startWorld()).client();
  const id = "1".repeat(KEY_BYTES_MAX - `${A}cards/{}`.length);
  await client.update(`${A}cards/{${id}}`, { title: "long" });
  await cardsOf(client, A).insert({ id: "2", title: "next" });
  const [first] = (await catchUp(client)).changes;
  expect((await catchUp(client, { since: first?.token })).lines).toEqual(["2 next"]);
});

it("shows no half of a record while its space is emptied, and all if the lock is lifted", async () => {
  const client = await (await startWorld()).client();
  await cardsOf(client, A).insertMany(many(3));
  const { since } = await catchUp(client);
  await cardsOf(client, A).update("c2", { title: "edited" });
  await client.update(`${A}members/.deleted`, "app:ann");
  await cardsOf(client, A).delete("c0", { forever: true });
  await client.updateMany([[`${A}cards/{c1}/labels`, remove]]);
  expect((await catchUp(client)).lines).toEqual([]);
  const locked = await catchUp(client, { since });
  expect(locked.lines).toEqual(["c0 deleted"]);
  await client.delete(`${A}members/.deleted`);
  expect((await catchUp(client, { since: locked.since })).lines).toEqual(["c1 new", "c2 edited"]);
});

it("waits for a server that stops in the middle of the listing", async () => {
  const cluster = await startCluster();
  const client = await connect({ servers: `127.0.0.1:${cluster.ports[0]}`, timeoutMs: 1_000 });
  onTestFinished(() => client.close());
  for (const space of [A, B]) await cardsOf(client, space).insert({ id: "1", title: space });
  const steps = [cluster.stop, cluster.start];
  spyOnPages(client, (prefix) => (prefix.startsWith(B) ? steps.shift()?.() : undefined));
  expect((await catchUp(client)).lines).toEqual([`1 ${A}`, `1 ${B}`]);
  expect(steps).toEqual([]);
});

it("reports a gap after forgotten deletes, at a server that it has not followed", async () => {
  const cluster = await startCluster(2);
  const client = await clientOf(cluster.ports.slice(0, 1));
  const other = await clientOf(cluster.ports.slice(1));
  const cards = cardsOf(client, A);
  await cards.insertMany(many(2));
  const { since } = await catchUp(client);
  await cards.delete("c0", { forever: true });
  await cards.update("c1", { title: "saved" });
  await eventually(async () => expect((await other.status()).rememberedDeletes).toBe(0));
  await eventually(async () => {
    await cluster.restart();
    expect((await catchUp(other, { since })).lines).toEqual(["gap", "c1 saved"]);
  });
});

it("gets a delete after a restart, and starts over after a restore", async () => {
  const cluster = await startCluster();
  const client = await clientOf(cluster.ports);
  const cards = cardsOf(client, A);
  await cards.insertMany(many(2));
  const before = await catchUp(client);
  await cards.delete("c0", { forever: true });
  await cards.update("c1", { title: "saved" });
  await eventually(async () => expect((await client.status()).rememberedDeletes).toBe(0));
  await cluster.restart();
  const after = await catchUp(client, { since: before.since });
  expect(after.lines).toEqual(["c0 deleted", "c1 saved"]);

  await cluster.backUp();
  await cards.update("c1", { title: "lost" });
  const { since } = await catchUp(client);
  const { lines, until } = follow(client);
  await until("c1 lost");
  await cluster.restore();
  await until("c1 saved");
  expect(lines).toEqual(["c1 lost", "gap", "c1 saved"]);
  expect((await catchUp(client, { since })).lines).toEqual(["gap", "c1 saved"]);
});

it("keeps an exact copy through crashes, while others write and a server stops", async () => {
  const cluster = await startCluster(3);
  const [writer, reader] = [cluster.ports.slice(0, 1), cluster.ports.toReversed()];
  const [client, backend] = [await clientOf(writer), await clientOf(reader)];
  const expected = new Map<string, string>();
  const state = { isWriting: true };
  const writing = (async () => {
    for (let at = 0; at < 150; at++) {
      const cards = cardsOf(client, `spaces/{app:ann/s${at % 7}}/`);
      const id = `c${at % 42}`;
      if (at === 75) await cluster.stop(["s3"]);
      if (at % 5 === 4) await cards.delete(id);
      else await cards.upsert({ id, title: `${at}`, labels: [`${at}`] });
      if (at % 5 === 4) expected.delete(id);
      else expected.set(id, `${at}`);
    }
  })().finally(() => (state.isWriting = false));

  const copy = new Map<string, string>();
  let since: string | undefined;
  const run = async (countMax: number): Promise<void> => {
    let count = 0;
    for await (const change of followRecords(backend, PATTERN, { ...OPTIONS, since, once: true })) {
      if (count++ === countMax) return;
      expect(["changed", "deleted"]).toContain(change.type);
      if (change.type === "deleted") copy.delete(change.id);
      if (change.type === "changed") {
        expect(change.record.labels).toEqual([change.record.title]);
        copy.set(change.id, change.record.title);
      }
      since = change.token;
    }
  };
  for (let round = 0; state.isWriting; round++) await run(round % 9);
  await writing;
  await eventually(async () => {
    await run(Infinity);
    expect(copy).toEqual(expected);
  });
});

it("ends at an abort, with a token that has skipped nothing", async () => {
  const client = await (await startWorld()).client();
  const { since } = await catchUp(client);
  await cardsOf(client, A).insertMany(many(2));
  for (const start of [since, undefined]) {
    const stop = new AbortController();
    const options = { ...OPTIONS, since: start, signal: stop.signal };
    const stream = followRecords(client, PATTERN, options);
    const lines: string[] = [];
    for await (const change of stream) {
      lines.push(summaryOf(change));
      stop.abort();
    }
    expect(lines).toEqual(["c0 new"]);
    expect((await catchUp(client, { since: stream.token })).lines).toContain("c1 new");
  }
});

it("refuses bad arguments at the call", async () => {
  const client = await (await startWorld()).client();
  const { since = "" } = await catchUp(client);
  const refuses = (pattern: unknown, more: object, code: string, store: unknown = client): void =>
    expect(() =>
      followRecords(store as Client, pattern as string, { ...OPTIONS, ...more }),
    ).toThrow(expect.objectContaining({ code }));
  for (const pattern of ["", 5, "*/cards/", "a/*/b/*/c/", "a/x*/c/", "a/*", `${A}b/*/c/`])
    refuses(pattern, {}, "VC_INVALID_OPTION");
  for (const more of [{ schema: undefined }, { once: 1 }, { giveUpMs: -1 }, { sinse: since }])
    refuses(PATTERN, more, "VC_INVALID_OPTION");
  for (const bad of ["", "%", 5, null, `${since}:x`, client.session().toToken()])
    refuses(PATTERN, { since: bad }, "VC_INVALID_CONTEXT");
  refuses("spaces/*/notes/", { since }, "VC_INVALID_CONTEXT");
  refuses(PATTERN, {}, "VC_INVALID_OPTION", await open());
  expect((await catchUp(client, { since: `${since}\n` })).lines).toEqual([]);
});
