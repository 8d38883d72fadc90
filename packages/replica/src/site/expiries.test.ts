/** SPEC.md S-8: which worker deletes an expired value, and by which clock. */
import type { VersionVector } from "@vclock/clock";
import { describe, expect, it } from "vitest";
import { additionOf, updateOf } from "../../test/support/changes.js";
import { Sites } from "../../test/support/sites.js";

const TTL_MS = 30_000;
const YEAR_MS = 365 * 24 * 3_600_000;

function started(): Sites {
  const sites = new Sites({ eu: ["e1", "e2"], us: ["u1"] });
  sites.heal();
  return sites;
}

/** Lets time pass in small steps, with all that comes of it. */
function live(sites: Sites, ms: number): void {
  for (let passed = 0; passed < ms; passed += 1_000) {
    sites.pass(1_000);
    sites.settle();
  }
}

const expired = (sites: Sites, site: string): number =>
  sites.log(site).entries.filter(({ id }) => id.startsWith("expired")).length;

describe("a value that expires", () => {
  it("is deleted once when it expires, by its own site", () => {
    const sites = started();
    sites.ask("e1", updateOf("k", "a", { ttlMs: TTL_MS }), "writeReply");
    live(sites, TTL_MS - 2_000);
    expect(sites.values("u1", "k")).toEqual(["a"]);
    live(sites, 4_000);
    for (const name of ["e1", "e2", "u1"]) expect(sites.values(name, "k")).toEqual([]);
    expect([expired(sites, "eu"), expired(sites, "us")]).toEqual([1, 0]);
  });

  it("goes by the clock of the log, whatever nowMs says", () => {
    const sites = started();
    sites.ask("e1", updateOf("k", "a", { ttlMs: TTL_MS }), "writeReply");
    for (const name of ["e1", "e2"]) sites.step(name, { type: "epoch", epochMs: -60_000 });
    live(sites, TTL_MS + 5_000);
    expect(sites.values("e1", "k")).toEqual(["a"]);
    for (const name of ["e1", "e2"]) sites.step(name, { type: "epoch", epochMs: 0 });
    live(sites, 11_000);
    expect(sites.values("e1", "k")).toEqual([]);
    expect(expired(sites, "eu")).toBe(1);
  });

  it("stays if another update has replaced it", () => {
    const sites = started();
    sites.ask("e1", updateOf("k", "a", { ttlMs: TTL_MS }), "writeReply");
    sites.ask("e2", updateOf("k", "b"), "writeReply");
    live(sites, TTL_MS + 5_000);
    expect(sites.values("e1", "k")).toEqual(["b"]);
    expect(expired(sites, "eu")).toBe(0);
  });

  it("is deleted by another site when it expires, if its own was retired", () => {
    const sites = started();
    sites.ask("e1", updateOf("k", "a", { ttlMs: TTL_MS }), "writeReply");
    for (const name of ["e1", "e2"]) sites.crash(name);
    sites.step("u1", { type: "ended", site: sites.log("eu").id, last: 1 });
    live(sites, TTL_MS - 2_000);
    expect(expired(sites, "us")).toBe(0);
    live(sites, 4_000);
    expect(expired(sites, "us")).toBe(1);
  });

  it("is deleted by another site if nothing new came from its own for as long as it was to stay", () => {
    const sites = started();
    sites.ask("e1", updateOf("k", "a", { ttlMs: TTL_MS }), "writeReply");
    sites.settle();
    sites.crash("e1");
    sites.crash("e2");
    live(sites, TTL_MS + 1_000);
    expect(expired(sites, "us")).toBe(0);
    live(sites, 15_000);
    expect(expired(sites, "us")).toBe(1);
    expect(sites.values("u1", "k")).toEqual([]);
  });

  it("is hidden at another site while its own is down, and followers there learn of it", () => {
    const sites = started();
    sites.ask("e1", updateOf("k", "a", { ttlMs: TTL_MS }), "writeReply");
    sites.settle();
    sites.crash("e1");
    sites.crash("e2");
    live(sites, TTL_MS - 1_000);
    const changes = { type: "changes", id: 1, prefix: "", session: undefined, limit: 9 } as const;
    const follow = (since?: VersionVector) =>
      sites.ask("u1", { ...changes, since, waitMs: 0, timeoutMs: 1_000 }, "changesReply");
    const { next } = follow();
    live(sites, 2_000);
    expect(sites.values("u1", "k")).toEqual([]);
    expect(follow(next).changes).toEqual([{ key: "k", versions: [] }]);
    expect(expired(sites, "us")).toBe(0);
  });

  it("is one of many that go together", () => {
    const sites = started();
    for (let i = 0; i < 1_200; i++) sites.request("e1", updateOf(`k${i}`, "a", { ttlMs: TTL_MS }));
    sites.settle();
    expect(sites.worker("e1").replica?.status(0).keys).toBe(1_200);
    live(sites, TTL_MS + 3_000);
    expect(sites.worker("e1").replica?.status(0).keys).toBe(0);
    expect(expired(sites, "eu")).toBe(1_200);
  });
});

