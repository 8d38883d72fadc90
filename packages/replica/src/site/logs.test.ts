/**
 * SPEC.md S-1 to S-3: the dots of entries, what they replace, and the order in which workers apply
 * them.
 */
import { CausalContext, formatDot, VersionVector } from "@vclock/clock";
import { describe, expect, it } from "vitest";
import { groupOf, readOf, updateOf } from "../../test/support/changes.js";
import { keyIn, Sites } from "../../test/support/sites.js";

describe("the dots of an entry (S-1)", () => {
  it("are the site's, and the clock has all of them", () => {
    const sites = new Sites({ eu: ["e1"] });
    sites.ask("e1", updateOf("{t}a", "1"), "writeReply");
    const { dot, others, clock } = sites.ask(
      "e1",
      groupOf({ "{t}a": "2", "{t}b": "2" }),
      "writeReply",
    );
    expect([dot, others?.[0]?.dot].map((each) => each && formatDot(each))).toEqual([
      "eu~k3q9x7:2000",
      "eu~k3q9x7:2001",
    ]);
    expect(clock.toJSON()).toEqual({ "eu~k3q9x7": 2999 });
  });
});

describe("an update without a context (S-2)", () => {
  it("replaces what its worker had, and all before it in its log", () => {
    const sites = new Sites({ eu: ["e1", "e2"] });
    sites.settle();
    // Neither worker has the other's update when it publishes its own.
    sites.request("e1", updateOf("k", "a"));
    sites.request("e2", updateOf("k", "b"));
    sites.settle();
    expect(sites.log("eu").entries).toHaveLength(2);
    expect(sites.values("e1", "k")).toEqual(["b"]);
  });

  it("of another site does not replace what its worker lacked", () => {
    const sites = new Sites({ eu: ["e1"], us: ["u1"] });
    sites.settle();
    sites.request("e1", updateOf("k", "a"));
    sites.request("u1", updateOf("k", "b"));
    sites.heal();
    expect(sites.values("e1", "k")).toEqual(["a", "b"]);
    expect(sites.values("u1", "k")).toEqual(["a", "b"]);
  });
});

describe("an update with a context (S-2)", () => {
  it("replaces exactly what the context covers", () => {
    const sites = new Sites({ eu: ["e1", "e2"] });
    const { clock } = sites.ask("e1", readOf(["k"]), "readReply");
    sites.ask("e1", updateOf("k", "a"), "writeReply");
    const context = CausalContext.of(clock);
    const { siblings } = sites.ask("e2", updateOf("k", "b", { context }), "writeReply");
    expect(siblings).toBe(2);
    expect(sites.values("e1", "k")).toEqual(["a", "b"]);
  });

  it("returns one that does not grow with each update that is based on the one before", () => {
    const sites = new Sites({ eu: ["e1"] });
    let context = CausalContext.empty;
    for (let i = 0; i < 5; i++) {
      sites.ask("e1", updateOf("other", "x"), "writeReply");
      ({ context } = sites.ask("e1", updateOf("k", `${i}`, { context }), "writeReply"));
    }
    expect(context.toJSON()).toEqual({ cut: {}, dots: ["eu~k3q9x7:10000"] });
    expect(sites.values("e1", "k")).toEqual(["4"]);
  });
});

