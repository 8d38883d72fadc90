import type { VersionVector } from "@vclock/clock";
import type { ChangesReply, ClientReply } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import type { UserEntry } from "../src/access/access-list.js";
import { TestAccess } from "./support/access.js";
import { defaults, TestClient } from "./support/client.js";
import { alone } from "./support/http.js";
import { collectLog } from "./support/log-lines.js";
import { metric } from "./support/metrics.js";
import { waitFor } from "./support/wait-for.js";

const PATIENT = { waitMs: 60_000, timeoutMs: 60_000 };

/** One server with these users, and `anonymous`, who may read its metrics. */
async function start(users: Readonly<Record<string, UserEntry>>) {
  const anonymous = { monitor: true };
  const access = await TestAccess.of({ anonymous, ...users });
  const { log, lines } = collectLog("s1");
  const server = await alone({ accessFile: access.path, log });
  const connect = (user: string) => TestClient.withToken(server.port, access.token(user));
  const write = (next: Readonly<Record<string, UserEntry>>) => access.write({ anonymous, ...next });
  const change: typeof write = async (next) => {
    await write(next);
    // The server looks at the file within a second, and at once for a token that it does not know.
    await TestClient.withToken(server.port, "unknown").catch(() => undefined);
  };
  return { server, lines, connect, write, change };
}

describe("a change of the access file", () => {
  it("disconnects clients whose users are gone, and gives the others their new permissions", async () => {
    const { connect, change } = await start({ ann: { read: ["a"] }, bob: { read: ["a"] } });
    const [ann, bob] = [await connect("ann"), await connect("bob")];
    expect(await ann.texts("a")).toEqual([]);
    expect(await ann.read("b")).toMatchObject({ reason: "not-allowed" });

    await change({ ann: { read: ["b"] } });
    await bob.raw.untilClosed();
    expect(await ann.texts("b")).toEqual([]);
    expect(await ann.read("a")).toMatchObject({ reason: "not-allowed" });
    await expect(connect("bob")).rejects.toThrow("The token is unknown, or was revoked.");
  });

  it("leaves no doubt about the updates of a user who is gone", async () => {
    const { connect, change } = await start({ ann: { write: [""] } });
    const ann = await connect("ann");
    expect(await ann.update("k", "0")).toMatchObject({ type: "writeReply" });
    const changed = change({});
    let reply: ClientReply;
    do reply = await ann.update("k", "1");
    while (reply.type === "writeReply");
    expect(reply).toMatchObject({ code: "stopped", applied: "no" });
    await changed;
  });

  it("lets a new user connect at once", async () => {
    const { connect, write } = await start({ ann: {} });
    for (const name of ["bob", "eve", "joe"]) {
      await write({ ann: {}, [name]: { read: [""] } });
      expect(await (await connect(name)).texts("a")).toEqual([]);
    }
  });

  it("also applies to requests that wait", async () => {
    const { lines, connect, change } = await start({ ann: { watch: [""] }, root: { write: [""] } });
    const [ann, root] = [await connect("ann"), await connect("root")];
    const watch = (since: VersionVector | undefined) =>
      ann.post({ type: "changes", prefix: "", since, session: undefined, limit: 10, ...PATIENT });
    const { next } = (await ann.reply(watch(undefined))) as ChangesReply;
    const waiting = watch(next);
    expect(await ann.read("k")).toMatchObject({ reason: "not-allowed" });
    await change({ ann: { watch: ["public/"] }, root: { write: [""] } });
    await waitFor("the change", () => lines.some(({ event }) => event === "file-reloaded"));
    await root.update("secret", "x");
    expect(await ann.reply(waiting)).toMatchObject({ type: "changesReply", changes: [] });
  });

  it("ends requests that wait for something new, so that their clients ask again", async () => {
    const root = { write: [""] };
    const { connect, change } = await start({ ann: { watch: ["a/"], administer: true }, root });
    const [ann, writer] = [await connect("ann"), await connect("root")];
    const watch = (since: VersionVector | undefined) =>
      ann.post({ type: "changes", prefix: "", since, session: undefined, limit: 10, ...PATIENT });
    const { next } = (await ann.reply(watch(undefined))) as ChangesReply;
    const waiting = watch(next);
    await change({ ann: { watch: ["a/", "b/"], administer: true }, root });
    const ended = (await ann.reply(waiting)) as ChangesReply;
    expect(ended).toMatchObject({ type: "changesReply", changes: [] });
    await writer.update("b/1", "x");
    const { changes } = (await ann.reply(watch(ended.next))) as ChangesReply;
    expect(changes.map(({ key }) => key)).toEqual(["b/1"]);

    const { next: last } = (await ann.reply(watch(undefined))) as ChangesReply;
    const trace = {
      type: "trace",
      host: undefined,
      after: 1e9,
      limit: 10,
      waitMs: 60_000,
    } as const;
    const still = [watch(last), ann.post(trace)];
    await change({ ann: {}, root });
    for (const id of still) expect(await ann.reply(id)).toMatchObject({ reason: "not-allowed" });
  });
});