describe("workers that cannot tell whether a clock is a year ahead", () => {
  const AHEAD = { type: "epoch", epochMs: YEAR_MS, leadMs: YEAR_MS } as const;

  it("delete a value when they have had it for its TTL", () => {
    const sites = started();
    for (const name of ["e1", "e2"]) sites.step(name, AHEAD);
    sites.ask("e1", updateOf("k", "a", { ttlMs: TTL_MS }), "writeReply");
    live(sites, TTL_MS - 1_000);
    expect(sites.values("e2", "k")).toEqual(["a"]);
    live(sites, 4_000);
    expect(sites.values("e2", "k")).toEqual([]);
  });

  it("keep a new value of a worker that goes by the right time", () => {
    const sites = started();
    sites.step("e1", AHEAD);
    live(sites, 2 * TTL_MS);
    sites.ask("e2", updateOf("k", "a", { ttlMs: TTL_MS }), "writeReply");
    live(sites, TTL_MS - 1_000);
    expect(sites.values("e1", "k")).toEqual(["a"]);
  });
});

describe.for(["starts with", "leaps to"])("a worker that %s a time a year ahead", (how) => {
  function ahead(): Sites {
    const sites = started();
    sites.ask("e2", updateOf("k", "a", { ttlMs: YEAR_MS / 12 }), "writeReply");
    if (how === "leaps to") sites.step("e1", { type: "epoch", epochMs: 0 });
    live(sites, 60_000);
    sites.step("e1", { type: "epoch", epochMs: YEAR_MS });
    live(sites, 11_000);
    return sites;
  }

  it("deletes nothing if the third round of replies outvotes that time", () => {
    const sites = ahead();
    sites.step("e1", { type: "epoch", epochMs: YEAR_MS, leadMs: YEAR_MS });
    live(sites, 60_000);
    for (const name of ["e1", "e2"]) expect(sites.values(name, "k")).toEqual(["a"]);
  });

  it("deletes what has expired if that time holds, although each measurement differs", () => {
    const sites = ahead();
    sites.step("e1", { type: "epoch", epochMs: YEAR_MS + 400 });
    live(sites, 6_000);
    expect(expired(sites, "eu")).toBe(1);
  });
});

describe("a counter that expires", () => {
  it("goes with all its versions", () => {
    const sites = started();
    for (const name of ["e1", "e2", "u1"])
      sites.ask(name, additionOf("n", 1, { ttlMs: TTL_MS }), "writeReply");
    sites.heal();
    live(sites, TTL_MS + 2_000);
    for (const name of ["e1", "u1"]) expect(sites.numbers(name, "n")).toEqual([]);
    expect(sites.worker("u1").replica?.status(0).keys).toBe(0);
  });

  it("stays if another site has begun it without a time", () => {
    const sites = started();
    sites.request("e1", additionOf("n", 1, { ttlMs: TTL_MS }));
    sites.request("u1", additionOf("n", 1));
    sites.heal();
    live(sites, TTL_MS + 5_000);
    for (const name of ["e1", "u1"]) expect(sites.numbers(name, "n")).toEqual([2]);
  });
});