describe("the order (S-3)", () => {
  /** u1 has seen e1's update of `a`, and writes `b`. a1 gets only the log of us. */
  function chain(): Sites {
    const sites = new Sites({ eu: ["e1"], us: ["u1"], ap: ["a1"] });
    sites.heal();
    sites.cut.add("eu>ap");
    sites.ask("e1", updateOf("a", "cause"), "writeReply");
    sites.ask("u1", updateOf("b", "effect"), "writeReply");
    sites.settle();
    return sites;
  }

  it("an entry waits for those of other logs that it depends on, and the other logs go on", () => {
    const sites = chain();
    expect(sites.values("a1", "b")).toEqual([]);
    expect(sites.worker("a1").replica?.siteStatus(sites.nowMs).logs).toMatchObject([
      { lag: 0, waiting: 0 },
      { lag: 1, waiting: 1, waitsFor: { size: 1 } },
      { lag: 0, waiting: 0 },
    ]);
    expect(sites.events.filter(({ event }) => event.type === "held")).toMatchObject([
      { worker: "a1", event: { key: "b" } },
    ]);
    sites.ask("a1", updateOf("c", "still accepted"), "writeReply");
    sites.cut.clear();
    sites.heal();
    expect(sites.values("a1", "b")).toEqual(["effect"]);
  });

  it("a log is paused while too much of it waits", () => {
    const sites = new Sites(
      { eu: ["e1"], us: ["u1"], ap: ["a1"] },
      {},
      { waitingOperationsMax: 4 },
    );
    sites.heal();
    sites.cut.add("eu>ap");
    sites.ask("e1", updateOf("a", "cause"), "writeReply");
    for (let i = 0; i < 9; i++) sites.ask("u1", updateOf("b", `${i}`), "writeReply");
    sites.settle();
    expect(sites.worker("a1").paused).toEqual([sites.log("us").id]);
    expect(sites.worker("a1").replica?.status(0).waitingOperations).toBe(5);
    sites.cut.clear();
    sites.heal();
    expect(sites.worker("a1").paused).toEqual([]);
    expect(sites.values("a1", "b")).toEqual(["8"]);
  });

  it("the clock covers entries of other parts when a look finds nothing left to read", () => {
    const sites = new Sites({ eu: ["e1", "e2"] }, { e1: [0, 1], e2: [2, 3] });
    sites.settle();
    const { clock } = sites.ask("e2", updateOf(keyIn(3), "a"), "writeReply");
    const read = { ...readOf([keyIn(0)]), session: clock };
    expect(sites.ask("e1", read, "readReply").clock).toEqual(clock);
  });

  it("entries that come again are ignored", () => {
    const sites = new Sites({ eu: ["e1"] });
    sites.ask("e1", updateOf("k", "a"), "writeReply");
    sites.repeat("e1", "eu");
    sites.settle();
    expect(sites.values("e1", "k")).toEqual(["a"]);
  });
});

describe("a site that was created again (S-3)", () => {
  const deps = VersionVector.of({ "eu~former": 5_999 });

  /** A worker publishes an update that depends on the site's former log. */
  function publishLate(sites: Sites, name: string, key: string): void {
    sites.request(name, updateOf(key, "late"));
    const [late] = sites.worker(name).published.splice(0);
    if (late === undefined) throw new Error(`${name} has published nothing`);
    const { entry } = late;
    sites.worker(name).published.push({ ...late, entry: { ...entry, deps } });
    sites.settle();
  }

  it("applies what workers of its former log still write, and goes on", () => {
    const sites = new Sites({ eu: ["e1", "e2"], us: ["u1"] });
    sites.heal();
    publishLate(sites, "e2", "a");
    sites.ask("e1", updateOf("b", "new"), "writeReply");
    sites.heal();
    for (const name of ["e1", "u1"]) {
      expect(sites.values(name, "a")).toEqual(["late"]);
      expect(sites.values(name, "b")).toEqual(["new"]);
    }
  });

  it("does not wait for its former log when another site depends on it", () => {
    const sites = new Sites({ eu: ["e1"], us: ["u1"] });
    sites.heal();
    publishLate(sites, "u1", "a");
    sites.heal();
    expect(sites.values("e1", "a")).toEqual(["late"]);
  });
});

it("an entry waits for all that is left of a retired site's log, and no more (S-17)", () => {
  const sites = new Sites({ eu: ["e1"], us: ["u1"], ap: ["a1"] });
  sites.heal();
  sites.cut.add("us>ap");
  for (const key of ["kept", "lost"]) sites.ask("u1", updateOf(key, "1"), "writeReply");
  sites.mirrored.set("us>eu", 2);
  sites.settle();
  sites.ask("e1", updateOf("later", "1"), "writeReply");
  sites.mirrored.set("eu>ap", 1);
  sites.step("a1", { type: "ended", site: sites.log("us").id, last: 1 });
  sites.settle();
  expect(sites.values("a1", "later")).toEqual([]);
  sites.mirrored.set("us>ap", 1);
  sites.settle();
  expect(["kept", "lost", "later"].flatMap((key) => sites.values("a1", key))).toEqual(["1", "1"]);
});
