/**
 * What the admission guarantees: over every transport, at a server, and at a worker that passes the
 * requests on.
 */
import { CausalContext } from "@vclock/clock";
import { TTL_MS_MAX } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { ALL, FAR, FRAMED, Host, HOSTS, isFramed, NEAR, TRANSPORTS } from "./support/transports.js";
import { waitFor } from "./support/wait-for.js";

/** Those that have sessions, and requests for several keys. */
const PUBLIC = [...FRAMED, "/v1"] as const;

function times<T>(count: number, make: (i: number) => T): T[] {
  return Array.from({ length: count }, (_, i) => make(i));
}

describe.each(HOSTS)("at a %s", (kind) => {
  it("a read that is too large is refused, and other requests get the same answer everywhere", async () => {
    const slow = { ...ALL, requestsPerSecond: 1 };
    const users = { ann: ALL, "slow-0": slow, "slow-1": slow, "slow-2": slow };
    const host = await Host.start(kind, users, { limits: { clientBytesMax: 1_000_000 } });
    const [far, near] = [times(3, (i) => `${FAR}${i}`), times(3, (i) => `${NEAR}${i}`)];
    for (const key of [...far, ...near]) await host.root.update(key, new Uint8Array(100_000));
    await host.root.update(`${FAR}large`, new Uint8Array(300_000));
    for (const [i, transport] of PUBLIC.entries()) {
      const ann = await host.as("ann", transport);
      for (const keys of [far, near, [...far.slice(1), ...near.slice(1)]]) {
        expect(await ann.readMany(keys), transport).toBe("too-large");
        expect(await ann.readMany([keys[0] ?? "", keys.at(-1) ?? ""]), transport).toBe("ok");
      }
      expect(await ann.read(`${FAR}large`), transport).toBe("ok");

      const limited = await host.as(`slow-${i}`, transport);
      expect(await limited.updateMany(times(100, (at) => `${FAR}many-${at}`)), transport).toBe(
        "ok",
      );
      expect(await limited.read(FAR), transport).toBe(isFramed(transport) ? "overloaded" : "busy");
    }
    const socket = await host.as("ann", "socket");
    expect(await socket.readMany(times(1_000, (i) => (i % 2 === 0 ? `${FAR}0` : `${NEAR}0`)))).toBe(
      "too-large",
    );

    const long = "x".repeat(1_025);
    const http = await host.as("ann", "/v1");
    for (const list of ["/v1/keys?", "/v1/keys?values=true&", "/api/keys?"]) {
      expect(await http.fetch(`${list}after=`), list).toBe("ok");
      expect(await http.fetch(`${list}after=${long}`), list).toBe("bad-request");
    }
    for (const path of ["/v1/keys?", "/v1/keys?values=true&", "/v1/changes?"])
      expect(await http.fetch(`${path}prefix=${long}`), path).toBe("bad-request");
    for (const transport of TRANSPORTS) {
      const ann = await host.as("ann", transport);
      expect(await ann.update(FAR, { ttlMs: TTL_MS_MAX }), transport).toBe("ok");
      // A socket cannot carry this.
      if (!isFramed(transport))
        expect(await ann.update(FAR, { ttlMs: TTL_MS_MAX + 1 })).toBe("bad-request");
    }
  });

  it("one user cannot lock out another, and leaves nothing behind", async () => {
    const host = await Host.start(
      kind,
      { ann: ALL, bob: ALL },
      { tuning: { waitingRequestsMax: 16 } },
    );
    const seen = await host.future();
    const bobs = await Promise.all(TRANSPORTS.map((transport) => host.as("bob", transport)));
    for (const transport of TRANSPORTS) {
      const ann = await host.as("ann", transport);
      const asked = times(17, (i) => ann.update(`${FAR}${i}`, { seen }));
      expect(await Promise.race(asked), transport).toBe("overloaded");
      await waitFor("the others to wait", () => host.waiting === 16);
      for (const bob of bobs) expect(await bob.update(`${FAR}bob`), transport).toBe("ok");
      ann.leave();
      await waitFor("them to be cancelled", () => host.waiting === 0);
    }

    const batcher = await host.as("ann", "/v1");
    const body = JSON.stringify({
      operations: times(1_000, (i) => ({ method: "GET", key: `${FAR}${i}` })),
    });
    const headers = { "vclock-session": CausalContext.of(seen).toToken() };
    void batcher.fetch("/v1/batch?timeoutMs=60000", { method: "POST", body, headers });
    await waitFor("the batch to wait", () => host.waiting === 16);
    batcher.leave();
    await waitFor("it to be cancelled", () => host.waiting === 0);

    const [socket, http] = [await host.as("ann", "socket"), await host.as("ann", "/v1")];
    const watch = { type: "changes", prefix: FAR, since: seen, limit: 1, waitMs: 60_000 } as const;
    expect(await Promise.race(times(5, () => socket.ask(watch)))).toBe("overloaded");
    expect(await http.fetch("/v1/changes")).toBe("overloaded");
    expect(await bobs[2]?.fetch("/v1/changes?once=true")).toBe("ok");
    const pages = await Promise.all(times(17, () => http.fetch("/api/events")));
    expect(pages.filter((outcome) => outcome !== "ok")).toEqual(["overloaded"]);
    expect(await bobs[3]?.fetch("/api/events")).toBe("ok");

    await host.reach(seen);
    expect((await host.root.keys(FAR)).keys.map(({ key }) => key)).toEqual([
      `${FAR}bob`,
      `${FAR}tick`,
    ]);
  });

  it("permissions count when a request takes effect", async () => {
    const host = await Host.start(kind, { removed: ALL, demoted: ALL, kept: ALL });
    const seen = await host.future();
    const outcomes: Record<string, Promise<string>> = {};
    for (const user of ["removed", "demoted", "kept"]) {
      for (const transport of TRANSPORTS) {
        const caller = await host.as(user, transport);
        outcomes[`${user} ${transport} update`] = caller.update(`${FAR}${user} ${transport}`, {
          seen,
        });
        if (transport !== "/api") outcomes[`${user} ${transport} read`] = caller.read(FAR, seen);
      }
      const headers = { "vclock-session": CausalContext.of(seen).toToken() };
      const lister = await host.as(user, "/v1");
      outcomes[`${user} /v1 list`] = lister.fetch(`/v1/keys?prefix=${FAR}&values=true`, {
        headers,
      });
    }
    await waitFor("all to wait", () => host.waiting === Object.keys(outcomes).length);
    await host.setUsers({ demoted: { read: ["other"] }, kept: ALL });
    await host.reach(seen);
    for (const [name, outcome] of Object.entries(outcomes)) {
      const [user, transport, operation] = name.split(" ");
      const denial =
        user === "demoted" ? "not-allowed" : isFramed(transport) ? "stopped" : "unauthorized";
      // The other worker does not say how far it had come.
      const isUnknown = kind === "worker" && operation === "update";
      expect(await outcome, name).toBe(user === "kept" ? "ok" : isUnknown ? "stopped" : denial);
    }
    const written = (await host.root.keys(FAR)).keys.map(({ key }) => key.slice(FAR.length));
    expect(written).toEqual(["kept /api", "kept /v1", "kept socket", "kept websocket", "tick"]);
  });
});