describe("a caller who guesses tokens", () => {
  it("is slowed down, and known tokens from the same address are not", async () => {
    const { server, connect } = await start({ ann: {}, bob: {} });
    await connect("ann");
    for (let i = 0; i < 10; i++) {
      await expect(TestClient.withToken(server.port, `guess ${i}`)).rejects.toThrow("unknown");
    }
    await expect(connect("bob")).rejects.toThrow("Try again in a minute");
    await connect("ann");
    await TestClient.withToken(server.port, null);
    const reason = "unauthorized";
    expect(await metric(server, "vclock_connections_refused_total", { reason })).toBe(11);
  });
});

describe("the limits of a user", () => {
  it("reject one connection too many, until another one is closed", async () => {
    const { connect } = await start({ ann: { connections: 1 }, bob: {} });
    const first = await connect("ann");
    await expect(connect("ann")).rejects.toThrow("ann has reached its limit of connections: 1.");
    await connect("bob");
    first.close();
    await waitFor("room for another", () => connect("ann"));
  });

  it("delay the requests of the next second, and reject more, but none of other users", async () => {
    const { connect } = await start({
      ann: { read: [""], requestsPerSecond: 5 },
      bob: { read: [""] },
    });
    const [ann, bob] = [await connect("ann"), await connect("bob")];
    const request = { type: "read", key: "k", ...defaults({}) } as const;
    const sentAt = performance.now();
    const ids = Array.from({ length: 200 }, () => ann.post(request));
    expect(await ann.reply(ids[199] ?? 0)).toMatchObject({
      code: "overloaded",
      applied: "no",
      message: "ann has reached its limit of 5 requests per second",
    });
    await Promise.all(ids.map(() => bob.texts("k")));
    await waitFor("all replies", () => ann.takeReplies().size === 200);
    const answered = [...ann.takeReplies().values()].filter(({ type }) => type === "readReply");
    expect(answered.length).toBeGreaterThanOrEqual(10);
    // Five at once, and then one every 200 ms. Timers may be early by a millisecond.
    const allowed = () => 5 + (performance.now() - sentAt + 10) / 200;
    expect(answered.length).toBeLessThan(allowed());
    // A new connection does not help.
    await (await connect("ann")).texts("k");
    expect(answered.length + 1).toBeLessThan(allowed());
  });

  it("apply no write after its client has given up", async () => {
    const { connect } = await start({ ann: { write: [""], requestsPerSecond: 1 } });
    const ann = await connect("ann");
    await ann.update("k", "first");
    const late = await ann.update("k", "late", { timeoutMs: 500 });
    expect(late).toMatchObject({ code: "overloaded", applied: "no" });
    expect(await ann.texts("k")).toEqual(["first"]);
  });

  it("do not delay a server that stops", async () => {
    const { server, connect } = await start({ ann: { write: [""], requestsPerSecond: 1 } });
    const ann = await connect("ann");
    await ann.texts("k");
    const delayed = ann.postUpdate("k", "v");
    await ann.reply(ann.postUpdate("k", "v"));
    const stopped = server.stop();
    const asked = ann.postUpdate("k", "v");
    expect(await ann.reply(asked)).toMatchObject({ code: "stopped", applied: "no" });
    expect(await ann.reply(delayed)).toMatchObject({ type: "writeReply" });
    ann.close();
    await stopped;
  });
});

describe("operators see", () => {
  it("denied and administrative operations, without keys and tokens", async () => {
    const { server, lines, connect } = await start({ ann: { administer: true } });
    const ann = await connect("ann");
    await ann.status();
    await ann.status();
    for (let i = 0; i < 20; i++) await ann.read("secret");
    const told = (name: string) => lines.filter(({ event }) => event === name);
    expect(told("administered")).toMatchObject([
      { user: "ann", operation: "status", remote: "127.0.0.1", msg: "ann at 127.0.0.1: status" },
    ]);
    expect(told("denied")).toHaveLength(10);
    expect(told("denied")[0]).toMatchObject({
      user: "ann",
      operation: "read",
      msg: "denied read to ann at 127.0.0.1",
    });
    expect(await metric(server, "vclock_denied_total", { type: "read" })).toBe(20);
    const outcome = { type: "read", outcome: "not-allowed" };
    expect(await metric(server, "vclock_requests_total", outcome)).toBe(20);
    expect(JSON.stringify(lines)).not.toMatch(/secret|vc_/);
  });
});
