/**
 * SPEC.md S-5, S-6 and S-9: what reads show at each level, what sessions wait for, and how workers
 * answer together.
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import type { ReadRequest } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { readOf, updateOf } from "../../test/support/changes.js";
import { changesRequest } from "../../test/support/follower.js";
import { keyIn, Sites } from "../../test/support/sites.js";

const k = keyIn(0);

function started(): Sites {
  const sites = new Sites({ eu: ["e1", "e2"], us: ["u1"] }, { e2: [0, 1] });
  sites.heal();
  return sites;
}

function read(more: Partial<ReadRequest> = {}): ReadRequest {
  return { ...readOf([k]), others: undefined, ...more };
}

describe("a read", () => {
  it("at one shows what the worker has, at quorum what the site has acknowledged", () => {
    const sites = started();
    sites.request("e1", updateOf(k, "a"));
    sites.publish("e1");
    const old = sites.request("e2", read());
    const fresh = sites.request("e2", read({ consistency: "quorum" }));
    expect(sites.answer(old)).toMatchObject({ versions: [] });
    sites.look("e2");
    expect(sites.answer(fresh)).toBeUndefined();
    sites.settle();
    expect(sites.answer(fresh)).toMatchObject({ versions: [{}] });
  });

  it("at quorum shares one look with all that wait when it begins", () => {
    const sites = started();
    const ask = (): number => sites.request("e2", read({ consistency: "quorum" }));
    const first = ask();
    const [second, third] = [ask(), ask()];
    expect(sites.worker("e2").looks).toHaveLength(1);
    sites.look("e2");
    expect([first, second, third].map((client) => sites.answer(client)?.type)).toEqual([
      "readReply",
      undefined,
      undefined,
    ]);
    sites.look("e2");
    expect(sites.answer(second) ?? sites.answer(third)).toBeDefined();
    expect(sites.worker("e2").looks).toHaveLength(0);
  });

  it("at quorum needs an exact look, unlike operators who want to see how far a worker is", () => {
    const sites = started();
    const request = read({ consistency: "quorum" });
    const input = { type: "request", client: 99, request, at: undefined } as const;
    const effects = sites.worker("e1").replica?.step(sites.nowMs + 10_000, [input]);
    expect(effects?.log).toMatchObject([
      { site: sites.log("eu").id, isRough: false },
      { site: sites.log("us").id, isRough: true },
    ]);
  });

  it("at quorum fails at once if the log is full, as an update does, and recovers", () => {
    const sites = started();
    const full = { detail: "log-full", message: "no room" } as const;
    const reader = sites.request("e1", read({ consistency: "quorum" }));
    const writer = sites.request("e1", updateOf(k, "a"));
    const { looks, published } = sites.worker("e1");
    sites.step("e1", { type: "notLooked", site: looks.shift()!, ...full });
    sites.step("e1", { type: "notPublished", id: published.shift()!.id, applied: "no", ...full });
    for (const client of [reader, writer])
      expect(sites.answer(client)).toMatchObject({ code: "unavailable", applied: "no", ...full });
    expect(sites.values("e1", k)).toEqual([]);
  });

  it("at one works at a worker that starts while the log is full", () => {
    const sites = started();
    sites.restart("e1");
    const { replica, looks } = sites.worker("e1");
    const site = looks.shift()!;
    sites.step("e1", { type: "notLooked", site, detail: "log-full", message: "no room" });
    const effects = replica?.step(sites.nowMs + 100, [{ type: "tick" }]);
    expect(effects?.log).toEqual([{ type: "look", site, isRough: true }]);
    looks.push(site);
    sites.pass(100);
    expect(sites.values("e1", k, "one")).toEqual([]);
  });

  it("at quorum fails if the log cannot be reached, and goes on at one", () => {
    const sites = started();
    const client = sites.request("e1", read({ consistency: "quorum", timeoutMs: 100 }));
    sites.pass(100);
    expect(sites.answer(client)).toMatchObject({
      code: "unavailable",
      message: "e1 could not reach the log of eu in time",
    });
    expect(sites.answer(sites.request("e1", read()))).toMatchObject({ type: "readReply" });
  });

  it("of another part is rejected, also between two steps", () => {
    const sites = started();
    const other = read({ key: keyIn(3) });
    expect(sites.worker("e2").replica?.readNow(sites.nowMs, other)).toBeUndefined();
    expect(sites.ask("e2", other, "errorReply").code).toBe("bad-request");
    expect(sites.worker("e2").replica?.readNow(sites.nowMs, read())).toBeDefined();
  });
});

describe("a session", () => {
  it("moves to any worker of any site", () => {
    const sites = started();
    const { clock } = sites.ask("e1", updateOf(keyIn(3), "a"), "writeReply");
    const reply = sites.ask("u1", read({ key: keyIn(3), session: clock }), "readReply");
    expect(reply.versions).toHaveLength(1);
    // e2 has no part that has changed.
    expect(sites.ask("e2", read({ session: clock }), "readReply").clock.dominates(clock)).toBe(
      true,
    );
  });

  it("that a worker cannot cover in time fails with behind", () => {
    const sites = started();
    sites.cut.add("eu>us");
    const { clock } = sites.ask("e1", updateOf(k, "a"), "writeReply");
    const client = sites.request("u1", read({ session: clock, timeoutMs: 100 }));
    sites.settle();
    sites.pass(100);
    expect(sites.answer(client)).toMatchObject({ code: "behind", applied: "no" });
  });

  it("or a context of a log that is gone is lost", () => {
    const sites = started();
    const gone = VersionVector.of({ "eu~gone": 5_999 });
    expect(sites.ask("e1", read({ session: gone }), "errorReply").code).toBe("lost");
    const context = CausalContext.of(gone);
    const reply = sites.ask("e1", updateOf(k, "a", { context }), "errorReply");
    expect(reply).toMatchObject({ code: "lost", applied: "no" });
  });

  it("is lost once it is known to be beyond the end of a retired site's log (S-17)", () => {
    const sites = started();
    sites.cut.add("us>eu");
    const [within, beyond] = ["a", "b"].map((value) => {
      const session = sites.ask("u1", updateOf(k, value), "writeReply").clock;
      return sites.request("e1", read({ session }));
    }) as [number, number];
    sites.step("e1", { type: "ended", site: sites.log("us").id, last: 1 });
    expect(sites.answer(beyond)).toMatchObject({ code: "lost", applied: "no" });
    expect(sites.answer(within)).toBeUndefined();
    sites.mirrored.set("us>eu", 1);
    sites.settle();
    expect(sites.answer(within)).toMatchObject({ versions: [{}] });
  });
});

describe("a read from several workers (S-5)", () => {
  const at = (sites: Sites, clock: VersionVector, session: VersionVector): VersionVector =>
    sites.ask("e2", read({ session }), "readReply", clock).clock;

  it("is unchanged if nothing that it asks for has changed, though other keys have", () => {
    const sites = started();
    const { clock } = sites.ask("e2", updateOf(k, "a"), "writeReply");
    const later = sites.ask("e1", updateOf(keyIn(0, "other"), "b"), "writeReply").clock;
    expect(at(sites, clock, later)).toEqual(clock);
  });

  it("is unchanged as a page if only keys outside of it have changed", () => {
    const sites = started();
    const tagged = (name: string): string => `{${k}}${name}`;
    for (const name of ["b", "d", "f"]) sites.ask("e1", updateOf(tagged(name), "1"), "writeReply");
    const page = { after: tagged("a"), limit: 2 };
    const ask = (at?: VersionVector): VersionVector =>
      sites.ask("e1", read({ key: "{", page }), "readReply", at).clock;
    const clock = ask();
    for (const name of ["a", "e", "f"]) sites.ask("e1", updateOf(tagged(name), "2"), "writeReply");
    expect(ask(clock)).toEqual(clock);
    sites.ask("e1", updateOf(tagged("c"), "3"), "writeReply");
    expect(ask(clock)).not.toEqual(clock);
  });

  it.each(["update", "delete"] as const)("has a newer clock after an %s", (type) => {
    const sites = started();
    const { clock } = sites.ask("e2", updateOf(k, "a"), "writeReply");
    const later = sites.ask("e1", { ...updateOf(k, "b"), type }, "writeReply").clock;
    expect(at(sites, clock, later).dominates(later)).toBe(true);
  });
});

describe("changes", () => {
  it("are told to clients that follow a worker's parts", () => {
    const sites = started();
    sites.ask("e1", updateOf(k, "a"), "writeReply");
    const first = sites.ask("e2", changesRequest(), "changesReply");
    expect(first.changes.map(({ key }) => key)).toEqual([k]);
    const since = first.next;
    const client = sites.request("e2", changesRequest({ since, waitMs: 900 }));
    sites.settle();
    expect(sites.answer(client)).toBeUndefined();
    sites.ask("e1", { ...updateOf(k, ""), type: "delete" }, "writeReply");
    expect(sites.answer(client)).toMatchObject({ changes: [{ key: k, versions: [] }] });
  });

  it("are told after a restart, too: deletes stay in the store", () => {
    const sites = started();
    const { clock } = sites.ask("e1", updateOf(k, "a"), "writeReply");
    sites.ask("e1", { ...updateOf(k, ""), type: "delete" }, "writeReply");
    sites.restart("e1");
    const { changes, floor } = sites.ask("e1", changesRequest({ since: clock }), "changesReply");
    expect(changes).toEqual([{ key: k, versions: [] }]);
    expect(clock.dominates(floor)).toBe(true);
  });
});

describe("a start", () => {
  it("answers nothing before the worker has what the logs had", () => {
    const sites = started();
    sites.crash("e2");
    sites.ask("e1", updateOf(k, "a"), "writeReply");
    sites.start("e2");
    const client = sites.request("e2", read({ timeoutMs: 100 }));
    expect(sites.worker("e2").replica?.status(0).phase).toBe("catching-up");
    while (sites.look("e2"));
    expect(sites.answer(client)).toBeUndefined();
    sites.settle();
    expect(sites.answer(client)).toMatchObject({ versions: [{}] });
    expect(sites.worker("e2").replica?.status(0).phase).toBe("serving");
  });

  it("that does not reach the logs in time says so", () => {
    const sites = new Sites({ eu: ["e1"] });
    const client = sites.request("e1", read({ timeoutMs: 100 }));
    sites.pass(100);
    expect(sites.answer(client)).toMatchObject({ code: "catching-up", applied: "no" });
  });

  it("needs a copy if the log has lost what the worker lacks", () => {
    const sites = started();
    sites.crash("e2");
    for (const value of ["a", "b", "c"]) sites.ask("e1", updateOf(k, value), "writeReply");
    sites.log("eu").first = 2;
    sites.start("e2");
    sites.settle();
    expect(sites.ends).toMatchObject([{ worker: "e2", end: { type: "new-life" } }]);
    expect(sites.ends[0]?.end.reason).toMatch(/starts with entry 2, but .* only those up to 0/);
  });
});

it("the clock is written though nothing else is, so a restart has little to pass", () => {
  const sites = started();
  for (let i = 0; i < 3; i++) sites.ask("e1", updateOf(keyIn(3), `${i}`), "writeReply");
  sites.pass(61_000);
  sites.settle();
  sites.pass(61_000);
  sites.settle();
  sites.crash("e2");
  sites.start("e2");
  expect(sites.worker("e2").given.get(sites.log("eu").id)).toBe(3);
});