it("a request waits no longer than the server allows", async () => {
  const host = await Host.start("server", { ann: ALL }, { limits: { requestMsMax: 200 } });
  const seen = await host.future();
  for (const transport of TRANSPORTS)
    expect(await (await host.as("ann", transport)).update(FAR, { seen }), transport).toBe("behind");
});

it.each(FRAMED)(
  "an HTTP body waits no longer than allowed for memory that a %s holds",
  async (transport) => {
    const limits = { clientBytesMax: 100_000, stallMs: 200 };
    const host = await Host.start("server", { ann: ALL }, { limits });
    const context = CausalContext.of(await host.future());
    const holder = await host.as("ann", transport);
    const value = { tag: 0, bytes: new Uint8Array(110_000) };
    void holder.ask({ type: "update", key: FAR, value, context });
    await waitFor("it to wait", () => host.waiting === 1);
    const callers = [await host.as("ann", "/v1"), await host.as("ann", "/api")];
    for (const ann of callers) expect(await ann.update(FAR), ann.transport).toBe("overloaded");
    holder.leave();
    await waitFor("it to be cancelled", () => host.waiting === 0);
    for (const ann of callers) expect(await ann.update(FAR), ann.transport).toBe("ok");
  },
);

it.each(FRAMED)("one user cannot take all connections: %s", async (transport) => {
  const host = await Host.start("server", { ann: ALL, bob: ALL }, { limits: { clientsMax: 2 } });
  await host.as("ann", "socket");
  await expect(host.as("ann", transport)).rejects.toThrow("has reached its limit of clients");
  expect(await (await host.as("bob", transport)).read(FAR)).toBe("ok");
});
